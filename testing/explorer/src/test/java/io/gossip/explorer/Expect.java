/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.run.Outcome;
import io.gossip.explorer.run.Runner;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Scenario;
import java.util.EnumSet;

/** Assertions on whole scenarios. A failure prints the timeline. */
final class Expect {
    private Expect() {}

    /** Runs a scenario, and asserts that no checker finds a violation, and that the given one had something to check. */
    static Outcome passes(Scenario scenario, Checker checker) {
        Outcome outcome = passes(Runner.run(scenario), checker);
        // A mistyped member must not leave a test without its fault. Only starts and waits may find nothing to do.
        for (Action action : EnumSet.range(Action.STOP, Action.FAIL_LOOKUPS)) {
            assertThat(scenario.steps())
                    .filteredOn(step -> step.action() == action)
                    .as(outcome::toString)
                    .hasSize(outcome.fired().getOrDefault(action, 0));
        }
        return outcome;
    }

    /** Asserts the same of a run that is over. */
    static Outcome passes(Outcome outcome, Checker checker) {
        assertThat(outcome.violated()).as(outcome::toString).isEmpty();
        assertThat(outcome.verdict(checker).hasPassed())
                .as(() -> outcome + "\n" + checker + " had nothing to check")
                .isTrue();
        return outcome;
    }

    /** Runs a scenario that shows an open fault of the product, and asserts that the checker reports it. */
    static Outcome violates(Scenario scenario, Checker checker) {
        Outcome outcome = Runner.run(scenario);
        assertThat(outcome.violated()).as(outcome::toString).contains(checker);
        return outcome;
    }
}
