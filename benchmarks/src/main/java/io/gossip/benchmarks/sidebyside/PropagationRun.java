/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import io.gossip.benchmarks.SteadyRate;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * Measures how fast changes propagate in a cluster with default options. Each time runs until the last member knows.
 */
final class PropagationRun {
    private static final int TIMEOUT_SECONDS = 30;
    private static final int WARM_UP_INTERVAL_MILLIS = 100;

    /**
     * After this time the members are idle. The JIT compiler works for longer, and that period is reported separately.
     */
    private static final int JOINED_SECONDS = 5;

    private static final int WRITES = 9;
    private static final int LATE_JOINERS = 3;
    private static final int WRITES_PER_MEMBER_AND_SECOND = 10;
    private static final int STEADY_BURSTS = 2;
    private static final int MAX_WARM_UP_BURSTS = 15;
    private static final int SMALL_CLUSTER = 4;
    private static final int AWAITED_IN_A_ROW = 500;

    private final BenchOptions options;
    private final Vertx vertx;
    private final int size;
    private final int base;
    private final JsonObject result = new JsonObject().put("bench", "gossip-news");

    PropagationRun(BenchOptions options) {
        this.options = options;
        this.size = options.count("n", 100);
        this.base = options.number("base", 20_000);
        this.vertx = BenchNodes.vertx(options);
    }

    void run() throws Exception {
        result.put("n", size);
        joined(size, "cold_join_ms").abort();
        int warmUp = options.number("warm-up", size);
        if (warmUp > 0) {
            WarmUp.with(() -> start(warmUp, own -> own.setGossipIntervalMillis(WARM_UP_INTERVAL_MILLIS)));
        }
        BenchCluster cluster = joined(size, "join_ms");
        settle(cluster, options.number("settle", 20));
        result.mergeIn(IdleUsage.measure(cluster.transport, options.number("seconds", 10))
                .json(size));
        result.put("false_positives", cluster.losses());
        WriteWorkload writes = new WriteWorkload(cluster);
        put("write_ms", writes.oneByOne(WRITES).percentile(0.5));
        awaitedOneByOne(cluster, writes);
        put("newcomer_ms", cluster.joinMembers(LATE_JOINERS).percentile(0.5));
        kills(cluster);
        loss(cluster, writes);
        int burstSeconds = options.number("burst-seconds", 8);
        if (burstSeconds > 0) {
            burst(cluster, writes, burstSeconds);
        }
        cluster.abort();
        awaitedInARow();
        System.out.println(result.encode());
    }

    private void settle(BenchCluster cluster, int seconds) throws InterruptedException {
        TimeUnit.SECONDS.sleep(Math.min(seconds, JOINED_SECONDS));
        if (seconds > JOINED_SECONDS) {
            put(
                    "settling_cpu_pct",
                    IdleUsage.measure(cluster.transport, seconds - JOINED_SECONDS)
                            .percentOfACore());
        }
    }

    private BenchCluster start(int members, UnaryOperator<GossipNodeOptions> change) throws Exception {
        IntFunction<GossipNodeOptions> each = i -> {
            GossipNodeOptions own = change.apply(BenchNodes.defaultOptions(i, base + i));
            return options.text("version").isPresent() ? own.setProtocolVersion(options.version()) : own;
        };
        return new BenchCluster(vertx, members, base, each, new MeteredUdpTransport(true));
    }

    private BenchCluster joined(int members, String name) throws Exception {
        BenchCluster cluster = start(members, UnaryOperator.identity());
        put(name, cluster.converged(TIMEOUT_SECONDS));
        return cluster;
    }

    /** Measures awaited writes. The bytes include the gossip rounds of about 100 ms, because encryption hides the type of a datagram. */
    private void awaitedOneByOne(BenchCluster cluster, WriteWorkload writes) throws Exception {
        LatencySamples times = new LatencySamples();
        long before = cluster.transport.bytes.sum();
        for (int i = 0; i < WRITES; i++) {
            times.add(confirmedMillis(writes.awaited(1, size)));
            TimeUnit.MILLISECONDS.sleep(100);
        }
        put("awaited_ms", times.percentile(0.5));
        result.put("awaited_bytes", (cluster.transport.bytes.sum() - before) / WRITES);
    }

    private void awaitedInARow() throws Exception {
        BenchCluster cluster = joined(SMALL_CLUSTER, "small_join_ms");
        WriteWorkload writes = new WriteWorkload(cluster);
        writes.awaited(AWAITED_IN_A_ROW, 1);
        put("awaited_in_a_row_ms", confirmedMillis(writes.awaited(AWAITED_IN_A_ROW, 1)));
    }

    private static double confirmedMillis(WriteWorkload.Awaited awaited) {
        return awaited.missing() == 0 ? awaited.millis() : Double.NaN;
    }

    private void kills(BenchCluster cluster) throws Exception {
        int members = cluster.nodes.size();
        VictimProcess withLine = VictimProcess.start(members, base, true);
        VictimProcess without = VictimProcess.start(members + 1, base, false);
        BenchNodes.millisUntil(0, TIMEOUT_SECONDS, () -> cluster.allSee(members + 2));
        TimeUnit.SECONDS.sleep(options.number("age", 10));
        if (!cluster.allSee(members + 2)) {
            throw new IllegalStateException("Cannot measure failure detection, because the cluster has not converged");
        }
        put("killed_ms", withLine.kill(cluster));
        put("silent_ms", without.kill(cluster));
    }

    private void loss(BenchCluster cluster, WriteWorkload writes) throws InterruptedException {
        int losses = cluster.losses();
        cluster.transport.dropPermille = 100;
        put("write_loss_10_ms", writes.oneByOne(WRITES).percentile(0.5));
        cluster.transport.dropPermille = 250;
        put(
                "write_loss_25_ms",
                writes.paced(1, options.count("loss-seconds", 15)).percentile(0.5));
        cluster.transport.dropPermille = 0;
        result.put("loss_false_positives", cluster.losses() - losses);
    }

    private void burst(BenchCluster cluster, WriteWorkload writes, int seconds) throws InterruptedException {
        int losses = cluster.losses();
        int perSecond = WRITES_PER_MEMBER_AND_SECOND * size;
        long beginNanos = System.nanoTime();
        SteadyRate warmUp = new SteadyRate(STEADY_BURSTS);
        for (int i = 0; i < MAX_WARM_UP_BURSTS && !warmUp.isSteady(); i++) {
            LatencySamples burst = writes.paced(perSecond, perSecond * seconds);
            double millis = burst.percentile(0.5);
            if (!Double.isNaN(millis)) {
                warmUp.add(1 / millis);
            }
            if (i == 0) {
                put("cold_burst_ms", millis);
                put("cold_burst_worst_ms", burst.percentile(1));
            }
        }
        put("burst_warm_up_s", warmUp.isSteady() ? (System.nanoTime() - beginNanos) / 1e9 : Double.NaN);
        LatencySamples times = writes.paced(perSecond, perSecond * seconds);
        put("burst_ms", times.percentile(0.5));
        put("burst_worst_ms", times.percentile(1));
        result.put("burst_false_positives", cluster.losses() - losses);
    }

    private void put(String name, double value) {
        result.put(name, LatencySamples.rounded(value));
    }
}
