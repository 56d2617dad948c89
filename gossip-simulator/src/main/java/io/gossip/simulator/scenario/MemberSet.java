/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An immutable set of member numbers, written as {@code 3}, {@code 1-3} or {@code 1-3,7}. Numbers start at 1.
 *
 * @param ranges the ranges, in ascending order, neither overlapping nor adjacent
 */
public record MemberSet(List<Range> ranges) {
    /**
     * An inclusive range of member numbers.
     *
     * @param from the first number, at least 1
     * @param to the last number, at least {@code from}
     */
    public record Range(int from, int to) {
        /**
         * Creates a range.
         *
         * @throws ScenarioException if the range is empty or outside 1 to 1,000,000
         */
        public Range {
            if (from < 1 || to < from || to > 1_000_000) {
                throw new ScenarioException(
                        "expected member numbers from 1 to 1000000, with the lower end of a range first, got " + from
                                + "-" + to);
            }
        }
    }

    /** Creates a set from any ranges, which it sorts and merges. */
    public MemberSet {
        List<Range> sorted = new ArrayList<>(ranges);
        sorted.sort(Comparator.comparingInt(Range::from));
        List<Range> joined = new ArrayList<>();
        for (Range range : sorted) {
            int last = joined.size() - 1;
            if (last >= 0 && range.from() <= joined.get(last).to() + 1) {
                Range before = joined.get(last);
                joined.set(last, new Range(before.from(), Math.max(before.to(), range.to())));
            } else {
                joined.add(range);
            }
        }
        ranges = List.copyOf(joined);
    }

    /**
     * Returns the set of the given members.
     *
     * @param numbers member numbers, starting at 1
     */
    public static MemberSet of(int... numbers) {
        List<Range> ranges = new ArrayList<>();
        for (int number : numbers) {
            ranges.add(new Range(number, number));
        }
        return new MemberSet(ranges);
    }

    /**
     * Returns the set of the members in a range.
     *
     * @param from the first number, at least 1
     * @param to the last number, inclusive
     */
    public static MemberSet range(int from, int to) {
        return new MemberSet(List.of(new Range(from, to)));
    }

    /**
     * Parses a set of members.
     *
     * @param text ranges such as {@code 1-3,7}, or {@code none} for the empty set
     * @throws ScenarioException if the text is invalid
     */
    public static MemberSet parse(String text) {
        if (text.equals("none")) {
            return new MemberSet(List.of());
        }
        List<Range> ranges = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            int dash = part.indexOf('-');
            try {
                int from = Integer.parseInt(dash < 0 ? part : part.substring(0, dash));
                ranges.add(new Range(from, dash < 0 ? from : Integer.parseInt(part.substring(dash + 1))));
            } catch (NumberFormatException e) {
                throw new ScenarioException("expected members like 3 or 1-3,7, got '" + text + "'");
            }
        }
        return new MemberSet(ranges);
    }

    /** {@return all numbers in ascending order} */
    public int[] numbers() {
        return ranges.stream()
                .flatMapToInt(r -> java.util.stream.IntStream.rangeClosed(r.from(), r.to()))
                .toArray();
    }

    /** {@return the highest number, or 0 if the set is empty} */
    public int greatest() {
        return ranges.isEmpty() ? 0 : ranges.getLast().to();
    }

    /**
     * Returns this set without the members above a number.
     *
     * @param max the highest number to keep
     * @return the remaining members, possibly none
     */
    public MemberSet upTo(int max) {
        List<Range> kept = new ArrayList<>();
        for (Range range : ranges) {
            if (range.from() <= max) {
                kept.add(new Range(range.from(), Math.min(range.to(), max)));
            }
        }
        return new MemberSet(kept);
    }

    /** {@return the text that {@link #parse} reads} */
    @Override
    public String toString() {
        if (ranges.isEmpty()) {
            return "none";
        }
        StringBuilder text = new StringBuilder();
        for (Range range : ranges) {
            text.append(text.isEmpty() ? "" : ",").append(range.from());
            if (range.to() > range.from()) {
                text.append('-').append(range.to());
            }
        }
        return text.toString();
    }
}
