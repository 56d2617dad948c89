/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import io.microraft.RaftEndpoint;
import io.microraft.impl.state.RaftState;
import io.microraft.model.log.BaseLogEntry;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import org.jspecify.annotations.Nullable;

/**
 * Lets only one of two voters become a candidate when their pre-votes cross.
 *
 * <p><b>Upstream behaviour:</b> followers check for their leader at a fixed period, so a pause of their common host aligns them. They
 * then grant each other's pre-votes, and split the vote. That costs a whole election timeout, which slow members or disks extend to seconds.
 *
 * <p><b>Correction:</b> the voter with the higher id ignores its rival's response. To Raft, that is a lost message. It does so once
 * in a term, so a rival that cannot win delays it by only one round of pre-votes.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
final class PreVoteTie {
    private @Nullable RaftEndpoint rival;
    private int term;

    /** A rival with a shorter log gets no pre-vote, and one with a longer log grants none. */
    void received(PreVoteRequest request, RaftState state) {
        BaseLogEntry last = state.log().lastLogOrSnapshotEntry();
        if (state.preCandidateState() != null
                && request.getTerm() == state.term() + 1
                && request.getTerm() > term
                && request.getLastLogTerm() == last.getTerm()
                && request.getLastLogIndex() == last.getIndex()
                && id(request.getSender()).compareTo(id(state.localEndpoint())) < 0) {
            rival = request.getSender();
            term = request.getTerm();
        }
    }

    /** {@return whether to ignore a response} */
    boolean yields(PreVoteResponse response) {
        if (response.getTerm() != term || !response.getSender().equals(rival)) {
            return false;
        }
        rival = null;
        return true;
    }

    private static String id(RaftEndpoint voter) {
        return voter.getId().toString();
    }
}
