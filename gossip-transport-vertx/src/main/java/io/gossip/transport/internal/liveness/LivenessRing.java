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

/** Which live members have a life line, and whom they found gone, as their keys say. Confined. */
final class LivenessRing {
    /** Most members that one names in its key, the last first. */
    static final int MOST_NAMED = 8;

    private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");

    private final NodeIdentity self;
    private final Map<NodeIdentity, Integer> ports = new HashMap<>();
    /** By who found them. */
    private final Map<NodeIdentity, Set<String>> foundGone = new HashMap<>();

    private final Map<GossipAddress, NodeIdentity> latest = new HashMap<>();
    private final Set<NodeIdentity> live = new HashSet<>();
    private final NavigableSet<NodeIdentity> reachable = new TreeSet<>();

    LivenessRing(NodeIdentity self) {
        this.self = self;
    }

    /**
     * Takes note of what changed; {@return whom live members found gone, of those that we take for live: it matters not what we
     * hear of first}
     */
    Set<NodeIdentity> changed(List<ClusterEvent> events) {
        Set<NodeIdentity> gone = new LinkedHashSet<>();
        for (ClusterEvent event : events) {
            NodeIdentity member = event.identity();
            if (member.equals(self) || isOfUsersKeys(event)) {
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
                // Whose clock was set back comes after one with a greater generation.
                latest.remove(member.gossipAddress(), member);
            }
            if (event instanceof ClusterEvent.MemberRemoved) {
                ports.remove(member);
                foundGone.remove(member);
            }
            if (!live.contains(member) || !ports.containsKey(member)) {
                reachable.remove(member);
            } else if (reachable.add(member) && isFoundGone(member)) {
                gone.add(member);
            }
            Set<String> names = foundGone.get(member);
            if (names != null && isNewsOfOthers(event) && live.contains(member)) {
                reachable.stream()
                        .filter(other -> names.contains(other.toString()))
                        .forEach(gone::add);
            }
        }
        return gone;
    }

    private static boolean isOfUsersKeys(ClusterEvent event) {
        return event instanceof ClusterEvent.KeysChanged keys && !keys.reset() && !ReservedKeys.anyIn(keys.changes());
    }

    private boolean isFoundGone(NodeIdentity member) {
        if (foundGone.isEmpty()) {
            return false;
        }
        String name = member.toString();
        return foundGone.entrySet().stream()
                .anyMatch(found ->
                        live.contains(found.getKey()) && found.getValue().contains(name));
    }

    private static boolean isNewsOfOthers(ClusterEvent event) {
        return event instanceof ClusterEvent.MemberAlive
                || (event instanceof ClusterEvent.KeysChanged keys
                        && keys.changes().stream()
                                .anyMatch(change -> change.key().equals(ReservedKeys.GONE)));
    }

    private void keysChanged(NodeIdentity member, ClusterEvent.KeysChanged keys) {
        if (keys.reset()) {
            ports.remove(member);
            foundGone.remove(member);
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
                foundGone.put(
                        member,
                        Set.copyOf(change.value().lines().limit(MOST_NAMED).toList()));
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

    /** {@return whether a later member is at the same gossip address} */
    boolean hasSuccessor(NodeIdentity member) {
        NodeIdentity there = latest.get(member.gossipAddress());
        return there != null && Long.compareUnsigned(there.generation(), member.generation()) > 0;
    }

    /** {@return the next and the previous in identity order, which is a ring; fewer if there are not as many} */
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

    /** {@return where the line of a live member ends; null if it has none} */
    @Nullable
    GossipAddress lineOf(NodeIdentity member) {
        Integer port = reachable.contains(member) ? ports.get(member) : null;
        return port == null ? null : GossipAddress.of(member.gossipAddress().ip(), port);
    }
}
