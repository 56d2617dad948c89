/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Exemptions;
import io.gossip.explorer.scenario.Action;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The totals of a search. Not thread-safe. */
final class Summary {
    private final Map<String, Long> counts = new HashMap<>();
    private final Map<String, NavigableSet<Long>> failingSeeds = new TreeMap<>();
    private long scenarios;
    private long failed;
    private long virtualMillis;

    void add(Report report) {
        scenarios++;
        failed += report.violations().isEmpty() ? 0 : 1;
        virtualMillis += report.virtualMillis();
        report.counts().forEach((name, count) -> counts.merge(name, count, Long::sum));
        report.violations()
                .keySet()
                .forEach(checker -> failingSeeds
                        .computeIfAbsent(checker, name -> new TreeSet<>())
                        .add(report.randomSeed()));
    }

    /** {@return the seeds that failed, by the name of the checker} */
    Map<String, NavigableSet<Long>> failingSeeds() {
        return failingSeeds;
    }

    /** {@return the checkers that had nothing to check in any scenario} */
    List<Checker> idleCheckers() {
        return Stream.of(Checker.values())
                .filter(checker -> count(checker) == 0)
                .toList();
    }

    private long count(Enum<?> constant) {
        return counts.getOrDefault(constant.name(), 0L);
    }

    private String table(String title, Stream<? extends Enum<?>> constants, Function<Enum<?>, String> remark) {
        return constants
                .map(constant -> String.format(
                        Locale.ROOT, "  %-20s %,12d%s%n", constant, count(constant), remark.apply(constant)))
                .collect(Collectors.joining("", title + "\n", ""));
    }

    private String failures(Enum<?> checker) {
        NavigableSet<Long> seeds = failingSeeds.get(checker.name());
        return seeds == null ? "" : "   violated in " + seeds.size() + " scenarios, first with seed " + seeds.first();
    }

    String totals() {
        return String.format(Locale.ROOT, "%.1f virtual hours in %d scenarios", virtualMillis / 3.6e6, scenarios);
    }

    @Override
    public String toString() {
        Stream<Action> steps = Stream.of(Action.values()).filter(action -> action.compareTo(Action.FILL) >= 0);
        return table("Steps that had an effect", steps, action -> "")
                + table("Scenarios that used an exemption", Stream.of(Exemptions.Reason.values()), reason -> "")
                + table("Cases that were checked", Stream.of(Checker.values()), this::failures)
                + totals() + "\n"
                + (scenarios - failed) + " passed, " + failed + " failed";
    }
}
