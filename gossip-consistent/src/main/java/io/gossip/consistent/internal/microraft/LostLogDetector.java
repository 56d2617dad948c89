/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import io.microraft.RaftEndpoint;
import io.microraft.impl.state.FollowerState;
import io.microraft.impl.state.LeaderState;
import io.microraft.impl.state.RaftState;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.RaftMessage;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the followers that reject entries which they have acknowledged, as one does that runs on an older copy of its log.
 *
 * <p><b>Upstream behaviour:</b> the leader never sends those entries again, yet counts the follower as responsive.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
final class LostLogDetector {
    /** A single rejection may be an old one that was overtaken. */
    private static final int REJECTIONS = 3;

    private final Map<RaftEndpoint, Integer> rejections = new HashMap<>();
    private int term;

    void received(RaftMessage message, RaftState state) {
        LeaderState leadership = state.leaderState();
        FollowerState follower = leadership == null ? null : leadership.getFollowerStateOrNull(message.getSender());
        if (follower == null || follower.matchIndex() == 0 || message.getTerm() != state.term()) {
            return;
        }
        if (term != state.term()) {
            term = state.term();
            rejections.clear();
        }
        if (message instanceof AppendEntriesSuccessResponse) {
            rejections.remove(message.getSender());
        } else if (message instanceof AppendEntriesFailureResponse failure
                && failure.getExpectedNextIndex() == follower.matchIndex() + 1) {
            rejections.keySet().retainAll(state.members());
            rejections.merge(message.getSender(), 1, Integer::sum);
        }
    }

    boolean hasLostLog(RaftEndpoint follower, RaftState state) {
        return term == state.term() && rejections.getOrDefault(follower, 0) >= REJECTIONS;
    }
}
