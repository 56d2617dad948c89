/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks;

import io.gossip.explorer.run.Outcome;
import io.gossip.explorer.run.Runner;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import java.util.Locale;
import java.util.stream.IntStream;

/** Measures how many virtual seconds whole members under load run in a real second. */
public final class VirtualTime {
    private static final int WARM_UP_RUNS = 12;

    private VirtualTime() {}

    /**
     * Prints a Markdown table.
     *
     * @param args the number of measured runs for each row (default: 5)
     */
    public static void main(String[] args) {
        int runs = args.length > 0 ? Integer.parseInt(args[0]) : 5;
        System.out.println("| members | JVM | virtual seconds per second |\n| --- | --- | --- |");
        print(3, "first run", 1);
        IntStream.range(0, WARM_UP_RUNS).forEach(run -> speed(3, -run));
        print(3, "warm", runs);
        print(5, "warm", runs);
    }

    private static void print(int members, String state, int runs) {
        double[] speeds = IntStream.rangeClosed(1, runs)
                .mapToDouble(run -> speed(members, run))
                .sorted()
                .toArray();
        System.out.printf(Locale.ROOT, "| %d | %s | %,.0f |%n", members, state, speeds[runs / 2]);
    }

    private static double speed(int members, long randomSeed) {
        long startNanos = System.nanoTime();
        Outcome outcome = Runner.run(
                Scenario.of(randomSeed, members, Seeds.NAME).startAll().sleep(600_000));
        if (!outcome.violated().isEmpty()) {
            throw new IllegalStateException("The run has failed:\n" + outcome);
        }
        return outcome.history().ended * 1e6 / (double) (System.nanoTime() - startNanos);
    }
}
