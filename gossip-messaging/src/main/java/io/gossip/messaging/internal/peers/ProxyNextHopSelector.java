/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.peers;

import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.frame.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * Selects the next hops of a frame: the peers to which a proxy forwards it.
 *
 * <p>The proxies of a cluster form a full mesh, so a frame from one proxy is never forwarded to another. This rules out
 * routing loops without any record of past messages, and retransmissions therefore pass. The hop limit only guards
 * against other implementations that do not follow this rule.
 */
public final class ProxyNextHopSelector {
    /** A frame that has already been forwarded this many times is dropped. */
    static final int MAX_HOPS = 4;

    private ProxyNextHopSelector() {}

    /**
     * Returns the peers to which a frame is forwarded.
     *
     * @param from the peer from which the proxy received it
     * @param others the peers that are connected to the proxy, without duplicates
     */
    public static List<PeerId> next(
            Frame frame, PeerId from, Role fromRole, Collection<PeerId> others, Function<PeerId, Role> roleOf) {
        if (frame instanceof Frame.Data data && data.hops() < MAX_HOPS) {
            PeerId target = data.target();
            return target == null
                    ? broadcastTargets(data, from, fromRole, others, roleOf)
                    : unicastTargets(target, from, fromRole, others, roleOf);
        }
        if (frame instanceof Frame.Ack ack && ack.hops() < MAX_HOPS) {
            return unicastTargets(ack.sender(), from, fromRole, others, roleOf);
        }
        return List.of();
    }

    private static List<PeerId> broadcastTargets(
            Frame.Data data, PeerId from, Role fromRole, Collection<PeerId> others, Function<PeerId, Role> roleOf) {
        List<PeerId> next = new ArrayList<>();
        for (PeerId other : others) {
            boolean wanted = switch (roleOf.apply(other)) {
                case PROXY -> fromRole != Role.PROXY;
                case SUBSCRIBER -> true;
                case MEMBER -> !data.subscribersOnly();
            };
            if (wanted && !other.equals(from) && !other.equals(data.source())) {
                next.add(other);
            }
        }
        return next;
    }

    private static List<PeerId> unicastTargets(
            PeerId target, PeerId from, Role fromRole, Collection<PeerId> others, Function<PeerId, Role> roleOf) {
        if (others.contains(target)) {
            return target.equals(from) ? List.of() : List.of(target);
        }
        if (fromRole == Role.PROXY) {
            return List.of();
        }
        return others.stream()
                .filter(other -> roleOf.apply(other) == Role.PROXY && !other.equals(from))
                .toList();
    }
}
