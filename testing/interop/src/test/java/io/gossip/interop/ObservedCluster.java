/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeSnapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The cluster state as one member sees it.
 *
 * @param live the members that it considers live, including itself
 * @param dead the listed members that it does not consider live
 * @param members all listed members
 */
record ObservedCluster(Set<NodeIdentity> live, Set<NodeIdentity> dead, Map<NodeIdentity, NodeState> members) {
    static ObservedCluster of(ClusterSnapshot snapshot) {
        Set<NodeIdentity> live = new HashSet<>();
        Set<NodeIdentity> dead = new HashSet<>();
        Map<NodeIdentity, NodeState> members = new HashMap<>();
        for (MemberSnapshot member : snapshot.members()) {
            (member.state() == MemberState.LIVE ? live : dead).add(member.identity());
            members.put(member.identity(), NodeState.of(member.node()));
        }
        return new ObservedCluster(live, dead, members);
    }

    /**
     * The state of one member. All numbers are unsigned. A Java member starts with reserved keys that announce its
     * capabilities. These keys and their versions are removed, so that the versions of both implementations match.
     */
    record NodeState(long heartbeat, long maxVersion, long lastGcVersion, Map<String, KeyMutation> entries) {
        NodeState {
            for (String reserved : List.of(ReservedKeys.INITIAL_KEYS, ReservedKeys.CAN, ReservedKeys.PROTOCOL)) {
                KeyMutation reservedEntry = entries.get(reserved);
                if (reservedEntry == null) {
                    continue;
                }
                long own = reservedEntry.version();
                maxVersion = without(own, maxVersion);
                lastGcVersion = without(own, lastGcVersion);
                Map<String, KeyMutation> others = new HashMap<>();
                entries.forEach((key, entry) -> others.put(
                        key, new KeyMutation(key, entry.value(), without(own, entry.version()), entry.status())));
                others.remove(reserved);
                entries = others;
            }
        }

        private static long without(long own, long version) {
            return version >= own ? version - 1 : version;
        }

        static NodeState of(NodeSnapshot state) {
            Map<String, KeyMutation> entries = new HashMap<>();
            state.entries().forEach(entry -> entries.put(entry.key(), entry));
            return new NodeState(state.heartbeat(), state.maxVersion(), state.lastGcVersion(), entries);
        }

        /** Returns a copy with a heartbeat of 0, for comparisons that ignore the heartbeat. */
        NodeState withoutHeartbeat() {
            return new NodeState(0, maxVersion, lastGcVersion, entries);
        }
    }

    /** Returns the visible value of a key, or null if there is none. */
    @Nullable
    String valueOf(NodeIdentity member, String key) {
        KeyMutation entry = entryOf(member, key);
        return entry == null || entry.status() == EntryStatus.TOMBSTONE ? null : entry.value();
    }

    /** Returns the entry of a key, which may be a tombstone, or null if there is none. */
    @Nullable
    KeyMutation entryOf(NodeIdentity member, String key) {
        NodeState known = members.get(member);
        return known == null ? null : known.entries().get(key);
    }

    NodeState of(NodeIdentity member) {
        NodeState known = members.get(member);
        if (known == null) {
            throw new AssertionError(member + " is not known, only " + members.keySet());
        }
        return known;
    }
}
