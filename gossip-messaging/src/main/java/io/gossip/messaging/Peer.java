/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.HttpAddress;
import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.peers.AdvertisedPeer;
import io.gossip.messaging.internal.peers.MessagingAdvertisement;
import io.gossip.transport.HostPort;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Another member that accepts messages, as described by its advertisement.
 *
 * @param identity the identity of the member
 * @param run the random id of its messaging session, which lasts from start or join to close; 0 for a proxy
 * @param isProxy whether it only forwards the messages of other members
 * @param address its TCP address for messages
 * @param proxies the proxies through which it is reached, in its order of preference; empty for direct connections
 * @param maxPayloadBytes the largest payload that it accepts or forwards; {@link #NOT_SAID} if it advertises none
 * @param http its HTTP address; null if it advertises none
 */
public record Peer(
        NodeIdentity identity,
        long run,
        boolean isProxy,
        HostPort address,
        List<HostPort> proxies,
        int maxPayloadBytes,
        @Nullable HttpAddress http) {
    /** The maximum payload size of a member that advertises no limit. */
    public static final int NOT_SAID = MessagingAdvertisement.UNLIMITED;

    public Peer {
        proxies = List.copyOf(proxies);
    }

    /** {@return the id of this peer in messages} */
    public PeerId id() {
        return PeerId.of(identity, run);
    }

    static Peer of(AdvertisedPeer contact) {
        MessagingAdvertisement advertisement = contact.advertisement();
        return new Peer(
                contact.identity(),
                advertisement.run(),
                advertisement.isProxy(),
                advertisement.address(),
                advertisement.proxies(),
                advertisement.maxPayloadBytes(),
                contact.http());
    }
}
