/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import io.gossip.benchmarks.SteadyRate;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The measurement of one side: start a cluster, load it with requests, fill it, measure its heap, and let new members join. */
final class SideRun {
    /** The first writes wait for a member that has just frozen. That stall is no part of the throughput. */
    private static final int STALL_SECONDS = 2;

    private static final int WARM_UP_PERIODS = 4;

    /** The rate can stand still for a period while the JIT compiler works, and then double. */
    private static final int STEADY_PERIODS = 3;

    private static final int SESSIONS_CREATED_AT_ONCE = 10;
    /** No further member joins once the joins have taken this long, which bounds the run time of a slow side. */
    private static final double JOIN_BUDGET_SECONDS = 30;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** Longer than it takes to report a member as lagging. */
    private static final Duration PROBE_AFTER_JOIN = Duration.ofMillis(1_500);

    /** Lets the JIT compilers finish what the previous step has caused. */
    private static final Duration PAUSE_BEFORE_STARTS = Duration.ofSeconds(10);

    private static final double BYTES_PER_MIB = 1 << 20;

    private interface Step {
        void run() throws IOException;
    }

    private final RunSettings settings;
    private final Deadline deadline;
    private final SessionCluster cluster;
    private final SideResult result;
    private final long startNanos = System.nanoTime();
    /** The sessions that the load uses, per member. */
    private final List<List<String>> sessionIds = new ArrayList<>();

    private String currentStep = "build";

    private SideRun(Side side, RunSettings settings) throws IOException {
        this.settings = settings;
        this.deadline = new Deadline(settings.timeLimitSeconds());
        this.cluster = new SessionCluster(side, 0, settings, deadline);
        this.result = new SideResult(side, side.title());
    }

    /** Measures a side. A failure ends its measurement and is recorded in the result. */
    static SideResult measure(Side side, RunSettings settings) throws IOException {
        return new SideRun(side, settings).run();
    }

    /**
     * Keeps the clusters of all sides running and loads one at a time, so that a change in the machine's speed affects them alike.
     * Prints the lines for {@code benchmarks/table.awk}.
     *
     * @throws IllegalStateException if a side fails a request or loses an update
     */
    static void takeTurns(RunSettings settings, PrintStream out) throws IOException {
        List<SideRun> runs = new ArrayList<>();
        try {
            for (Side side : settings.sides()) {
                SideRun run = new SideRun(side, settings);
                runs.add(run);
                run.step("start", run.cluster::start);
                run.step("sessions", run::createSessions);
            }
            for (int turn = -settings.warmUpSeconds() / settings.measuredSeconds(); turn < settings.turns(); turn++) {
                for (SideRun run : runs) {
                    String lines = run.takeTurn();
                    out.print(turn < 0 ? "" : lines);
                }
                Collections.reverse(runs); // A steady drift in the machine's speed then favors no side.
            }
            for (SideRun run : runs) {
                run.step("check", run::checkSessions);
                if (!run.result.failures().isEmpty()) {
                    throw new IllegalStateException(run.result.title() + " failed: " + run.result.failures());
                }
            }
        } finally {
            runs.forEach(run -> run.cluster.close());
        }
    }

    private String takeTurn() throws IOException {
        int running = settings.members() - settings.frozen();
        List<SessionServerProcess> frozen = cluster.members().subList(running, settings.members());
        Wrk wrk = new Wrk(result.side(), settings, deadline, sessionIds.subList(0, running));
        for (SessionServerProcess member : frozen) {
            member.signal("STOP");
        }
        long earlyErrors = frozen.isEmpty() ? 0 : wrk.run(STALL_SECONDS).errors();
        long cpuBefore = cluster.sum(SessionServerProcess::cpuNanos);
        Wrk.Load load = wrk.run(settings.measuredSeconds());
        long cpuNanos = cluster.sum(SessionServerProcess::cpuNanos) - cpuBefore;
        for (SessionServerProcess member : frozen) {
            member.signal("CONT");
        }
        if (!frozen.isEmpty()) {
            cluster.awaitStable();
        }
        awaitNoPendingVisits();
        long errors = earlyErrors + load.errors();
        if (errors > 0) {
            throw new IllegalStateException(result.title() + " failed: " + errors + " requests failed");
        }
        return String.format(
                Locale.ROOT,
                "session throughput\t%1$s\trequests/s\t%2$.0f%nCPU time per session request\t%1$s\tµs\t%3$.2f%n",
                result.side().id(),
                load.perSecond(),
                cpuNanos / 1e3 / Math.max(1, load.successes()));
    }

    private SideResult run() {
        result.putDetail("loadAverageBefore", MachineInfo.load());
        try (cluster) {
            if (!result.side().isBuilt()) {
                throw new IllegalStateException("its jars could not be built or downloaded");
            }
            step("start", cluster::start);
            if (settings.workers() > 0) {
                measureWithWorkers();
            } else {
                measureDataMembers();
            }
        } catch (IOException | RuntimeException e) {
            result.addFailure("step \"" + currentStep + "\": " + e.getMessage());
        }
        result.putDetail("loadAverageAfter", MachineInfo.load());
        result.putDetail("totalSeconds", secondsSince(startNanos));
        return result;
    }

    private void measureDataMembers() throws IOException {
        step("sessions", this::createSessions);
        if (settings.measuredSeconds() > 0) {
            step("load", this::measureLoad);
            step("check", this::checkSessions);
        }
        step("fill", this::fill);
        if (settings.idleSeconds() > 0) {
            step("idle", this::measureIdle);
        }
        step("memory", this::measureMemory);
        step("joins", this::measureJoins);
        if (result.side() == Side.GOSSIP && settings.joins() > 0) {
            cluster.close();
            step("copy", () -> result.put(SessionMetric.COPY_TIME, SocketCopy.measure(settings, deadline)));
        }
    }

    /** The load comes last, so that all workers run and all entries are there. */
    private void measureWithWorkers() throws IOException {
        step(
                "starts without sessions",
                () -> timeWorkerStarts(SessionMetric.WORKER_EMPTY_TIME).leave());
        step("sessions", this::createSessions);
        step("fill", this::fill);
        step(
                "starts with sessions",
                () -> result.put(
                        SessionMetric.WORKER_HEAP,
                        timeWorkerStarts(SessionMetric.WORKER_TIME).heapBytesAfterGc() / BYTES_PER_MIB));
        if (settings.measuredSeconds() > 0) {
            step("load", this::measureLoad);
            step("check", this::checkSessions);
        }
    }

    /** Starts one worker after the other, and returns the last one, which keeps running. */
    private SessionServerProcess timeWorkerStarts(SessionMetric metric) throws IOException {
        List<Double> seconds = new ArrayList<>();
        deadline.sleep(PAUSE_BEFORE_STARTS);
        while (true) {
            cluster.awaitStable();
            long begin = System.nanoTime();
            SessionServerProcess worker = cluster.startMember();
            worker.awaitReady();
            seconds.add(secondsSince(begin));
            if (seconds.size() == settings.joins()) {
                result.put(metric, SessionMetric.median(seconds));
                result.putDetail(metric.field(), seconds);
                return worker;
            }
            worker.leave();
        }
    }

    private void step(String name, Step step) throws IOException {
        currentStep = name;
        System.err.printf("%s, %.0f s: %s%n", result.title(), secondsSince(startNanos), name);
        step.run();
    }

    private void createSessions() {
        for (SessionServerProcess member : cluster.members()) {
            List<String> ids = new ArrayList<>();
            while (ids.size() < settings.sessionsPerMember()) {
                List<CompletableFuture<String>> batch = new ArrayList<>();
                while (batch.size() < Math.min(SESSIONS_CREATED_AT_ONCE, settings.sessionsPerMember() - ids.size())) {
                    batch.add(member.createSession());
                }
                batch.forEach(id -> ids.add(deadline.await(id)));
            }
            sessionIds.add(ids);
        }
    }

    private void measureLoad() throws IOException {
        Wrk wrk = new Wrk(result.side(), settings, deadline, sessionIds);
        long warmUpErrors = warmUp(wrk);
        long jitBefore = counter("jitMillis");
        long threadsBefore = counter("threadsStarted");
        long updatedBefore = counter("updated");
        long cpuBefore = cluster.sum(SessionServerProcess::cpuNanos);
        Wrk.Load load = wrk.run(settings.measuredSeconds());
        long cpuNanos = cluster.sum(SessionServerProcess::cpuNanos) - cpuBefore;
        awaitNoPendingVisits();

        result.put(SessionMetric.ERRORS, (double) (warmUpErrors + load.errors()));
        if (load.successes() == 0) {
            throw new IllegalStateException("no request succeeded");
        }
        result.put(SessionMetric.REQUEST_RATE, load.perSecond());
        result.put(SessionMetric.CPU_PER_REQUEST, cpuNanos / 1e3 / load.successes());
        result.put(SessionMetric.MEDIAN_LATENCY, load.p50Micros() / 1e3);
        result.put(SessionMetric.P99_LATENCY, load.p99Micros() / 1e3);
        result.putDetail("maxLatencyMillis", load.maxMicros() / 1e3);
        result.putDetail("measuredRequests", load.successes());
        result.putDetail("measuredUpdates", counter("updated") - updatedBefore);
        result.putDetail("threadsStartedWhileMeasured", counter("threadsStarted") - threadsBefore);
        // These two show whether the warm-up was long enough, and whether other work took CPU time away.
        result.putDetail("jitMillisWhileMeasured", counter("jitMillis") - jitBefore);
        result.putDetail("coresUsedByMembers", cpuNanos / 1e9 / load.seconds());
        if (warmUpErrors + load.errors() > 0) {
            result.addFailure((warmUpErrors + load.errors()) + " requests failed");
        }
    }

    /** Warms up in periods, and adds more while the side is still getting faster. Returns the number of errors. */
    private long warmUp(Wrk wrk) throws IOException {
        List<Long> rates = new ArrayList<>();
        SteadyRate steady = new SteadyRate(STEADY_PERIODS);
        long errors = 0;
        int seconds = Math.max(1, settings.warmUpSeconds() / WARM_UP_PERIODS);
        int elapsed = 0;
        while (elapsed < settings.warmUpSeconds()
                || (elapsed > 0 && elapsed < settings.maxWarmUpSeconds() && !steady.isSteady())) {
            elapsed += seconds;
            Wrk.Load load = wrk.run(seconds);
            awaitNoPendingVisits();
            errors += load.errors();
            rates.add(Math.round(load.perSecond()));
            steady.add(load.perSecond());
            result.put(SessionMetric.WARM_UP_TIME, elapsed);
            result.put(SessionMetric.WARM_UP_RATE, load.perSecond());
        }
        result.putDetail("wasSteady", steady.isSteady());
        result.putDetail("warmUpRates", rates);
        return errors;
    }

    /** The members go on with the requests that wrk abandons at its end, and the next period must not race with them. */
    private void awaitNoPendingVisits() {
        deadline.pollUntil(POLL_INTERVAL, () -> counter("pending") == 0);
    }

    /** Compares the visits that each member has confirmed with those that the next member reads from the store. */
    private void checkSessions() {
        List<SessionServerProcess> members = cluster.members();
        long lost = 0;
        for (int i = 0; i < members.size(); i++) {
            long confirmed = settings.sessionsPerMember() + members.get(i).counter("updated");
            long stored = members.get((i + 1) % members.size()).storedVisits(sessionIds.get(i));
            // The store may have more: an update that failed can still have been applied.
            lost += Math.max(0, confirmed - stored);
        }
        // A request that does not find its session creates a new one.
        long notFound = counter("created") - (long) settings.sessionsPerMember() * members.size();
        result.put(SessionMetric.SESSIONS_NOT_FOUND, (double) notFound);
        result.put(SessionMetric.UPDATES_LOST, (double) lost);
        if (notFound > 0 || lost > 0) {
            result.addFailure(notFound + " requests did not find their session, and " + lost + " updates were lost");
        }
    }

    /** All members write at once, each an equal share of the entries that are missing. */
    private void fill() {
        List<SessionServerProcess> members = cluster.members();
        int missing = Math.max(0, settings.entries() - members.get(0).entries());
        long fillStart = System.nanoTime();
        cluster.share(missing, SessionServerProcess::fill);
        result.put(SessionMetric.FILL_TIME, secondsSince(fillStart));
        long longestNanos = members.stream()
                .mapToLong(member -> member.counter("longestFillNanos"))
                .max()
                .orElseThrow();
        result.put(SessionMetric.FILL_WRITE_TIME, longestNanos / 1e9);
        cluster.awaitStable();
        putEntries(
                SessionMetric.ENTRIES,
                "a member",
                members.stream().map(SessionServerProcess::entries).toList());
    }

    private void measureIdle() throws IOException {
        result.put(
                SessionMetric.IDLE_CPU,
                IdleCpu.measure(List.of(cluster), settings, deadline).get(0));
    }

    private void measureMemory() throws IOException {
        List<Double> heaps = new ArrayList<>();
        List<Double> residents = new ArrayList<>();
        for (SessionServerProcess member : cluster.members()) {
            heaps.add(member.heapBytesAfterGc() / BYTES_PER_MIB);
            residents.add(member.residentBytes() / BYTES_PER_MIB);
        }
        result.put(SessionMetric.HEAP, mean(heaps));
        result.put(SessionMetric.RESIDENT, mean(residents));
        result.putDetail("heapMibPerMember", heaps);
    }

    /** A side may be ready early, fetch or locate the map only when it is first used, and migrate its entries after that. */
    private void measureJoins() throws IOException {
        List<Double> ready = new ArrayList<>();
        List<Double> firstRead = new ArrayList<>();
        List<Double> migrated = new ArrayList<>();
        List<Integer> entries = new ArrayList<>();
        result.putDetail("joinSeconds", ready);
        result.putDetail("firstReadSeconds", firstRead);
        result.putDetail("joinEntries", entries);
        boolean another = settings.joins() > 0;
        while (another) {
            cluster.awaitStable();
            cluster.members().forEach(SessionServerProcess::startProbe);
            long joinStart = System.nanoTime();
            SessionServerProcess member = cluster.startMember();
            member.awaitReady();
            ready.add(secondsSince(joinStart));
            result.put(SessionMetric.JOIN_TIME, SessionMetric.median(ready));
            result.put(SessionMetric.JOINS, ready.size());

            if (member.storedVisits(sessionIds.get(0).subList(0, 1)) == 0) {
                result.addFailure("a new member did not find an existing session");
            }
            firstRead.add(secondsSince(joinStart));
            result.put(SessionMetric.FIRST_READ_TIME, SessionMetric.median(firstRead));
            deadline.pollUntil(Duration.ofMillis(100), member::hasMigrated);
            migrated.add(secondsSince(joinStart));
            result.put(SessionMetric.MIGRATION_TIME, SessionMetric.median(migrated));
            endProbes();
            entries.add(member.entries());
            putEntries(SessionMetric.JOIN_ENTRIES, "a new member", entries);

            another = ready.size() < settings.joins() && mean(ready) * ready.size() < JOIN_BUDGET_SECONDS;
            if (another) {
                member.leave();
            }
        }
    }

    private void endProbes() {
        deadline.sleep(PROBE_AFTER_JOIN);
        for (SessionServerProcess member : cluster.members()) {
            JsonObject probe = member.endProbe();
            double longest = result.get(SessionMetric.JOIN_WRITE_TIME).orElse(0.0);
            result.put(SessionMetric.JOIN_WRITE_TIME, Math.max(longest, probe.getLong("longestMillis")));
            if (result.side() == Side.GOSSIP) {
                double lagging = result.get(SessionMetric.JOIN_LAGGING).orElse(0.0);
                result.put(SessionMetric.JOIN_LAGGING, lagging + (probe.getBoolean("sawLagging") ? 1 : 0));
            }
            if (probe.getLong("failures") > 0) {
                result.addFailure("writes failed during a join");
            }
        }
    }

    private void putEntries(SessionMetric metric, String subject, List<Integer> counts) {
        int fewest = Collections.min(counts);
        result.put(metric, fewest);
        if (fewest < settings.entries()) {
            result.addFailure(subject + " saw " + fewest + " of " + settings.entries() + " entries");
        }
    }

    private long counter(String name) {
        return cluster.sum(member -> member.counter(name));
    }

    private static double secondsSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos) / 1e3;
    }

    private static double mean(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
    }
}
