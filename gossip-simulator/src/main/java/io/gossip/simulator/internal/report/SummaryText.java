/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.report;

import io.gossip.simulator.internal.law.LawBook;
import io.gossip.simulator.law.Violation;
import io.gossip.simulator.run.RunResult;
import io.gossip.simulator.run.RunResult.Point;
import io.gossip.simulator.run.RunResult.Spread;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Formats the result of a run as a short text for people. */
public final class SummaryText {
    /** The invariants that a scenario adds with {@code expect}, which a correct engine can also miss. */
    private static final Set<String> EXPECTATIONS =
            Set.of(LawBook.AGREEMENT, LawBook.NO_FALSE_DEATHS, LawBook.EXPECTATION);

    private final StringBuilder text = new StringBuilder();

    private SummaryText() {}

    /**
     * Summarizes a result.
     *
     * @param result the result of a run
     * @return several lines, each with a line terminator
     */
    public static String of(RunResult result) {
        SummaryText summary = new SummaryText();
        summary.head(result);
        summary.measured(result);
        summary.violations(result);
        return summary.text.toString();
    }

    private void head(RunResult result) {
        line("%s: %s", result.scenario().name(), result.passed() ? "all invariants held" : "INVARIANTS VIOLATED");
        if (!result.scenario().about().isEmpty()) {
            line("  %s", result.scenario().about());
        }
        line(
                "  %d members, random seed %d, %.1f virtual seconds, fingerprint %s",
                result.scenario().members(),
                result.scenario().randomSeed(),
                result.virtualSeconds(),
                result.fingerprint());
    }

    private void measured(RunResult result) {
        RunResult.Totals totals = result.totals();
        line(
                "  %d datagrams, %d bytes (largest datagram %d), %d lost, %d dropped by full queues",
                totals.datagrams(), totals.bytes(), totals.largestDatagram(), totals.lost(), totals.overflowed());
        line(
                "  per member and second: %.0f bytes, %.1f datagrams",
                SampleStatistics.mean(result.series().bytesPerMemberSecond()),
                SampleStatistics.mean(result.series().datagramsPerMemberSecond()));
        line(
                "  %d cluster events, %d resets, %d renumberings, %d false deaths, largest digest %d bytes, %d partial digests",
                totals.clusterEvents(),
                totals.resets(),
                totals.renumberings(),
                totals.falseDeaths(),
                totals.digestBytes(),
                totals.partialDigests());
        result.convergedSeconds().ifPresent(s -> line("  converged %.2f s after the last action", s));
        List<Double> detected = result.detectionSeconds();
        if (!detected.isEmpty()) {
            line(
                    "  crash detection took %.2f s (median), %.2f s (p99), %.2f s (maximum), in %d detections",
                    SampleStatistics.percentile(detected, 0.5),
                    SampleStatistics.percentile(detected, 0.99),
                    SampleStatistics.percentile(detected, 1),
                    detected.size());
        }
        result.spreads().forEach(this::spread);
    }

    private void spread(Spread spread) {
        List<Point> points = spread.points();
        if (!points.isEmpty()) {
            Point last = points.getLast();
            line(
                    "  write '%s' at %.1f s: reached 50 %% of members after %.2f s, and %.1f %% after %.2f s",
                    spread.label(), spread.atSeconds(), timeOfHalf(points), 100 * last.y(), last.x());
        }
    }

    private static double timeOfHalf(List<Point> points) {
        return points.stream()
                .filter(p -> p.y() >= 0.5)
                .mapToDouble(Point::x)
                .findFirst()
                .orElse(Double.NaN);
    }

    private void violations(RunResult result) {
        for (Violation violation : result.violations()) {
            line("  violated: %s", violation);
        }
        long more = result.violationCount() - result.violations().size();
        if (more > 0) {
            line("  and %d more", more);
        }
        advice(result.violations());
        if (result.excusedCount() > 0) {
            Set<String> waived = new TreeSet<>(result.scenario().excused());
            waived.addAll(result.scenario().excusedWhereAffected());
            line("  %d violations were waived (waivers: %s)", result.excusedCount(), String.join(", ", waived));
        }
    }

    private void advice(List<Violation> violations) {
        if (violations.stream().anyMatch(violation -> EXPECTATIONS.contains(violation.law()))) {
            line(
                    "  An 'expect' line was not met. Check that the scenario's faults and time limits allow it to be met.");
        }
        if (violations.stream().anyMatch(violation -> !EXPECTATIONS.contains(violation.law()))) {
            line("  If 'Known limits' in docs/reference/simulator.md explains a violation, waive it with 'excuse'.");
            line("  Otherwise it is a bug in this library; please report it with the scenario and the random seed.");
        }
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is in a library that is not a dependency
    private void line(String format, Object... values) {
        text.append(String.format(Locale.ROOT, format, values)).append('\n');
    }

    /**
     * Summarizes a result in one line, for a table of runs.
     *
     * @param result the result of a run
     * @return the scenario's name, the time to convergence and the outcome
     */
    public static String oneLine(RunResult result) {
        String verdict =
                result.passed() ? "ok" : "VIOLATED " + result.violations().get(0);
        String agreed = result.convergedSeconds().isPresent()
                ? String.format(Locale.ROOT, "%.2f s", result.convergedSeconds().getAsDouble())
                : "-";
        return String.format(
                Locale.ROOT,
                "%-36s %5d members %8.1f virtual s  converged after %8s  %s",
                result.scenario().name(),
                result.scenario().members(),
                result.virtualSeconds(),
                agreed,
                verdict);
    }
}
