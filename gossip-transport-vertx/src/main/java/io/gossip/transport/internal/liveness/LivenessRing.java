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
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the live members that announce a liveness port, which form a ring in identity order, and the crashes that they
 * report. Confined to the node's context.
 */
final class LivenessRing {
    /** The maximum number of crashed members that one member lists in its key, latest first. */
    static final int MAX_REPORTED = 8;

    private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");

    private final NodeIdentity self;
    private final Map<NodeIdentity, Integer> ports = new HashMap<>();
    /** The reported crashes, by reporting member. */
    private final Map<NodeIdentity, Set<String>> reportedCrashes = new HashMap<>();

    private final Map<GossipAddress, NodeIdentity> latest = new HashMap<>();
    private final Set<NodeIdentity> live = new HashSet<>();
    private final NavigableSet<NodeIdentity> reachable = new TreeSet<>();

    LivenessRing(NodeIdentity self) {
        this.self = self;
    }

    /**
     * Applies cluster events, and returns the live members that another live member has reported as crashed. The order
     * in which the report and the members' states arrive does not matter.
     */
    Set<NodeIdentity> changed(List<ClusterEvent> events) {
        Set<NodeIdentity> gone = new LinkedHashSet<>();
        for (ClusterEvent event : events) {
            NodeIdentity member = event.identity();
            if (member.equals(self) || changesOnlyApplicationKeys(event)) {
                continue;
            }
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
                reportedCrashes.remove(member);
            }
            if (!live.contains(member) || !ports.containsKey(member)) {
                reachable.remove(member);
            } else if (reachable.add(member) && isReportedCrashed(member)) {
                gone.add(member);
            }
            Set<String> names = reportedCrashes.get(member);
            if (names != null && mayRevealCrashes(event) && live.contains(member)) {
                reachable.stream()
                        .filter(other -> names.contains(other.toString()))
                        .forEach(gone::add);
            }
        }
        return gone;
    }

    private static boolean changesOnlyApplicationKeys(ClusterEvent event) {
        return event instanceof ClusterEvent.KeysChanged keys && !keys.reset() && !ReservedKeys.anyIn(keys.changes());
    }

    private boolean isReportedCrashed(NodeIdentity member) {
        if (reportedCrashes.isEmpty()) {
            return false;
        }
        String name = member.toString();
        return reportedCrashes.entrySet().stream()
                .anyMatch(found ->
                        live.contains(found.getKey()) && found.getValue().contains(name));
    }

    private static boolean mayRevealCrashes(ClusterEvent event) {
        return event instanceof ClusterEvent.MemberAlive
                || (event instanceof ClusterEvent.KeysChanged keys
                        && keys.changes().stream()
                                .anyMatch(change -> change.key().equals(ReservedKeys.GONE)));
    }

    private void keysChanged(NodeIdentity member, ClusterEvent.KeysChanged keys) {
        if (keys.reset()) {
            ports.remove(member);
            reportedCrashes.remove(member);
        }
        for (KeyChange change : keys.changes()) {
            if (change.key().equals(ReservedKeys.LIFE_LINE)) {
                Integer port = port(change);
                if (port == null) {
                    ports.remove(member);
                } else {
                    ports.put(member, port);
                }
            } else if (change.key().equals(ReservedKeys.GONE)) {
                reportedCrashes.put(
                        member,
                        Set.copyOf(change.value().lines().limit(MAX_REPORTED).toList()));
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
