/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates a scenario without regard for readiness, in which faults overlap, and crowd around starts, stops and healings. */
final class HarshScenario extends RandomScenario {
    private static final long MIN_FAULT_PHASE_MILLIS = 60_000;
    private static final long MAX_FAULT_PHASE_MILLIS = 180_000;

    /** Waits for a start or an end do not count towards the fault phase, so without this limit one seed could take minutes of CPU time. */
    private static final int MAX_STEPS = 160;

    /** Longer than the ten minutes for which tombstones are kept. */
    private static final long LONG_FAULT_MILLIS = 660_000;

    private static final int SPARE_MEMBERS = 2;
    private static final List<Integer> SIZES = List.of(1, 2, 2, 2, 3, 3, 3, 3, 3, 3, 4, 5);
    private static final List<Integer> KINDS_OF_FAULTS = List.of(0, 0, 1, 1, 2, 2, 3, 4, 6, Action.values().length);

    /** The ways in which the set of members changes. */
    private enum Change {
        SCALE_UP,
        ADD_RIVALS,
        END_ONE,
        END_SEVERAL,
        REPLACE_ONE,
        REPLACE_ALL_IN_TURN
    }

    private final List<Action> faults;
    private final List<Action> endings;
    private final List<Action> starts;
    private final List<Change> changes;
    private final boolean damagesDisks;

    /** The member whose volume is sometimes replaced with an older copy; 0 for none. */
    private final int restored;

    private final long longestGapMillis;

    private final TreeSet<Long> healings = new TreeSet<>();
    private boolean isLongFaultDue;

    HarshScenario(long randomSeed, boolean hasDefaults) {
        super(randomSeed, hasDefaults);
        int size = size(SIZES);
        begin(size, size == 1 ? Seeds.FIRST : pick(List.of(Seeds.values())), !oneIn(4));
        scenario = scenario.with(Trait.LATE_SPARES);
        if (!hasDisks()) {
            scenario = scenario.with(Trait.ROLLING_REPAIR);
            sometimes(8, Trait.AVAILABLE_RECOVERY);
        }
        faults = some(possibleFaults(), pick(KINDS_OF_FAULTS));
        endings = some(
                List.of(Action.STOP, Action.STOP, Action.CLOSE_NODE, Action.KILL, Action.POWER_OFF),
                random.nextInt(1, 4));
        starts = some(List.of(Action.START, Action.START, Action.START_ELSEWHERE), random.nextInt(1, 3));
        changes = some(List.of(Change.values()), random.nextInt(faults.isEmpty() ? 1 : 0, 4));
        longestGapMillis = pick(List.of(3_000L, 10_000L, 40_000L));
        isLongFaultDue = random.nextInt(8) == 0;
        damagesDisks = hasDisks() && oneIn(3);
        if (damagesDisks) {
            faults.addAll(List.of(Action.SLOW_DISK, Action.FILL_DISK, Action.FAIL_DISK));
        }
        restored = hasDisks() && !damagesDisks && oneIn(2) ? random.nextInt(size) + 1 : 0;
    }

    @Override
    Scenario generate() {
        formCluster();
        if (restored > 0) {
            scenario = scenario.copyDisk(restored);
        }
        // Scenarios of half the length try more settings for the same CPU time. TLS handshakes make each start
        // expensive.
        int divisor = !oneIn(3) || scenario.has(Trait.SECRET) ? 2 : 1;
        long endMillis = nowMillis + random.nextLong(MIN_FAULT_PHASE_MILLIS, MAX_FAULT_PHASE_MILLIS) / divisor;
        while (nowMillis < endMillis && scenario.steps().size() < MAX_STEPS / divisor) {
            if (hasDisks() && !oneIn(3)) {
                if (running.contains(restored) && oneIn(4)) {
                    // The leader goes on, and remembers what the replica has acknowledged.
                    scenario = scenario.kill(restored)
                            .restoreDisk(restored)
                            .start(restored)
                            .awaitReady(restored);
                } else if (running.contains(restored) && running.size() > 1 && oneIn(4)) {
                    restoreSoleVoter();
                } else if (oneIn(5)) {
                    fillDisks();
                } else {
                    outage(oneIn(3), false);
                }
            } else if (changes.isEmpty() || (!faults.isEmpty() && random.nextBoolean())) {
                addFault(victim());
            } else {
                change(pick(changes));
            }
            if (oneIn(20)) {
                load();
            }
            gap();
        }
        if (hasDisks() && random.nextBoolean()) {
            outage(true, true); // last, because it would use up the time of the other steps
        }
        return scenario;
    }

    private void formCluster() {
        boolean isSequential = random.nextBoolean();
        for (int member = 1; member <= scenario.size(); member++) {
            start(Action.START, member);
            if (isSequential) {
                scenario = scenario.awaitReady(member);
            }
        }
        running.forEach(member -> scenario = scenario.awaitReady(member));

        sleep(random.nextInt(4) == 0 ? spread(10, 5_000) : 6_000);
        load();
    }

    private void change(Change change) {
        if (running.size() < scenario.size() && random.nextInt(4) > 0) {
            IntStream.rangeClosed(1, scenario.size()).forEach(member -> start(pick(starts), member));
            return;
        }
        Runnable steps = switch (change) {
            case SCALE_UP -> () -> start(pick(starts), idleMember());
            case ADD_RIVALS -> this::addRivals;
            case END_ONE -> () -> end(pick(endings), anyMember());
            case END_SEVERAL -> this::endSeveral;
            case REPLACE_ONE -> () -> replace(pick(endings), anyMember(), false);
            case REPLACE_ALL_IN_TURN -> this::replaceAll;
        };
        steps.run();
    }

    /** Starts members that cannot reach the others, often for over a minute. */
    private void addRivals() {
        long millis = random.nextLong(30_000, 100_000);
        scenario = scenario.split(scenario.size(), millis);
        healings.add(nowMillis + millis);
        IntStream.rangeClosed(1, SPARE_MEMBERS).forEach(spare -> start(Action.START, scenario.size() + spare));
    }

    /** Ends all members, and brings a majority of them back before the others. A long gap lasts over a minute. */
    private void outage(boolean isGraceful, boolean isLong) {
        List<Integer> all = some(List.copyOf(running), running.size());
        int majority = all.size() / 2 + 1;
        if (isGraceful) {
            stopAll(all);
        } else {
            // The first to return often have the least on their disks.
            long millis = random.nextLong(100, 1_000);
            for (int member : all) {
                if (oneIn(4)) {
                    scenario = scenario.checkpoint(member);
                }
                if (all.indexOf(member) < majority && !oneIn(4)) {
                    scenario = scenario.slowDisk(member, random.nextLong(50, 400), millis);
                }
            }
            sleep(millis);
            all.forEach(member -> scenario = scenario.powerOff(member));
        }
        running.clear();
        if (restored > 0 && oneIn(4)) {
            scenario = scenario.copyDisk(restored); // after graceful stops, it may be the only voter
        }
        sleep(moment());
        all.stream().limit(majority).forEach(member -> start(pick(starts), member));
        sleep(isLong ? 70_000 : random.nextLong(8_000));
        all.forEach(member -> start(pick(starts), member));
        all.forEach(member -> scenario = scenario.awaitReady(member));
        sleep(moment());
    }

    /** Copies the directory of the last member to stop, whose log names no other voter, and later starts that copy beside the group. */
    private void restoreSoleVoter() {
        List<Integer> all = Stream.concat(running.stream().filter(member -> member != restored), Stream.of(restored))
                .toList();
        all.forEach(member -> scenario = scenario.stop(member).awaitEnd(member));
        scenario = scenario.copyDisk(restored);
        all.forEach(member -> scenario = scenario.start(member));
        all.forEach(member -> scenario = scenario.awaitReady(member));
        sleep(random.nextLong(3_000, 8_000));
        scenario = scenario.kill(restored).restoreDisk(restored).start(restored).awaitReady(restored);
    }

    /** Stops members one after the other or all at once, and sometimes lets a few of them crash instead. */
    private void stopAll(List<Integer> members) {
        boolean isInTurn = random.nextBoolean();
        boolean hasCrashes = oneIn(3);
        for (int member : members) {
            scenario = scenario.then(
                    hasCrashes && oneIn(3) ? pick(List.of(Action.KILL, Action.POWER_OFF)) : Action.STOP, member, 0, 0);
            if (isInTurn) {
                scenario = scenario.awaitEnd(member);
            } else {
                sleep(spread(1, 500) - 1);
            }
        }
        members.forEach(member -> scenario = scenario.awaitEnd(member));
    }

    /** Fills the disks of some or all members for a moment. */
    private void fillDisks() {
        for (int member : some(List.copyOf(running), random.nextInt(running.size() + 1) + 1)) {
            scenario = scenario.fillDisk(member, spread(200, 5_000));
            sleep(moment());
        }
    }

    private void endSeveral() {
        Action ending = pick(endings);
        some(List.copyOf(running), random.nextInt(2, Math.max(2, running.size()) + 1))
                .forEach(member -> end(ending, member));
    }

    private void replaceAll() {
        Action ending = pick(endings);
        boolean startsFirst = random.nextBoolean();
        for (int member : random.nextBoolean() ? List.copyOf(running) : some(List.copyOf(running), running.size())) {
            replace(ending, member, startsFirst);
            sleep(moment());
        }
    }

    private void replace(Action ending, int member, boolean startsFirst) {
        int successor = startsFirst ? idleMember() : member;
        if (startsFirst) {
            start(pick(starts), successor);
            scenario = scenario.awaitReady(successor);
        }
        end(ending, member);
        scenario = scenario.awaitEnd(member);
        if (!startsFirst) {
            sleep(moment());
            start(pick(starts), member);
            scenario = scenario.awaitReady(member);
        }
    }

    private void start(Action action, int member) {
        if (running.add(member)) {
            if (damagesDisks && nowMillis > 0 && oneIn(8)) {
                scenario = random.nextBoolean() ? scenario.wipeDisk(member) : scenario.corruptDisk(member);
            }
            if (member == restored && nowMillis > 0 && oneIn(3)) {
                scenario = scenario.restoreDisk(member);
            }
            aroundFaults(member, () -> scenario = scenario.then(action, member, 0, 0));
        }
    }

    private void end(Action action, int member) {
        if (running.remove(member)) {
            aroundFaults(member, () -> scenario = scenario.then(action, member, 0, 0));
        }
    }

    /** Sometimes begins a fault just before or just after the start or the end of a member, at that member or at another. */
    private void aroundFaults(int member, Runnable event) {
        boolean mayFail = !faults.isEmpty() && (nowMillis > 0 || random.nextInt(4) == 0);
        if (mayFail && random.nextInt(4) == 0) {
            addFault(random.nextBoolean() ? member : anyMember());
            sleep(moment());
        }
        event.run();
        if (mayFail && random.nextInt(4) == 0) {
            sleep(moment());
            addFault(random.nextBoolean() ? member : anyMember());
        }
    }

    private void addFault(int member) {
        Action action = pick(faults);
        if (!action.isTimedFault()) {
            scenario = scenario.then(action, member, amount(action), 0);
            return;
        }
        long millis = isLongFaultDue ? LONG_FAULT_MILLIS : spread(300, 100_000);
        isLongFaultDue = false;
        int target = action.targetsName() ? random.nextInt(scenario.seeds().names()) + 1 : member;
        scenario = scenario.then(action, target, amount(action), millis);
        healings.add(nowMillis + millis);
    }

    private void gap() {
        Long healing = healings.higher(nowMillis);
        int choice = random.nextInt(4);
        if (choice == 0) {
            sleep(moment());
        } else if (choice == 1 && healing != null && healing - nowMillis < MAX_FAULT_PHASE_MILLIS) {
            sleep(Math.max(0, healing - nowMillis + (random.nextBoolean() ? 1 : -1) * moment()));
        } else {
            sleep(random.nextLong(longestGapMillis));
        }
    }

    /** {@return the first member that is not running; a running one if there is no room for more} */
    private int idleMember() {
        return IntStream.rangeClosed(1, scenario.size() + SPARE_MEMBERS)
                .filter(member -> !running.contains(member))
                .findFirst()
                .orElse(1);
    }
}
