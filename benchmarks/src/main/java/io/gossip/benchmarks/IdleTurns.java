/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.consistent.ConsistentData;
import io.gossip.testkit.FreePorts;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Compares two idle clusters of three members, in one of which each member has used a counter. A turn of an idle event loop ends
 * with a wait, which Linux counts as a voluntary context switch of its thread.
 */
public final class IdleTurns {
    private static final int MEMBERS = 3;
    private static final int SETTLE_SECONDS = 30;
    private static final int MEASURED_SECONDS = 30;

    private IdleTurns() {}

    /**
     * Prints a Markdown table.
     *
     * @param args none
     * @throws InterruptedException if a wait is interrupted
     */
    public static void main(String[] args) throws InterruptedException {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            thread.getThreadGroup().uncaughtException(thread, failure);
            System.exit(1); // the members would keep the process running
        });
        List<Vertx> unused = start("unused");
        List<Vertx> used = start("used");
        used.forEach(member ->
                ConsistentData.of(member).counter("counter").incrementAndGet().await());
        Thread.sleep(SETTLE_SECONDS * 1_000L);
        long unusedBefore = turns(unused);
        long usedBefore = turns(used);
        Thread.sleep(MEASURED_SECONDS * 1_000L);
        double unusedRate = (double) (turns(unused) - unusedBefore) / MEMBERS / MEASURED_SECONDS;
        double usedRate = (double) (turns(used) - usedBefore) / MEMBERS / MEASURED_SECONDS;
        System.out.printf(Locale.ROOT, """
                | an idle member that has used | turns of its event loop per second | ratio |
                | --- | --- | --- |
                | nothing | %.1f | 1.00 |
                | a counter | %.1f | %.2f |
                """, unusedRate, usedRate, usedRate / unusedRate);
        System.exit(0);
    }

    private static List<Vertx> start(String cluster) throws InterruptedException {
        List<String> addresses = Stream.generate(() -> "127.0.0.1:" + FreePorts.next())
                .limit(MEMBERS)
                .toList();
        List<Vertx> members = Future.all(addresses.stream()
                        .map(address -> start(cluster, address, addresses))
                        .toList())
                .await()
                .list();
        for (int second = 0; !members.stream().allMatch(IdleTurns::votes); second++) {
            if (second == 60) {
                throw new IllegalStateException("The cluster '" + cluster + "' lacks voters after a minute");
            }
            Thread.sleep(1_000);
        }
        return members;
    }

    private static Future<Vertx> start(String cluster, String address, List<String> seeds) {
        GossipNodeOptions options = new GossipNodeOptions()
                .setClusterId(cluster)
                .setListenAddress(address)
                .setSeedNodes(seeds)
                .setExpectedMembers(MEMBERS);
        return Vertx.builder()
                .withClusterManager(new GossipClusterManager(options))
                .buildClustered();
    }

    private static boolean votes(Vertx member) {
        return ConsistentData.of(member)
                .status()
                .map(status -> status.isVoter() && status.trouble() == null)
                .await();
    }

    private static long turns(List<Vertx> members) {
        long sum = 0;
        for (Vertx member : members) {
            GossipNode node =
                    Objects.requireNonNull(GossipClusterManager.of(member).node());
            sum += node.withState(access -> waitsOfThisThread()).await();
        }
        return sum;
    }

    private static long waitsOfThisThread() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/thread-self/status"))) {
            String line = lines.filter(each -> each.startsWith("voluntary_ctxt_switches"))
                    .findAny()
                    .orElseThrow();
            return Long.parseLong(line.replaceAll("\\D", ""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
