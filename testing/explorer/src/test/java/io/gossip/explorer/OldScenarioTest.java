/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.history.History;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clusters that are born old. */
@Tag("slow")
class OldScenarioTest {
    private static void assertKeepsItsGroup(Scenario scenario) {
        History history =
                passes(scenario.with(Trait.OLD), Checker.LINEARIZABILITY).history();

        assertThat(history.lives).hasSize(6).allMatch(life -> life.hasSnapshot);
        assertThat(history.groups.values())
                .singleElement()
                .satisfies(group -> assertThat(group.votersAt(history.ended).committed())
                        .containsExactlyInAnyOrderElementsOf(history.lives.subList(3, 6)));
    }

    @Test
    void aRolloutEndsWithThreeVoters() {
        assertKeepsItsGroup(Scenario.of(1, 3, Seeds.NAME)
                .with(Trait.ORDINARY)
                .restart(1)
                .restart(2)
                .restart(3));
    }

    @Test
    void aDurableGroupResumesAfterAPowerCut() {
        assertKeepsItsGroup(Scenario.of(2, 3, Seeds.NAME)
                .with(Trait.DISKS)
                .sleep(3_000)
                .powerOff(1)
                .powerOff(2)
                .powerOff(3)
                .startAll());
    }
}
