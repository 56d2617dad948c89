/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import org.junit.jupiter.api.Test;

/** What happens to logouts in a partition. */
class RemovalScenarioTest {
    private static Scenario partition(long millis) {
        return Scenario.of(1, 2, Seeds.ALL)
                .withoutConsistentData()
                .startAll()
                .sleep(5_000)
                .isolate(2, millis);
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
        passes(partition(660_000).kill(2).start(2), Checker.REMOVAL);
    }
}
