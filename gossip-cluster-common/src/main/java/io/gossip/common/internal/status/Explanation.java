/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The two parts of a problem's message. The doctor and the dashboard offer each {@code 'gossip …'} in the advice as a command to paste.
 *
 * <p>The public status records and the HTTP API carry one text, in which the first sentence is the observation. This class owns that
 * format. A user who chooses the name of a lock or a member must not be able to write advice, so names and exception texts enter a message only through
 * {@link #name}.
 *
 * @param observation what is wrong, without a final full stop
 * @param advice the remedy; may be empty
 */
public record Explanation(String observation, String advice) {
    private static final String SEPARATOR = ". ";
    private static final String ESCAPED_SEPARATOR = "\\x2e ";

    public static Explanation parse(String message) {
        int end = message.indexOf(SEPARATOR);
        return end < 0
                ? new Explanation(message, "")
                : new Explanation(message.substring(0, end), message.substring(end + SEPARATOR.length()));
    }

    /** Combines explanations, so that no observation becomes part of the advice. */
    public static Explanation join(List<Explanation> all) {
        return new Explanation(
                all.stream().map(Explanation::observation).collect(Collectors.joining("; ")),
                all.stream().map(Explanation::advice).distinct().collect(Collectors.joining(SEPARATOR)));
    }

    /** Escapes the characters of a name that would end the observation or begin a command. Other names are unchanged. */
    public static String name(String name) {
        return name.replace(SEPARATOR, ESCAPED_SEPARATOR).replace("'gossip", "\\x27gossip");
    }

    /** Lists {@linkplain #name names} with commas. */
    public static String names(Collection<String> names) {
        return name(String.join(", ", names));
    }

    public String message() {
        return observation.replace(SEPARATOR, ESCAPED_SEPARATOR) + (advice.isEmpty() ? "" : SEPARATOR + advice);
    }
}
