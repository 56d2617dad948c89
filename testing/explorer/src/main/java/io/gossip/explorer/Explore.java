/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import io.gossip.explorer.run.Runner;
import io.gossip.explorer.scenario.RandomScenario;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Shrinker;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PrimitiveIterator;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** The program behind {@code .ci/explore}, which describes its arguments. */
public final class Explore {
    private static final int SHRINK_ATTEMPTS = 120;

    private final PrintStream out;
    private final Summary summary = new Summary();

    private final Search search;
    private final PrimitiveIterator.OfLong seeds;
    private final long startNanos = System.nanoTime();

    private Explore(Search search, PrintStream out) {
        this.search = search;
        this.seeds = search.seeds().iterator();
        this.out = out;
    }

    public static void main(String[] arguments) {
        System.exit(run(List.of(arguments), System.out));
    }

    /** {@return the exit status: 0 if all scenarios passed, 1 if not, and 2 for wrong arguments} */
    static int run(List<String> arguments, PrintStream out) {
        Optional<Search> search = Search.parse(arguments, System.currentTimeMillis());
        if (search.isEmpty()) {
            out.println("Cannot use the arguments " + arguments + ". " + Search.USAGE);
            return 2;
        }
        return new Explore(search.get(), out).explore() ? 0 : 1;
    }

    private boolean explore() {
        out.println("Exploring from seed " + search.firstSeed());
        if (search.jobs() == 1) {
            drive(seed -> Report.of(RandomScenario.of(seed, search.hasDefaults())));
        } else {
            driveWorkers();
        }

        // A few scenarios cannot give every checker something to check.
        List<String> shortfalls =
                search.isSmall() || hasGivenUp() ? List.of() : summary.shortfalls(search.hasDefaults());
        shortfalls.forEach(shortfall -> out.println("FAILED: " + shortfall));
        out.println(summary);
        if (search.shrinks()) {
            summary.failingSeeds().forEach((checker, failing) -> explain(checker, failing.first()));
        }
        return summary.failingSeeds().isEmpty() && shortfalls.isEmpty();
    }

    private void drive(LongFunction<Report> runner) {
        for (OptionalLong seed = nextSeed(); seed.isPresent(); seed = nextSeed()) {
            record(runner.apply(seed.getAsLong()));
        }
    }

    private synchronized OptionalLong nextSeed() {
        boolean isLate = !search.duration().isZero()
                && System.nanoTime() - startNanos > search.duration().toNanos();
        return isLate || hasGivenUp() || !seeds.hasNext() ? OptionalLong.empty() : OptionalLong.of(seeds.nextLong());
    }

    private boolean hasGivenUp() {
        return search.failsFast() && !summary.failingSeeds().isEmpty();
    }

    private void driveWorkers() {
        Runnable drive = () -> {
            try (Worker worker = new Worker(search.isSmall(), search.hasDefaults())) {
                drive(worker::run);
            }
        };
        Stream.generate(() -> CompletableFuture.runAsync(drive, task -> new Thread(task).start()))
                .limit(search.jobs())
                .toList()
                .forEach(CompletableFuture::join);
    }

    private synchronized void record(Report report) {
        summary.add(report);
        if (search.isVerbose() && report.violations().isEmpty()) {
            out.println("passed seed " + report.randomSeed());
        }
        report.violations()
                .forEach((checker, violation) ->
                        out.println("FAILED seed " + report.randomSeed() + ", " + checker + ": " + violation));
    }

    private void explain(String checker, long randomSeed) {
        out.println(
                "\n=== Shrinking seed " + randomSeed + " for " + checker + ", in at most " + SHRINK_ATTEMPTS + " runs");
        Scenario smallest = Shrinker.shrink(
                RandomScenario.of(randomSeed, search.hasDefaults()),
                scenario -> Report.of(scenario).violations().containsKey(checker),
                SHRINK_ATTEMPTS);
        out.println((checker.equals(Report.ABORTED) ? "" : Runner.run(smallest) + "\n\n") + smallest + "\n");
    }
}
