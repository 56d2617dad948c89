/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class DefaultsScenarioTest {
    @ParameterizedTest
    @EnumSource(names = {"NEW_DEFAULTS", "MIXED_DEFAULTS"})
    void pausedMembersMissNoPublicationAndStayListed(Trait defaults) {
        Scenario scenario = Scenario.of(1, 3, Seeds.ALL)
                .with(Trait.FULL_WORKLOAD)
                .with(defaults)
                .startAll()
                .sleep(15_000);
        for (int member = 1; member <= 3; member++) {
            scenario = scenario.pause(member, 13_000).sleep(18_000);
        }

        passes(passes(scenario.kill(3).sleep(6_000), Checker.PAUSED_DELIVERY), Checker.NODE_LEFT);
    }
}
