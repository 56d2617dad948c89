/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Generates a scenario from a random seed: an {@linkplain Trait#ORDINARY ordinary} one from an even seed, and a harsh one from an odd seed.
 * If the last digit is 6 or 9, the members have {@linkplain Trait#DISKS disks}. The last ten of every 40 seeds are {@linkplain Trait#OLD old}.
 *
 * <p>Each seed switches on its own subset of the faults and settings ("swarm testing", Groce et al., 2012). With all faults on, the cluster
 * would rarely be healthy enough for a guarantee to apply. What costs much CPU time, such as a large cluster, is rare.
 */
public abstract sealed class RandomScenario permits HarshScenario, OrdinaryScenario {
    /** The seeds of {@code fixed-seeds.txt} that were chosen with other settings than their remainder selects. */
    private static final Map<Long, List<Trait>> PINNED_DEFAULTS = Map.of(
            1058L, List.of(Trait.NO_TOLERANCE, Trait.NO_WAITS),
            2328L, List.of(Trait.NO_WAITS),
            2603L, List.of(Trait.NO_TOLERANCE),
            3562L, List.of(Trait.NO_WAITS),
            6209L, List.of(Trait.NO_TOLERANCE, Trait.NO_WAITS),
            11068L, List.of(Trait.NO_TOLERANCE, Trait.NO_WAITS));

    final SplittableRandom random;
    final TreeSet<Integer> running = new TreeSet<>();
    Scenario scenario;

    /** The sum of the sleeps. The waits come on top, so healings can be aimed at only roughly. */
    long nowMillis;

    private final boolean hasDefaults;

    RandomScenario(long randomSeed, boolean hasDefaults) {
        this.hasDefaults = hasDefaults;
        random = new SplittableRandom(randomSeed).split();
        scenario = Scenario.of(randomSeed, 1, Seeds.FIRST);
    }

    public static Scenario of(long randomSeed) {
        return of(randomSeed, false);
    }

    /** With {@code hasDefaults}, the members have a secret, and otherwise default settings. The seed's steps then differ too. */
    public static Scenario of(long randomSeed, boolean hasDefaults) {
        RandomScenario generator = randomSeed % 2 == 0
                ? new OrdinaryScenario(randomSeed, hasDefaults)
                : new HarshScenario(randomSeed, hasDefaults);
        Scenario scenario =
                Verticles.addTo(Hiccups.addTo(Autoscaler.addTo(Exits.addTo(Races.addTo(generator.generate())))));
        // Verticles chooses these two itself.
        return hasDefaults ? scenario.with(Trait.SECRET).without(Trait.SHORT_TOMBSTONES) : scenario;
    }

    abstract Scenario generate();

    int size(List<Integer> usual) {
        return oneIn(50) ? random.nextInt(8, 10) : pick(usual);
    }

    /** Chooses the settings. */
    void begin(int size, Seeds seeds, boolean hasConsistentData) {
        scenario = new Scenario(
                scenario.randomSeed(),
                size,
                seeds,
                hasConsistentData || hasDisks(),
                Set.of(Trait.FULL_WORKLOAD),
                List.of());
        if (hasDisks()) {
            scenario = scenario.with(Trait.DISKS);
        }
        if (hasDefaults) {
            scenario = scenario.with(Trait.SECRET);
            return;
        }
        if (Math.floorMod(scenario.randomSeed(), 40) >= 30) {
            scenario = scenario.with(Trait.OLD);
        }
        for (Trait trait : tolerance(scenario.randomSeed())) {
            scenario = scenario.with(trait);
        }
        if (!oneIn(3)) {
            sometimes(20, Trait.SECRET);
            EnumSet.range(Trait.ZONES, Trait.SMALL_LIMITS).forEach(trait -> sometimes(5, trait));
        }
        if (scenario.randomSeed() % 3 == 0) {
            scenario = scenario.with(Trait.SHORT_TOMBSTONES);
        }
    }

    private static List<Trait> tolerance(long randomSeed) {
        return PINNED_DEFAULTS.getOrDefault(
                randomSeed,
                switch (Math.floorMod(randomSeed, 14)) { // a period that meets all the other kinds of seed
                    case 5 -> List.of(Trait.NO_WAITS);
                    case 7, 8 -> List.of(Trait.NO_TOLERANCE, Trait.MIXED_TOLERANCE);
                    case 9, 10 -> List.of(Trait.NO_WAITS, Trait.MIXED_TOLERANCE);
                    case 11, 12 -> List.of(Trait.NO_TOLERANCE);
                    default -> List.of();
                });
    }

    boolean hasDisks() {
        long digit = Math.abs(scenario.randomSeed() % 10);
        return digit == 6 || digit == 9;
    }

    void sometimes(int rarity, Trait trait) {
        if (!hasDefaults && oneIn(rarity)) {
            scenario = scenario.with(trait);
        }
    }

    List<Action> possibleFaults() {
        return Stream.of(Action.values())
                .filter(action -> action.isFault()
                        && action != Action.STARVE // Hiccups adds it
                        && action != Action.REJECT // Races adds it
                        && !action.targetsDisk()
                        && (!action.targetsName() || scenario.seeds().names() > 0))
                .toList();
    }

    /** Adds some of the steps that write much data. */
    void load() {
        if (scenario.has(Trait.SMALL_LIMITS)) {
            scenario = scenario.exhaust(anyMember());
        } else if (oneIn(3)) {
            scenario = scenario.fill(anyMember(), (int) spread(100, 4_000));
        }
        if (scenario.hasConsistentData() && oneIn(3)) {
            scenario = oneIn(10) ? scenario.overload(anyMember()) : scenario.growLog(anyMember());
        }
    }

    /** {@return a member, or a role that one has} */
    int victim() {
        return scenario.hasConsistentData() && random.nextBoolean()
                ? pick(List.of(Scenario.LEADER, Scenario.LEADER, Scenario.HOLDER, Scenario.SINGLETON))
                : anyMember();
    }

    boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    long amount(Action fault) {
        if (fault == Action.SLOW_DISK) {
            return spread(10, 400);
        }
        Map<Action, LongSupplier> amounts = Map.of(
                Action.ISOLATE_PAIR,
                this::anyMember,
                Action.CUT,
                this::anyMember,
                Action.DROP_CONNECTION,
                () -> random.nextInt(300),
                Action.RESET_CONNECTION,
                () -> random.nextInt(100),
                Action.FORGET_IDLE,
                () -> spread(21_000, 60_000),
                Action.LOSE,
                () -> spread(2, 50),
                Action.DELAY,
                () -> spread(5, 1_000),
                Action.THROTTLE,
                () -> spread(20_000, 1_000_000),
                Action.JUMP_CLOCK,
                () -> (random.nextBoolean() ? 1 : -1) * spread(100, 3_600_000),
                Action.DELAY_LOOKUPS,
                () -> spread(500, 30_000));
        return amounts.getOrDefault(fault, () -> 0).getAsLong();
    }

    void sleep(long millis) {
        if (millis > 0) {
            scenario = scenario.sleep(millis);
            nowMillis += millis;
        }
    }

    long moment() {
        return random.nextInt(4) == 0 ? 0 : spread(1, 5_000);
    }

    /** {@return a number between the bounds, with each order of magnitude equally likely} */
    long spread(long low, long high) {
        return (long) (low * StrictMath.pow((double) high / low, random.nextDouble()));
    }

    int anyMember() {
        return running.isEmpty() ? 1 : pick(List.copyOf(running));
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    <T> List<T> some(List<T> choices, int count) {
        List<T> left = new ArrayList<>(choices);
        List<T> chosen = new ArrayList<>();
        while (chosen.size() < count && !left.isEmpty()) {
            chosen.add(left.remove(random.nextInt(left.size())));
        }
        return chosen;
    }
}
