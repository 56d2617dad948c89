/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

import io.gossip.consistent.group.VoterRules.Change;
import io.gossip.consistent.message.Voter;
import io.gossip.transport.context.Timers;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftNode;
import java.util.List;

/** Has the Raft node of a leader do what {@link VoterRules} ask for, one change at a time. Confined. */
@SuppressWarnings("FutureReturnValueIgnored") // what fails is tried again at the next review
final class VoterChanges {
    private static final long LEARNING_MILLIS = 20;

    /** MicroRaft may never say what came of a transfer of leadership. */
    private static final long TRANSFER_MILLIS = 1_500;

    private final RaftNode raft;
    private final Timers timers;
    private final Runnable review;
    private boolean isChanging;
    private boolean hasTransferred;
    private boolean isReviewDue;

    /** {@code review} is run when the next change may be due. */
    VoterChanges(RaftNode raft, Timers timers, Runnable review) {
        this.raft = raft;
        this.timers = timers;
        this.review = review;
    }

    /** Begins a change, unless one is under way. {@code index} is that of the last; {@code heirs} could lead in this one's place. */
    void begin(Change change, long index, List<Voter> heirs) {
        Voter voter = change.voter();
        if (isChanging || voter == null) {
            return;
        }
        switch (change.step()) {
            case ADMIT -> change(voter, MembershipChangeMode.ADD_LEARNER, index);
            case PROMOTE -> change(voter, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER, index);
            case REMOVE -> {
                if (voter.equals(raft.getLocalEndpoint()) && !hasTransferred && !heirs.isEmpty()) {
                    transfer(heirs.get(0));
                } else {
                    change(voter, MembershipChangeMode.REMOVE_MEMBER, index);
                }
            }
            case TEACH -> reviewAfter(LEARNING_MILLIS);
            case NOTHING -> {}
        }
    }

    /** A leader that removes itself is missed only after a second, in which nobody is served. Its heir removes it at no cost. */
    private void transfer(Voter heir) {
        hasTransferred = true;
        isChanging = true;
        timers.setTimer(TRANSFER_MILLIS, () -> isChanging = false);
        raft.transferLeadership(heir);
    }

    private void change(Voter voter, MembershipChangeMode mode, long index) {
        isChanging = true;
        raft.changeMembership(voter, mode, index).whenComplete((done, failure) -> {
            isChanging = false;
            if (failure == null) {
                reviewAfter(1);
            }
        });
    }

    private void reviewAfter(long millis) {
        if (!isReviewDue) {
            isReviewDue = true;
            timers.setTimer(millis, () -> {
                isReviewDue = false;
                review.run();
            });
        }
    }
}
