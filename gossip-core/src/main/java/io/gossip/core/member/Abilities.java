/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.member;

import io.gossip.core.engine.ReservedKeys;
import java.util.ArrayList;
import java.util.List;

/**
 * What a member tells of itself in {@link ReservedKeys#CAN}, as words with commas between them.
 *
 * @param passesOn whether it passes on at once what it learns: {@code push}
 * @param givesReceipts whether it says when asked how far it knows a member: {@code receipts}
 * @param intervalMillis time between two of its rounds, ms: {@code interval=1000}; 0 if it does not tell
 */
public record Abilities(boolean passesOn, boolean givesReceipts, long intervalMillis) {
    static final Abilities NONE = new Abilities(false, false, 0);

    private static final String PUSH = "push";
    private static final String RECEIPTS = "receipts";
    private static final String INTERVAL = "interval=";
    private static final int MOST_DIGITS = 9;

    private record Read(String said, Abilities abilities) {}

    /** The members of a cluster mostly say the same, and each reads it of each. */
    private static volatile Read last = new Read("", NONE);

    static Abilities of(String said) {
        Read read = last;
        if (!read.said.equals(said)) {
            read = new Read(said, parse(said));
            last = read;
        }
        return read.abilities;
    }

    private static Abilities parse(String said) {
        boolean passesOn = false;
        boolean givesReceipts = false;
        long intervalMillis = 0;
        for (String word : said.split(",", -1)) {
            passesOn |= word.equals(PUSH);
            givesReceipts |= word.equals(RECEIPTS);
            if (word.startsWith(INTERVAL)) {
                intervalMillis = number(word, INTERVAL.length());
            }
        }
        return new Abilities(passesOn, givesReceipts, intervalMillis);
    }

    /** {@return the number that begins at an index; 0 if there is none, or a longer one than anybody means} */
    private static long number(String word, int from) {
        int digits = word.length() - from;
        boolean isNumber = digits > 0 && digits <= MOST_DIGITS;
        for (int i = from; isNumber && i < word.length(); i++) {
            isNumber = word.charAt(i) >= '0' && word.charAt(i) <= '9';
        }
        return isNumber ? Long.parseLong(word.substring(from)) : 0;
    }

    /** {@return the words; empty for none} */
    @Override
    public String toString() {
        List<String> words = new ArrayList<>();
        if (passesOn) {
            words.add(PUSH);
        }
        if (givesReceipts) {
            words.add(RECEIPTS);
        }
        if (intervalMillis > 0) {
            words.add(INTERVAL + intervalMillis);
        }
        return String.join(",", words);
    }
}
