/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Adds starved members, long round trips, and pauses and outages that come alone and outlast a lease or {@code node-left-delay}. */
final class Hiccups {
    private static final List<Integer> VICTIMS =
            List.of(Scenario.BYSTANDER, Scenario.BYSTANDER, Scenario.LEADER, Scenario.HOLDER, Scenario.SINGLETON);

    private Hiccups() {}

    static Scenario addTo(Scenario scenario) {
        SplittableRandom random =
                new SplittableRandom(-scenario.randomSeed()).split().split();
        boolean isPatient = scenario.has(Trait.MIXED_TOLERANCE)
                || !(scenario.has(Trait.NO_TOLERANCE) || scenario.has(Trait.NO_WAITS));
        List<Step> steps = new ArrayList<>(scenario.steps());
        if (random.nextInt(isPatient ? 2 : 5) == 0) {
            if (scenario.has(Trait.ORDINARY)) {
                steps.add(slowness(random));
            } else {
                steps.add(
                        random.nextBoolean() ? afterFirstStarts(steps) : Races.afterAnySleep(steps, random),
                        slowness(random));
            }
        }
        if (isPatient) {
            // The calm before the audit follows, in which the messages that have waited can arrive.
            steps.add(new Step(Action.SLEEP, 0, 0, random.nextLong(5_000, 10_000)));
            steps.add(new Step(
                    random.nextInt(3) == 0 ? Action.PAUSE : Action.ISOLATE,
                    victim(random),
                    0,
                    random.nextLong(6_000, 30_001)));
            if (scenario.hasConsistentData() && random.nextInt(4) == 0) {
                // The hiccup is judged only if TCP has recovered from it before the next fault.
                steps.add(new Step(
                        Action.SLEEP, 0, 0, 2 * steps.get(steps.size() - 1).millis() + 5_000));
                steps.add(new Step(Action.ISOLATE, victim(random), 0, random.nextLong(62_000, 90_000)));
            }
        }
        return scenario.withSteps(steps);
    }

    private static int afterFirstStarts(List<Step> steps) {
        return (int) steps.stream()
                .takeWhile(step -> step.action() != Action.AWAIT_READY)
                .count();
    }

    /** A round trip is delayed by both of its hosts, and so takes four times the amount. */
    private static Step slowness(SplittableRandom random) {
        long millis = random.nextLong(10_000, 40_000);
        return random.nextInt(3) == 0
                ? new Step(Action.DELAY, Scenario.EVERYONE, random.nextLong(75, 200), millis)
                : new Step(
                        Action.STARVE,
                        random.nextInt(3) == 0 ? victim(random) : Scenario.EVERYONE,
                        random.nextLong(500, 3_000),
                        millis);
    }

    private static int victim(SplittableRandom random) {
        return VICTIMS.get(random.nextInt(VICTIMS.size()));
    }
}
