/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Turns graceful stops into exits of the JVM, at which {@code exit-handover} hands the member's data over. */
final class Exits {
    private static final long MAX_WORK_MILLIS = 3_000;

    private Exits() {}

    /** {@return the scenario, with exits for most of its stops in every second scenario whose members all have the same defaults, and that hook} */
    static Scenario addTo(Scenario scenario) {
        SplittableRandom random =
                new SplittableRandom(scenario.randomSeed()).split().split();
        if (scenario.has(Trait.NO_TOLERANCE) || scenario.has(Trait.MIXED_TOLERANCE) || random.nextBoolean()) {
            return scenario;
        }
        List<Step> steps = new ArrayList<>();
        for (Step step : scenario.steps()) {
            steps.add(
                    switch (step.action() == Action.STOP ? random.nextInt(5) : 0) {
                        case 0 -> step;
                        case 1 -> new Step(Action.EXIT_AND_CLOSE, step.target(), 0, 0);
                        case 2 -> new Step(Action.EXIT_AND_CLOSE, step.target(), random.nextLong(MAX_WORK_MILLIS), 0);
                        default -> new Step(Action.EXIT, step.target(), 0, 0);
                    });
        }
        return scenario.withSteps(steps);
    }
}
