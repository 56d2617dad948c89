/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.common.status.ConsistentDirectory;
import io.vertx.core.Future;
import java.util.List;

/** What a node's part in the Raft group offers to the other modules. {@link Ports} has it. Thread-safe, except where stated. */
public interface GroupPort {
    /** {@return the problems of orphaned locks, a full state and stale seeds} It does not involve the node's event loop. */
    List<Problem> problems();

    /** {@return the size of the maps and counters in this member's own copy of the state, or 0 if it has none} */
    Future<Long> bytes();

    ConsistentDirectory directory();

    StorageAdmin storage();

    /** {@return whether an operation that begins now may be the work of a present or former holder of a lock} Call it on the node's context. */
    boolean mayBeHolder();

    /** Announces a call of {@code nodeLeft} for a member that may still be running. Call it before the listener, on the node's context. */
    void silentMemberLeft();

    /**
     * Returns a future that completes when this member has replaced a missing voter, or when the group lacks none, has no
     * quorum or does not exist. It has no time limit, and is complete at once on a member whose stored group has neither a leader nor an election.
     *
     * @param isPatient whether to wait also for a quorum that silent voters can restore, for voters that are leaving, and with an
     *     empty directory, beside a voter that has the only data of a group without a quorum
     */
    Future<Void> awaitVoters(boolean isPatient);

    /** {@return the voters that {@link #awaitVoters} is known to wait for, with their addresses} Call it on the node's context. */
    List<String> absentVoters();

    /** {@return whether an operator has restarted or restored the group at this member} Call it on the node's context. */
    boolean hasRestartedGroup();

    /** {@return whether an earlier process has stored this member's group, and that group works} Call it on the node's context. */
    boolean hasResumedGroup();

    /**
     * Hands over the vote of a member whose process exits, while it stays a client. Call it on the node's context.
     *
     * @return completes when the vote has moved, or waiting has become pointless
     */
    Future<Void> drain();
}
