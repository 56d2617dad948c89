/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Turns four in 17 large seeds into scenarios with verticles, half of them without a cluster manager. They keep their starts, stops and faults. */
public final class Verticles {
    /** Smaller seeds are quoted with the faults that they show, so their scenarios stay as they are. */
    public static final long FIRST_SEED = 10_000_000;

    /** It shares no factor with the periods that select the settings. */
    private static final int PERIOD = 17;

    private Verticles() {}

    public static boolean runAt(long seed) {
        return seed >= FIRST_SEED && seed % PERIOD < 4;
    }

    static Scenario addTo(Scenario scenario) {
        long seed = scenario.randomSeed();
        if (!runAt(seed)) {
            return scenario;
        }
        boolean hasManager = seed % PERIOD < 2;
        Set<Trait> traits = new TreeSet<>(scenario.traits());
        traits.removeAll(EnumSet.of(
                Trait.ROLLING_REPAIR,
                Trait.FULL_WORKLOAD,
                Trait.SECRET,
                Trait.SMALL_LIMITS,
                Trait.DISKS,
                Trait.OLD,
                Trait.AVAILABLE_RECOVERY));
        traits.add(Trait.VERTICLES);
        if (!hasManager) {
            traits.add(Trait.NO_MANAGER);
        }
        if (seed % 3 == 1) {
            traits.add(Trait.SHORT_TOMBSTONES);
        }
        List<Step> steps = scenario.steps().stream()
                .filter(step -> !concernsData(step.action()))
                .map(step -> hasManager ? step : withoutManager(step))
                .toList();
        // A Raft group changes how members start and stop, but is expensive.
        return new Scenario(
                seed,
                scenario.size(),
                scenario.seeds(),
                hasManager && seed % 8 == 0 && scenario.hasConsistentData(),
                traits,
                steps);
    }

    private static boolean concernsData(Action action) {
        return EnumSet.range(Action.FILL, Action.CHECKPOINT).contains(action)
                || EnumSet.range(Action.WIPE_DISK, Action.FAIL_DISK).contains(action);
    }

    /** The node of a verticle has no event loop of its own, and ends with Vert.x. */
    private static Step withoutManager(Step step) {
        if (step.action().isStop()) {
            return new Step(Action.STOP, step.target(), 0, 0);
        }
        return step.action() == Action.STALL_NODE ? new Step(Action.PAUSE, step.target(), 0, step.millis()) : step;
    }
}
