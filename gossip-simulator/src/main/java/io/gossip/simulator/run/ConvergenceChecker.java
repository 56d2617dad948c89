/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.simulator.internal.law.LawBook;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the cluster has converged: each running member sees exactly the running members as live, with their
 * owners' max versions and visible keys. A check stops at the first member that differs, and the next check starts
 * there.
 */
final class ConvergenceChecker {
    private final SimulatedClusterDriver cluster;

    private int firstToCheck = 1;

    ConvergenceChecker(SimulatedClusterDriver cluster) {
        this.cluster = cluster;
    }

    /** {@return a description of the first difference, or null if the cluster has converged} */
    @Nullable
    String missing() {
        Map<NodeIdentity, NodeSnapshot> ownStates = new HashMap<>();
        for (SimulatedMember member : cluster.members) {
            if (member.isStaying()) {
                NodeIdentity identity = member.identity();
                NodeSnapshot own = cluster.<NodeSnapshot>with(
                        member, access -> access.node(identity).orElseThrow());
                ownStates.put(identity, Objects.requireNonNull(own));
            }
        }
        int count = cluster.members.length;
        for (int i = 0; i < count; i++) {
            SimulatedMember member = cluster.members[(firstToCheck + i) % count];
            if (member.isStaying()) {
                String missing = missing(member, ownStates);
                if (missing != null) {
                    firstToCheck = member.number;
                    return missing;
                }
            }
        }
        return null;
    }

    private @Nullable String missing(SimulatedMember member, Map<NodeIdentity, NodeSnapshot> ownStates) {
        List<NodeIdentity> live = Objects.requireNonNull(cluster.with(member, ClusterAccess::liveNodes));
        if (live.size() != ownStates.size()) {
            return member.identity() + " sees " + live.size() + " live members, but " + ownStates.size()
                    + " are running";
        }
        ClusterSnapshot snapshot = Objects.requireNonNull(cluster.with(member, ClusterAccess::snapshot));
        for (MemberSnapshot copy : snapshot.members()) {
            if (copy.state() == MemberState.LIVE) {
                NodeSnapshot own = ownStates.get(copy.identity());
                String difference = difference(copy.node(), own);
                if (difference != null) {
                    return "at " + member.identity() + ", " + copy.identity() + " " + difference;
                }
            }
        }
        return null;
    }

    private @Nullable String difference(NodeSnapshot copy, @Nullable NodeSnapshot own) {
        if (own == null) {
            return "is considered live but is not running";
        }
        if (cluster.invariants.isWaived(LawBook.AGREEMENT_ON_KEYS, own.identity())) {
            return null;
        }
        if (copy.maxVersion() != own.maxVersion()) {
            return "has max version " + copy.maxVersion() + ", but its owner has " + own.maxVersion();
        }
        if (copy.entries().equals(own.entries())) {
            return null;
        }
        // Each member collects tombstones and values with a time to live by its own clock, so these may differ.
        List<KeyMutation> copied = permanentValues(copy);
        List<KeyMutation> owned = permanentValues(own);
        return copied.equals(owned) ? null : "has " + copied + ", but its owner has " + owned;
    }

    private static List<KeyMutation> permanentValues(NodeSnapshot node) {
        return node.entries().stream()
                .filter(e -> e.status() == EntryStatus.SET)
                .toList();
    }
}
