/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a group looks to one member.
 *
 * @param group its name; null if the member has found none yet
 * @param leader who leads; null if that is not known now
 * @param voters who votes; by what gossip says if this member does not
 * @param votes whether this member does
 * @param otherGroup another group in the same cluster, which must not be; null if there is none
 * @param refused how many operations had no answer
 * @param trouble why operations cannot succeed now; null if they can
 */
public record GroupView(
        @Nullable String group,
        @Nullable String leader,
        List<String> voters,
        boolean votes,
        @Nullable String otherGroup,
        long refused,
        @Nullable String trouble) {
    /** An election is over sooner, and a member that starts has heard of its group. */
    private static final long LASTING_MILLIS = 5_000;

    /** Throws {@link IllegalStateException} where a new group would only lose what the present one has. */
    void requireRestartable(long troubledMillis, boolean allowEmpty) {
        if (trouble == null) {
            throw new IllegalStateException("the group works, " + leader + " leads it: there is nothing to restart");
        }
        if (!votes && !voters.isEmpty()) {
            throw new IllegalStateException(
                    "this member does not vote, so all data would be lost: restart the group at "
                            + String.join(" or ", voters));
        }
        if (otherGroup == null && troubledMillis < LASTING_MILLIS) {
            throw new IllegalStateException("operations have failed here for less than " + LASTING_MILLIS / 1_000
                    + " s, as they do in any election or start: try again if it lasts");
        }
        if (!votes && !allowEmpty) {
            throw new IllegalStateException("this member has no data and sees no voter, so all data would be lost:"
                    + " if no voter lives, repeat with --allow-empty (HTTP: allow_empty=true)");
        }
    }
}
