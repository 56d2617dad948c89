/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.run.Outcome;
import io.gossip.explorer.run.Runner;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rolling restart by which the search's operator repairs a group in memory. */
@Tag("slow")
class RollingRepairTest {
    private static final Scenario FORMED = Scenario.of(1, 3, Seeds.PLAIN_NODE)
            .with(Trait.ROLLING_REPAIR)
            .startAll()
            .sleep(8_000);

    @Test
    void itRepairsTheCrashOfTwoVotersWithoutACommand() {
        assertThat(passes(FORMED.kill(1).kill(2), Checker.ROLLING_RESTART).exemptions())
                .doesNotContain(Reason.OPERATOR);
    }

    @Test
    void theCheckerFailsIfTheMembersMayCreateNoGroup() {
        int[] starts = {0};
        Outcome outcome =
                Runner.run(FORMED.kill(1).kill(2), (member, options) -> options.setExistingGroup(++starts[0] > 3));

        assertThat(outcome.violated()).as(outcome::toString).contains(Checker.ROLLING_RESTART);
    }

    /** A known limit. */
    @Test
    void aMemberThatVanishesWithTheVotersMayHaveBeenOne() {
        Scenario scenario =
                FORMED.start(4).sleep(5_000).powerOff(4).kill(1).kill(2).kill(3);

        assertThat(passes(scenario, Checker.SUCCESSION).exemptions()).contains(Reason.POSSIBLE_VOTER);
    }
}
