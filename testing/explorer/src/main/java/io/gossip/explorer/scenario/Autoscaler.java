/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** Lets lite members come and go between the steps of a scenario. Its faults reach them when they hold a lock or run the singleton. */
final class Autoscaler {
    private static final int MAX_WORKERS = 3;
    private static final List<Action> STARTS = List.of(Action.START, Action.START_ELSEWHERE);
    private static final List<Action> ENDS = List.of(Action.STOP, Action.KILL, Action.POWER_OFF);

    private Autoscaler() {}

    /** {@return the scenario, with workers if its seed ends in 80 to 99} */
    static Scenario addTo(Scenario scenario) {
        if (Math.floorMod(scenario.randomSeed(), 100) < 80) {
            return scenario;
        }
        SplittableRandom random = new SplittableRandom(~scenario.randomSeed());
        Set<Integer> running = new HashSet<>();
        List<Step> steps = new ArrayList<>();
        for (Step step : scenario.steps()) {
            steps.add(step);
            int worker = Scenario.FIRST_WORKER + random.nextInt(MAX_WORKERS);
            boolean runs = running.contains(worker);
            if (random.nextInt(runs ? 12 : 4) == 0) {
                List<Action> actions = runs ? ENDS : STARTS;
                steps.add(new Step(actions.get(random.nextInt(actions.size())), worker, 0, 0));
                if (!running.remove(worker)) {
                    running.add(worker);
                }
            }
        }
        return scenario.withSteps(steps);
    }
}
