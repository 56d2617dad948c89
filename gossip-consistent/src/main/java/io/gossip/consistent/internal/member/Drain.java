/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.common.internal.lifecycle.Answer;
import java.util.concurrent.CompletableFuture;

/**
 * Decides when a member whose process exits gives up its vote, and how long the exit waits. It is a {@link Departure} that keeps
 * the session, and gives the vote only to a member that stays. If all members exit, their applications therefore keep a quorum.
 */
final class Drain {
    final CompletableFuture<Void> done = new CompletableFuture<>();
    private final Departure departure;
    private boolean declinesVote;

    Drain(long startMillis) {
        departure = new Departure(startMillis, false);
    }

    /** {@return whether the leader is to be told that this member leaves} A leader never forgets that. */
    boolean declinesVote() {
        return declinesVote;
    }

    boolean hasGivenUp() {
        return departure.state() == Departure.State.GAVE_UP;
    }

    /** {@return whether the exit may go on} Must also be called afterwards, because a successor may still appear. */
    boolean step(Departure.Facts facts, long nowMillis) {
        declinesVote |= !facts.isReplica() || facts.hasSuccessor();
        Departure.Facts ofVote = new Departure.Facts(
                facts.isReplica(),
                false,
                facts.isAlone() || !facts.hasSuccessor(),
                facts.isAskingSeeds(),
                facts.isGroupSilent(),
                facts.hasSuccessor(),
                facts.mayHaveQuorum(),
                facts.kept());
        return !(departure.step(ofVote, nowMillis) instanceof Answer.Wait);
    }
}
