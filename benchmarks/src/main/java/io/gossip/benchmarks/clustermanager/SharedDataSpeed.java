/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.benchmarks.SteadyRate;
import io.gossip.testkit.Cluster;
import io.gossip.testkit.Network;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleFunction;

/**
 * Measures the throughput and latency of Vert.x's maps, counters and locks on this version, on a release and on Hazelcast. Prints a
 * Markdown table. {@code benchmarks/consistent} runs it.
 *
 * <p>All three clusters run for the whole time and take turns at each measurement, so that a change in the machine's speed affects
 * them alike. The load comes from the two members that do not lead, one per round. Each cluster is first warmed up until its
 * throughput has stopped rising, because the JIT compiler needs much longer for some than for others.
 */
public final class SharedDataSpeed {
    private static final int MEMBERS = 3;
    private static final long START_TIMEOUT_MILLIS = 120_000;
    private static final String THROUGHPUT = "throughput";
    private static final String LATENCY = "latency";

    /** A step of the warm-up, and a measurement of latency, take this part of the time of a measurement of throughput. */
    private static final int SHORT_DIVISOR = 4;

    private static final int WARM_UP_WINDOW = 3;
    private static final int MAX_PASSES = 60;

    private record Measurement(String quantity, String operation) {
        @Override
        public String toString() {
            return quantity + " " + operation;
        }
    }

    /** One cluster, and its samples by measurement. */
    private static final class Side {
        private final String name;
        private final List<MemberDriver> members;
        private final Map<Measurement, List<Long>> samples = new HashMap<>();
        private String warmUp = "";

        Side(String name, ManagerUnderTest kind, String classPath, Network hosts, int firstHost) {
            this.name = name;
            Cluster<MemberDriver> processes = new Cluster<>("benchmarks", "consistent-" + name);
            for (int host = firstHost; host < firstHost + MEMBERS; host++) {
                DataMember.start(processes, hosts, kind, classPath, host, firstHost)
                        .awaitReady();
            }
            members = processes.all();
            if (!ClientServerCluster.await(
                    () -> members.stream().allMatch(DataMember::isWorking), START_TIMEOUT_MILLIS)) {
                throw new IllegalStateException("The members of " + name + " did not form a cluster");
            }
        }

        long measure(Measurement measurement, int round, long millis) {
            List<MemberDriver> followers = members.stream()
                    .filter(member -> member.execute("leads") == 0)
                    .toList();
            MemberDriver member = followers.get(round % followers.size());
            long sample = member.execute(
                    measurement.quantity(), JsonObject.of("operation", measurement.operation(), "millis", millis));
            if (sample == DataMember.FAILED || member.execute("clear") == DataMember.FAILED) {
                throw new IllegalStateException("An operation failed on " + name + " while measuring " + measurement);
            }
            return sample;
        }

        /**
         * Repeats passes over all operations and both followers until the throughput of each has stopped growing.
         */
        void warmUp(long stepMillis) {
            long beginNanos = System.nanoTime();
            Map<String, SteadyRate> rates = new HashMap<>();
            boolean isSteady = false;
            for (int pass = 1; pass <= MAX_PASSES && !isSteady; pass++) {
                for (String operation : DataMember.OPERATIONS) {
                    Measurement measurement = new Measurement(THROUGHPUT, operation);
                    double rate = (measure(measurement, 0, stepMillis) + measure(measurement, 1, stepMillis)) / 2.0;
                    rates.computeIfAbsent(operation, first -> new SteadyRate(WARM_UP_WINDOW))
                            .add(rate);
                    System.err.println("warm-up " + pass + ", " + measurement + ", " + name + ": " + rate);
                }
                isSteady = rates.values().stream().allMatch(SteadyRate::isSteady);
            }
            warmUp = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beginNanos) + " s"
                    + (isSteady ? "" : ", not steady");
        }

        void sample(Measurement measurement, int round, long millis) {
            long sample = measure(measurement, round, millis);
            samples.computeIfAbsent(measurement, first -> new ArrayList<>()).add(sample);
            System.err.println("round " + (round + 1) + ", " + measurement + ", " + name + ": " + sample);
        }

        double median(Measurement measurement) {
            List<Long> sorted = Objects.requireNonNull(samples.get(measurement)).stream()
                    .sorted()
                    .toList();
            return (sorted.get(sorted.size() / 2) + sorted.get((sorted.size() - 1) / 2)) / 2.0;
        }

        long largest(String command) {
            return members.stream()
                    .mapToLong(member -> member.execute(command))
                    .max()
                    .orElseThrow();
        }
    }

    private SharedDataSpeed() {}

    /**
     * Runs the benchmark.
     *
     * @param args the release's version, its class path, the number of rounds, and the milliseconds per measurement of
     *     throughput
     */
    public static void main(String[] args) {
        int rounds = Integer.parseInt(args[2]);
        long millis = Long.parseLong(args[3]);
        Network hosts = Network.loopback();
        String classPath = System.getProperty("java.class.path");
        // Hazelcast needs addresses that an interface has, which are the first three.
        Side hazelcast = new Side("Hazelcast", ManagerUnderTest.HAZELCAST, classPath, hosts, 0);
        Side current = new Side("gossip", ManagerUnderTest.GOSSIP, classPath, hosts, MEMBERS);
        Side release = new Side(args[0], ManagerUnderTest.GOSSIP, args[1], hosts, 2 * MEMBERS);
        List<Side> sides = List.of(current, release, hazelcast);

        long shortMillis = Math.max(1, millis / SHORT_DIVISOR);
        sides.forEach(side -> side.warmUp(shortMillis));
        for (int round = 0; round < rounds; round++) {
            for (String operation : DataMember.OPERATIONS) {
                for (String quantity : List.of(THROUGHPUT, LATENCY)) {
                    long duration = quantity.equals(THROUGHPUT) ? millis : shortMillis;
                    for (int turn = 0; turn < sides.size(); turn++) {
                        sides.get((round + turn) % sides.size())
                                .sample(new Measurement(quantity, operation), round, duration);
                    }
                }
            }
        }
        print(sides);
    }

    private static void print(List<Side> sides) {
        List<String> names = sides.stream().map(side -> side.name).toList();
        System.out.println("| | " + String.join(" | ", names) + " | " + names.get(0) + " / " + names.get(1) + " | "
                + names.get(0) + " / " + names.get(2) + " |");
        System.out.println("| --- | --- | --- | --- | --- | --- |");
        for (String operation : DataMember.OPERATIONS) {
            printRow(sides, THROUGHPUT, operation, perSecond -> String.format(Locale.ROOT, "%,.0f/s", perSecond));
            printRow(sides, LATENCY, operation, nanos -> String.format(Locale.ROOT, "%.3f ms", nanos / 1e6));
        }
        List<String> footprints = sides.stream()
                .map(side -> side.largest("heap") + " MiB, " + side.largest("threads"))
                .toList();
        System.out.println("| heap and threads afterwards | " + String.join(" | ", footprints) + " | | |");
        List<String> warmUps = sides.stream().map(side -> side.warmUp).toList();
        System.out.println("| warm-up | " + String.join(" | ", warmUps) + " | | |");
    }

    private static void printRow(List<Side> sides, String quantity, String operation, DoubleFunction<String> format) {
        List<Double> medians = sides.stream()
                .map(side -> side.median(new Measurement(quantity, operation)))
                .toList();
        String cells = String.join(" | ", medians.stream().map(format::apply).toList());
        System.out.printf(
                Locale.ROOT,
                "| `%s`: %s | %s | %.2f | %.2f |%n",
                operation,
                quantity,
                cells,
                medians.get(0) / medians.get(1),
                medians.get(0) / medians.get(2));
    }
}
