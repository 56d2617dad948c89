/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;

import io.gossip.explorer.scenario.RandomScenario;
import io.gossip.explorer.scenario.Trait;
import io.gossip.explorer.scenario.Verticles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The arguments of a search, which {@code .ci/explore} describes.
 *
 * @param duration the time after which no further scenario begins
 * @param firstSeed where it begins
 * @param options the options by name, each with its value or an empty string
 */
record Search(Duration duration, long firstSeed, Map<String, String> options) {
    static final String USAGE =
            "Usage: .ci/explore MINUTES [FIRST_SEED] [--seeds=COUNT] [--skip=SEED,...] [--jobs=COUNT] [--disks]"
                    + " [--verticles] [--no-verticles] [--harsh] [--defaults] [--fail-fast] [--no-shrink] [--verbose], with minutes such as 10 or 0.5, and seeds of at most 18 digits";

    private static final int MIN_SEEDS_FOR_COVERAGE = 100;
    private static final String SEED = "-?[0-9]{1,18}";
    private static final String OPTION = "--(seeds=[1-9][0-9]{0,8}|jobs=[1-9][0-9]{0,2}|skip=(" + SEED + "(," + SEED
            + ")*+)?|disks|verticles|no-verticles|harsh|defaults|fail-fast|no-shrink|verbose)";

    /** {@return the search; empty if the arguments are wrong} */
    static Optional<Search> parse(List<String> arguments, long defaultSeed) {
        Map<String, String> options = new HashMap<>();
        List<String> numbers = new ArrayList<>();
        for (String argument : arguments) {
            if (argument.matches(OPTION)) {
                String[] parts = (argument + "=").split("=", -1);
                options.put(parts[0], parts[1]);
            } else {
                numbers.add(argument);
            }
        }
        if (numbers.size() == 1) {
            numbers.add(Long.toString(defaultSeed));
        }
        boolean selectsNothing = options.containsKey("--verticles")
                && (options.containsKey("--disks") || options.containsKey("--no-verticles"));
        if (selectsNothing
                || numbers.size() != 2
                || !numbers.get(0).matches("[0-9]{1,5}(\\.[0-9]+)?")
                || !numbers.get(1).matches(SEED)) {
            return Optional.empty();
        }
        Duration duration = ofMillis((long) (Double.parseDouble(numbers.get(0)) * 60_000));
        return Optional.of(new Search(duration, Long.parseLong(numbers.get(1)), options));
    }

    /** {@return whether the seeds are so few that they need not give every checker something to check} */
    boolean isSmall() {
        return count() < MIN_SEEDS_FOR_COVERAGE;
    }

    LongStream seeds() {
        List<String> skipped = List.of(options.getOrDefault("--skip", "").split(",", -1));
        boolean onlyVerticles = options.containsKey("--verticles");
        return LongStream.iterate(
                        onlyVerticles ? Math.max(firstSeed, Verticles.FIRST_SEED) : firstSeed, seed -> seed + 1)
                .filter(seed -> Verticles.runAt(seed) ? !options.containsKey("--no-verticles") : !onlyVerticles)
                .filter(seed -> !skipped.contains(Long.toString(seed)))
                .filter(seed -> !options.containsKey("--disks")
                        || RandomScenario.of(seed).has(Trait.DISKS))
                .filter(seed -> !options.containsKey("--harsh") || isInHarshMix(seed))
                .limit(count());
    }

    /** All harsh seeds, and two in eleven ordinary ones. Eleven shares no factor with the periods that select the settings. */
    private static boolean isInHarshMix(long seed) {
        return seed % 2 != 0 || Math.floorMod(seed, 11) < 2;
    }

    private int count() {
        return number("--seeds", duration.isZero() ? 1 : Integer.MAX_VALUE);
    }

    int jobs() {
        return number(
                "--jobs",
                duration.isZero() && !options.containsKey("--seeds")
                        ? 1
                        : Runtime.getRuntime().availableProcessors());
    }

    boolean hasDefaults() {
        return options.containsKey("--defaults");
    }

    boolean failsFast() {
        return options.containsKey("--fail-fast");
    }

    boolean shrinks() {
        return !failsFast() && !options.containsKey("--no-shrink");
    }

    boolean isVerbose() {
        return options.containsKey("--verbose");
    }

    private int number(String option, int otherwise) {
        String value = options.get(option);
        return value == null ? otherwise : Integer.parseInt(value);
    }
}
