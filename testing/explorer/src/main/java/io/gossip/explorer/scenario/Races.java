/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

import io.gossip.transport.GossipNodeOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Adds faults that are aimed at races which random timing hardly ever reaches. An ordinary scenario gets only those that are one short fault. */
final class Races {
    private static final List<Action> ABSENCES = List.of(Action.PAUSE, Action.SUSPEND, Action.ISOLATE);
    private static final int CHECKPOINTS = 3;

    /** It shares no factor with the periods that select the settings. */
    private static final int FIREWALL_PERIOD = 11;

    private static final int FIREWALL_REMAINDER = 3;

    private Races() {}

    static Scenario addTo(Scenario scenario) {
        SplittableRandom random = new SplittableRandom(-scenario.randomSeed()).split();
        List<Step> steps = new ArrayList<>(scenario.steps());
        if (!scenario.has(Trait.ORDINARY) && scenario.hasConsistentData() && scenario.size() > 1) {
            if (random.nextInt(3) == 0) {
                steps.addAll(afterAnySleep(steps, random), returnAtExpiry(scenario, random));
            } else if (random.nextBoolean()) {
                steps.addAll(afterAnySleep(steps, random), returnAfterExpiry(scenario, random));
            }
            if (random.nextInt(3) == 0) {
                steps.addAll(0, contestBootstrap(scenario, random));
            }
            if (random.nextInt(4) == 0) {
                steps.addAll(afterAnySleep(steps, random), startBesideSilentVoters(scenario, random));
            } else if (random.nextBoolean()) {
                steps.addAll(afterAnySleep(steps, random), stopBesideSilentVoter(scenario, random));
            }
        }
        if (scenario.has(Trait.DISKS) && random.nextBoolean()) {
            steps.addAll(afterAnySleep(steps, random), checkpointSlowly(random));
        }
        if (!scenario.has(Trait.ORDINARY)
                && scenario.hasConsistentData()
                && scenario.size() == 3
                && random.nextBoolean()) {
            steps.addAll(afterFormation(steps, 3), stopJustAfterLoss(random));
        }
        if (!scenario.has(Trait.ORDINARY)
                && scenario.hasConsistentData()
                && scenario.size() > 1
                && scenario.randomSeed() % FIREWALL_PERIOD == FIREWALL_REMAINDER) {
            steps.addAll(afterFormation(steps, scenario.size()), startOutsideFirewall(scenario, random));
        }
        return scenario.withSteps(steps);
    }

    /** {@return a place for further steps} It never separates a fault or a checkpoint from the step that it is aimed at. */
    static int afterAnySleep(List<Step> steps, SplittableRandom random) {
        int[] sleeps = IntStream.range(0, steps.size())
                .filter(index -> steps.get(index).action() == Action.SLEEP)
                .toArray();
        return IntStream.of(sleeps)
                .skip(random.nextInt(sleeps.length))
                .filter(index -> !isAimed(steps.get(index - 1).action()))
                .map(index -> index + 1)
                .findFirst()
                .orElse(steps.size());
    }

    /** {@return the place after the sleep that follows the start of the initial members} Later, a harsh scenario rarely has just those as working voters. */
    private static int afterFormation(List<Step> steps, int size) {
        return IntStream.range(steps.indexOf(new Step(Action.AWAIT_READY, size, 0, 0)), steps.size())
                        .filter(index -> steps.get(index).action() == Action.SLEEP)
                        .findFirst()
                        .orElseThrow()
                + 1;
    }

    private static boolean isAimed(Action action) {
        return action.isFault() || action == Action.CHECKPOINT;
    }

    /** Lets each phase of the leader's checkpoints last long enough to meet writes. */
    private static List<Step> checkpointSlowly(SplittableRandom random) {
        List<Step> steps = new ArrayList<>();
        steps.add(new Step(Action.SLOW_DISK, Scenario.LEADER, random.nextLong(50, 400), CHECKPOINTS * 2_000));
        for (int count = 0; count < CHECKPOINTS; count++) {
            steps.add(new Step(Action.CHECKPOINT, Scenario.LEADER, 0, 0));
            steps.add(new Step(Action.SLEEP, 0, 0, random.nextLong(500, 2_000)));
        }
        return steps;
    }

    /** Starts a member beside the first, while the others are cut off for longer than the short limits of a hold. */
    private static List<Step> startBesideSilentVoters(Scenario scenario, SplittableRandom random) {
        long millis = random.nextLong(35_000, 60_000);
        List<Step> steps = new ArrayList<>();
        IntStream.rangeClosed(2, scenario.size())
                .forEach(member -> steps.add(new Step(Action.ISOLATE, member, 0, millis)));
        steps.add(new Step(Action.START, scenario.size() + 1, 0, 0));
        steps.add(new Step(Action.SLEEP, 0, 0, millis));
        return steps;
    }

    /** Starts enough members for a second group, while a firewall makes some or all voters of the first look crashed. */
    private static List<Step> startOutsideFirewall(Scenario scenario, SplittableRandom random) {
        int size = scenario.size();
        int inside = random.nextInt(size / 2 + 1, size + 1);
        long millis = random.nextLong(45_000, 70_000);
        List<Step> steps = new ArrayList<>();
        steps.add(new Step(Action.REJECT, inside, 0, millis));
        steps.add(new Step(Action.SLEEP, 0, 0, random.nextLong(1, 3_000)));
        for (int member = inside + 1; member <= size; member++) {
            steps.add(new Step(random.nextBoolean() ? Action.STOP : Action.KILL, member, 0, 0));
            steps.add(new Step(Action.AWAIT_END, member, 0, 0));
        }
        IntStream.rangeClosed(inside + 1, size + 2).forEach(member -> steps.add(new Step(Action.START, member, 0, 0)));
        steps.add(new Step(Action.SLEEP, 0, 0, millis));
        return steps;
    }

    /** Restarts a member while another has been absent for long enough that the leader knows it. */
    private static List<Step> stopBesideSilentVoter(Scenario scenario, SplittableRandom random) {
        int absent = random.nextInt(scenario.size()) + 1;
        int stopped = absent % scenario.size() + 1;
        return List.of(
                new Step(ABSENCES.get(random.nextInt(ABSENCES.size())), absent, 0, random.nextLong(5_000, 30_000)),
                new Step(Action.SLEEP, 0, 0, random.nextLong(1_000, 5_000)),
                new Step(Action.STOP, stopped, 0, 0),
                new Step(Action.AWAIT_END, stopped, 0, 0),
                new Step(Action.START, stopped, 0, 0));
    }

    /** Restarts one of three members before the leader can know that another is absent. */
    private static List<Step> stopJustAfterLoss(SplittableRandom random) {
        int lost = random.nextInt(3) + 1;
        int stopped = (lost + random.nextInt(2)) % 3 + 1;
        return List.of(
                random.nextInt(3) == 0
                        ? new Step(Action.POWER_OFF, lost, 0, 0)
                        : new Step(
                                ABSENCES.get(random.nextInt(ABSENCES.size())), lost, 0, random.nextLong(3_000, 10_000)),
                new Step(Action.SLEEP, 0, 0, random.nextLong(1, 800)),
                new Step(random.nextBoolean() ? Action.STOP : Action.CLOSE_NODE, stopped, 0, 0),
                new Step(Action.AWAIT_END, stopped, 0, 0),
                new Step(Action.START, stopped, 0, 0),
                new Step(Action.START, lost, 0, 0));
    }

    /** Makes a round of Paxos outlast the time between two, so that proposals overtake each other. */
    private static List<Step> contestBootstrap(Scenario scenario, SplittableRandom random) {
        return IntStream.rangeClosed(1, scenario.size())
                .mapToObj(member -> new Step(
                        Action.DELAY,
                        member,
                        random.nextLong(20, 120),
                        leaseMillis(scenario) + random.nextLong(3_000, 9_000)))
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
