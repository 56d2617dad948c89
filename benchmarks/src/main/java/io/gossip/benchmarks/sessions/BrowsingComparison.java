/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import io.gossip.benchmarks.SteadyRate;
import io.gossip.benchmarks.sessions.BrowsingServer.Store;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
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

    private record Row(Side side, Workload workload, double rate, String otherCells) {}

    private final Side side;
    private final RunSettings settings;
    private final Deadline deadline;
    private final SessionCluster cluster;
    private final Map<Store, List<List<String>>> sessionIds = new EnumMap<>(Store.class);
    private final Map<Workload, Long> errors = new HashMap<>();
    private final List<Workload> workloads = new ArrayList<>();

    private BrowsingComparison(Side side, RunSettings settings) {
        this.side = side;
        this.settings = settings;
        this.deadline = new Deadline(settings.timeLimitSeconds());
        this.cluster = new SessionCluster(side, 0, settings, deadline);
        Store.of(side).forEach(store -> workloads.add(new Workload(store, settings.writeEvery())));
        if (side == Side.GOSSIP) {
            workloads.addAll(List.of(new Workload(Store.GOSSIP, 1), new Workload(Store.GENERIC, 1)));
        }
    }

    /** Returns a Markdown table. */
    static String run(RunSettings settings) throws IOException {
        List<Row> rows = new ArrayList<>();
        for (Side side : settings.sides()) {
            List<Row> measured = new BrowsingComparison(side, settings).measure();
            measured.forEach(System.err::println);
            rows.addAll(measured);
        }
        rows.sort(Comparator.comparingInt(row -> -row.workload().writeEvery()));
        StringBuilder table = new StringBuilder(
                "| cluster manager and store | writes | requests per second | ratio | warm-up | failed requests | undone logouts |\n");
        table.append("| --- ".repeat(7)).append("|\n");
        for (Row row : rows) {
            table.append(String.format(
                    Locale.ROOT,
                    "| %s, %s | %s | %,.0f | %s | %s |\n",
                    row.side().title(),
                    row.workload().store().title,
                    writes(row.workload()),
                    row.rate(),
                    ratio(row, rows),
                    row.otherCells()));
        }
        return table.toString();
    }

    private static String writes(Workload workload) {
        if (workload.store() == Store.NONE) {
            return "–";
        }
        return workload.writeEvery() == 1 ? "all" : "1 in " + workload.writeEvery();
    }

    /** Compares with the best peer or, where all requests write, with the generic store. */
    private static String ratio(Row row, List<Row> rows) {
        return rows.stream()
                .filter(other -> row.workload().writeEvery() == 1
                        ? other.workload().equals(new Workload(Store.GENERIC, 1))
                        : other.side().isPeer())
                .map(Row::rate)
                .max(Double::compare)
                .map(base -> String.format(Locale.ROOT, "%.2f", row.rate() / base))
                .orElse("–");
    }

    private List<Row> measure() throws IOException {
        try (cluster) {
            cluster.start();
            for (Store store : Store.of(side)) {
                sessionIds.put(
                        store,
                        cluster.members().stream()
                                .map(member -> logIn(member, store, settings.sessionsPerMember()))
                                .toList());
            }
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
            List<Row> rows = new ArrayList<>();
            for (Workload workload : workloads) {
                String undone = workload.store() == Store.NONE || workload.writeEvery() == 1
                        ? "–"
                        : undoneLogouts(workload.store());
                rows.add(new Row(
                        side, workload, rates[rows.size()], warmUp + " | " + errors.get(workload) + " | " + undone));
            }
            return rows;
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
        errors.merge(workload, load.errors(), Long::sum);
        return load.perSecond();
    }

    /** A store must not be fast by dropping writes, so the next member must have the updates that each one has confirmed. */
    private void checkUpdates() {
        for (int i = 0; i < settings.members(); i++) {
            long missing = member(i).counter("updated");
            for (Store store : Store.of(side)) {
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
