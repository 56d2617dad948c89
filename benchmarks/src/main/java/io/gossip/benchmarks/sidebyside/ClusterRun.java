/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import io.vertx.core.Vertx;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Measures a cluster in one process: joining, idle cost, propagation of writes and failure detection. */
final class ClusterRun {
    /** A younger member has too few heartbeat samples, and takes longer to detect a failure. */
    private static final int YOUNGEST_OBSERVER_SECONDS = 10;

    private ClusterRun() {}

    static void run(BenchOptions options, boolean lossy) throws Exception {
        Vertx vertx = BenchNodes.vertx(options);
        int interval = options.count("interval", 100);
        boolean hasTcp = options.number("life-line", 0) == 1;
        int warmUp = options.number("warm-up", 0);
        int faster = Math.max(10, interval / 5);
        if (warmUp > 0) {
            WarmUp.with(() -> start(vertx, options, warmUp, faster, faster, new MeteredUdpTransport(hasTcp)));
        }
        measure(vertx, options, lossy, new MeteredUdpTransport(hasTcp));
    }

    private static BenchCluster start(
            Vertx vertx, BenchOptions options, int size, int interval, int initial, MeteredUdpTransport transport)
            throws Exception {
        int base = options.number("base", 20_000);
        return new BenchCluster(
                vertx,
                size,
                base,
                i -> BenchNodes.options(i, base + i, options.version(), interval, initial),
                transport);
    }

    private static void measure(Vertx vertx, BenchOptions options, boolean lossy, MeteredUdpTransport transport)
            throws Exception {
        int n = options.count("n", 10);
        int interval = options.count("interval", 100);
        int initial = options.number("initial", interval);
        long errorsBefore = ResourceUsage.receiveBufferErrors();
        double cpuBefore = ResourceUsage.cpuSeconds();
        BenchCluster cluster = start(vertx, options, n, interval, initial, transport);
        double spawned = cluster.millisSinceStart();
        double joined = cluster.converged(options.number("join-timeout", 60));
        double joinCpu = ResourceUsage.cpuSeconds() - cpuBefore;
        long joinMessages = transport.messages.sum();
        long joinBytes = transport.bytes.sum();
        long joinErrors = ResourceUsage.receiveBufferErrors() - errorsBefore;
        int pairs = cluster.seenPairs();
        TimeUnit.SECONDS.sleep(options.number("settle", 3));

        int drop = options.number("drop", lossy ? 250 : 0);
        transport.dropPermille = drop;
        int losses = cluster.losses();
        errorsBefore = ResourceUsage.receiveBufferErrors();
        IdleUsage rest = IdleUsage.measure(transport, options.number("seconds", lossy ? 30 : 15));
        losses = cluster.losses() - losses;
        long errors = ResourceUsage.receiveBufferErrors() - errorsBefore;
        long resident = ResourceUsage.residentMebibytes();

        boolean hasConverged = !Double.isNaN(joined);
        WriteWorkload writes = new WriteWorkload(cluster);
        LatencySamples written = writes.oneByOne(hasConverged ? options.number("spread", lossy ? 10 : 20) : 0);
        String spread = "{\"ms\":" + written.json() + ",\"timeouts\":" + written.timeouts() + "}";
        String joinMembers = cluster.joinMembers(options.number("newcomers", 0)).json();
        String awaited = writes.awaited(options.number("awaited", 0), n).json();
        if (options.number("newcomers", 0) > 0) {
            TimeUnit.SECONDS.sleep(YOUNGEST_OBSERVER_SECONDS);
        }
        String detect = hasConverged ? cluster.detect(options.number("kills", lossy ? 3 : 5)) : "null";
        System.out.printf(
                Locale.ROOT,
                "{\"bench\":\"gossip-%s\",\"n\":%d,\"version\":%d,\"interval_ms\":%d,\"initial_interval_ms\":%d,"
                        + "\"drop_permille\":%d,\"spawn_ms\":%.0f,\"join_ms\":%s,\"join_seen_pairs\":%d,"
                        + "\"join_cpu_s\":%.2f,\"join_msgs\":%d,\"join_bytes\":%d,\"join_rcvbuf_drops\":%d,\"steady_s\":%.1f,"
                        + "\"steady_cpu_s\":%.2f,\"cpu_pct\":%.1f,\"msgs_per_node_s\":%.1f,\"bytes_per_node_s\":%.0f,"
                        + "\"false_positives\":%d,\"rcvbuf_drops\":%d,\"send_failures\":%d,\"rss_mib\":%d,"
                        + "\"spread\":%s,\"detect\":%s,\"newcomers_ms\":%s,\"awaited\":%s}%n",
                lossy ? "loss" : "cluster",
                n,
                options.version().code(),
                interval,
                initial,
                drop,
                spawned,
                hasConverged ? "%.0f".formatted(joined) : "null",
                pairs,
                joinCpu,
                joinMessages,
                joinBytes,
                joinErrors,
                rest.seconds(),
                rest.cpuSeconds(),
                rest.percentOfACore(),
                rest.messages() / rest.seconds() / n,
                rest.bytes() / rest.seconds() / n,
                losses,
                errors,
                transport.failed.sum(),
                resident,
                spread,
                detect,
                joinMembers,
                awaited);
    }
}
