/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import java.util.List;

/**
 * A result of the doctor that an operator should know about.
 *
 * @param text the observation, without a final full stop
 * @param advice the recommended action, without a final full stop
 */
public record Finding(Level level, String text, String advice) {
    /** The severity of a finding. */
    public enum Level {
        /** Informational: the member is healthy. */
        NOTE,
        /** Something will break later, or affects only some members. */
        WARNING,
        /** Something is broken now. */
        PROBLEM
    }

    /** Lists the first three names for the text of a finding, and counts the rest. */
    static String abbreviate(List<String> names) {
        int shown = Math.min(3, names.size());
        return String.join(", ", names.subList(0, shown))
                + (names.size() > shown ? " and " + (names.size() - shown) + " more" : "");
    }
}
