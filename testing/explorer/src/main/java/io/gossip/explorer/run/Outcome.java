/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Exemptions;
import io.gossip.explorer.check.Verdict;
import io.gossip.explorer.history.History;
import io.gossip.explorer.scenario.Action;
import io.gossip.junit.internal.simulation.Timeline;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The result of a run.
 *
 * @param verdicts what each checker has found
 * @param fired how many steps of each kind had an effect
 * @param history what the checkers were given
 * @param timeline the faults and the members' logs
 * @param trace the hash of the run
 */
public record Outcome(
        Map<Checker, Verdict> verdicts, Map<Action, Integer> fired, History history, Timeline timeline, long trace) {

    public Verdict verdict(Checker checker) {
        return Objects.requireNonNull(verdicts.get(checker));
    }

    /** {@return the reasons that have excused some harm} */
    public Set<Exemptions.Reason> exemptions() {
        return verdicts.values().stream()
                .flatMap(verdict -> verdict.forgiven().keySet().stream())
                .map(Verdict.Pardon::reason)
                .collect(Collectors.toSet());
    }

    /** {@return the checkers that have found a violation} */
    public List<Checker> violated() {
        return verdicts.keySet().stream()
                .filter(checker -> !verdict(checker).violations().isEmpty())
                .toList();
    }

    /** {@return the timeline and the violations} */
    @Override
    public String toString() {
        return timeline
                + violated().stream()
                        .map(checker -> "\n" + checker + ": " + verdict(checker))
                        .collect(Collectors.joining());
    }
}
