/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ring, in identity order, of the live members that announce a liveness port. Confined to the node's context.
 */
final class LivenessRing {
    private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");

    private final NodeIdentity self;
    private final Map<NodeIdentity, Integer> ports = new HashMap<>();
    private final Map<GossipAddress, NodeIdentity> latest = new HashMap<>();
    private final Set<NodeIdentity> live = new HashSet<>();
    private final NavigableSet<NodeIdentity> reachable = new TreeSet<>();

    LivenessRing(NodeIdentity self) {
        this.self = self;
    }

    /** Applies an event of another member, and returns whether that member has thereby entered the ring. */
    boolean apply(ClusterEvent event) {
        NodeIdentity member = event.identity();
        if (event instanceof ClusterEvent.KeysChanged keys) {
            keysChanged(member, keys);
        } else if (event instanceof ClusterEvent.MemberJoined) {
            latest.merge(member.gossipAddress(), member, LivenessRing::later);
        } else if (event instanceof ClusterEvent.MemberAlive) {
            live.add(member);
        } else {
            live.remove(member);
            // After a clock was set back, a successor can have a lower generation than this member.
            latest.remove(member.gossipAddress(), member);
        }
        if (event instanceof ClusterEvent.MemberRemoved) {
            ports.remove(member);
        }
        if (!live.contains(member) || !ports.containsKey(member)) {
            reachable.remove(member);
            return false;
        }
        return reachable.add(member);
    }

    private void keysChanged(NodeIdentity member, ClusterEvent.KeysChanged keys) {
        if (keys.reset()) {
            ports.remove(member);
        }
        for (KeyChange change : keys.changes()) {
            if (change.key().equals(ReservedKeys.LIFE_LINE)) {
                Integer port = port(change);
                if (port == null) {
                    ports.remove(member);
                } else {
                    ports.put(member, port);
                }
            }
        }
    }

    private static NodeIdentity later(NodeIdentity one, NodeIdentity other) {
        return Long.compareUnsigned(one.generation(), other.generation()) > 0 ? one : other;
    }

    private static @Nullable Integer port(KeyChange change) {
        if (change.kind() != KeyChange.Kind.SET || !PORT.matcher(change.value()).matches()) {
            return null;
        }
        int port = Integer.parseInt(change.value());
        return port <= 65_535 ? port : null;
    }

    /** {@return the other members on the ring, in identity order} */
    Stream<NodeIdentity> members() {
        return reachable.stream();
    }

    boolean isLive(NodeIdentity member) {
        return live.contains(member);
    }

    /** {@return whether a member with a higher generation has the same gossip address} */
    boolean hasSuccessor(NodeIdentity member) {
        NodeIdentity there = latest.get(member.gossipAddress());
        return there != null && Long.compareUnsigned(there.generation(), member.generation()) > 0;
    }

    /** {@return the next and the previous member on the ring; fewer if the ring has fewer members} */
    Set<NodeIdentity> neighbours() {
        if (reachable.isEmpty()) {
            return Set.of();
        }
        NodeIdentity next = reachable.higher(self);
        NodeIdentity previous = reachable.lower(self);
        Set<NodeIdentity> neighbours = new LinkedHashSet<>();
        neighbours.add(next == null ? reachable.first() : next);
        neighbours.add(previous == null ? reachable.last() : previous);
        return neighbours;
    }

    /** {@return the liveness address of a live member, or null if it has none} */
    @Nullable
    GossipAddress livenessAddressOf(NodeIdentity member) {
        Integer port = reachable.contains(member) ? ports.get(member) : null;
        return port == null ? null : GossipAddress.of(member.gossipAddress().ip(), port);
    }
}
