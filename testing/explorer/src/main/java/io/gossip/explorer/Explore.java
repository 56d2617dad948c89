/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.run.Runner;
import io.gossip.explorer.scenario.RandomScenario;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Shrinker;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** The program behind {@code .ci/explore}, which describes its arguments. */
public final class Explore {
    private static final int SHRINK_ATTEMPTS = 120;

    private final PrintStream out;
    private final Summary summary = new Summary();

    private Explore(PrintStream out) {
        this.out = out;
    }

    public static void main(String[] arguments) {
        System.exit(run(List.of(arguments), System.out));
    }

    /** {@return the exit status: 0 if all scenarios passed, 1 if not, and 2 for wrong arguments} */
    static int run(List<String> arguments, PrintStream out) {
        if (arguments.isEmpty()
                || arguments.size() > 2
                || !arguments.get(0).matches("[0-9]{1,5}(\\.[0-9]+)?")
                || (arguments.size() == 2 && !arguments.get(1).matches("-?[0-9]{1,18}"))) {
            out.println("Cannot use the arguments " + arguments + ". Usage: .ci/explore MINUTES [FIRST_SEED],"
                    + " with minutes such as 10 or 0.5, and a whole number of at most 18 digits as the seed");
            return 2;
        }
        Duration duration = ofMillis((long) (Double.parseDouble(arguments.get(0)) * 60_000));
        long firstSeed = arguments.size() == 2 ? Long.parseLong(arguments.get(1)) : System.currentTimeMillis();
        return new Explore(out).explore(duration, firstSeed) ? 0 : 1;
    }

    private boolean explore(Duration duration, long firstSeed) {
        out.println("Exploring from seed " + firstSeed);
        if (duration.isZero()) {
            record(Report.of(firstSeed));
        } else {
            search(duration, firstSeed);
        }

        // One scenario cannot give every checker something to check.
        List<Checker> idle = duration.isZero() ? List.of() : summary.idleCheckers();
        if (!idle.isEmpty()) {
            out.println("FAILED: " + idle + " had nothing to check. Search for longer");
        }
        out.println(summary);
        summary.failingSeeds().forEach((checker, seeds) -> explain(checker, seeds.first()));
        return summary.failingSeeds().isEmpty() && idle.isEmpty();
    }

    private void search(Duration duration, long firstSeed) {
        long deadlineNanos = System.nanoTime() + duration.toNanos();
        AtomicLong seeds = new AtomicLong(firstSeed);
        Runnable drive = () -> {
            try (Worker worker = new Worker()) {
                do {
                    record(worker.run(seeds.getAndIncrement()));
                } while (System.nanoTime() - deadlineNanos < 0);
            }
        };
        Stream.generate(() -> CompletableFuture.runAsync(drive, task -> new Thread(task).start()))
                .limit(Runtime.getRuntime().availableProcessors())
                .toList()
                .forEach(CompletableFuture::join);
    }

    private synchronized void record(Report report) {
        summary.add(report);
        report.violations()
                .forEach((checker, violation) ->
                        out.println("FAILED seed " + report.randomSeed() + ", " + checker + ": " + violation));
    }

    private void explain(String checker, long randomSeed) {
        out.println(
                "\n=== Shrinking seed " + randomSeed + " for " + checker + ", in at most " + SHRINK_ATTEMPTS + " runs");
        Scenario smallest = Shrinker.shrink(
                RandomScenario.of(randomSeed),
                scenario -> Report.of(scenario).violations().containsKey(checker),
                SHRINK_ATTEMPTS);
        out.println((checker.equals(Report.ABORTED) ? "" : Runner.run(smallest) + "\n\n") + smallest + "\n");
    }
}
