/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When a partition heals, members are live before the keys that name their group have arrived. */
@Tag("slow")
class LateKeysTest {
    @Test
    void newMembersBootstrapNoRivalWhileTheKeysOfTheSeedNodesArrive() {
        Scenario scenario = Scenario.of(1, 3, Seeds.NAME)
                .with(Trait.SMALL_DATAGRAMS)
                .with(Trait.OLD)
                .startAll()
                .split(3, 4_000)
                .start(4)
                .start(5)
                .start(6)
                .sleep(3_000)
                .delay(1, 150, 5_000)
                .delay(2, 150, 5_000)
                .delay(3, 150, 5_000)
                .sleep(5_000);

        assertThat(passes(scenario, Checker.LINEARIZABILITY).history().groups).hasSize(1);
    }
}
