/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.benchmarks.clustermanager.BurstMember.Work;
import io.gossip.testkit.Cluster;
import io.gossip.testkit.Network;
import io.vertx.core.json.JsonObject;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Measures the CPU time of three members while one of them registers many consumers at once, and then unregisters them. Prints a
 * Markdown table, and fails if a gossip member has lost its lock. {@code benchmarks/consumers} runs it.
 *
 * <p>Vert.x copies the local consumers of an address at each change, which takes quadratic time with any cluster manager. Two rows
 * therefore measure the cluster manager and Vert.x separately.
 */
public final class ConsumerBursts {
    private static final int MEMBERS = 3;
    private static final int SCALE = 10;
    private static final long START_TIMEOUT_MILLIS = 120_000;

    /** See {@link DataMember} for the common pool. */
    private static final List<String> JVM_OPTIONS = List.of(
            "-Xmx1g",
            "-Dgossip.expected-members=" + MEMBERS,
            "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2",
            "-cp",
            System.getProperty("java.class.path"));

    private ConsumerBursts() {}

    /**
     * Runs the benchmark.
     *
     * @param args the number of rounds, and the smaller number of consumers
     */
    public static void main(String[] args) {
        int rounds = Integer.parseInt(args[0]);
        int count = Integer.parseInt(args[1]);
        Map<Work, Long> small = new EnumMap<>(Work.class);
        Map<Work, Long> large = new EnumMap<>(Work.class);
        long hazelcast;
        try (Network hosts = Network.loopback()) {
            try (Cluster<MemberDriver> cluster = new Cluster<>("benchmarks", "consumers-gossip")) {
                start(cluster, hosts, ManagerUnderTest.GOSSIP);
                for (Work work : Work.values()) {
                    // The larger burst goes first, so that compilation does not inflate the smaller one.
                    large.put(work, medianMillis(cluster, work, SCALE * count, rounds));
                    small.put(work, medianMillis(cluster, work, count, rounds));
                }
                if (cluster.all().stream().anyMatch(member -> member.execute("lost-locks") > 0)) {
                    throw new IllegalStateException(
                            "A member has lost its lock. See the logs in " + cluster.directory());
                }
            }
            try (Cluster<MemberDriver> cluster = new Cluster<>("benchmarks", "consumers-hazelcast")) {
                start(cluster, hosts, ManagerUnderTest.HAZELCAST);
                hazelcast = medianMillis(cluster, Work.ONE_ADDRESS, count, rounds);
            }
        }
        System.out.printf(
                Locale.ROOT,
                "| consumers | CPU time for %,d | for %,d | growth | Hazelcast for %1$,d | gossip / Hazelcast |%n",
                count,
                SCALE * count);
        System.out.println("| --- | --- | --- | --- | --- | --- |");
        small.forEach((work, millis) -> {
            long largeMillis = large.getOrDefault(work, 0L);
            String comparison = work == Work.ONE_ADDRESS
                    ? String.format(Locale.ROOT, "%,d ms | %s", hazelcast, ratio(millis, hazelcast))
                    : "- | -";
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %,d ms | %,d ms | %s | %s |%n",
                    work.description,
                    millis,
                    largeMillis,
                    ratio(largeMillis, millis),
                    comparison);
        });
        System.out.println("\nNo gossip member lost its lock.");
    }

    private static String ratio(long millis, long baseMillis) {
        return baseMillis == 0 ? "-" : String.format(Locale.ROOT, "%.2f", (double) millis / baseMillis);
    }

    private static void start(Cluster<MemberDriver> cluster, Network hosts, ManagerUnderTest kind) {
        for (int host = 0; host < MEMBERS; host++) {
            List<String> arguments = List.of(kind.name(), hosts.address(host), hosts.address(0));
            MemberDriver.start(cluster, hosts, host, JVM_OPTIONS, BurstMember.class, arguments)
                    .awaitReady();
        }
        if (!ClientServerCluster.await(
                () -> cluster.all().stream().allMatch(member -> member.execute("members") == MEMBERS),
                START_TIMEOUT_MILLIS)) {
            throw new IllegalStateException("The members on " + kind + " did not form a cluster");
        }
        cluster.all().forEach(member -> member.execute("prepare"));
    }

    private static long medianMillis(Cluster<MemberDriver> cluster, Work work, int count, int rounds) {
        long[] sorted = LongStream.range(0, rounds)
                .map(round -> measureMillis(cluster, work, count))
                .sorted()
                .toArray();
        return (sorted[rounds / 2] + sorted[(rounds - 1) / 2]) / 2;
    }

    private static long measureMillis(Cluster<MemberDriver> cluster, Work work, int count) {
        long before = cpuMillis(cluster);
        cluster.all().get(0).execute("burst", JsonObject.of("work", work.name(), "amount", count));
        long millis = cpuMillis(cluster) - before;
        System.err.println(count + " consumers, " + work.description + ": " + millis + " ms");
        return millis;
    }

    private static long cpuMillis(Cluster<MemberDriver> cluster) {
        return cluster.all().stream()
                .mapToLong(member ->
                        member.handle().info().totalCpuDuration().orElseThrow().toMillis())
                .sum();
    }
}
