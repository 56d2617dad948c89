/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import java.util.Locale;

/** Runs a burst of writes for each byte of standard input, so that two versions can take turns on one machine. */
final class BurstRun {
    private static final int WRITES_PER_MEMBER_AND_SECOND = 10;
    private static final int JOIN_TIMEOUT_SECONDS = 60;

    private BurstRun() {}

    static void run(BenchOptions options) throws Exception {
        int size = options.count("n", 100);
        int base = options.number("base", 20_000);
        int perSecond = WRITES_PER_MEMBER_AND_SECOND * size;
        int count = perSecond * options.count("seconds", 4);
        BenchCluster cluster = new BenchCluster(
                BenchNodes.vertx(options),
                size,
                base,
                i -> BenchNodes.defaultOptions(i, base + i),
                new MeteredUdpTransport(true));
        if (Double.isNaN(cluster.converged(JOIN_TIMEOUT_SECONDS))) {
            throw new IllegalStateException("The members did not form a cluster");
        }
        WriteWorkload writes = new WriteWorkload(cluster);
        System.out.println("READY");
        for (int turn = 1; System.in.read() >= 0; turn++) {
            double cpuBefore = ResourceUsage.cpuSeconds();
            double millis = writes.paced(perSecond, count).percentile(0.5);
            System.out.printf(
                    Locale.ROOT,
                    "{\"bench\":\"gossip-burst\",\"turn\":%d,\"ms\":%s,\"cpu_us\":%.0f}%n",
                    turn,
                    LatencySamples.rounded(millis),
                    (ResourceUsage.cpuSeconds() - cpuBefore) * 1e6 / count);
        }
    }
}
