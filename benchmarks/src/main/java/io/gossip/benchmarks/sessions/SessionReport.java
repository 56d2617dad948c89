/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The results as a Markdown table, with this version's ratio to the best peer of each row, and the project's goals. */
final class SessionReport {
    private static final String MISSING = "–";
    private static final int GOAL_RATE_RATIO = 4;
    private static final int GOAL_HEAP_MIB = 160;

    private final RunSettings settings;
    private final List<SideResult> results;

    SessionReport(RunSettings settings, List<SideResult> results) {
        this.settings = settings;
        this.results = results;
    }

    String toMarkdown() {
        List<String> header = new ArrayList<>();
        String workers = settings.workers() == 0 ? "" : " and " + settings.workers() + " workers";
        header.add(String.format(
                Locale.ROOT, "%d members%s, %,d entries", settings.members(), workers, settings.entries()));
        results.forEach(result -> header.add(result.title() + (result.failures().isEmpty() ? "" : " (failed)")));
        header.add("gossip / best peer");
        if (hasGoals()) {
            header.add("goal");
        }
        StringBuilder text = new StringBuilder(line(header)).append(line(Collections.nCopies(header.size(), "---")));
        for (SessionMetric metric : SessionMetric.values()) {
            if (results.stream().anyMatch(result -> result.get(metric).isPresent())) {
                text.append(line(row(metric)));
            }
        }
        for (SideResult result : results) {
            result.failures().forEach(failure -> text.append("\n- " + result.title() + " failed: " + failure));
        }
        return text.toString();
    }

    private List<String> row(SessionMetric metric) {
        List<String> cells = new ArrayList<>(List.of(metric.label()));
        results.forEach(
                result -> cells.add(result.get(metric).map(metric::format).orElse(MISSING)));
        cells.add(ratio(metric)
                .map(ratio -> String.format(Locale.ROOT, "%.2f", ratio))
                .orElse(""));
        if (hasGoals()) {
            cells.add(goal(metric));
        }
        return cells;
    }

    /** The goals are stated for the default size. */
    private boolean hasGoals() {
        return settings.workers() == 0
                && settings.members() == RunSettings.DEFAULT_MEMBERS
                && settings.entries() == RunSettings.DEFAULT_ENTRIES;
    }

    private String goal(SessionMetric metric) {
        if (metric == SessionMetric.REQUEST_RATE) {
            return "ratio of at least " + GOAL_RATE_RATIO
                    + verdict(ratio(metric).map(r -> r >= GOAL_RATE_RATIO));
        }
        if (metric == SessionMetric.JOIN_TIME) {
            return "ratio of at most 1" + verdict(ratio(metric).map(ratio -> ratio <= 1));
        }
        if (metric == SessionMetric.IDLE_CPU) {
            return "ratio of at most 0.5" + verdict(ratio(metric).map(ratio -> ratio <= 0.5));
        }
        if (metric == SessionMetric.HEAP) {
            return "at most " + GOAL_HEAP_MIB + " MiB" + verdict(ours(metric).map(heap -> heap <= GOAL_HEAP_MIB));
        }
        return "";
    }

    /** A good figure does not count if this version lost data or failed in another way. */
    private String verdict(Optional<Boolean> met) {
        boolean failed = gossip().anyMatch(result -> !result.failures().isEmpty());
        return failed
                ? ": run failed"
                : met.map(yes -> yes ? ": met" : ": missed").orElse(": not measured");
    }

    private Optional<Double> ratio(SessionMetric metric) {
        return ours(metric)
                .flatMap(ours -> bestPeer(metric).filter(best -> best > 0).map(best -> ours / best));
    }

    private Optional<Double> ours(SessionMetric metric) {
        return gossip().findFirst().flatMap(result -> result.get(metric));
    }

    private Stream<SideResult> gossip() {
        return results.stream().filter(result -> result.side() == Side.GOSSIP);
    }

    /** The figures of a peer that failed count too, so that its failure cannot improve the ratio. */
    private Optional<Double> bestPeer(SessionMetric metric) {
        Stream<Double> values = results.stream()
                .filter(result -> result.side().isPeer())
                .flatMap(result -> result.get(metric).stream());
        return switch (metric.better()) {
            case HIGHER -> values.max(Comparator.naturalOrder());
            case LOWER -> values.min(Comparator.naturalOrder());
            case UNRANKED -> Optional.empty();
        };
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
