/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.peers;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.HttpAddress;
import io.gossip.messaging.frame.PeerId;
import org.jspecify.annotations.Nullable;

/**
 * Another member that takes messages.
 *
 * @param identity who it is
 * @param says what it advertises
 * @param http where it answers HTTP; null if it does not say
 */
public record Contact(
        NodeIdentity identity, Advertisement says, @Nullable HttpAddress http) {
    /** How messages name it. */
    public PeerId id() {
        return PeerId.of(identity, says.run());
    }
}
