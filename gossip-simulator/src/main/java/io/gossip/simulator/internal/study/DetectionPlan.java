/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.study;

import io.gossip.core.detection.DetectorRule;
import io.gossip.simulator.scenario.ScenarioException;
import java.time.Duration;
import java.util.List;

/**
 * The parameters of a failure detection study, which measures every combination of the values in the lists.
 *
 * @param members the cluster sizes, each from 3 to 10,000
 * @param losses the fractions of lost datagrams, each from 0 to 1
 * @param intervals the gossip intervals, each from 1 ms to 1 h
 * @param rules the failure detector modes
 * @param initialInterval the initially assumed time between heartbeats, from 1 ms to 1 h
 * @param warmUpRounds the number of rounds before the event, at least 1. A detector with few samples is slow.
 * @param watchRounds the number of rounds that are observed after the event, at least 1
 * @param runs the number of runs per combination, at least 1. They use consecutive random seeds.
 * @param randomSeed the random seed of the first run
 */
public record DetectionPlan(
        List<Integer> members,
        List<Double> losses,
        List<Duration> intervals,
        List<DetectorRule> rules,
        Duration initialInterval,
        int warmUpRounds,
        int watchRounds,
        int runs,
        long randomSeed) {
    /**
     * Creates a plan with immutable copies of the lists.
     *
     * @throws ScenarioException if a value is out of range
     */
    public DetectionPlan {
        members = List.copyOf(members);
        losses = List.copyOf(losses);
        intervals = List.copyOf(intervals);
        rules = List.copyOf(rules);
        members.forEach(n -> between("a cluster size (--members)", n, 3, 10_000));
        losses.forEach(share -> between("a loss in percent (--loss)", 100 * share, 0, 100));
        intervals.forEach(interval ->
                between("a gossip interval in milliseconds (--intervals)", (double) interval.toMillis(), 1, 3_600_000));
        between(
                "an initial interval in milliseconds (--initial-interval)",
                (double) initialInterval.toMillis(),
                1,
                3_600_000);
        between("a number of warm-up rounds (--warm-up)", warmUpRounds, 1, 1_000_000);
        between("a number of watched rounds (--watch)", watchRounds, 1, 1_000_000);
        between("a number of runs (--runs)", runs, 1, 1_000_000);
    }

    private static void between(String what, double value, double min, double max) {
        if (!(value >= min && value <= max)) {
            throw new ScenarioException("expected %s between %.0f and %.0f, got %s".formatted(what, min, max, value));
        }
    }
}
