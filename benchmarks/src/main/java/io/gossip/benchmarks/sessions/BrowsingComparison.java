/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import io.gossip.benchmarks.SteadyRate;
import io.gossip.benchmarks.sessions.BrowsingServer.Store;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares session stores under a load that mostly reads, and counts the logouts that parallel requests undo.
 *
 * <p>The sides run one after the other. All loads of a side take turns in one cluster, so they share its warm-up. That ends when no
 * rate grows and the JIT compilers are nearly idle, because a rate also stands still while they take the CPU.
 */
final class BrowsingComparison {
    private static final int TURN_SECONDS = 2;
    private static final int WARM_UP_PERIOD_SECONDS = 10;
    private static final int STEADY_PERIODS = 2;
    private static final double MAX_JIT_SHARE = 0.05;
    private static final int LOGOUTS = 200;
    private static final int REQUESTS_PER_PAGE = 6;
    private static final int LOGINS_AT_ONCE = 20;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** One in {@code writeEvery} requests changes its session. */
    private record Workload(Store store, int writeEvery) {}

    /** The results of one store on one side. A rate that was not measured is NaN. */
    private record Column(
            String title, boolean isPeer, double rate, double writingRate, String warmUp, long errors, String undone) {}

    private final Side side;
    private final RunSettings settings;
    private final Deadline deadline;
    private final SessionCluster cluster;
    private final Map<Store, List<List<String>>> sessionIds = new EnumMap<>(Store.class);
    private final Map<Store, Long> errors = new EnumMap<>(Store.class);
    private final List<Workload> workloads = new ArrayList<>();

    private BrowsingComparison(Side side, RunSettings settings) {
        this.side = side;
        this.settings = settings;
        this.deadline = new Deadline(settings.timeLimitSeconds());
        this.cluster = new SessionCluster(side, 0, settings, deadline);
        storesOf(side).forEach(store -> workloads.add(new Workload(store, settings.writeEvery())));
        if (side == Side.GOSSIP) {
            workloads.addAll(List.of(new Workload(Store.GOSSIP, 1), new Workload(Store.GENERIC, 1)));
        }
    }

    private static List<Store> storesOf(Side side) {
        return side == Side.GOSSIP ? List.of(Store.values()) : List.of(Store.GENERIC);
    }

    /** Returns a Markdown table. */
    static String run(RunSettings settings) throws IOException {
        List<Column> columns = new ArrayList<>();
        for (Side side : settings.sides()) {
            List<Column> measured = new BrowsingComparison(side, settings).measure();
            measured.forEach(System.err::println);
            columns.addAll(measured);
        }
        double bestPeer = columns.stream()
                .filter(Column::isPeer)
                .mapToDouble(Column::rate)
                .max()
                .orElse(Double.NaN);
        return row(
                        settings.members() + " members, 1 in " + settings.writeEvery() + " requests writes",
                        columns,
                        Column::title)
                + row("---", columns, column -> "---")
                + row("requests per second", columns, column -> format("%,.0f", column.rate()))
                + row("ratio to the best peer", columns, column -> format("%.2f", column.rate() / bestPeer))
                + row("the rate if every request writes", columns, column -> format("%,.0f", column.writingRate()))
                + row("undone logouts", columns, Column::undone)
                + row("duration of the warm-up", columns, Column::warmUp)
                + row("failed requests, warm-up included", columns, column -> Long.toString(column.errors()));
    }

    /** Loads {@code GossipSessionStore} on sides that run at once, in turns, and prints lines for {@code benchmarks/table.awk}. */
    static void takeTurns(RunSettings settings, PrintStream out) throws IOException {
        List<BrowsingComparison> runs = new ArrayList<>();
        try {
            for (Side side : settings.sides()) {
                BrowsingComparison run = new BrowsingComparison(side, settings);
                runs.add(run);
                run.start(List.of(Store.GOSSIP));
            }
            for (int turn = -settings.warmUpSeconds() / settings.measuredSeconds(); turn < settings.turns(); turn++) {
                for (BrowsingComparison run : runs) {
                    double rate =
                            run.load(new Workload(Store.GOSSIP, settings.writeEvery()), settings.measuredSeconds());
                    if (turn >= 0) {
                        out.printf(Locale.ROOT, "browsing throughput\t%s\trequests/s\t%.0f%n", run.side.id(), rate);
                    }
                }
                Collections.reverse(runs);
            }
            for (BrowsingComparison run : runs) {
                run.checkUpdates();
                System.err.println(run.side.id() + ": " + run.errors.get(Store.GOSSIP) + " failed requests");
            }
        } finally {
            runs.forEach(run -> run.cluster.close());
        }
    }

    private static String row(String label, List<Column> columns, Function<Column, String> cell) {
        return columns.stream().map(cell).collect(Collectors.joining(" | ", "| " + label + " | ", " |\n"));
    }

    private static String format(String pattern, double value) {
        return Double.isNaN(value) ? "–" : String.format(Locale.ROOT, pattern, value);
    }

    private String title(Store store) throws IOException {
        return switch (store) {
            case GOSSIP -> side.title();
            case GENERIC -> side == Side.GOSSIP ? "with `ClusteredSessionStore`" : side.title();
            case NONE -> "without sessions";
        };
    }

    private List<Column> measure() throws IOException {
        try (cluster) {
            start(storesOf(side));
            String warmUp = warmUp();
            double[] rates = new double[workloads.size()];
            int turns = Math.max(1, settings.measuredSeconds() / TURN_SECONDS);
            for (int turn = 0; turn < turns; turn++) {
                for (int i = 0; i < rates.length; i++) {
                    int next = turn % 2 == 0 ? i : rates.length - 1 - i;
                    rates[next] += load(workloads.get(next), TURN_SECONDS) / turns;
                }
            }
            checkUpdates();
            List<Column> columns = new ArrayList<>();
            for (Store store : storesOf(side)) {
                int writing = workloads.indexOf(new Workload(store, 1));
                columns.add(new Column(
                        title(store),
                        side.isPeer(),
                        rates[workloads.indexOf(new Workload(store, settings.writeEvery()))],
                        writing < 0 ? Double.NaN : rates[writing],
                        warmUp,
                        errors.getOrDefault(store, 0L),
                        store == Store.NONE ? "–" : undoneLogouts(store)));
            }
            return columns;
        }
    }

    private void start(List<Store> stores) throws IOException {
        cluster.start();
        for (Store store : stores) {
            sessionIds.put(
                    store,
                    cluster.members().stream()
                            .map(member -> logIn(member, store, settings.sessionsPerMember()))
                            .toList());
        }
    }

    private List<String> logIn(SessionServerProcess member, Store store, int count) {
        List<String> ids = new ArrayList<>();
        while (ids.size() < count) {
            Stream.generate(() -> member.browse(store, "login", ""))
                    .limit(Math.min(LOGINS_AT_ONCE, count - ids.size()))
                    .toList()
                    .forEach(id -> ids.add(deadline.await(id)));
        }
        return ids;
    }

    /** Returns the duration, and says so if the time ran out first. */
    private String warmUp() throws IOException {
        List<SteadyRate> rates = workloads.stream()
                .map(workload -> new SteadyRate(STEADY_PERIODS))
                .toList();
        int elapsed = 0;
        while (elapsed < settings.maxWarmUpSeconds()) {
            long jitBefore = counter("jitMillis");
            List<Long> period = new ArrayList<>();
            for (int i = 0; i < workloads.size(); i++) {
                period.add(Math.round(load(workloads.get(i), WARM_UP_PERIOD_SECONDS / workloads.size())));
                rates.get(i).add(period.get(i).doubleValue());
            }
            elapsed += WARM_UP_PERIOD_SECONDS;
            double jitShare = (counter("jitMillis") - jitBefore) / 1e3 / WARM_UP_PERIOD_SECONDS / settings.members();
            System.err.printf(
                    "%s, %d s: %s requests/s, JIT compiler %.0f %% busy%n", side.id(), elapsed, period, 100 * jitShare);
            if (elapsed >= settings.warmUpSeconds()
                    && jitShare < MAX_JIT_SHARE
                    && rates.stream().allMatch(SteadyRate::isSteady)) {
                return elapsed + " s";
            }
        }
        return elapsed + " s, not flat";
    }

    /** Returns the successful requests per second. */
    private double load(Workload workload, int seconds) throws IOException {
        String path = workload.store().path();
        List<String> paths = new ArrayList<>(Collections.nCopies(workload.writeEvery() - 1, path + "?read"));
        paths.add(path + "?write");
        Wrk.Load load = new Wrk(side, settings, deadline, Objects.requireNonNull(sessionIds.get(workload.store())))
                .run(seconds, paths);
        deadline.pollUntil(POLL_INTERVAL, () -> counter("pending") == 0);
        errors.merge(workload.store(), load.errors(), Long::sum);
        return load.perSecond();
    }

    /** A store must not be fast by dropping writes, so the next member must have the updates that each one has confirmed. */
    private void checkUpdates() {
        for (int i = 0; i < settings.members(); i++) {
            long missing = member(i).counter("updated");
            for (Store store : sessionIds.keySet()) {
                if (store != Store.NONE) {
                    List<String> ids =
                            Objects.requireNonNull(sessionIds.get(store)).get(i);
                    missing -= member(i + 1).storedVisits(store, ids) - ids.size();
                }
            }
            if (missing > 0) {
                throw new IllegalStateException(side.id() + " has lost " + missing + " confirmed updates");
            }
        }
    }

    private String undoneLogouts(Store store) {
        List<String> ids = logIn(member(0), store, LOGOUTS);
        List<CompletableFuture<String>> readers = new ArrayList<>();
        for (int page = 0; page < LOGOUTS; page++) {
            for (int i = 1; i < REQUESTS_PER_PAGE; i++) {
                // A reader may fail, since its session ends.
                readers.add(member(page + i)
                        .browse(store, "slow-read", ids.get(page))
                        .exceptionally(failure -> ""));
            }
            deadline.await(member(page).browse(store, "logout", ids.get(page)));
        }
        readers.forEach(deadline::await);
        // Each of these sessions has one visit.
        return cluster.members().stream()
                        .mapToLong(member -> member.storedVisits(store, ids))
                        .max()
                        .orElseThrow() + " of " + LOGOUTS;
    }

    private SessionServerProcess member(int number) {
        return cluster.members().get(number % settings.members());
    }

    private long counter(String name) {
        return cluster.sum(member -> member.counter(name));
    }
}
