/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

import java.util.List;

/** Generates what happens to a well-run cluster: rollouts, scaling, crashes and single faults, one episode after the other. */
final class OrdinaryScenario extends RandomScenario {
    private static final List<Integer> SIZES = List.of(3, 3, 3, 3, 3, 3, 4, 5);
    private static final int MAX_EPISODES = 6;

    /** No further episode begins when the sleeps and the faults add up to this. */
    private static final long BUDGET_MILLIS = 60_000;

    /** The order in which a rollout replaces a member. */
    private enum Style {
        /** A StatefulSet, or a machine that is updated in place. */
        STOP_FIRST,
        /** The old member is stopped when the new one is ready. */
        SURGE,
        /** A surge that does not wait for the old process to end, as in a Deployment. */
        OVERLAP
    }

    private final List<Action> faults;
    private int highestMember;
    private long faultMillis;
    private long lastFaultMillis;

    OrdinaryScenario(long randomSeed, boolean hasDefaults) {
        super(randomSeed, hasDefaults);
        begin(size(SIZES), Seeds.NAME, !oneIn(8));
        scenario = scenario.with(Trait.ORDINARY);
        faults = some(
                possibleFaults().stream()
                        .filter(fault -> fault != Action.FORGET_IDLE)
                        .toList(),
                4);
        faults.addAll(List.of(Action.ISOLATE, Action.ISOLATE, Action.PAUSE));
        if (hasDisks()) {
            faults.add(Action.SLOW_DISK);
        }
    }

    @Override
    Scenario generate() {
        boolean isSequential = oneIn(3);
        while (highestMember < scenario.size()) {
            startNew();
            if (isSequential) {
                awaitReady();
            }
        }
        awaitReady();
        sleep(5_000);
        load();
        List<Runnable> episodes =
                List.of(this::rollOut, this::rollOut, this::scale, this::crash, this::disturb, this::disturb);
        for (int count = 0; count < MAX_EPISODES && nowMillis + faultMillis < BUDGET_MILLIS; count++) {
            pick(episodes).run();
            awaitReady();
            if (oneIn(8)) {
                load();
            }
            sleep(moment());
        }
        return scenario;
    }

    private void rollOut() {
        Style style = pick(List.of(Style.values()));
        Action ending = oneIn(8) ? Action.CLOSE_NODE : Action.STOP;
        Action restart = pick(List.of(Action.START, Action.START_ELSEWHERE, Action.START_ELSEWHERE));
        boolean isCutOff = maybeCutOffNewHosts();
        for (int old : some(List.copyOf(running), running.size())) {
            // The fault begins before or after the first or the second half of the replacement, or not at all.
            int moment = isCutOff ? -1 : random.nextInt(2 * scenario.size() + 2);
            faultIf(moment == 0, old);
            if (style == Style.STOP_FIRST) {
                scenario = scenario.then(ending, old, 0, 0);
                faultIf(moment == 1, old);
                scenario = scenario.awaitEnd(old);
                faultIf(moment == 2, old);
                sleep(moment());
                scenario = scenario.then(restart, old, 0, 0);
                faultIf(moment == 3, old);
            } else {
                startNew();
                faultIf(moment == 1, highestMember);
                awaitReady();
                faultIf(moment == 2, old);
                scenario = scenario.then(ending, old, 0, 0);
                faultIf(moment == 3, old);
                running.remove(old);
                if (style == Style.SURGE) {
                    scenario = scenario.awaitEnd(old);
                }
            }
            awaitReady();
        }
    }

    private void scale() {
        int added = pick(List.of(1, 2, 2, 3));
        boolean isCutOff = maybeCutOffNewHosts();
        long before = faultMillis;
        faultIf(!isCutOff && oneIn(3), highestMember + 1);
        for (int count = 0; count < added; count++) {
            startNew();
        }
        awaitReady();
        sleep(isCutOff ? lastFaultMillis : moment());
        faultIf(!isCutOff && faultMillis == before && random.nextBoolean(), anyMember());
        for (int member : some(List.copyOf(running), added)) {
            running.remove(member);
            scenario = scenario.stop(member).awaitEnd(member);
        }
    }

    private void crash() {
        scenario = scenario.then(pick(List.of(Action.KILL, Action.POWER_OFF)), victim(), 0, 0);
        sleep(random.nextBoolean() ? moment() : spread(1_000, 15_000));
        scenario = scenario.then(pick(List.of(Action.START, Action.START_ELSEWHERE)), Scenario.CRASHED, 0, 0);
    }

    private void disturb() {
        if (hasDisks() && oneIn(3)) {
            add(Action.FILL_DISK, victim(), spread(200, 5_000));
            sleep(lastFaultMillis); // a member cannot start on a full disk
            return;
        }
        addFault(victim());
        sleep(random.nextBoolean() ? lastFaultMillis : moment());
    }

    private boolean maybeCutOffNewHosts() {
        if (!oneIn(6)) {
            return false;
        }
        add(Action.SPLIT, highestMember, duration(2));
        return true;
    }

    private void faultIf(boolean isDue, int changingMember) {
        if (isDue) {
            sleep(spread(1, 200) - 1);
            addFault(oneIn(4) ? changingMember : victim());
            sleep(moment());
        }
    }

    private void addFault(int member) {
        Action fault = pick(faults);
        add(fault, fault.targetsName() ? 1 : member, fault.isTimedFault() ? duration(16) : 0);
    }

    private void add(Action fault, int target, long millis) {
        scenario = scenario.then(fault, target, amount(fault), millis);
        faultMillis += millis;
        lastFaultMillis = millis;
    }

    /** Most timeouts of the product are below 20 s. A long fault can outlast the others too. */
    private long duration(int rarityOfLong) {
        return oneIn(rarityOfLong)
                ? random.nextLong(20_000, Scenario.MAX_ORDINARY_FAULT_MILLIS + 1)
                : spread(oneIn(4) ? 300 : 3_000, 20_000);
    }

    private void startNew() {
        running.add(++highestMember);
        int former = random.nextInt(highestMember) + 1;
        scenario = running.contains(former) ? scenario.start(highestMember) : scenario.startAt(highestMember, former);
    }

    private void awaitReady() {
        scenario = scenario.awaitReady(running.last());
    }
}
