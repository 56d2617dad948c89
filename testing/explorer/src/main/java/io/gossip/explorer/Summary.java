/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Exemptions;
import io.gossip.explorer.check.Harm;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.run.Outcome;
import io.gossip.explorer.scenario.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The totals of a search, for ordinary scenarios and the others apart. Not thread-safe. */
final class Summary {
    /** The share of the session reads in ordinary scenarios that must have no exemption. */
    private static final int MIN_JUDGED_PERCENT = 80;

    static final String ORDINARY = "ordinary";
    static final String ALONE = "without a cluster manager";
    static final String BESIDE_MANAGER = "beside a cluster manager";
    static final String READS = "session reads";
    static final String EXEMPT = " exempt";
    private static final String OPERATIONS = "success of operations";
    private static final String SNAPSHOTS = "processes with a Raft snapshot";
    private static final String SCENARIOS = " scenarios";

    private final Map<String, Long> ordinary = new HashMap<>();
    private final Map<String, Long> others = new HashMap<>();
    private final Map<String, NavigableSet<Long>> failingSeeds = new TreeMap<>();
    private long scenarios;
    private long failed;
    private long virtualMillis;

    /** {@return the figures of one run, by name} */
    static Map<String, Long> count(Outcome outcome) {
        Map<String, Long> counts = new TreeMap<>();
        counts.put(ORDINARY, outcome.history().isOrdinary ? 1L : 0L);
        counts.put(
                SNAPSHOTS,
                outcome.history().lives.stream()
                        .filter(life -> life.hasSnapshot)
                        .count());
        outcome.fired().forEach((action, count) -> counts.put(action.name(), (long) count));
        outcome.verdicts().forEach((checker, verdict) -> {
            counts.put(checker.name(), verdict.checked());
            counts.put(checker + EXEMPT, verdict.exempt());
            verdict.forgiven().forEach((pardon, count) -> {
                String name = pardon(pardon.harm(), pardon.reason());
                counts.merge(name, count, Long::sum);
                counts.put(name + SCENARIOS, 1L);
            });
        });
        if (outcome.history().recovery == null) {
            return counts;
        }
        countJudged(
                outcome,
                counts,
                READS,
                operation -> operation.kind == Operation.Kind.SESSION_GET && operation.hasSucceeded(),
                Checker.DURABILITY,
                Checker.REMOVAL);
        countJudged(outcome, counts, OPERATIONS, operation -> true, Checker.AVAILABILITY);
        return counts;
    }

    /** Counts only up to the final healing, because the audit of a calm cluster would outnumber the rest. */
    private static void countJudged(
            Outcome outcome, Map<String, Long> counts, String name, Predicate<Operation> kind, Checker... checkers) {
        double healed = Objects.requireNonNull(outcome.history().recovery).healed();
        Predicate<Operation> isCounted = kind.and(operation -> operation.invoked < healed);
        long judged = Stream.of(checkers)
                .flatMap(checker -> outcome.verdict(checker).judged().stream())
                .filter(isCounted)
                .count();
        counts.put(name, judged);
        counts.put(
                name + EXEMPT,
                outcome.history().operations.stream().filter(isCounted).count() - judged);
    }

    private static String pardon(Harm harm, Exemptions.Reason reason) {
        return harm + ": " + reason;
    }

    void add(Report report) {
        Map<String, Long> counts = report.counts().getOrDefault(ORDINARY, 0L) > 0 ? ordinary : others;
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

    /** {@return the checkers that had nothing to check in any scenario of their kind} */
    List<Checker> idleCheckers() {
        long verticles = total(ALONE) + total(BESIDE_MANAGER);
        return Stream.of(Checker.values())
                .filter(checker ->
                        (verticles > 0 && checker.judges(true)) || (verticles < scenarios && checker.judges(false)))
                .filter(checker -> total(checker.name()) == 0)
                .toList();
    }

    /**
     * {@return why the search proves too little, even if no scenario has failed}
     *
     * @param hasDefaults whether all members had default settings, whose limits no scenario reaches
     */
    List<String> shortfalls(boolean hasDefaults) {
        List<String> shortfalls = new ArrayList<>();
        List<Checker> idle = idleCheckers().stream()
                .filter(checker -> !hasDefaults || checker != Checker.LIMITS)
                .toList();
        if (!idle.isEmpty()) {
            shortfalls.add(idle + " had nothing to check. Search for longer");
        }
        if (100 * ordinary.getOrDefault(READS, 0L) < MIN_JUDGED_PERCENT * cases(ordinary, READS)) {
            shortfalls.add("In ordinary scenarios, only " + share(ordinary, READS) + " session reads were judged, but "
                    + MIN_JUDGED_PERCENT + " % must be");
        }
        return shortfalls;
    }

    private long total(String name) {
        return ordinary.getOrDefault(name, 0L) + others.getOrDefault(name, 0L);
    }

    private static long cases(Map<String, Long> counts, String name) {
        return counts.getOrDefault(name, 0L) + counts.getOrDefault(name + EXEMPT, 0L);
    }

    private static String share(Map<String, Long> counts, String name) {
        long cases = cases(counts, name);
        return cases == 0
                ? "-"
                : String.format(Locale.ROOT, "%d %% of %,d", 100 * counts.getOrDefault(name, 0L) / cases, cases);
    }

    private static String number(Map<String, Long> counts, String name) {
        return String.format(Locale.ROOT, "%,d", counts.getOrDefault(name, 0L));
    }

    private static String spread(Map<String, Long> counts, String name) {
        return counts.containsKey(name) ? number(counts, name) + " in " + number(counts, name + SCENARIOS) : "-";
    }

    private String table(String title, Stream<String> names, BiFunction<Map<String, Long>, String, String> cell) {
        return names.map(name ->
                        row("  " + name, cell.apply(ordinary, name), cell.apply(others, name)) + failures(name) + "\n")
                .collect(Collectors.joining("", row(title, ORDINARY, "other") + "\n", ""));
    }

    private static String row(String name, String first, String second) {
        return String.format(Locale.ROOT, "%-44s %20s %20s", name, first, second);
    }

    private String failures(String checker) {
        NavigableSet<Long> seeds = failingSeeds.get(checker);
        return seeds == null ? "" : "   violated in " + seeds.size() + " scenarios, first with seed " + seeds.first();
    }

    String totals() {
        return String.format(
                Locale.ROOT,
                "%.1f virtual hours in %d scenarios (%d ordinary, %d with verticles)",
                virtualMillis / 3.6e6,
                scenarios,
                total(ORDINARY),
                total(ALONE) + total(BESIDE_MANAGER));
    }

    @Override
    public String toString() {
        Stream<Action> steps = Stream.of(Action.values()).filter(action -> action.compareTo(Action.FILL) >= 0);
        Stream<String> pardons = Stream.of(Harm.values())
                .flatMap(harm -> Stream.of(Exemptions.Reason.values()).map(reason -> pardon(harm, reason)))
                .filter(name -> total(name) > 0);
        return table(
                        "Steps that had an effect",
                        Stream.concat(steps.map(Action::name), Stream.of(SNAPSHOTS)),
                        Summary::number)
                + table("Cases that were judged", Stream.of(Checker.values()).map(Checker::name), Summary::share)
                + table("Judged before the final healing", Stream.of(READS, OPERATIONS), Summary::share)
                + table("Forgiven harm (cases in scenarios)", pardons, Summary::spread)
                + table("Scenarios with verticles", Stream.of(ALONE, BESIDE_MANAGER), Summary::number) + totals() + "\n"
                + (scenarios - failed) + " passed, " + failed + " failed";
    }
}
