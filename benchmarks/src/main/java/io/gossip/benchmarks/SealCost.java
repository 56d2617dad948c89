/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks;

import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.PlainDatagrams;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/** What sealed datagrams cost a cluster at rest: members in one process seal and do not seal in turns. Takes two minutes. */
public final class SealCost {
    /** Of each kind. */
    private static final int PHASES = 8;

    /** Until the JVM has compiled both ways; only its last compiler uses the processor's instructions for AES. */
    private static final int WARM_UP_PHASES = 4;

    private static final int PHASE_SECONDS = 5;
    private static final int INTERVAL_MILLIS = 100;

    /** Kept, or its level would be forgotten. */
    private static final Logger LOGGER = Logger.getLogger("io.gossip");

    private SealCost() {}

    /**
     * Measures and prints one line.
     *
     * @param args number of members, 100 if not given
     * @throws Exception if a member cannot be started
     */
    public static void main(String[] args) throws Exception {
        LOGGER.setLevel(Level.SEVERE);
        int size = args.length > 0 ? Integer.parseInt(args[0]) : 100;
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
        Path secrets = Files.createTempFile("gossip", "secrets");
        try {
            Files.writeString(secrets, "0123456789abcdef0123456789abcdef");
            List<GossipNode> nodes = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                nodes.add(await(GossipNode.start(
                        vertx,
                        new GossipNodeOptions()
                                .setNodeId("node-%04d".formatted(i))
                                .setListenAddress("127.0.0.1:0")
                                .setSeedNodes(
                                        i == 0
                                                ? List.of()
                                                : List.of(nodes.get(0)
                                                        .listenAddress()
                                                        .toString()))
                                .setGossipIntervalMillis(INTERVAL_MILLIS)
                                .setSecretFile(secrets.toString())
                                .setPlain(PlainDatagrams.SEND))));
            }
            List<Double> plain = new ArrayList<>();
            List<Double> sealed = new ArrayList<>();
            for (int phase = -2 * WARM_UP_PHASES; phase < 2 * PHASES; phase++) {
                boolean seals = phase % 2 != 0;
                for (GossipNode node : nodes) {
                    PlainDatagrams mode = seals ? PlainDatagrams.ACCEPT : PlainDatagrams.SEND;
                    await(node.reconfigure(node.options().setPlain(mode)));
                }
                double percent = percentOfACore();
                if (phase >= 0) {
                    (seals ? sealed : plain).add(percent);
                }
            }
            System.out.printf(
                    "%d members, %d ms per round, %% of a core: plain %.1f %s, sealed %.1f %s, ratio %.2f%n",
                    size,
                    INTERVAL_MILLIS,
                    median(plain),
                    plain,
                    median(sealed),
                    sealed,
                    median(sealed) / median(plain));
        } finally {
            Files.delete(secrets);
            await(vertx.close());
        }
    }

    private static double percentOfACore() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(5 * INTERVAL_MILLIS); // each member tells all of its change
        double before = processorSeconds();
        long from = System.nanoTime();
        TimeUnit.SECONDS.sleep(PHASE_SECONDS);
        return Math.round(1_000 * (processorSeconds() - before) / ((System.nanoTime() - from) / 1e9)) / 10.0;
    }

    private static double processorSeconds() {
        var system = (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        return system.getProcessCpuTime() / 1e9;
    }

    private static double median(List<Double> values) {
        double[] sorted = values.stream().mapToDouble(value -> value).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
