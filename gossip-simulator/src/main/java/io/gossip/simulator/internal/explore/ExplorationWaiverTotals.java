/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.explore;

import io.gossip.simulator.run.RunResult;

/**
 * The totals of invariant waivers over all scenarios of an exploration.
 *
 * @param scenarios the number of scenarios in which at least one waiver took effect
 * @param wholeRunScenarios the number of scenarios that waived an invariant for all members and the whole run
 * @param waivedMemberSeconds the member-time during which at least one invariant was waived for a member, in virtual seconds
 * @param memberSeconds the total member-time: the number of members times the virtual seconds, summed over all scenarios
 */
public record ExplorationWaiverTotals(
        long scenarios, long wholeRunScenarios, double waivedMemberSeconds, double memberSeconds) {
    /** The statistics before any scenario has run. */
    public static final ExplorationWaiverTotals NONE = new ExplorationWaiverTotals(0, 0, 0, 0);

    /** {@return the fraction of member-time with a waiver, from 0 to 1} */
    public double memberTimeFraction() {
        return memberSeconds == 0 ? 0 : waivedMemberSeconds / memberSeconds;
    }

    ExplorationWaiverTotals plus(RunResult result) {
        return new ExplorationWaiverTotals(
                scenarios + (result.waiverTotals().waivers() > 0 ? 1 : 0),
                wholeRunScenarios + (result.scenario().excused().isEmpty() ? 0 : 1),
                waivedMemberSeconds + result.waiverTotals().memberSeconds(),
                memberSeconds + result.scenario().members() * result.virtualSeconds());
    }
}
