/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class ToleranceScenarioTest {
    static List<Scenario> clusters() {
        Scenario cluster = Scenario.of(1, 3, Seeds.ALL).with(Trait.FULL_WORKLOAD);
        return List.of(
                cluster,
                cluster.with(Trait.NO_WAITS),
                cluster.with(Trait.NO_TOLERANCE).with(Trait.MIXED_TOLERANCE));
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void pausedMembersMissNoPublicationAndStayListed(Scenario cluster) {
        Scenario scenario = cluster.startAll().sleep(15_000);
        for (int member = 1; member <= 3; member++) {
            scenario = scenario.pause(member, 13_000).sleep(18_000);
        }

        passes(passes(scenario.kill(3).sleep(6_000), Checker.PAUSED_DELIVERY), Checker.NODE_LEFT);
    }
}
