/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.run.Outcome;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Starts and stops of members that run the verticles. */
@Tag("slow")
class VerticleScenarioTest {
    private static Scenario verticles(int size) {
        return Scenario.of(1, size, Seeds.ALL).withoutConsistentData().with(Trait.VERTICLES);
    }

    @Test
    void aMemberStopsWithoutAnErrorWhileItProbesItsOwnServer() {
        passes(verticles(1).blockBus(1, 20_000).start(1).sleep(2_100).stop(1), Checker.EXCEPTIONS);
    }

    @Test
    void theOperatorCorrectsMovedSeedsAlthoughALiteMemberRuns() {
        Outcome outcome = passes(
                verticles(3)
                        .startAll()
                        .start(901)
                        .sleep(5_000)
                        .kill(1)
                        .powerOff(2)
                        .powerOff(3)
                        .startElsewhere(2)
                        .startElsewhere(3),
                Checker.EXCEPTIONS);

        assertThat(outcome.toString()).contains("an operator reduces the seed nodes");
    }
}
