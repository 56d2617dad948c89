/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.benchmarks.SteadyRate;
import io.gossip.testkit.Cluster;
import io.gossip.testkit.Network;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Compares writes to a consistent map on disk with etcd, or on disk or in memory with a release. Both clusters run for the whole time
 * and take turns. Prints a Markdown table. {@code benchmarks/durable} runs it.
 */
public final class DurableSpeed {
    private static final int WRITERS = 64;
    private static final int KEYS = 1_000;
    private static final int VALUE_BYTES = 200;
    private static final int WARM_UP_WINDOW = 10;
    private static final int MAX_PASSES = 60;
    private static final int FLUSHES_PER_ROUND = 50;

    /** The process that writes to a cluster, and its samples. */
    private record Side(MemberDriver client, List<Long> rates, List<Long> latencies) {
        Side(MemberDriver client) {
            this(client, new ArrayList<>(), new ArrayList<>());
        }

        long sample(long millis) {
            long rate = client.execute("throughput", load(WRITERS, millis));
            long nanos = client.execute("latency", load(1, millis / 4));
            rates.add(rate);
            latencies.add(nanos);
            System.err.println(client + ": " + rate + "/s, " + nanos + " ns");
            return rate;
        }

        private static JsonObject load(int writers, long millis) {
            return JsonObject.of("writers", writers, "millis", millis, "keys", KEYS, "bytes", VALUE_BYTES);
        }
    }

    private DurableSpeed() {}

    /**
     * Runs the benchmark.
     *
     * @param args {@code etcd}, {@code memory} or {@code release}, the other side's version, its client program or class path, the
     *     number of rounds, the milliseconds per measurement of throughput, and for {@code release} the MiB of state in a rolling restart
     */
    public static void main(String[] args) {
        if (args[0].equals("release")) {
            compareWithRelease(args);
            return;
        }
        boolean isDurable = args[0].equals("etcd");
        try (Network hosts = Network.loopback();
                Cluster<MemberDriver> cluster = new Cluster<>("benchmarks", "durable-" + args[0])) {
            Side own = new Side(DurableMember.follower(
                    DurableMember.start(cluster, hosts, 0, System.getProperty("java.class.path"), isDurable)));
            Side other = new Side(
                    isDurable
                            ? startEtcd(cluster, hosts, args[2])
                            : DurableMember.follower(
                                    DurableMember.start(cluster, hosts, DurableMember.MEMBERS, args[2], false)));
            List<Long> flushes = new ArrayList<>();
            Runnable afterRound =
                    isDurable ? () -> measureFlushes(cluster.directory().resolve("bare"), flushes) : () -> {};
            compare(own, other, args, afterRound);
            if (isDurable) {
                System.out.printf(
                        Locale.ROOT,
                        "| bare append and flush | %.3f ms | %<.3f ms | |%n",
                        BusSideBySide.median(flushes) / 1e6);
            }
        }
    }

    /** Each cluster has a network of its own, so that its traffic can be counted. */
    private static void compareWithRelease(String[] args) {
        try (Network ownHosts = Network.loopback();
                Network otherHosts = Network.loopback();
                Cluster<MemberDriver> cluster = new Cluster<>("benchmarks", "durable-release")) {
            List<String> options = rolloutOptions(System.getProperty("java.class.path"));
            IntFunction<MemberDriver> ownLauncher = DurableMember.launcher(cluster, ownHosts, 0, options, true);
            IntFunction<MemberDriver> otherLauncher =
                    DurableMember.launcher(cluster, otherHosts, DurableMember.MEMBERS, rolloutOptions(args[2]), true);
            List<MemberDriver> ownMembers = DurableMember.start(cluster, ownLauncher);
            List<MemberDriver> otherMembers = DurableMember.start(cluster, otherLauncher);
            compare(
                    new Side(DurableMember.follower(ownMembers)),
                    new Side(DurableMember.follower(otherMembers)),
                    args,
                    () -> {});

            long stateBytes = Long.parseLong(args[5]) << 20;
            DurableRollout own = DurableRollout.measure(ownHosts, ownMembers, ownLauncher, stateBytes);
            DurableRollout other = DurableRollout.measure(otherHosts, otherMembers, otherLauncher, stateBytes);
            String rollout = "rolling restart with " + args[5] + " MiB: ";
            printRow(rollout + "traffic", "%.1f MiB", 1 << 20, own.bytes(), other.bytes());
            printRow(rollout + "slowest write", "%,.0f ms", 1e6, own.slowestNanos(), other.slowestNanos());
            System.out.printf(
                    Locale.ROOT,
                    "| %sfailed writes | %d of %,d | %d of %,d | |%n",
                    rollout,
                    own.failures(),
                    own.writes(),
                    other.failures(),
                    other.writes());
        }
    }

    /** Both versions get the settings that decide what a rolling restart costs, whatever their defaults are. */
    private static List<String> rolloutOptions(String classPath) {
        return List.of("-cp", classPath, "-Dgossip.keep-vote=true", "-Dgossip.operation-timeout=1m");
    }

    private static void compare(Side own, Side other, String[] args, Runnable afterRound) {
        long millis = Long.parseLong(args[4]);
        warmUp(new Side(own.client), new Side(other.client), millis);
        for (int round = 0; round < Integer.parseInt(args[3]); round++) {
            (round % 2 == 0 ? List.of(own, other) : List.of(other, own)).forEach(side -> side.sample(millis));
            afterRound.run();
        }
        System.out.println("| | gossip | " + (args[0].equals("etcd") ? "etcd " : "") + args[1] + " | ratio |");
        System.out.println("| --- | --- | --- | --- |");
        printRow("throughput of " + WRITERS + " writers", "%,.0f/s", 1, own.rates, other.rates);
        printRow("latency of one writer", "%.3f ms", 1e6, own.latencies, other.latencies);
    }

    /** Gives both sides the same time, until the throughput of neither grows. */
    private static void warmUp(Side own, Side other, long millis) {
        SteadyRate ownRate = new SteadyRate(WARM_UP_WINDOW);
        SteadyRate otherRate = new SteadyRate(WARM_UP_WINDOW);
        for (int pass = 0; pass < MAX_PASSES && !(ownRate.isSteady() && otherRate.isSteady()); pass++) {
            ownRate.add((double) own.sample(millis));
            otherRate.add((double) other.sample(millis));
        }
    }

    /** Starts three members with the default settings, and returns their client. */
    private static MemberDriver startEtcd(Cluster<MemberDriver> cluster, Network hosts, String program) {
        List<Integer> all = IntStream.range(DurableMember.MEMBERS, 2 * DurableMember.MEMBERS)
                .boxed()
                .toList();
        IntFunction<String> peerUrl = host -> "http://" + hosts.address(host) + ":2380";
        String peers = String.join(
                ",",
                all.stream()
                        .map(host -> "etcd" + host + "=" + peerUrl.apply(host))
                        .toList());
        List<String> client = new ArrayList<>(List.of(program));
        for (int host : all) {
            String name = "etcd" + host;
            String url = "http://" + hosts.address(host) + ":2379";
            client.add(url);
            List<String> command = List.of(
                    "etcd",
                    "--name=" + name,
                    "--data-dir=" + DurableMember.directory(cluster, host),
                    "--initial-cluster=" + peers,
                    "--listen-peer-urls=" + peerUrl.apply(host),
                    "--initial-advertise-peer-urls=" + peerUrl.apply(host),
                    "--listen-client-urls=" + url,
                    "--advertise-client-urls=" + url);
            cluster.add(name, log -> new MemberDriver(name, hosts.at(host, command), log));
        }
        MemberDriver driver = cluster.add("etcd-client", log -> new MemberDriver("etcd", hosts.at(0, client), log));
        driver.awaitReady();
        return driver;
    }

    private static void measureFlushes(Path path, List<Long> nanos) {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (int i = 0; i < FLUSHES_PER_ROUND; i++) {
                long begin = System.nanoTime();
                file.write(ByteBuffer.allocate(VALUE_BYTES));
                file.force(false);
                nanos.add(System.nanoTime() - begin);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void printRow(String name, String format, double unit, List<Long> own, List<Long> other) {
        printRow(name, format, unit, BusSideBySide.median(own), BusSideBySide.median(other));
    }

    private static void printRow(String name, String format, double unit, long own, long other) {
        double first = own / unit;
        double second = other / unit;
        System.out.printf(
                Locale.ROOT, "| %s | " + format + " | " + format + " | %.2f |%n", name, first, second, first / second);
    }
}
