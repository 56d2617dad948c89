/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.study;

import io.gossip.core.wire.ProtocolVersion;
import io.gossip.simulator.run.RunResult;
import io.gossip.simulator.run.Simulation;
import io.gossip.simulator.scenario.EngineSettings;
import io.gossip.simulator.scenario.Scenario;
import java.util.Locale;
import java.util.function.LongSupplier;

/**
 * Measures a mostly idle cluster with a gossip interval of one second. All members join through one seed node, one of
 * them writes, and one crashes.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class ScaleStudy {
    private static final double IDLE_FROM_SECONDS = 45;
    private static final double WRITE_AT_SECONDS = 60;
    private static final double STARTING_SECONDS = 1;

    private final LongSupplier cpuNanos;

    /**
     * Creates a study.
     *
     * @param cpuNanos returns the CPU time of the calling thread, in nanoseconds; used only for
     *     {@link ScaleRow#cpuMillis}
     */
    public ScaleStudy(LongSupplier cpuNanos) {
        this.cpuNanos = cpuNanos;
    }

    /**
     * Measures one cluster. Each member has five keys with values of 20 bytes.
     *
     * @param members the cluster size, at least 2
     * @param nodeIdBytes the length of the node ids
     * @param protocol the protocol version that starts handshakes
     */
    public ScaleRow measure(int members, int nodeIdBytes, ProtocolVersion protocol) {
        long before = cpuNanos.getAsLong();
        RunResult result = Simulation.run(scenario(members, nodeIdBytes, protocol));
        long cpu = cpuNanos.getAsLong() - before;
        double memberSeconds = members * result.virtualSeconds();
        return new ScaleRow(
                members,
                nodeIdBytes,
                protocol,
                result.totals().digestBytes(),
                2 * result.totals().partialDigests() > result.totals().datagrams(),
                idleBytesPerSecond(result),
                joined(result, members),
                spread(result, members),
                percentile(result, 0.5),
                percentile(result, 1),
                result.totals().falseDeaths(),
                cpu / 1e6 / memberSeconds);
    }

    /**
     * Measures a V2 cluster in which only a few members are real engines, and the others are modelled with two bytes
     * per pair. The engines join the running cluster, one of them writes, and 1 % of the members crash. Traffic,
     * detection times and CPU time are those of the engines, and the digest size is that of their whole SYN when idle.
     *
     * @param members the cluster size including the engines, at most 10,000
     * @param nodeIdBytes the length of the node ids, which is raised to at least 4
     * @param engines the number of real engines, from 1 to {@code members - 2}
     * @throws IllegalArgumentException if {@code members} or {@code engines} is out of range
     */
    public ScaleRow measureModelled(int members, int nodeIdBytes, int engines) {
        if (engines < 1 || engines > members - 2 || members > EngineSettings.DEFAULT.maxMembers()) {
            throw new IllegalArgumentException(
                    "expected at most 10000 members, with at least one engine and two modelled members, got " + engines
                            + " engines among " + members + " members");
        }
        return new PartlyModelledScaleRun(members, engines, nodeIdBytes, cpuNanos).measure();
    }

    private static Scenario scenario(int members, int nodeIdBytes, ProtocolVersion protocol) {
        return Scenario.parse("""
                scenario scale
                members %d
                node-id-bytes %d
                protocol %s
                keys 5 of 20
                start-every %dus
                duration 110s
                at %ds write 2 color red
                at 70s crash %d
                """.formatted(
                        members,
                        nodeIdBytes,
                        protocol.name().toLowerCase(Locale.ROOT),
                        (long) (STARTING_SECONDS * 1e6 / members),
                        (long) WRITE_AT_SECONDS,
                        members));
    }

    private static double idleBytesPerSecond(RunResult result) {
        double bytes = 0;
        int buckets = 0;
        double bucketSeconds = result.series().pieceSeconds();
        for (int i = (int) (IDLE_FROM_SECONDS / bucketSeconds); (i + 1) * bucketSeconds < WRITE_AT_SECONDS; i++) {
            bytes += result.series().bytesPerMemberSecond().get(i);
            buckets++;
        }
        return bytes / buckets;
    }

    /**
     * {@return the seconds from the last start to the end of the first bucket in which all members saw each other as
     * live}
     */
    private static double joined(RunResult result, int members) {
        for (int i = 0; i < result.series().liveSeen().size(); i++) {
            double seconds = (i + 1) * result.series().pieceSeconds();
            if (result.series().liveSeen().get(i) == members && seconds <= WRITE_AT_SECONDS) {
                return seconds - STARTING_SECONDS;
            }
        }
        return Double.NaN;
    }

    private static double spread(RunResult result, int members) {
        return result.spreads().stream()
                .filter(spread -> spread.points().size() >= members - 1)
                .mapToDouble(spread -> spread.points().get(members - 2).x())
                .findFirst()
                .orElse(Double.NaN);
    }

    private static double percentile(RunResult result, double share) {
        int size = result.detectionSeconds().size();
        return size == 0 ? Double.NaN : result.detectionSeconds().get((int) Math.min(size - 1L, (long) (share * size)));
    }
}
