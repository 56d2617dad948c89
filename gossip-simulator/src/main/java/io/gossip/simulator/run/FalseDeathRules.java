/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import io.gossip.simulator.scenario.Expectation;
import io.gossip.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Who must not call whom dead. */
final class FalseDeathRules {
    private record Ban(BitSet who, BitSet whom) {}

    private final List<Ban> bans = new ArrayList<>();

    FalseDeathRules(Scenario scenario) {
        for (Expectation expectation : scenario.expectations()) {
            if (expectation instanceof Expectation.Spares spares) {
                bans.add(new Ban(SimulatedNetwork.bits(spares.who()), SimulatedNetwork.bits(spares.whom())));
            }
        }
    }

    boolean forbids(int observer, int accused) {
        return bans.stream()
                .anyMatch(ban -> ban.who().get(observer) && ban.whom().get(accused));
    }
}
