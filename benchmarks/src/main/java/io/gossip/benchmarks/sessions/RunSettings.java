/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The options of a run, which {@code benchmarks/sessions/run --help} describes, and the workload that follows from them. */
record RunSettings(
        List<Side> sides,
        int members,
        int workers,
        int entries,
        long heapBytes,
        List<String> extraJvmFlags,
        int warmUpSeconds,
        int maxWarmUpSeconds,
        int measuredSeconds,
        int idleSeconds,
        int idleMaps,
        int idleAgeSeconds,
        int runs,
        int turns,
        int frozen,
        int writeEvery,
        int joins,
        int timeLimitSeconds,
        Path raw) {
    static final int DEFAULT_MEMBERS = 3;
    static final int DEFAULT_ENTRIES = 102_000;

    private static final int CONNECTIONS = 48;
    private static final int ACTIVE_SESSIONS = 3_000;
    private static final int MAX_MEMBERS = 50;
    private static final int MAX_JOINS = 20;
    private static final int MAX_SECONDS = 86_400;
    private static final Pattern HEAP = Pattern.compile("([1-9]\\d{0,5})([mg])");

    /**
     * Parses pairs of {@code --name value}.
     *
     * @throws IllegalArgumentException if an option is unknown or its value is invalid
     */
    static RunSettings parse(String... args) {
        Map<String, String> options = new HashMap<>();
        for (int i = 0; i < args.length; i += 2) {
            if (i + 1 == args.length) {
                throw new IllegalArgumentException("expected --name value, but got only " + args[i]);
            }
            options.put(args[i], args[i + 1]);
        }
        RunSettings settings = new RunSettings(
                Arrays.stream(take(options, "--sides", "gossip").split(",", -1))
                        .map(Side::withId)
                        .distinct()
                        .toList(),
                takeNumber(options, "--members", DEFAULT_MEMBERS, 2, MAX_MEMBERS),
                takeNumber(options, "--workers", 0, 0, MAX_MEMBERS),
                takeNumber(options, "--entries", DEFAULT_ENTRIES, ACTIVE_SESSIONS, Integer.MAX_VALUE),
                parseHeap(take(options, "--heap", "2g")),
                Arrays.stream(take(options, "--jvm-flags", "").split(" ", -1))
                        .filter(flag -> !flag.isEmpty())
                        .toList(),
                takeNumber(options, "--warm-up", 40, 0, MAX_SECONDS),
                takeNumber(options, "--max-warm-up", 600, 0, MAX_SECONDS),
                takeNumber(options, "--seconds", 15, 0, MAX_SECONDS),
                takeNumber(options, "--idle", 10, 0, MAX_SECONDS),
                takeNumber(options, "--idle-maps", 0, 0, Integer.MAX_VALUE),
                takeNumber(options, "--idle-age", 0, 0, MAX_SECONDS),
                takeNumber(options, "--runs", 1, 1, 100),
                takeNumber(options, "--turns", 0, 0, MAX_SECONDS),
                takeNumber(options, "--frozen", 0, 0, MAX_MEMBERS),
                takeNumber(options, "--write-every", 0, 0, 100),
                takeNumber(options, "--joins", 3, 0, MAX_JOINS),
                takeNumber(options, "--time-limit", 900, 1, MAX_SECONDS),
                Path.of(take(options, "--raw", BenchmarkPaths.DEFAULT_RAW.toString())));
        if (!options.isEmpty()) {
            throw new IllegalArgumentException("unknown options " + options.keySet());
        }
        if (settings.runs() > 1
                && settings.turns() + settings.writeEvery() + settings.idleMaps() + settings.idleAgeSeconds() > 0) {
            throw new IllegalArgumentException("--runs excludes --turns, --write-every, --idle-maps and --idle-age");
        }
        if (settings.frozen() > 0
                && (settings.turns() == 0
                        || settings.writeEvery() > 0
                        || 2 * settings.frozen() >= settings.members())) {
            throw new IllegalArgumentException(
                    "--frozen needs --turns, excludes --write-every, and must be less than half of --members");
        }
        if (settings.turns() > 0 && settings.measuredSeconds() == 0) {
            throw new IllegalArgumentException("--turns needs --seconds of at least 1");
        }
        if (settings.writeEvery() > 0
                && (settings.writeEvery() == 1
                        || settings.measuredSeconds() == 0
                        || settings.idleMaps() + settings.workers() > 0)) {
            throw new IllegalArgumentException(
                    "--write-every must be at least 2, needs --seconds of at least 1, and excludes --idle-maps and --workers");
        }
        if (settings.writeEvery() > 0
                && settings.turns() > 0
                && settings.sides().stream().anyMatch(Side::isPeer)) {
            throw new IllegalArgumentException("--write-every with --turns needs --sides gossip,release");
        }
        if (settings.idleMaps() > 0 && settings.idleSeconds() == 0) {
            throw new IllegalArgumentException("--idle-maps needs --idle of at least 1");
        }
        if (settings.idleAgeSeconds() > 0
                && (settings.idleSeconds() == 0 || settings.sides().size() != 2)) {
            throw new IllegalArgumentException("--idle-age needs two sides, and --idle of at least 1");
        }
        if (settings.workers() > 0
                && (settings.joins() == 0
                        || !List.of(Side.GOSSIP, Side.HAZELCAST).containsAll(settings.sides()))) {
            throw new IllegalArgumentException(
                    "--workers needs --joins of at least 1, and no other sides than gossip and hazelcast");
        }
        return settings;
    }

    /** Returns the connections to all members together, rounded up so that each member gets the same number. */
    int connections() {
        return (CONNECTIONS + members - 1) / members * members;
    }

    /** Returns how many of the entries are real sessions. Without load, one is enough for a new member to read. */
    int sessionsPerMember() {
        return measuredSeconds == 0 ? 1 : ACTIVE_SESSIONS / members;
    }

    /** Returns whether a member is lite, counting from 0. */
    boolean isWorker(int member) {
        return workers > 0 && member >= members;
    }

    /** Returns the flags of every member of every side. */
    List<String> jvmFlags() {
        int commonPoolThreads = Math.max(2, Runtime.getRuntime().availableProcessors() - 1);
        List<String> flags = new ArrayList<>(List.of(
                "-Xmx" + (heapBytes >> 20) + "m",
                "-XX:+UseSerialGC",
                // By default a full collection may leave 5 % of garbage, which would count as heap in use.
                "-XX:MarkSweepDeadRatio=0",
                "-XX:+ExitOnOutOfMemoryError",
                // With the default for two cores, Hazelcast starts a new thread for each asynchronous operation.
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=" + commonPoolThreads,
                "-Djava.net.preferIPv4Stack=true"));
        if (writeEvery > 0) {
            // The load would otherwise starve the JIT compilers, which prolongs the warm-up.
            flags.addAll(List.of("-XX:ThreadPriorityPolicy=1", "-XX:CompilerThreadPriority=-10"));
        }
        flags.addAll(extraJvmFlags);
        return flags;
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("members", members)
                .put("workers", workers)
                .put("entries", entries)
                .put("connections", connections())
                .put("warmUpSeconds", warmUpSeconds)
                .put("maxWarmUpSeconds", maxWarmUpSeconds)
                .put("idleSeconds", idleSeconds)
                .put("measuredSeconds", measuredSeconds)
                .put("timeLimitSeconds", timeLimitSeconds)
                .put("jvmFlags", new JsonArray(jvmFlags()));
    }

    private static String take(Map<String, String> options, String name, String otherwise) {
        return Objects.requireNonNullElse(options.remove(name), otherwise);
    }

    private static int takeNumber(Map<String, String> options, String name, int otherwise, int min, int max) {
        String text = take(options, name, Integer.toString(otherwise));
        if (!text.matches("\\d{1,9}") || Integer.parseInt(text) < min || Integer.parseInt(text) > max) {
            throw new IllegalArgumentException(
                    name + " must be a number from " + min + " to " + max + ", but is " + text);
        }
        return Integer.parseInt(text);
    }

    private static long parseHeap(String text) {
        Matcher size = HEAP.matcher(text);
        if (!size.matches()) {
            throw new IllegalArgumentException("--heap must be a size such as 512m or 3g, but is " + text);
        }
        return Long.parseLong(size.group(1)) << (size.group(2).equals("g") ? 30 : 20);
    }
}
