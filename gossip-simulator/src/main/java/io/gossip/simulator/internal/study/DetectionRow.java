/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.study;

import io.gossip.core.detection.DetectorRule;
import java.time.Duration;

/**
 * The results of all runs for one combination in a failure detection study.
 *
 * @param event the fault that affected one member
 * @param members the cluster size
 * @param interval the gossip interval
 * @param loss the fraction of lost datagrams, from 0 to 1
 * @param rule the failure detector mode
 * @param runs the number of runs
 * @param virtualSeconds their total virtual time
 * @param firstSeconds the time from the crash to its first detection, as the median of the runs; NaN without a crash
 * @param medianSeconds the median detection time over all observers; NaN without a crash
 * @param lastSeconds the longest detection time of any observer in any run; NaN without a crash
 * @param missed the number of observers that had not detected the crash by the end
 * @param byAffected how often the affected member declared a running member dead
 * @param againstAffected how often the affected member was declared dead although it had not crashed
 * @param otherFalseDeaths the number of false positives between the other members
 * @param datagramsPerRound the datagrams sent per member and round
 */
public record DetectionRow(
        Event event,
        int members,
        Duration interval,
        double loss,
        DetectorRule rule,
        int runs,
        double virtualSeconds,
        double firstSeconds,
        double medianSeconds,
        double lastSeconds,
        long missed,
        long byAffected,
        long againstAffected,
        long otherFalseDeaths,
        double datagramsPerRound) {
    /** {@return the total number of false positives} */
    public long falseDeaths() {
        return byAffected + againstAffected + otherFalseDeaths;
    }

    /** {@return the false positives per member and hour of virtual time} */
    public double falseDeathsPerMemberHour() {
        return falseDeaths() * 3_600.0 / (virtualSeconds * members);
    }
}
