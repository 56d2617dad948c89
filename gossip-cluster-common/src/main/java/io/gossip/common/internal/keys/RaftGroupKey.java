/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.keys;

import io.gossip.core.engine.ReservedKeys;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a member says of its part in consistent data, under {@link ReservedKeys#GROUP}.
 *
 * @param port the TCP port at which others reach it
 * @param text its group, and behind a space what it does there; empty for none yet
 */
public record RaftGroupKey(int port, String text) {
    /** Behind the group, for one that votes. */
    public static final String VOTER = " voter";

    /** Behind the group, for one that leads. */
    public static final String LEADER = " leader";

    private static final int MOST_PORT = 65_535;
    private static final Pattern VALUE = Pattern.compile("([1-9][0-9]{0,4}) ([0-9a-z-]{0,40}(?: [a-z]{1,20})?)");

    /** {@return the value of the key} */
    public String write() {
        return port + " " + text;
    }

    /** {@return what a value says; empty if it is strange} */
    public static Optional<RaftGroupKey> read(String value) {
        Matcher words = VALUE.matcher(value);
        return words.matches()
                ? Optional.of(new RaftGroupKey(Integer.parseInt(words.group(1)), words.group(2)))
                        .filter(said -> said.port <= MOST_PORT)
                : Optional.empty();
    }

    /** {@return the name of its group; empty for none yet} */
    public String group() {
        return groupOf(text);
    }

    /** {@return the group in a text} */
    public static String groupOf(String text) {
        int space = text.indexOf(' ');
        return space < 0 ? text : text.substring(0, space);
    }

    public boolean votes() {
        return text.indexOf(' ') >= 0;
    }

    public boolean leads() {
        return text.endsWith(LEADER);
    }
}
