/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import io.gossip.simulator.scenario.Expectation;
import io.gossip.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** A scenario's expectations that certain members never declare certain others dead while those are running. */
final class NoFalseDeathExpectations {
    private record Rule(BitSet who, BitSet whom) {}

    private final List<Rule> rules = new ArrayList<>();

    NoFalseDeathExpectations(Scenario scenario) {
        for (Expectation expectation : scenario.expectations()) {
            if (expectation instanceof Expectation.Spares spares) {
                rules.add(new Rule(NetworkFaultModel.bits(spares.who()), NetworkFaultModel.bits(spares.whom())));
            }
        }
    }

    boolean forbids(int observer, int accused) {
        return rules.stream()
                .anyMatch(rule -> rule.who().get(observer) && rule.whom().get(accused));
    }
}
