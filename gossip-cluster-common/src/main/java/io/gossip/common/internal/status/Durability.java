/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One member's view of the storage of consistent data. The status, the health problems and the meters all follow from it.
 *
 * @param directory this member's {@code consistent-data-dir}, or null if it has none
 * @param log the log in that directory, or null if there is none
 * @param hasVoters whether this member knows a current voter
 * @param memoryVoters the node ids of the voters that are known to keep their replica only in memory
 * @param awaitedVoters the node ids of the last known voters that have not returned; empty while the group has a leader, and once this member leaves
 * @param failure why this member cannot write to its directory and does not vote, or null if it can
 * @param damage why a log was set aside at this start, and its new path; null if none was
 * @param flushMicros the recent duration of a flush, or the age of the running one if that is greater; 0 before the first
 */
public record Durability(
        @Nullable String directory,
        @Nullable Log log,
        boolean hasVoters,
        List<String> memoryVoters,
        List<String> awaitedVoters,
        @Nullable String failure,
        @Nullable String damage,
        long flushMicros) {
    /** {@return whether this member knows voters, and all of them store their replica} */
    public boolean isDurable() {
        return memoryVoters.isEmpty() && (hasVoters || !awaitedVoters.isEmpty());
    }

    /**
     * A stored log, with the term and the index of its last entry and the size of its file.
     *
     * @param isOlderCopy whether it is parked because it lacks entries that it must once have had
     */
    public record Log(Use use, String group, long term, long index, long bytes, boolean isOlderCopy) {
        public Log(Use use, String group, long term, long index, long bytes) {
            this(use, group, term, index, bytes, false);
        }
    }

    /** A member's use of its stored log. */
    public enum Use {
        /** A running voter or learner writes to it. */
        ACTIVE,
        /** It has left the group or has failed, so it may lack later writes. An operator can restart the group from it. */
        RETIRED,
        /** It does not vote, because other members work in a rival group, or because it is an older copy. An operator must choose. */
        PARKED
    }
}
