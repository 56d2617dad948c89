/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import java.time.Duration;

/** Parses the expectation that follows the keyword {@code expect}. */
final class ExpectationParser {
    private static final String EXPECTED = "'converged', 'no-false-deaths' or a rule like '1-3 spares 4'";

    private ExpectationParser() {}

    static Expectation expectation(LineTokenizer words) {
        String what = words.next(EXPECTED);
        return switch (what) {
            case "converged" -> {
                words.word("within");
                yield new Expectation.Converged(words.nonNegativeDuration());
            }
            case "no-false-deaths" -> new Expectation.NoFalseDeaths();
            default -> spares(what, words);
        };
    }

    private static Expectation spares(String who, LineTokenizer words) {
        if (!Character.isDigit(who.charAt(0))) {
            throw new ScenarioException("expected " + EXPECTED + ", got '" + who + "'");
        }
        words.word("spares");
        return new Expectation.Spares(MemberSet.parse(who), words.members());
    }

    static Expectation timed(Duration at, LineTokenizer words) {
        MemberSet who = words.members();
        String what = words.next("sees-live, sees-dead or reads");
        return switch (what) {
            case "sees-live", "sees-dead" -> {
                MemberSet seen = words.members();
                words.word("within");
                yield new Expectation.Sees(at, who, seen, what.equals("sees-live"), words.nonNegativeDuration());
            }
            case "reads" -> reads(at, who, words);
            default -> throw new ScenarioException("expected sees-live, sees-dead or reads, got '" + what + "'");
        };
    }

    private static Expectation reads(Duration at, MemberSet who, LineTokenizer words) {
        int owner = (int) words.integer(1, 100_000);
        String key = words.next("a key");
        boolean nothing = words.isNext("nothing");
        words.word(nothing ? "nothing" : "value");
        String value = nothing ? null : words.next("a value");
        words.word("within");
        return new Expectation.Reads(at, who, owner, key, value, words.nonNegativeDuration());
    }
}
