/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.peers;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.HttpAddress;
import io.gossip.messaging.frame.PeerId;
import org.jspecify.annotations.Nullable;

/**
 * Another member that advertises a messaging address.
 *
 * @param identity the identity of the member
 * @param advertisement its messaging settings
 * @param http its HTTP address; null if it advertises none
 */
public record AdvertisedPeer(
        NodeIdentity identity,
        MessagingAdvertisement advertisement,
        @Nullable HttpAddress http) {
    /** Returns the id of this peer in messages. */
    public PeerId id() {
        return PeerId.of(identity, advertisement.run());
    }
}
