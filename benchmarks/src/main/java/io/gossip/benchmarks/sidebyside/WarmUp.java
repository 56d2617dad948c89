/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Makes the JIT compiler compile the measured paths: joining, writes and idle gossip. */
final class WarmUp {
    private static final int JOINS = 6;
    private static final int MAX_FURTHER_JOINS = 20;
    private static final long MAX_COMPILING_MILLIS = 250;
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
        untilCompiled(clusters);
    }

    /**
     * Joins clusters until the compiler has little left to do. On a small machine, it otherwise takes the cores from the
     * measured join, whose time then follows that of the compiler.
     */
    private static void untilCompiled(Callable<BenchCluster> clusters) throws Exception {
        CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        long compilingMillis = Long.MAX_VALUE;
        for (int i = 0; i < MAX_FURTHER_JOINS && compilingMillis > MAX_COMPILING_MILLIS; i++) {
            long before = compiler.getTotalCompilationTime();
            BenchCluster cluster = clusters.call();
            cluster.converged(10);
            cluster.abort();
            TimeUnit.SECONDS.sleep(1); // lets the compiler finish, and the cluster release its ports
            compilingMillis = compiler.getTotalCompilationTime() - before;
        }
    }
}
