/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import io.microraft.impl.state.FollowerState;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;

/**
 * Notices entries that have waited for one follower to confirm a read. Not thread-safe.
 *
 * <p><b>Upstream behaviour:</b> the leader sends a follower nothing while a request is unanswered, and resumes only after a response
 * that acknowledges new entries. The confirmation of a read acknowledges none, so the entries wait for the next heartbeat.
 *
 * <p><b>Correction:</b> the response to an empty request resumes too. Other responses without progress do not, because the leader
 * would then repeat its entries without a pause to a follower that cannot append them.
 *
 * <p><b>Report:</b> MICRORAFT.md#a-write-during-a-read-waits-for-the-next-heartbeat
 */
final class WriteAfterRead {
    /** The flow control number of the latest request if it was empty, or else 0. */
    private long emptyRequest;

    void sent(AppendEntriesRequest request) {
        emptyRequest = request.getLogEntries().isEmpty() ? request.getFlowControlSequenceNumber() : 0;
    }

    /** {@return whether entries are due, after MicroRaft has handled a response} */
    boolean isDue(AppendEntriesSuccessResponse response, FollowerState follower, long lastIndex) {
        return emptyRequest != 0
                && response.getFlowControlSequenceNumber() == emptyRequest
                && follower.matchIndex() > 0
                && follower.nextIndex() <= lastIndex;
    }
}
