/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import io.gossip.consistent.internal.message.LogPosition;
import io.gossip.consistent.internal.message.VoterId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The members' announcements about their {@code consistent-data-dir}. The defaults describe a cluster that has none. */
public interface StorageGossip {
    StorageGossip NONE = new StorageGossip() {};

    /** Says that a process runs the replica that an earlier one has stored. */
    record Claim(String group, VoterId voter) {}

    /**
     * The group and log that a member has found in its directory. It announces them until its group has a leader.
     *
     * @param term the term of the last entry of its log, or 0 without a log
     * @param index the index of that entry, or 0
     * @param voters the last voters that it knew
     */
    record Found(String group, long term, long index, List<String> voters) {
        /** Raft's order of logs. The greatest of a majority's logs has every committed entry. */
        public static final Comparator<Found> BY_LOG =
                Comparator.comparingLong(Found::term).thenComparingLong(Found::index);
    }

    /** Announces a claim; null ends it, so that the leader no longer waits for that voter at this process. */
    default void announce(@Nullable Claim claim) {}

    /** Announces that a group has committed its log up to a position. That stays true, so the announcement does not end. */
    default void announceCommitted(String group, LogPosition position) {}

    /** {@return what the live members know that a group has committed} */
    default LogPosition committed(String group) {
        return LogPosition.START;
    }

    /** Like {@link #committed}, but includes the listed members that are not live. */
    default LogPosition committedByListed(String group) {
        return LogPosition.START;
    }

    /** Announces what this member has found; null ends the announcement. */
    default void announceFound(@Nullable Found found) {}

    /** Announces whether this process cannot run a replica. */
    default void setWithdrawn(boolean isWithdrawn) {}

    /** {@return the process that runs a replica now, which is its latest claimant or else the one that it is named after} */
    default String host(String group, VoterId voter) {
        return voter.member();
    }

    /** {@return whether a member has a directory} A member that gossip does not know is taken to be like this one. */
    default boolean isDurable(String member) {
        return false;
    }

    /** {@return whether a member starts, when invited, an initial voter that an earlier process with its node id has not stored} */
    default boolean adoptsVoters(String member) {
        return false;
    }

    /** {@return whether a member has {@code keep-vote}} A member that gossip does not know is taken to be like this one. */
    default boolean keepsVote(String member) {
        return false;
    }

    /** Announces that this member votes in a group that keeps its votes; null ends the announcement, but a stop does not. */
    default void announceKept(@Nullable String group) {}

    /** {@return a group that a listed member has {@linkplain #announceKept announced}, even if it has ended, or null} */
    default @Nullable String keptGroup() {
        return null;
    }

    /** {@return the members that have {@linkplain #setWithdrawn withdrawn}} */
    default Set<String> withdrawn() {
        return Set.of();
    }

    /** {@return what the live members have found of a group, by member} This member is one of them. */
    default Map<String, Found> found(@Nullable String group) {
        return Map.of();
    }
}
