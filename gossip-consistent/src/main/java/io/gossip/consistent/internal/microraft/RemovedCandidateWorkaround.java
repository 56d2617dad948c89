/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import io.microraft.RaftEndpoint;
import io.microraft.impl.state.RaftState;
import io.microraft.model.message.VoteResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps a candidate whose log holds its own removal from counting its own vote.
 *
 * <p><b>Upstream behaviour:</b> such a candidate needs a majority of the remaining voters, but counts itself among them. It can
 * then win with a minority, and overwrite committed entries. A restart makes this likely, because a replica forgets that its
 * removal was committed. It must still be able to win, since it may be the only one that has the removal.
 *
 * <p><b>Correction:</b> it sees the responses of its term only when a majority of the remaining voters have granted their votes.
 *
 * <p><b>Report:</b> MICRORAFT.md#a-removed-candidate-counts-its-own-vote
 *
 * <p><b>Threads:</b> not thread-safe.
 */
final class RemovedCandidateWorkaround {
    private final Map<RaftEndpoint, VoteResponse> granted = new LinkedHashMap<>();

    /** {@return the responses to pass to the Raft node, in place of one that was received} */
    List<VoteResponse> filter(VoteResponse response, RaftState state) {
        if (state.isVotingMember(state.localEndpoint()) || response.getTerm() != state.term()) {
            return List.of(response);
        }
        if (response.isGranted()) {
            granted.put(response.getSender(), response);
        }
        granted.values().removeIf(vote -> vote.getTerm() != state.term() || !state.isVotingMember(vote.getSender()));
        return granted.size() < state.leaderElectionQuorumSize() ? List.of() : List.copyOf(granted.values());
    }
}
