/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.simulator.internal.law.LawBook;
import io.gossip.simulator.scenario.Scenario;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks {@link LawBook#EXACT_EVENTS} at every member, for the first process of each member that a rollout replaces. */
final class RolloutEventChecker {
    /** The only order in which the events about a member may come. */
    private enum Stage {
        JOINED,
        ALIVE,
        LEFT
    }

    private final LawBook invariants;
    private final BitSet unstarted;
    private final Set<NodeIdentity> replaced = new HashSet<>();
    /** By running observer, and then by replaced member. */
    private final Map<NodeIdentity, Map<NodeIdentity, Stage>> stages = new LinkedHashMap<>();

    private boolean hasSeenLeave;

    RolloutEventChecker(Scenario scenario, LawBook invariants) {
        this.invariants = invariants;
        this.unstarted = scenario.engine()
                .rollout()
                .filter(rollout -> rollout.checks().contains(LawBook.EXACT_EVENTS))
                .map(rollout -> NetworkFaultModel.bits(rollout.who()))
                .orElseGet(BitSet::new);
    }

    void started(int number, NodeIdentity identity) {
        if (unstarted.get(number)) {
            unstarted.clear(number);
            replaced.add(identity);
        }
    }

    void stopped(NodeIdentity observer) {
        stages.remove(observer);
    }

    void changed(NodeIdentity observer, ClusterEvent event) {
        NodeIdentity member = event.identity();
        if (!replaced.contains(member)) {
            return;
        }
        switch (event) {
            case ClusterEvent.MemberJoined _ -> seenBy(observer).putIfAbsent(member, Stage.JOINED);
            case ClusterEvent.MemberAlive _ -> advance(observer, member, Stage.ALIVE);
            case ClusterEvent.MemberLeft _ -> {
                hasSeenLeave = true;
                advance(observer, member, Stage.LEFT);
            }
            case ClusterEvent.MemberDead _ ->
                invariants.broken(
                        LawBook.EXACT_EVENTS,
                        observer + " reports " + member + " as DEAD after "
                                + seenBy(observer).get(member));
            case ClusterEvent.MemberRemoved _, ClusterEvent.KeysChanged _ -> {}
        }
    }

    private void advance(NodeIdentity observer, NodeIdentity member, Stage next) {
        Stage former = seenBy(observer).put(member, next);
        if (former != null && former.compareTo(next) >= 0) {
            invariants.broken(
                    LawBook.EXACT_EVENTS, observer + " reports " + member + " as " + next + " after " + former);
        }
    }

    private Map<NodeIdentity, Stage> seenBy(NodeIdentity observer) {
        return stages.computeIfAbsent(observer, first -> new LinkedHashMap<>());
    }

    /** {@return a description of a leave that a running member has not reported, or null if there is none} */
    @Nullable
    String missingLeave() {
        for (var observer : stages.entrySet()) {
            for (var seen : observer.getValue().entrySet()) {
                if (seen.getValue() != Stage.LEFT) {
                    return observer.getKey() + " has reported " + seen.getKey() + " as " + seen.getValue()
                            + ", but not as LEFT";
                }
            }
        }
        return hasSeenLeave ? null : "no member has reported a leave";
    }
}
