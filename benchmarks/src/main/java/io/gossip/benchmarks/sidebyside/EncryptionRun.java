/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import io.gossip.transport.GossipNode;
import io.gossip.transport.PlainDatagrams;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures the CPU cost of encryption in an idle cluster, whose members alternate between plaintext and encrypted
 * gossip. The result is a net cost, because an encrypted cluster skips the checks for unverified senders.
 */
final class EncryptionRun {
    private static final int PHASES = 8;

    /** Enough for the JVM to compile both paths. Only the C2 compiler uses the CPU's AES instructions. */
    private static final int WARM_UP_PHASES = 3;

    /**
     * The turns per mode in a phase. They are short and alternate, because a machine's speed drifts by more than
     * encryption costs.
     */
    private static final int TURNS = 3;

    /** The time for each member to announce its new mode, and for the garbage collector to clean up after that. */
    private static final int SETTLING_MILLIS = 1_000;

    private EncryptionRun() {}

    static void run(BenchOptions options) throws Exception {
        int base = options.number("base", 20_000);
        Path secrets = Files.createTempFile("gossip", "secrets");
        secrets.toFile().deleteOnExit();
        Files.writeString(secrets, "0123456789abcdef0123456789abcdef");
        BenchCluster cluster = new BenchCluster(
                BenchNodes.vertx(options),
                options.count("n", 100),
                base,
                i -> BenchNodes.defaultOptions(i, base + i)
                        .setGossipIntervalMillis(options.count("interval", 100))
                        .setSecretFile(secrets.toString())
                        .setPlain(PlainDatagrams.SEND),
                new MeteredUdpTransport(true));
        if (Double.isNaN(cluster.converged(60))) {
            throw new IllegalStateException("The members did not form a cluster within 60 s");
        }
        System.out.println(measure(cluster, options.count("seconds", 2)).encode());
    }

    private static JsonObject measure(BenchCluster cluster, int seconds) throws Exception {
        JsonArray phases = new JsonArray();
        double[] ratios = new double[PHASES];
        int warmUpLosses = 0;
        for (int phase = -WARM_UP_PHASES; phase < PHASES; phase++) {
            double plain = 0;
            double encrypted = 0;
            for (int turn = 0; turn < TURNS; turn++) {
                plain += percentOfACore(cluster, PlainDatagrams.SEND, seconds) / TURNS;
                encrypted += percentOfACore(cluster, PlainDatagrams.REFUSE, seconds) / TURNS;
            }
            if (phase >= 0) {
                ratios[phase] = encrypted / plain;
                phases.add(JsonArray.of(LatencySamples.rounded(plain), LatencySamples.rounded(encrypted)));
            } else {
                warmUpLosses = cluster.losses();
            }
        }
        Arrays.sort(ratios);
        double median = (ratios[PHASES / 2 - 1] + ratios[PHASES / 2]) / 2;
        return JsonObject.of(
                "bench",
                "gossip-seal",
                "cpu_pct_plain_sealed",
                phases,
                "ratio",
                Math.round(1_000 * median) / 1_000.0,
                "warm_up_false_positives",
                warmUpLosses,
                "false_positives",
                cluster.losses() - warmUpLosses);
    }

    private static double percentOfACore(BenchCluster cluster, PlainDatagrams mode, int seconds) throws Exception {
        for (PlainDatagrams step : List.of(PlainDatagrams.ACCEPT, mode)) {
            for (GossipNode node : cluster.nodes) {
                BenchNodes.await(node.reconfigure(node.options().setPlain(step)));
            }
        }
        TimeUnit.MILLISECONDS.sleep(SETTLING_MILLIS);
        return IdleUsage.measure(cluster.transport, seconds).percentOfACore();
    }
}
