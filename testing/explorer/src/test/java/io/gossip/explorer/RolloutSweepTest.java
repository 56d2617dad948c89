/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.Rollout.Kind;
import io.gossip.explorer.Rollout.Moment;
import io.gossip.explorer.Rollout.Plan;
import io.gossip.explorer.Rollout.Result;
import io.gossip.explorer.Rollout.Style;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.StartHold;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a {@link Rollout} for each of the 864 combinations of style, fault, moment and length, or for a sample. It has these properties:
 *
 * <ul>
 *   <li>{@code gossip.rollouts}: {@code all}, or the numbers of plans, separated by commas. A single plan prints its timeline.
 *   <li>{@code gossip.rollouts.hold}: the level of {@code start-hold}, by default {@code seeds}. With {@code members}, a rollout may
 *       fail if new members are cut off from all old ones, which they cannot tell from a first start.
 *   <li>{@code gossip.rollouts.workers}: the number of lite members beside them, by default none.
 *   <li>{@code gossip.randomSeed}: chooses the timing.
 * </ul>
 */
@Tag("slow")
@Tag("long")
class RolloutSweepTest {
    /** Has every style, fault and moment. */
    private static final String SAMPLE = "1,45,91,423,451,469,802,855";

    private static final String SELECTED = System.getProperty("gossip.rollouts", SAMPLE);
    private static final StartHold HOLD = StartHold.valueOf(
            System.getProperty("gossip.rollouts.hold", "seeds").toUpperCase(Locale.ROOT));
    private static final long RANDOM_SEED = Long.parseLong(System.getProperty("gossip.randomSeed", "1"));

    private static List<Plan> allPlans() {
        List<Plan> plans = new ArrayList<>();
        for (Style style : Style.values()) {
            for (Kind kind : Kind.values()) {
                for (Moment moment : Moment.values()) {
                    for (int step = 0; step < Rollout.MEMBERS; step++) {
                        for (int seconds : List.of(4, 15, 100)) {
                            plans.add(new Plan(plans.size(), style, kind, moment, step, seconds));
                        }
                    }
                }
            }
        }
        return plans;
    }

    static Stream<Plan> selectedPlans() {
        List<Plan> all = allPlans();
        return SELECTED.equals("all")
                ? all.stream()
                : Stream.of(SELECTED.split(",", -1)).map(Integer::valueOf).map(all::get);
    }

    @ParameterizedTest
    @MethodSource("selectedPlans")
    void finishesWithItsDataAndOneGroup(Plan plan) {
        int workers = Integer.getInteger("gossip.rollouts.workers", 0);
        Result result = Simulation.call(10_000 * RANDOM_SEED + plan.number(), simulation -> {
            Result reached = new Rollout(simulation, plan, HOLD, workers).run();
            if (SELECTED.equals(Integer.toString(plan.number()))) {
                System.out.println(simulation.timeline());
            }
            return reached;
        });

        boolean mayFail = HOLD == StartHold.MEMBERS && plan.cutsNewFromOld();
        if (result != Result.PASSED) {
            System.out.println((mayFail ? "allowed: " : "FAILED: ") + result + " in " + plan);
        }
        if (!mayFail) {
            assertThat(result)
                    .as(
                            "-Dgossip.rollouts=%s -Dgossip.rollouts.hold=%s -Dgossip.rollouts.workers=%s -Dgossip.randomSeed=%s",
                            plan.number(), HOLD, workers, RANDOM_SEED)
                    .isEqualTo(Result.PASSED);
        }
    }

    @Test
    void workersOnTheNewHostsDoNotCountAsServing() {
        Plan plan = new Plan(0, Style.SURGE, Kind.CUT_OLD_FROM_NEW, Moment.BEFORE_START, 0, 100);

        Result result = Simulation.call(1, simulation -> new Rollout(simulation, plan, StartHold.SEEDS, 2).run());

        assertThat(result).isEqualTo(Result.PASSED);
    }

    @Test
    void losesTheSessionsOnUnreachableHostsWithoutAHold() {
        Plan plan = new Plan(0, Style.SURGE, Kind.CUT_OLD_FROM_NEW, Moment.BEFORE_START, 0, 100);

        Result result = Simulation.call(1, simulation -> new Rollout(simulation, plan, StartHold.OFF, 0).run());

        assertThat(result).isEqualTo(Result.SESSIONS_LOST);
    }
}
