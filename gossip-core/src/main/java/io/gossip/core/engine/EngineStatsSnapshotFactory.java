/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.membership.MemberAdmissionPolicy;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.MemberLivenessEvaluator;
import io.gossip.core.internal.membership.TrackedMember;

/**
 * Creates snapshots of the engine's counters and gauges. This takes one pass over the members, so it is done on demand.
 */
final class EngineStatsSnapshotFactory {
    private final MemberLifecycleRegistry members;
    private final MemberAdmissionPolicy admission;
    private final MemberLivenessEvaluator liveness;
    private final EngineCounters counters;

    EngineStatsSnapshotFactory(
            MemberLifecycleRegistry members,
            MemberAdmissionPolicy admission,
            MemberLivenessEvaluator liveness,
            EngineCounters counters) {
        this.members = members;
        this.admission = admission;
        this.liveness = liveness;
        this.counters = counters;
    }

    EngineStats stats() {
        int live = 1;
        int dead = 0;
        int left = 0;
        int incomplete = 0;
        long keys = members.self.visibleKeys();
        for (TrackedMember member : members.inOrder()) {
            if (member.isUnlisted()) {
                continue;
            }
            keys += member.shown().visibleKeys();
            incomplete += member.isLive() && !member.node.isComplete() ? 1 : 0;
            switch (member.state()) {
                case LIVE -> live++;
                case DEAD -> dead++;
                case LEFT -> left++;
            }
        }
        return counters.snapshot(
                new EngineStats.Members(live, dead, left),
                members.revivals(),
                admission.candidateCount(),
                keys,
                members.cluster.stateBytes(),
                liveness.isSuperseded(),
                incomplete);
    }
}
