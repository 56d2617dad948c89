/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import io.gossip.explorer.scenario.RandomScenario;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A JVM that runs one random scenario after the other. Simulations cannot overlap within a JVM, so each core needs one. */
final class Worker implements AutoCloseable {
    /** The tuning that {@code .ci/lib/build.sh} chooses. Other options might write to the output, which carries the reports. */
    private static final String INHERITED_OPTIONS =
            "-XX:(.*HugePages|\\w*(Inline|Loop|TypeProfile|Metaspace)\\w*=\\w+)";

    private final boolean isShortLived;
    private final boolean hasDefaults;
    private Process process;

    /**
     * @param isShortLived whether to do without the optimizing compiler, which pays off only after a minute or two
     * @param hasDefaults see {@link RandomScenario#of(long, boolean)}
     */
    Worker(boolean isShortLived, boolean hasDefaults) {
        this.isShortLived = isShortLived;
        this.hasDefaults = hasDefaults;
        process = start();
    }

    private Process start() {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        try {
            List<String> command = new ArrayList<>(List.of(java));
            ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                    .filter(option -> option.matches(INHERITED_OPTIONS))
                    .forEach(command::add);
            Collections.addAll(
                    command,
                    "-ea",
                    "-Xmx1g",
                    "-Xmn256m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=" + (isShortLived ? 1 : 4),
                    "-XX:ReservedCodeCacheSize=240m", // level 1 defaults to 48 MB, and evicts code that is still needed
                    "-XX:-OmitStackTraceInFastThrow", // keeps the texts of exceptions repeatable
                    "-Dslf4j.internal.verbosity=ERROR",
                    "-cp",
                    System.getProperty("java.class.path"),
                    Worker.class.getName(),
                    Boolean.toString(hasDefaults));
            return new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start " + java, e);
        }
    }

    /** Runs the scenario of a seed, and blocks until it is over. If the JVM dies, the run counts as aborted, and a new JVM takes over. */
    Report run(long randomSeed) {
        try {
            process.outputWriter(StandardCharsets.UTF_8)
                    .append(randomSeed + "\n")
                    .flush();
            String line = process.inputReader(StandardCharsets.UTF_8).readLine();
            if (line == null) {
                throw new IOException("The JVM has ended. Its standard error says why");
            }
            return Report.parse(line);
        } catch (IOException e) {
            close();
            process = start();
            return Report.aborted(randomSeed, e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    /** Reads seeds from standard input and writes a report for each, until the input or the parent process ends. */
    public static void main(String[] arguments) {
        CompletableFuture<?> parentEnd =
                ProcessHandle.current().parent().orElseThrow().onExit();
        CompletableFuture<?> work =
                CompletableFuture.runAsync(() -> serve(Boolean.parseBoolean(arguments[0])), task -> {
                    Thread thread = new Thread(task);
                    thread.setDaemon(true);
                    thread.start();
                });
        CompletableFuture.anyOf(parentEnd, work).join();
    }

    private static void serve(boolean hasDefaults) {
        BufferedReader seeds = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        PrintStream reports = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        seeds.lines()
                .map(seed -> RandomScenario.of(Long.parseLong(seed), hasDefaults))
                .forEach(scenario -> reports.println(Report.of(scenario).toJson()));
    }
}
