/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import io.gossip.simulator.law.LawBook;
import java.time.Duration;
import java.util.List;

/** What must be true of a whole scenario. */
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
                        + String.join(", ", SCOPABLE));
    }

    static void check(
            int members,
            MemberSet seedNodes,
            EngineSettings engine,
            Duration duration,
            List<Scenario.Step> steps,
            List<Expectation> expectations,
            String name) {
        require(!name.isEmpty() && name.chars().noneMatch(Character::isWhitespace), "expected a name without spaces");
        require(members >= 1 && members <= 100_000, "expected 1 to 100000 members, got " + members);
        require(
                duration.compareTo(QuantityFormat.LONGEST) <= 0,
                "expected a run of at most " + QuantityFormat.text(QuantityFormat.LONGEST) + " of virtual time");
        within(seedNodes, members);
        within(engine.older(), members);
        within(engine.rustLike(), members);
        for (Scenario.Step step : steps) {
            require(!step.at().isNegative(), "nothing can be done before the start");
            members(step.action()).forEach(set -> within(set, members));
        }
        Duration quiet = end(Duration.ZERO, steps);
        require(
                quiet.compareTo(duration) <= 0,
                "the last action ends at " + QuantityFormat.text(quiet) + ", after the duration of "
                        + QuantityFormat.text(duration));
        for (Expectation expectation : expectations) {
            check(expectation, members, duration, quiet);
        }
    }

    private static void check(Expectation expectation, int members, Duration duration, Duration quiet) {
        if (expectation instanceof Expectation.Spares spares) {
            within(spares.who(), members);
            within(spares.whom(), members);
        } else if (expectation instanceof Expectation.Sees sees) {
            within(sees.who(), members);
            within(sees.seen(), members);
        } else if (expectation instanceof Expectation.Reads reads) {
            within(reads.who(), members);
            require(reads.owner() >= 1 && reads.owner() <= members, "there is no member " + reads.owner());
        }
        Duration deadline = deadline(expectation, quiet);
        require(
                deadline.compareTo(duration) <= 0,
                "expected a duration of at least " + QuantityFormat.text(deadline) + " to see '"
                        + ScenarioPrinter.of(expectation) + "', got " + QuantityFormat.text(duration));
    }

    /** {@return when the last action is over, but not before {@code least}} */
    static Duration end(Duration least, List<Scenario.Step> steps) {
        return steps.stream().map(Scenario.Step::end).reduce(least, ScenarioValidator::later);
    }

    /** {@return when an expectation must have come true, if the last action is over at {@code quiet}} */
    static Duration deadline(Expectation expectation, Duration quiet) {
        if (expectation instanceof Expectation.Converged converged) return quiet.plus(converged.within());
        if (expectation instanceof Expectation.Sees sees) return sees.at().plus(sees.within());
        if (expectation instanceof Expectation.Reads reads) return reads.at().plus(reads.within());
        return Duration.ZERO;
    }

    static Duration later(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    /** All sets of members that an action names. */
    private static List<MemberSet> members(Action action) {
        if (action instanceof Action.Partition a) return a.groups();
        if (action instanceof Action.Link a) return List.of(a.from(), a.to());
        if (action instanceof Action.Churn a) return List.of(a.spared());
        return List.of(action.who());
    }

    private static void within(MemberSet set, int members) {
        require(set.greatest() <= members, "there is no member " + set.greatest() + ", only " + members);
    }

    static void require(boolean holds, String message) {
        if (!holds) {
            throw new ScenarioException(message);
        }
    }
}
