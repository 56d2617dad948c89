/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import io.gossip.simulator.internal.law.LawBook;
import java.time.Duration;
import java.util.List;

/** Checks that the parts of a scenario are consistent. */
final class ScenarioValidator {
    /** The invariants that a known limit of the protocol can violate. */
    private static final List<String> SCOPABLE = List.of(
            LawBook.AGREEMENT_ON_KEYS,
            LawBook.CONFIRMED_IS_KNOWN,
            LawBook.NO_RESURRECTION_OF_KEYS,
            LawBook.NO_RESURRECTION_OF_MEMBERS,
            LawBook.NOTHING_OVERLOOKED,
            LawBook.OWN_STATE);

    private ScenarioValidator() {}

    static void requireScopable(String invariant) {
        require(
                SCOPABLE.contains(invariant),
                "'" + invariant + "' cannot be waived with 'where-affected': expected one of "
                        + String.join(", ", SCOPABLE)
                        + "; correct the name, or remove 'where-affected' to waive it for the whole run");
    }

    static void check(
            int members,
            MemberSet seedNodes,
            EngineSettings engine,
            Duration duration,
            List<Scenario.Step> steps,
            List<Expectation> expectations,
            String name) {
        require(
                !name.isEmpty() && name.chars().noneMatch(Character::isWhitespace),
                "expected a scenario name without spaces, got '" + name + "'");
        require(members >= 1 && members <= 100_000, "expected 1 to 100000 members, got " + members);
        require(
                duration.compareTo(QuantityFormat.MAX_DURATION) <= 0,
                "expected a run of at most " + QuantityFormat.text(QuantityFormat.MAX_DURATION)
                        + " of virtual time, got " + duration
                        + "; shorten 'duration' or 'at-most', or schedule the actions and expectations earlier");
        within(seedNodes, members);
        within(engine.rustLike(), members);
        engine.regions().groups().forEach(group -> within(group, members));
        engine.rollout().ifPresent(rollout -> check(rollout, members, duration, engine.interval()));
        for (Scenario.Step step : steps) {
            require(
                    !step.at().isNegative(),
                    "expected an action time that is not negative, got " + QuantityFormat.text(step.at()));
            members(step.action()).forEach(set -> within(set, members));
        }
        Duration quiet = end(Duration.ZERO, engine, steps);
        require(
                quiet.compareTo(duration) <= 0,
                "the last action ends at " + QuantityFormat.text(quiet) + ", after the duration of "
                        + QuantityFormat.text(duration) + "; raise 'duration' or 'at-most', or remove that setting");
        for (Expectation expectation : expectations) {
            check(expectation, members, duration, quiet);
        }
    }

    private static void check(Rollout rollout, int members, Duration duration, Duration interval) {
        within(rollout.who(), members);
        Duration idle = interval.multipliedBy(Rollout.IDLE_ROUNDS);
        require(
                !rollout.checks().contains(LawBook.IDLE_TRAFFIC) || rollout.at().compareTo(idle) >= 0,
                "idle traffic is measured for " + QuantityFormat.text(idle) + " before the rollout, which begins at "
                        + QuantityFormat.text(rollout.at()) + "; begin it later");
        require(
                rollout.checkedAt(interval).compareTo(duration) <= 0,
                "expected a duration of at least " + QuantityFormat.text(rollout.checkedAt(interval))
                        + " for the rollout, got " + QuantityFormat.text(duration)
                        + "; raise 'duration' or 'at-most', or remove that setting");
    }

    private static void check(Expectation expectation, int members, Duration duration, Duration quiet) {
        switch (expectation) {
            case Expectation.Spares spares -> {
                within(spares.who(), members);
                within(spares.whom(), members);
            }
            case Expectation.Sees sees -> {
                within(sees.who(), members);
                within(sees.seen(), members);
            }
            case Expectation.Reads reads -> {
                within(reads.who(), members);
                require(reads.owner() >= 1 && reads.owner() <= members, unknownMember(reads.owner(), members));
            }
            case Expectation.Converged _, Expectation.NoFalseDeaths _ -> {}
        }
        Duration deadline = deadline(expectation, quiet);
        require(
                deadline.compareTo(duration) <= 0,
                "expected a duration of at least " + QuantityFormat.text(deadline) + " to check '"
                        + ScenarioPrinter.of(expectation) + "', got " + QuantityFormat.text(duration)
                        + "; raise 'duration' or 'at-most', or remove that setting");
    }

    /** {@return the time at which the last action ends, but no earlier than {@code min}} */
    static Duration end(Duration min, EngineSettings engine, List<Scenario.Step> steps) {
        Duration replaced = engine.rollout().map(Rollout::end).orElse(min);
        return steps.stream().map(Scenario.Step::end).reduce(later(min, replaced), ScenarioValidator::later);
    }

    /** {@return the deadline of an expectation, given that the last action ends at {@code quiet}} */
    static Duration deadline(Expectation expectation, Duration quiet) {
        return switch (expectation) {
            case Expectation.Converged converged -> quiet.plus(converged.within());
            case Expectation.Sees sees -> sees.at().plus(sees.within());
            case Expectation.Reads reads -> reads.at().plus(reads.within());
            case Expectation.NoFalseDeaths _, Expectation.Spares _ -> Duration.ZERO;
        };
    }

    static Duration later(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    /** {@return all sets of members that an action names} */
    private static List<MemberSet> members(Action action) {
        return switch (action) {
            case Action.Partition a -> a.groups();
            case Action.Link a -> List.of(a.from(), a.to());
            case Action.Churn a -> List.of(a.spared());
            case Action.Write _,
                    Action.Delete _,
                    Action.Writes _,
                    Action.Await _,
                    Action.Network _,
                    Action.Heal _,
                    Action.Crash _,
                    Action.Restart _,
                    Action.Leave _,
                    Action.Pause _,
                    Action.Drift _,
                    Action.Jump _,
                    Action.WallJump _,
                    Action.Slow _,
                    Action.Forget _,
                    Action.Hostile _ -> List.of(action.who());
        };
    }

    private static void within(MemberSet set, int members) {
        require(set.greatest() <= members, unknownMember(set.greatest(), members));
    }

    private static String unknownMember(int number, int members) {
        return "member " + number + " does not exist, because the scenario has members 1 to " + members
                + "; correct the number or raise 'members'";
    }

    static void require(boolean holds, String message) {
        if (!holds) {
            throw new ScenarioException(message);
        }
    }
}
