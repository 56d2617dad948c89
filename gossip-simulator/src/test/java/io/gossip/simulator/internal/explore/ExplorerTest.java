/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.detection.DetectorSettings;
import io.gossip.simulator.internal.law.LawBook;
import io.gossip.simulator.law.Violation;
import io.gossip.simulator.run.RunResult;
import io.gossip.simulator.run.Simulation;
import io.gossip.simulator.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs random scenarios. {@code -Dgossip.randomSeed=N -Dgossip.scenarios=N} selects the first random seed and the
 * count.
 */
class ExplorerTest {
    @Test
    void aFewRandomScenariosViolateNoInvariant() {
        explore(4, 3); // these scenarios are small
    }

    @Tag("slow")
    @Test
    void randomScenariosViolateNoInvariant() {
        explore(Long.getLong("gossip.randomSeed", 1L), Long.getLong("gossip.scenarios", 60L));
    }

    @Test
    void aScenarioWithMutatedDatagramsPermitsTheWaiversAboutKeys() {
        assertThat(RandomScenarios.of(142542815209L).excusedWhereAffected())
                .contains(
                        LawBook.OWN_STATE,
                        LawBook.NOTHING_OVERLOOKED,
                        LawBook.NO_RESURRECTION_OF_KEYS,
                        LawBook.AGREEMENT_ON_KEYS);
    }

    @Test
    void reportsTwoRunsThatDiffer() {
        Scenario scenario = Scenario.parse("scenario twice\nduration 5s");
        RunResult different = Simulation.run(scenario.toBuilder().randomSeed(2).build());

        assertThat(Explorer.firstViolation(scenario, different, true).map(Violation::law))
                .contains(LawBook.DETERMINISM);
        assertThat(Explorer.firstViolation(scenario, Simulation.run(scenario), true))
                .isEmpty();
    }

    @Test
    void addsUpTheWaiversOfSeveralRuns() {
        ExplorationWaiverTotals totals = ExplorationWaiverTotals.NONE
                .plus(Simulation.run(Scenario.parse("scenario unused\nduration 3s\nexcuse own-state where-affected")))
                .plus(Simulation.run(Scenario.parse("scenario whole\nduration 1s\nexcuse own-state")));

        assertThat(totals).isEqualTo(new ExplorationWaiverTotals(1, 1, 3, 12));
        assertThat(totals.memberTimeFraction()).isEqualTo(0.25);
    }

    private static void explore(long first, long count) {
        Explorer.Outcome outcome =
                new Explorer(seed -> {}, DetectorSettings.DEFAULT_RULE).explore(first, count, () -> true);

        assertThat(outcome.found().map(ExplorerTest::text)).isEmpty();
        assertThat(outcome.scenarios()).isEqualTo(count);
    }

    private static String text(Explorer.Found found) {
        return found.smallestViolation() + "\nreplay: " + found.replayCommand() + "\nfound:\n" + found.found()
                + "\nsmallest:\n" + found.smallest();
    }

    @Test
    void aFewRandomScenariosRoundTripAndHaveNoWholeRunWaiver() {
        checkGenerated(30);
    }

    @Tag("slow")
    @Test
    void randomScenariosRoundTripAndHaveNoWholeRunWaiver() {
        checkGenerated(500);
    }

    private static void checkGenerated(int count) {
        for (long seed = 1; seed <= count; seed++) {
            Scenario scenario = RandomScenarios.of(seed);
            assertThat(scenario.excused()).as("random seed %d", seed).isEmpty();
            assertThat(Scenario.parse(scenario.toString()))
                    .as("random seed %d", seed)
                    .isEqualTo(scenario);
        }
    }
}
