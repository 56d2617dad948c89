/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates a scenario from a random seed.
 *
 * <p>Each seed switches on its own subset of the faults ("swarm testing", Groce et al., 2012). With all faults on, the cluster would
 * rarely be healthy enough for a guarantee to apply. Steps crowd around starts, stops and healings, where the layers interact.
 */
public final class RandomScenario {
    private static final long MIN_FAULT_PHASE_MILLIS = 60_000;
    private static final long MAX_FAULT_PHASE_MILLIS = 180_000;

    /** Longer than the ten minutes for which tombstones are kept. */
    private static final long LONG_FAULT_MILLIS = 660_000;

    private static final int SPARE_MEMBERS = 2;
    private static final List<Integer> SIZES = List.of(2, 2, 3, 3, 3, 3, 4, 5);
    private static final List<Integer> KINDS_OF_FAULTS = List.of(0, 0, 1, 1, 2, 2, 3, 4, 6, Action.values().length);

    /** The ways in which the set of members changes. */
    private enum Change {
        SCALE_UP,
        END_ONE,
        END_SEVERAL,
        REPLACE_ONE,
        REPLACE_ALL_IN_TURN
    }

    private final SplittableRandom random;
    private final List<Action> faults;
    private final List<Action> endings;
    private final List<Action> starts;
    private final List<Change> changes;
    private final long longestGapMillis;
    private final TreeSet<Integer> running = new TreeSet<>();
    private final TreeSet<Long> healings = new TreeSet<>();
    private Scenario scenario;

    /** The sum of the sleeps. The waits come on top, so healings can be aimed at only roughly. */
    private long nowMillis;

    private boolean isLongFaultDue;

    private RandomScenario(long randomSeed) {
        random = new SplittableRandom(randomSeed).split();
        scenario =
                new Scenario(randomSeed, pick(SIZES), pick(List.of(Seeds.values())), random.nextInt(4) > 0, List.of());
        faults = some(
                Stream.of(Action.values())
                        .filter(action -> (action.isTimedFault() || action.isLastingFault())
                                && (!action.targetsName() || scenario.seeds().names() > 0))
                        .toList(),
                pick(KINDS_OF_FAULTS));
        endings = some(List.of(Action.STOP, Action.STOP, Action.KILL, Action.POWER_OFF), random.nextInt(1, 4));
        starts = some(List.of(Action.START, Action.START, Action.START_ELSEWHERE), random.nextInt(1, 3));
        changes = some(List.of(Change.values()), random.nextInt(faults.isEmpty() ? 1 : 0, 4));
        longestGapMillis = pick(List.of(5_000L, 20_000L, 60_000L));
        isLongFaultDue = random.nextInt(8) == 0;
    }

    public static Scenario of(long randomSeed) {
        return new RandomScenario(randomSeed).generate();
    }

    private Scenario generate() {
        formCluster();
        long endMillis = nowMillis + random.nextLong(MIN_FAULT_PHASE_MILLIS, MAX_FAULT_PHASE_MILLIS);
        while (nowMillis < endMillis) {
            if (changes.isEmpty() || (!faults.isEmpty() && random.nextBoolean())) {
                addFault(anyMember());
            } else {
                change(pick(changes));
            }
            gap();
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
        if (random.nextBoolean()) {
            scenario = scenario.fill(anyMember(), (int) spread(300, 4_000));
        }
        sleep(random.nextInt(4) == 0 ? spread(10, 5_000) : 10_000);
    }

    private void change(Change change) {
        if (running.size() < scenario.size() && random.nextInt(4) > 0) {
            IntStream.rangeClosed(1, scenario.size()).forEach(member -> start(pick(starts), member));
            return;
        }
        Runnable steps = switch (change) {
            case SCALE_UP -> () -> start(pick(starts), idleMember());
            case END_ONE -> () -> end(pick(endings), anyMember());
            case END_SEVERAL -> this::endSeveral;
            case REPLACE_ONE -> () -> replace(pick(endings), anyMember(), false);
            case REPLACE_ALL_IN_TURN -> this::replaceAll;
        };
        steps.run();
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
        if (action.isLastingFault()) {
            scenario = scenario.then(action, member, amount(action), 0);
            return;
        }
        long millis = isLongFaultDue ? LONG_FAULT_MILLIS : spread(300, 100_000);
        isLongFaultDue = false;
        int target = action.targetsName() ? random.nextInt(scenario.seeds().names()) + 1 : member;
        scenario = scenario.then(action, target, amount(action), millis);
        healings.add(nowMillis + millis);
    }

    private long amount(Action fault) {
        Map<Action, LongSupplier> amounts = Map.of(
                Action.ISOLATE_PAIR, this::anyMember,
                Action.CUT, this::anyMember,
                Action.DROP_CONNECTION, () -> random.nextInt(300),
                Action.FORGET_IDLE, () -> spread(21_000, 60_000),
                Action.LOSE, () -> spread(2, 50),
                Action.DELAY, () -> spread(5, 1_000),
                Action.THROTTLE, () -> spread(20_000, 1_000_000),
                Action.JUMP_CLOCK, () -> (random.nextBoolean() ? 1 : -1) * spread(100, 3_600_000),
                Action.DELAY_LOOKUPS, () -> spread(500, 30_000));
        return amounts.getOrDefault(fault, () -> 0).getAsLong();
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

    private void sleep(long millis) {
        if (millis > 0) {
            scenario = scenario.sleep(millis);
            nowMillis += millis;
        }
    }

    private long moment() {
        return random.nextInt(4) == 0 ? 0 : spread(1, 5_000);
    }

    /** {@return a number between the bounds, with each order of magnitude equally likely} */
    private long spread(long low, long high) {
        return (long) (low * StrictMath.pow((double) high / low, random.nextDouble()));
    }

    private int anyMember() {
        return running.isEmpty() ? 1 : pick(List.copyOf(running));
    }

    /** {@return the first member that is not running; a running one if there is no room for more} */
    private int idleMember() {
        return IntStream.rangeClosed(1, scenario.size() + SPARE_MEMBERS)
                .filter(member -> !running.contains(member))
                .findFirst()
                .orElse(1);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private <T> List<T> some(List<T> choices, int count) {
        List<T> left = new ArrayList<>(choices);
        List<T> chosen = new ArrayList<>();
        while (chosen.size() < count && !left.isEmpty()) {
            chosen.add(left.remove(random.nextInt(left.size())));
        }
        return chosen;
    }
}
