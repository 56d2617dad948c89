/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import java.time.Duration;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Splits a line into words and parses them one by one. A word that begins with {@code #} starts a comment. */
final class LineTokenizer {
    /** Includes the byte order mark, and spaces such as U+00A0 that come from word processors and web pages. */
    private static final Pattern SPACE = Pattern.compile("[\\s\uFEFF]+", Pattern.UNICODE_CHARACTER_CLASS);

    private final String[] words;
    private int next;

    LineTokenizer(String line) {
        words = SPACE.splitAsStream(line)
                .filter(word -> !word.isEmpty())
                .takeWhile(word -> !word.startsWith("#"))
                .toArray(String[]::new);
    }

    boolean hasMore() {
        return next < words.length;
    }

    boolean isNext(String word) {
        return peek().equals(word);
    }

    /** {@return the next word without consuming it, or an empty string at the end of the line} */
    String peek() {
        return hasMore() ? words[next] : "";
    }

    /** {@return whether a character could not be decoded because the file is not in UTF-8} */
    boolean isGarbled() {
        return Stream.of(words).anyMatch(word -> word.indexOf('\uFFFD') >= 0);
    }

    String next(String expected) {
        if (!hasMore()) {
            throw new ScenarioException("expected " + expected + ", got the end of the line");
        }
        return words[next++];
    }

    void word(String expected) {
        String got = next("'" + expected + "'");
        if (!got.equals(expected)) {
            throw new ScenarioException("expected '" + expected + "', got '" + got + "'");
        }
    }

    MemberSet members() {
        return MemberSet.parse(next("members like 3 or 1-3,7"));
    }

    Duration duration() {
        return QuantityFormat.duration(next("a duration like 100ms"));
    }

    Duration nonNegativeDuration() {
        String text = next("a duration like 100ms");
        Duration duration = QuantityFormat.duration(text);
        if (duration.isNegative()) {
            throw new ScenarioException("expected a duration that is not negative, got '" + text + "'");
        }
        return duration;
    }

    double share() {
        return QuantityFormat.share(next("a percentage like 5%"));
    }

    double rate() {
        return QuantityFormat.rate(next("a rate like 2.5/s"));
    }

    double number() {
        return QuantityFormat.number(next("a number"));
    }

    long integer(long min, long max) {
        return QuantityFormat.integer(next("a whole number"), min, max);
    }

    /** {@return the constant whose keyword is the next word} */
    <E> E oneOf(E[] constants, Function<E, String> word) {
        String expected =
                Stream.of(constants).map(word).collect(Collectors.joining(", ")).replaceFirst(", ([^,]*)$", " or $1");
        String got = next(expected);
        return Stream.of(constants)
                .filter(constant -> word.apply(constant).equals(got))
                .findFirst()
                .orElseThrow(() -> new ScenarioException("expected " + expected + ", got '" + got + "'"));
    }

    String rest() {
        StringBuilder rest = new StringBuilder();
        while (hasMore()) {
            rest.append(rest.isEmpty() ? "" : " ").append(words[next++]);
        }
        return rest.toString();
    }

    void end() {
        if (hasMore()) {
            throw new ScenarioException("expected the end of the line, got '" + words[next] + "'");
        }
    }
}
