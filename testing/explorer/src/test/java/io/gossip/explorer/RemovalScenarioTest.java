/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.run.Outcome;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests logouts during a network partition. */
@Tag("slow")
class RemovalScenarioTest {
    private static Scenario partition(long millis) {
        return Scenario.of(1, 2, Seeds.ALL)
                .withoutConsistentData()
                .startAll()
                .sleep(5_000)
                .isolate(2, millis);
    }

    @Test
    void aLogoutMayBeUndoneByAWriterThatNoRunningMemberHasHeardOf() {
        Scenario scenario = Scenario.of(1, 2, Seeds.ALL)
                .withoutConsistentData()
                .start(1)
                .awaitReady(1)
                .sleep(1_000);

        Outcome outcome = passes(scenario.isolate(1, 660_000).start(2).start(3).sleep(60_000), Checker.REMOVAL);

        assertThat(outcome.exemptions()).contains(Reason.UNKNOWN_WRITER);
    }

    @Test
    void aLogoutSurvivesAShortPartition() {
        passes(partition(30_000), Checker.REMOVAL);
    }

    @Test
    void aLogoutSurvivesAPartitionThatOutlastsTheTombstoneLifetime() {
        passes(partition(660_000), Checker.REMOVAL);
    }

    @Test
    void aLogoutSurvivesAtAMemberThatStartedInALongPartitionAndKnowsNobody() {
        Outcome outcome = passes(partition(660_000).kill(2).start(2), Checker.REMOVAL);

        assertThat(outcome.exemptions()).doesNotContain(Reason.UNKNOWN_WRITER);
    }

    @Test
    void aLeavingMemberHandsEarlierLogoutsOverToOneThatJoinedInThePartition() {
        passes(partition(90_000).sleep(20_000).start(3).awaitReady(3).stop(1).awaitEnd(1), Checker.REMOVAL);
    }

    @Test
    void aLogoutSurvivesAtTheOnlySeedNodeThatRestartedInALongPartition() {
        Scenario scenario = Scenario.of(1, 2, Seeds.FIRST)
                .withoutConsistentData()
                .startAll()
                .sleep(10_000);

        Outcome outcome = passes(
                scenario.kill(1).isolate(1, 660_000).sleep(5_000).start(1).sleep(60_000), Checker.REMOVAL);

        assertThat(outcome.exemptions()).doesNotContain(Reason.UNKNOWN_WRITER);
    }
}
