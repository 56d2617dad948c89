/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import io.gossip.simulator.law.RunWaiverTotals;
import io.gossip.simulator.law.Violation;
import io.gossip.simulator.scenario.Scenario;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The result of a simulation run. The same scenario always produces the same result.
 *
 * @param scenario the scenario that was run
 * @param violations the first violations, in the order in which they were detected; empty if all invariants held
 * @param violationCount the total number of violations, without waived ones
 * @param excusedCount the number of violations that a waiver covered
 * @param fingerprint a hash of all datagrams and events, in hexadecimal
 * @param totals the counters of the run
 * @param virtualSeconds the virtual time that elapsed
 * @param convergedSeconds the time from the last action until convergence; empty if the cluster did not converge or the
 *     scenario does not expect it to
 * @param detectionSeconds the times from a crash until an observer declared the member dead, in ascending order
 * @param accusations the first 100,000 declarations of death, in chronological order
 * @param spreads the propagation of the first writes
 * @param series the measurements over time
 * @param waiverTotals the extent to which invariants were waived
 */
public record RunResult(
        Scenario scenario,
        List<Violation> violations,
        long violationCount,
        long excusedCount,
        String fingerprint,
        Totals totals,
        double virtualSeconds,
        OptionalDouble convergedSeconds,
        List<Double> detectionSeconds,
        List<Accusation> accusations,
        List<Spread> spreads,
        Series series,
        RunWaiverTotals waiverTotals) {
    public RunResult {
        violations = List.copyOf(violations);
        detectionSeconds = List.copyOf(detectionSeconds);
        accusations = List.copyOf(accusations);
        spreads = List.copyOf(spreads);
    }

    /** {@return whether all invariants held} */
    public boolean passed() {
        return violationCount == 0;
    }

    /**
     * The counters of a whole run.
     *
     * @param datagrams the number of datagrams sent
     * @param bytes their total size
     * @param lost the number of datagrams that the network lost
     * @param overflowed the number of datagrams that a full receive queue dropped
     * @param largestDatagram the size of the largest datagram, in bytes
     * @param clusterEvents the number of events that members emitted
     * @param falseDeaths how often a running member was declared dead
     * @param running the number of members that are running at the end
     * @param resets how often those members dropped a copy and fetched it again
     * @param renumberings how often those members moved their versions past the copies that others held
     * @param partialDigests how many of their messages contained only part of the digest
     * @param digestBytes the size of the largest digest at the end, in bytes
     * @param stateBytes the largest size of keys and values that one member holds at the end, in bytes
     */
    public record Totals(
            long datagrams,
            long bytes,
            long lost,
            long overflowed,
            int largestDatagram,
            long clusterEvents,
            long falseDeaths,
            int running,
            long resets,
            long renumberings,
            long partialDigests,
            int digestBytes,
            long stateBytes) {}

    /**
     * A declaration by one member that another one is dead.
     *
     * @param atSeconds the virtual time since the start of the run
     * @param observer the number of the member that made the declaration
     * @param accused the number of the member that was declared dead
     * @param running whether that member was running, which makes this a false positive
     * @param paused whether that member was paused
     */
    public record Accusation(double atSeconds, int observer, int accused, boolean running, boolean paused) {}

    /**
     * A point on a curve.
     *
     * @param x the time, in seconds
     * @param y the measured value
     */
    public record Point(double x, double y) {}

    /**
     * The propagation of one write.
     *
     * @param label the writer's node id and the key
     * @param atSeconds the virtual time of the write
     * @param points the seconds since the write, and the fraction of running members that have received it, from 0 to 1
     */
    public record Spread(String label, double atSeconds, List<Point> points) {
        public Spread {
            points = List.copyOf(points);
        }
    }

    /**
     * Measurements over time, in buckets of equal length.
     *
     * @param pieceSeconds the length of one bucket
     * @param bytesPerMemberSecond the bytes sent per running member and second
     * @param datagramsPerMemberSecond the datagrams sent per running member and second
     * @param liveSeen the mean number of members that a member considers live
     * @param running the number of running members
     */
    public record Series(
            double pieceSeconds,
            List<Double> bytesPerMemberSecond,
            List<Double> datagramsPerMemberSecond,
            List<Double> liveSeen,
            List<Double> running) {
        public Series {
            bytesPerMemberSecond = List.copyOf(bytesPerMemberSecond);
            datagramsPerMemberSecond = List.copyOf(datagramsPerMemberSecond);
            liveSeen = List.copyOf(liveSeen);
            running = List.copyOf(running);
        }
    }
}
