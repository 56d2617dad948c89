/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Makes the JIT compiler compile the measured paths: joining, writes and idle gossip. */
final class WarmUp {
    private static final int JOINS = 6;
    private static final int WRITES_PER_SECOND = 40;
    private static final int WRITES = 100;
    private static final int REST_SECONDS = 3;

    private WarmUp() {}

    /**
     * Runs the warm-up. {@code clusters} starts a cluster with a short gossip interval, so that it takes seconds
     * instead of a minute.
     */
    static void with(Callable<BenchCluster> clusters) throws Exception {
        for (int i = 0; i < JOINS; i++) {
            BenchCluster cluster = clusters.call();
            cluster.converged(10);
            if (i == 1) {
                WriteWorkload writes = new WriteWorkload(cluster);
                writes.paced(WRITES_PER_SECOND, WRITES);
                writes.awaited(WRITES / 2, cluster.nodes.size());
            }
            if (i % 3 == 2) {
                TimeUnit.SECONDS.sleep(REST_SECONDS);
            }
            cluster.abort();
        }
        // Lets the compiler finish, and the last cluster release its ports.
        TimeUnit.SECONDS.sleep(1);
    }
}
