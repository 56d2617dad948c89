/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

import io.gossip.transport.GossipNodeOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Adds faults to a harsh scenario that are aimed at races which random timing hardly ever reaches. */
final class Races {
    private static final List<Action> ABSENCES = List.of(Action.PAUSE, Action.SUSPEND, Action.ISOLATE);

    private Races() {}

    static Scenario addTo(Scenario scenario) {
        if (scenario.has(Trait.ORDINARY) || !scenario.hasConsistentData() || scenario.size() < 2) {
            return scenario;
        }
        SplittableRandom random = new SplittableRandom(-scenario.randomSeed()).split();
        List<Step> steps = new ArrayList<>(scenario.steps());
        int[] sleeps = IntStream.range(0, steps.size())
                .filter(index -> steps.get(index).action() == Action.SLEEP)
                .toArray();
        if (random.nextInt(3) == 0) {
            steps.addAll(sleeps[random.nextInt(sleeps.length)] + 1, returnAtExpiry(scenario, random));
        } else if (random.nextBoolean()) {
            steps.addAll(sleeps[random.nextInt(sleeps.length)] + 1, returnAfterExpiry(scenario, random));
        }
        if (random.nextInt(3) == 0) {
            steps.addAll(0, contestBootstrap(scenario, random));
        }
        return scenario.withSteps(steps);
    }

    /** Makes a round of Paxos outlast the time between two, so that proposals overtake each other. */
    private static List<Step> contestBootstrap(Scenario scenario, SplittableRandom random) {
        return IntStream.rangeClosed(1, scenario.size())
                .mapToObj(member ->
                        new Step(Action.DELAY, member, random.nextLong(20, 120), random.nextLong(4_000, 10_000)))
                .toList();
    }

    /** Lets a holder return just as its lease ends, while a slow leader takes long to commit that end. */
    private static List<Step> returnAtExpiry(Scenario scenario, SplittableRandom random) {
        long leaseMillis = leaseMillis(scenario);
        long millis = leaseMillis + 2_000;
        return List.of(
                new Step(Action.DELAY, Scenario.LEADER, random.nextLong(50, 200), millis),
                new Step(
                        ABSENCES.get(random.nextInt(ABSENCES.size())),
                        random.nextBoolean() ? Scenario.HOLDER : Scenario.SINGLETON,
                        0,
                        leaseMillis + random.nextLong(-400, 400)),
                new Step(Action.SLEEP, 0, 0, millis));
    }

    /** Lets a holder resume after its lease has ended, and before its network is back, so that only its own clocks can tell it. */
    private static List<Step> returnAfterExpiry(Scenario scenario, SplittableRandom random) {
        int holder = random.nextBoolean() ? Scenario.HOLDER : Scenario.SINGLETON;
        long millis = leaseMillis(scenario) + random.nextLong(1_000, 4_000);
        return List.of(
                new Step(random.nextInt(3) == 0 ? Action.PAUSE : Action.SUSPEND, holder, 0, millis),
                new Step(Action.ISOLATE, holder, 0, millis + random.nextLong(1_000, 4_000)));
    }

    private static long leaseMillis(Scenario scenario) {
        return (scenario.has(Trait.SHORT_LEASE) ? Trait.SHORTEST_LEASE : new GossipNodeOptions().getLockLease())
                .toMillis();
    }
}
