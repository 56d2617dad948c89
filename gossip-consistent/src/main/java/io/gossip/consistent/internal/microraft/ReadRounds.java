/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import io.microraft.RaftEndpoint;
import io.microraft.impl.state.LeaderState;
import io.microraft.impl.state.RaftState;
import io.microraft.model.message.RaftMessage;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells a leader which voters have confirmed a read. A response repeats the round of its request, so unlike its time of arrival, it
 * proves that the voter was still running when that round began.
 *
 * <p><b>Upstream behaviour:</b> a read reveals only that some quorum has confirmed it.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class ReadRounds {
    /** A round of reads. Each leader numbers its own. */
    public record Round(int term, long number) {}

    private final RaftState state;
    private final Map<RaftEndpoint, Round> confirmed = new HashMap<>();

    ReadRounds(RaftState state) {
        this.state = state;
    }

    void received(RaftMessage message) {
        Long number = EvenVoterQuorumWorkaround.queryNumber(message);
        if (number != null && confirmed.put(message.getSender(), new Round(message.getTerm(), number)) == null) {
            confirmed.keySet().retainAll(state.members());
        }
    }

    /** {@return the latest round that has begun} */
    public Round latest() {
        LeaderState leadership = state.leaderState();
        return new Round(
                state.term(), leadership == null ? 0 : leadership.queryState().querySequenceNumber());
    }

    /** {@return whether a voter is this one, or has confirmed a later round of the same term} */
    public boolean hasConfirmedAfter(Round round, RaftEndpoint voter) {
        Round last = confirmed.get(voter);
        return voter.equals(state.localEndpoint())
                || (last != null && last.term == round.term && last.number > round.number);
    }
}
