/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures each side in turn, appends a JSON line for each to the raw file, and prints the table. */
public final class SessionBenchmark {
    private static final int EXIT_SIDE_FAILED = 1;
    private static final int EXIT_USAGE = 2;

    private SessionBenchmark() {}

    /**
     * Runs the benchmark from the root of the source tree, in a network namespace that has only a loopback.
     *
     * @param args see {@code benchmarks/sessions/run --help}
     * @throws IOException if the results cannot be written
     */
    public static void main(String[] args) throws IOException {
        RunSettings settings;
        try {
            settings = RunSettings.parse(args);
        } catch (IllegalArgumentException e) {
            System.err.println("sessions: " + e.getMessage() + "; see --help");
            System.exit(EXIT_USAGE);
            return;
        }
        // The members use fixed ports, and Infinispan would look for other members on a real network.
        if (!MachineInfo.hasOnlyLoopback()) {
            System.err.println("sessions: this is not an isolated network namespace; use benchmarks/sessions/run");
            System.exit(EXIT_USAGE);
        }
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));

        Files.createDirectories(BenchmarkPaths.LOGS);
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        if (settings.turns() > 0 && settings.writeEvery() > 0) {
            BrowsingComparison.takeTurns(settings, out);
            return;
        }
        if (settings.turns() > 0) {
            SideRun.takeTurns(settings, out);
            return;
        }
        if (settings.writeEvery() > 0) {
            out.print(BrowsingComparison.run(settings));
            return;
        }
        if (settings.idleMaps() > 0) {
            out.print(IdleComparison.run(settings));
            return;
        }
        if (settings.idleAgeSeconds() > 0) {
            out.print(IdleAges.run(settings));
            return;
        }
        List<SideResult> results = measureAll(settings);
        out.println(new SessionReport(settings, results).toMarkdown());
        System.exit(results.stream().allMatch(result -> result.failures().isEmpty()) ? 0 : EXIT_SIDE_FAILED);
    }

    private static List<SideResult> measureAll(RunSettings settings) throws IOException {
        append(settings, ""); // An unwritable file must show before the first side has run.
        JsonObject run = new JsonObject()
                .put("runStarted", Instant.now().toString())
                .put("settings", settings.toJson())
                .put("machine", MachineInfo.describe());
        Map<Side, List<SideResult>> results = new LinkedHashMap<>();
        for (int i = 0; i < settings.runs(); i++) {
            for (Side side : settings.sides()) {
                SideResult result = SideRun.measure(side, settings);
                results.computeIfAbsent(side, first -> new ArrayList<>()).add(result);
                append(settings, result.toJson().mergeIn(run).encode() + "\n");
                result.failures().forEach(failure -> System.err.println(result.title() + " failed: " + failure));
            }
        }
        return results.values().stream().map(SideResult::summary).toList();
    }

    private static void append(RunSettings settings, String text) throws IOException {
        Files.writeString(settings.raw(), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
