/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import io.gossip.core.internal.hash.Fingerprints;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a voter in memory announces about its group, so that other members can tell when that group has {@linkplain GroupFates ended}.
 * It stays announced after the voter has been removed or has ended. Members appear as {@linkplain #digest digests} of their names.
 *
 * @param index the log index of the committed configuration
 * @param isLost whether the group can never have a quorum again. Members that have not voted announce that too
 * @param committed the voters of the committed configuration
 * @param latest the voters of the latest configuration in its log
 * @param absent the silent data members without which the group has gone on
 * @param ended the other groups that have ended, and that members which may be running still announce. They appear as digests too
 * @param doubted if any are listed, a majority of the voters has ended, but these silent members may have become voters unnoticed
 */
public record VoterRoster(
        String group,
        long index,
        boolean isLost,
        List<String> committed,
        List<String> latest,
        List<String> absent,
        List<String> ended,
        List<String> doubted) {
    /** The length of each list. Further silent members are taken for possible voters. */
    public static final int MAX_LISTED = 64;

    private static final String DIGESTS = " ((?:[0-9a-z]{1,13},?){0," + MAX_LISTED + "}+)";
    private static final Pattern VALUE =
            Pattern.compile("([0-9a-z-]{1,40}) ([0-9]{1,18}) (lost|open)" + DIGESTS.repeat(5));

    /** {@return the fingerprint of a name, in base 36} */
    public static String digest(String name) {
        return Long.toUnsignedString(Fingerprints.of(name), Character.MAX_RADIX);
    }

    /** {@return whether its author has found that a majority of the voters has ended} */
    public boolean reportsLoss() {
        return isLost || !doubted.isEmpty();
    }

    /** {@return the value of the gossip key} */
    public String write() {
        return String.join(
                " ",
                group,
                Long.toString(index),
                isLost ? "lost" : "open",
                String.join(",", committed),
                String.join(",", latest),
                String.join(",", absent),
                String.join(",", ended),
                String.join(",", doubted));
    }

    /** {@return the parsed value; empty if it is malformed} */
    public static Optional<VoterRoster> read(String value) {
        return Optional.of(VALUE.matcher(value))
                .filter(Matcher::matches)
                .map(parts -> new VoterRoster(
                        parts.group(1),
                        Long.parseLong(parts.group(2)),
                        parts.group(3).equals("lost"),
                        digests(parts.group(4)),
                        digests(parts.group(5)),
                        digests(parts.group(6)),
                        digests(parts.group(7)),
                        digests(parts.group(8))));
    }

    private static List<String> digests(String list) {
        return list.isEmpty() ? List.of() : List.of(list.split(",", -1));
    }
}
