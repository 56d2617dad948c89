/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.keys;

import io.gossip.core.internal.keys.ReservedKeys;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of {@link ReservedKeys#GROUP}, in which a member announces its Raft group and its role there.
 *
 * @param port the member's peer port
 * @param text the name of the group, followed by a space and the role if the member is a voter; empty if it has no
 *     group yet
 */
public record RaftGroupMembershipAnnouncement(int port, String text) {
    /** The capability that a member announces just before its group. */
    public static final String CAPABILITY = "raft-v2";

    /** The suffix of the text for a voter that is not the leader. */
    public static final String VOTER = " voter";

    /** The suffix of the text for the leader. */
    public static final String LEADER = " leader";

    /**
     * The key in which a member announces the rivals that its group supersedes: the name of the group, and then theirs,
     * separated by spaces.
     */
    public static final String SUPERSEDES_KEY = ReservedKeys.GROUP + "-supersedes";

    /** The key of a member that has left its group. Without it, a missing announcement is one that has not arrived. */
    public static final String LEFT_KEY = ReservedKeys.GROUP + "-left";

    /** The word in {@code gossip:can} of a member that stores every replica that it runs. */
    public static final String DISK_CAPABILITY = "raft-disk";

    private static final int MAX_PORT = 65_535;
    private static final Pattern VALUE = Pattern.compile("([1-9][0-9]{0,4}) ([0-9a-z-]{0,40}(?: [a-z]{1,20})?)");

    /** {@return the value of the key} */
    public String write() {
        return port + " " + text;
    }

    /** {@return the parsed value; empty if it is malformed} */
    public static Optional<RaftGroupMembershipAnnouncement> read(String value) {
        Matcher matcher = VALUE.matcher(value);
        return matcher.matches()
                ? Optional.of(new RaftGroupMembershipAnnouncement(Integer.parseInt(matcher.group(1)), matcher.group(2)))
                        .filter(key -> key.port <= MAX_PORT)
                : Optional.empty();
    }

    /** {@return the name of the member's group; empty if it has none yet} */
    public String group() {
        return groupOf(text);
    }

    /** {@return the name of the group in a {@link #text}} */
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
