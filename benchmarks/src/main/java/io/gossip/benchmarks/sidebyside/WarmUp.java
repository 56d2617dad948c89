/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Has the JVM compile what is going to be measured: joining, writes, and rest. A path that never ran would be interpreted. */
final class WarmUp {
    private static final int JOINS = 6;
    private static final int WRITES_PER_SECOND = 40;
    private static final int WRITES = 100;
    private static final int REST_SECONDS = 3;

    private WarmUp() {}

    /** {@code clusters} starts one with faster rounds each time: what takes a minute at rest is compiled in some seconds. */
    static void with(Callable<BenchCluster> clusters) throws Exception {
        for (int i = 0; i < JOINS; i++) {
            BenchCluster cluster = clusters.call();
            cluster.converged(10);
            if (i == 1) {
                Writes writes = new Writes(cluster);
                writes.paced(WRITES_PER_SECOND, WRITES);
                writes.awaited(WRITES / 2, cluster.nodes.size());
            }
            if (i % 3 == 2) {
                TimeUnit.SECONDS.sleep(REST_SECONDS);
            }
            cluster.abort();
        }
        // The compiler catches up, and the ports of the last cluster are free.
        TimeUnit.SECONDS.sleep(1);
    }
}
