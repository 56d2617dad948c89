/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.scenario.Action;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Faults that operations and messages outlast with the default settings: one pause or outage of one member, or only slowness.
 *
 * @param faults in the order of their beginning; never empty
 */
record Hiccup(List<Disturbance> faults) {
    static final long MAX_ABSENCE_MILLIS = 30_000;

    /** {@return the faults whose effects touch an interval; null if there are none, or if they are more than a hiccup} */
    static @Nullable Hiccup during(History history, double from, double to) {
        Hiccup all = new Hiccup(history.disturbances.stream()
                .filter(fault -> !fault.isPartOfStarvation && fault.from() <= to && Faults.repaired(fault) >= from)
                .toList());
        return !all.faults.isEmpty() && (all.isAbsence() || all.isSlowness()) ? all : null;
    }

    private boolean isAbsence() {
        Action action = faults.get(0).step().action();
        return faults.size() == 1
                && (action == Action.PAUSE || action == Action.ISOLATE)
                && faults.get(0).step().millis() <= MAX_ABSENCE_MILLIS;
    }

    /** Several faults at one member add up to any length, which nothing can outwait. */
    boolean isSlowness() {
        return faults.stream()
                        .map(fault -> fault.step().action())
                        .allMatch(action -> action == Action.STARVE || action == Action.DELAY)
                && faults.stream()
                                .map(fault -> fault.step().target())
                                .distinct()
                                .count()
                        == faults.size();
    }

    boolean hits(Life life) {
        return faults.stream().anyMatch(fault -> fault.hits(life));
    }

    double from() {
        return faults.get(0).from();
    }

    double repaired() {
        return faults.stream().mapToDouble(Faults::repaired).max().orElseThrow();
    }
}
