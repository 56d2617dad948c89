/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.ReservedKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What a member tells of itself in {@link ReservedKeys#CAN}, as words with commas between them.
 *
 * @param passesOn whether it passes on at once what it learns: {@code push}
 * @param givesReceipts whether it says when asked how far it knows a member: {@code receipts}
 * @param intervalMillis time between two of its rounds, ms: {@code interval=1000}; 0 if it does not tell
 */
public record MemberCapabilities(boolean passesOn, boolean givesReceipts, long intervalMillis) {
    static final MemberCapabilities NONE = new MemberCapabilities(false, false, 0);

    private static final String PUSH = "push";
    private static final String RECEIPTS = "receipts";
    private static final String INTERVAL = "interval=";
    private static final Pattern TOLD_INTERVAL = Pattern.compile(INTERVAL + "[0-9]{1,9}");

    private record Read(String said, MemberCapabilities abilities) {}

    /** The members of a cluster mostly say the same, and each reads it of each. */
    private static volatile Read last = new Read("", NONE);

    static MemberCapabilities of(String said) {
        Read read = last;
        if (!read.said.equals(said)) {
            read = new Read(said, parse(said));
            last = read;
        }
        return read.abilities;
    }

    private static MemberCapabilities parse(String said) {
        boolean passesOn = false;
        boolean givesReceipts = false;
        long intervalMillis = 0;
        for (String word : said.split(",", -1)) {
            passesOn |= word.equals(PUSH);
            givesReceipts |= word.equals(RECEIPTS);
            if (TOLD_INTERVAL.matcher(word).matches()) {
                intervalMillis = Long.parseLong(word.substring(INTERVAL.length()));
            }
        }
        return new MemberCapabilities(passesOn, givesReceipts, intervalMillis);
    }

    /** {@return the engine's new words, followed by those words of the former value that other modules had added} */
    public static String replaceIn(String former, String engineWords) {
        List<String> words = new ArrayList<>(engineWords.isEmpty() ? List.of() : List.of(engineWords));
        for (String word : former.split(",", -1)) {
            if (!word.isEmpty() && parse(word).equals(NONE)) {
                words.add(word);
            }
        }
        return String.join(",", words);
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
