/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.manual;

import io.gossip.junit.Launch;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs {@link FailoverTest} repeatedly in one JVM, with a new seed each time, and prints its times as a Markdown table. */
final class FailoverBenchmark {
    private FailoverBenchmark() {}

    /** The only argument is the number of runs. Fails if a run does. */
    public static void main(String[] args) {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        double[] seconds = new double[Math.max(2, Integer.parseInt(args[0]))];
        double sinceJvmStart = 0;
        for (int run = 0; run < seconds.length; run++) {
            long beginNanos = System.nanoTime();
            TestExecutionSummary summary =
                    Launch.run(FailoverTest.class, Map.of("gossip.junit.seed", String.valueOf(run + 1)));
            seconds[run] = (System.nanoTime() - beginNanos) / 1e9;
            if (summary.getTestsSucceededCount() != 1) {
                throw new AssertionError(summary.getFailures().get(0).getException());
            }
            if (run == 0) {
                sinceJvmStart = ManagementFactory.getRuntimeMXBean().getUptime() / 1e3;
            }
        }
        List<String> threads = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !before.contains(thread))
                .map(Thread::getName)
                .toList();
        double[] warm = Arrays.copyOfRange(seconds, seconds.length / 2, seconds.length);
        Arrays.sort(warm);
        System.out.println(seconds.length + " runs passed. Threads that remain: " + threads + "\n");
        System.out.println("| run of the test | time |\n| --- | --- |");
        row("first, with the start of the JVM and JUnit", sinceJvmStart);
        row("second", seconds[1]);
        row("warm, median", warm[warm.length / 2]);
        row("warm, slowest", warm[warm.length - 1]);
    }

    private static void row(String name, double seconds) {
        System.out.printf(Locale.ROOT, "| %s | %.2f s |%n", name, seconds);
    }
}
