/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.balancing;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Prints the table of {@code benchmarks/balancing}, which describes the modes and the options. */
public final class Balancing {
    private static final List<String> OPTIONS =
            List.of("--rows", "--clients", "--seconds", "--seed", "--runs", "--loops");

    /** Leaves each thread that has work about 7 % of a core. */
    private static final int LOOPS_PER_CORE = 14;

    private final Map<String, String> options;
    private final List<Row> rows;
    private final List<Contestant> contestants;

    private Balancing(Map<String, String> options, String defaultRows, String defaultClients) {
        this.options = options;
        String pattern = options.getOrDefault("--rows", defaultRows);
        rows = Row.ALL.stream().filter(row -> row.name.matches(pattern)).toList();
        if (rows.isEmpty()) {
            throw new IllegalArgumentException("No row matches " + pattern + ". The rows are "
                    + Row.ALL.stream().map(row -> row.name).toList());
        }
        contestants = Stream.of(
                        options.getOrDefault("--clients", defaultClients).split(",", -1))
                .map(name -> Contestant.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_')))
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Runs the benchmark.
     *
     * @param args the mode, and then pairs of an option and its value
     */
    public static void main(String[] args) {
        Map<String, String> options = new HashMap<>();
        for (int i = 1; i < args.length; i += 2) {
            if (!OPTIONS.contains(args[i]) || i + 1 == args.length) {
                throw new IllegalArgumentException("Expected one of " + OPTIONS + " and a value, but got " + args[i]);
            }
            options.put(args[i], args[i + 1]);
        }
        switch (args[0]) {
            case "virtual" ->
                new Balancing(options, "(?!cold-caller|trap-starved-caller).*", "balanced,balanced-h2,vertx")
                        .runVirtual();
            case "real" ->
                new Balancing(options, "(?!trap-).*", "balanced,balanced-h2,vertx,vertx-h2,haproxy,haproxy-tuned,nginx")
                        .runReal();
            case "starved" -> new Balancing(options, "cold-caller|rollout", "balanced,vertx").runStarved();
            default -> throw new IllegalArgumentException("The mode is virtual, real or starved, and not " + args[0]);
        }
    }

    private void runVirtual() {
        if (contestants.stream().anyMatch(Contestant::isProxy)) {
            throw new IllegalArgumentException("A proxy cannot run in virtual time");
        }
        System.out.println(Table.header(contestants));
        rows.forEach(row -> System.out.println(
                Table.line(row, VirtualWorld.measure(row, contestants, seconds(row), number("--seed", 1)))));
    }

    private void runReal() {
        System.out.println(Table.header(contestants));
        try (RealWorld world = new RealWorld()) {
            if (!rows.contains(Row.COLD_CALLER)) {
                measure(world, Row.COLD_CALLER, 0, 0); // to warm up
            }
            rows.forEach(row -> System.out.println(Table.line(row, measure(world, row, number("--seed", 1), 0))));
        }
    }

    /** Each run has new processes. The table adds the runs up. */
    private void runStarved() {
        int loops = number("--loops", LOOPS_PER_CORE * Runtime.getRuntime().availableProcessors());
        Map<Row, Map<Contestant, Outcome>> sums = new LinkedHashMap<>();
        for (int run = 0; run < number("--runs", 5); run++) {
            try (RealWorld world = new RealWorld()) {
                for (Row row : rows) {
                    Map<Contestant, Outcome> outcomes = measure(world, row, number("--seed", 1) + run, loops);
                    System.out.println(
                            "run " + (run + 1) + " with " + loops + " busy loops: " + Table.line(row, outcomes));
                    Map<Contestant, Outcome> sum = sums.computeIfAbsent(row, first -> new EnumMap<>(Contestant.class));
                    outcomes.forEach((contestant, outcome) -> sum.merge(contestant, outcome, Outcome::plus));
                }
            }
        }
        System.out.println("\n" + Table.header(contestants));
        sums.forEach((row, sum) -> System.out.println(Table.line(row, sum)));
    }

    @SuppressWarnings("try") // The loops only need to be closed.
    private Map<Contestant, Outcome> measure(RealWorld world, Row row, int seed, int loops) {
        world.prepare(row, contestants);
        try (BusyLoops busy = new BusyLoops(loops, seconds(row) * 1_000L + World.GRACE_MILLIS)) {
            Map<Contestant, Outcome> outcomes = world.run(row, contestants, seconds(row), seed);
            world.requireProxies();
            return outcomes;
        }
    }

    private int seconds(Row row) {
        return number("--seconds", row.seconds);
    }

    private int number(String option, int otherwise) {
        return Integer.parseInt(options.getOrDefault(option, Integer.toString(otherwise)));
    }
}
