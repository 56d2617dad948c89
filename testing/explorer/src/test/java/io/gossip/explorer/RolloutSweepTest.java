/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.Rollout.Kind;
import io.gossip.explorer.Rollout.Moment;
import io.gossip.explorer.Rollout.Plan;
import io.gossip.explorer.Rollout.Probe;
import io.gossip.explorer.Rollout.Result;
import io.gossip.explorer.Rollout.Setup;
import io.gossip.explorer.Rollout.Style;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.StartHold;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a {@link Rollout} for each of the 864 combinations of style, fault, moment and length, or for a sample. It has these properties:
 *
 * <ul>
 *   <li>{@code gossip.rollouts}: {@code all}, or the numbers of plans, separated by commas. A single plan prints its timeline.
 *   <li>{@code gossip.rollouts.probe}: {@code health_check}, which is the default, or {@code port}.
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
    private static final Setup SETUP = new Setup(
            GossipNodeOptions.DEFAULT_START_HOLD,
            Probe.valueOf(
                    System.getProperty("gossip.rollouts.probe", "health_check").toUpperCase(Locale.ROOT)),
            Integer.getInteger("gossip.rollouts.workers", 0));
    private static final long RANDOM_SEED = Long.parseLong(System.getProperty("gossip.randomSeed", "1"));

    @TempDir
    Path directory;

    private static List<Plan> allPlans() {
        List<Plan> plans = new ArrayList<>();
        for (Style style : Style.values()) {
            for (Kind kind : EnumSet.complementOf(EnumSet.of(Kind.NONE))) {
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
        Result result = Simulation.call(10_000 * RANDOM_SEED + plan.number(), simulation -> {
            Result reached = new Rollout(simulation, plan, SETUP).run();
            if (SELECTED.equals(Integer.toString(plan.number()))) {
                System.out.println(simulation.timeline());
            }
            return reached;
        });

        assertThat(result)
                .as(
                        "-Dgossip.rollouts=%s -Dgossip.rollouts.probe=%s -Dgossip.rollouts.workers=%s -Dgossip.randomSeed=%s",
                        plan.number(), SETUP.probe(), SETUP.workers(), RANDOM_SEED)
                .isIn(Result.PASSED, Result.VOTERS_GIVEN_UP);
    }

    /** After a stop, the group has two voters, so one that is cut off is enough. After 75 s, its leave is seen, and an empty group follows. */
    @ParameterizedTest
    @CsvSource({"30, PASSED", "75, VOTERS_GIVEN_UP", "100, VOTERS_GIVEN_UP"})
    void onlyALongPartitionLetsAnUpdateGoOnWithoutAQuorum(int seconds, Result expected) {
        Plan plan = new Plan(0, Style.STOP_FIRST, Kind.CUT_OTHER, Moment.BEFORE_START, 0, seconds);

        Result result = Simulation.call(10_092, simulation -> new Rollout(simulation, plan, SETUP).run());

        assertThat(result).isEqualTo(expected);
    }

    enum Mistake {
        SECRET,
        CLUSTER_ID,
        SEED_NAME,
        SEED_PORT
    }

    @ParameterizedTest
    @CsvSource({
        "SECRET, MEMBERS, STOP_FIRST",
        "SECRET, MEMBERS, OVERLAP",
        "CLUSTER_ID, MEMBERS, STOP_FIRST",
        "CLUSTER_ID, MEMBERS, SURGE",
        "SEED_NAME, MEMBERS, STOP_FIRST",
        "SEED_NAME, MEMBERS, SURGE",
        "SEED_NAME, MEMBERS, OVERLAP",
        "SEED_NAME, SEEDS, STOP_FIRST",
        "SEED_PORT, MEMBERS, STOP_FIRST",
        "SEED_PORT, MEMBERS, SURGE",
        "SEED_PORT, MEMBERS, OVERLAP",
        "SEED_PORT, STRICT, SURGE"
    })
    void anUpdateWithAWrongSettingStallsAndKeepsTheData(Mistake mistake, StartHold hold, Style style)
            throws IOException {
        assertThat(update(mistake, hold, style)).isEqualTo(Result.STALLED);
    }

    private Result update(Mistake mistake, StartHold hold, Style style) throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), "0123456789abcdef".repeat(4));
        Plan plan = new Plan(0, style, Kind.NONE, Moment.BEFORE_START, 0, 240);
        Setup setup = new Setup(hold, SETUP.probe(), 0);
        return Simulation.call(
                RANDOM_SEED,
                simulation -> new Rollout(simulation, plan, setup)
                        .withChange(options -> switch (mistake) {
                            case SECRET -> options.setSecretFile(secret.toString());
                            case CLUSTER_ID -> options.setClusterId("other");
                            case SEED_NAME -> options.setSeedNodes(List.of("wrong.test:7280"));
                            case SEED_PORT -> options.setSeedNodes(List.of("members.test:7290"));
                        })
                        .run());
    }

    @Test
    void workersOnTheNewHostsDoNotCountAsServing() {
        Plan plan = new Plan(0, Style.SURGE, Kind.CUT_OLD_FROM_NEW, Moment.BEFORE_START, 0, 100);
        Setup setup = new Setup(SETUP.hold(), Probe.HEALTH_CHECK, 2);

        Result result = Simulation.call(1, simulation -> new Rollout(simulation, plan, setup).run());

        assertThat(result).isEqualTo(Result.PASSED);
    }

    @Test
    void losesTheSessionsOnUnreachableHostsWithoutAHold() {
        Plan plan = new Plan(0, Style.SURGE, Kind.CUT_OLD_FROM_NEW, Moment.BEFORE_START, 0, 100);
        Setup setup = new Setup(StartHold.OFF, Probe.HEALTH_CHECK, 0);

        Result result = Simulation.call(1, simulation -> new Rollout(simulation, plan, setup).run());

        assertThat(result).isEqualTo(Result.SESSIONS_LOST);
    }
}
