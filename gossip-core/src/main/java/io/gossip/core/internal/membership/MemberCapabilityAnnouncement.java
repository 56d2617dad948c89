/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.internal.keys.ReservedKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The optional features that a member announces in {@link ReservedKeys#CAN}, as comma-separated words.
 *
 * @param forwardsPushes whether it forwards eager pushes: {@code push}
 * @param supportsReceipts whether it responds to receipt requests: {@code receipts}
 * @param intervalMillis its gossip interval in milliseconds, as in {@code interval=1000}, or 0 if it announces none
 */
public record MemberCapabilityAnnouncement(boolean forwardsPushes, boolean supportsReceipts, long intervalMillis) {
    static final MemberCapabilityAnnouncement NONE = new MemberCapabilityAnnouncement(false, false, 0);

    private static final String PUSH = "push";
    private static final String RECEIPTS = "receipts";
    private static final String INTERVAL = "interval=";
    private static final Pattern INTERVAL_WORD = Pattern.compile(INTERVAL + "[0-9]{1,9}");

    private record Parsed(String text, MemberCapabilityAnnouncement abilities) {}

    /**
     * The last parsed value. The members of a cluster mostly announce the same, and each parses that of every other.
     */
    private static volatile Parsed last = new Parsed("", NONE);

    static MemberCapabilityAnnouncement of(String text) {
        Parsed read = last;
        if (!read.text.equals(text)) {
            read = new Parsed(text, parse(text));
            last = read;
        }
        return read.abilities;
    }

    private static MemberCapabilityAnnouncement parse(String text) {
        boolean forwardsPushes = false;
        boolean supportsReceipts = false;
        long intervalMillis = 0;
        for (String word : text.split(",", -1)) {
            forwardsPushes |= word.equals(PUSH);
            supportsReceipts |= word.equals(RECEIPTS);
            if (INTERVAL_WORD.matcher(word).matches()) {
                intervalMillis = Long.parseLong(word.substring(INTERVAL.length()));
            }
        }
        return new MemberCapabilityAnnouncement(forwardsPushes, supportsReceipts, intervalMillis);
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

    /** {@return the comma-separated words, or an empty string for none} */
    @Override
    public String toString() {
        List<String> words = new ArrayList<>();
        if (forwardsPushes) {
            words.add(PUSH);
        }
        if (supportsReceipts) {
            words.add(RECEIPTS);
        }
        if (intervalMillis > 0) {
            words.add(INTERVAL + intervalMillis);
        }
        return String.join(",", words);
    }
}
