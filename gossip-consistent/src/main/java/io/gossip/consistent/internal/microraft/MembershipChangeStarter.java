/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import io.gossip.transport.internal.timer.TimerScheduler;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.impl.RaftNodeImpl;
import org.jspecify.annotations.Nullable;

/**
 * Starts a leader's membership changes, one at a time.
 *
 * <p><b>Upstream behaviour:</b> a leader that removes itself is missed only after an election timeout, during which
 * no request is served. A leadership transfer never ends if its target is removed meanwhile.
 *
 * <p><b>Correction:</b> once per term, the leader tries to hand the leadership over instead, so that its successor
 * removes it. No change starts during a transfer.
 *
 * <p><b>Report:</b> MICRORAFT.md#removing-the-target-of-a-leadership-transfer-blocks-all-writes
 *
 * <p><b>Threads:</b> not thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a change that fails is decided again by the caller
public final class MembershipChangeStarter {
    /** The shortest pause of membership changes. A slower transfer extends it, and one that fails leaves this leader in place. */
    private static final long TRANSFER_MILLIS = 1_500;

    /** No write is served during a transfer, so one that fails is repeated only after a pause. */
    private static final long TRANSFER_INTERVAL_MILLIS = 4_000;

    private final RaftNode node;
    private final TimerScheduler timers;
    private final Runnable committed;
    private boolean isChanging;
    private int transferTerm = -1;
    private int pausedTerm = -1;

    /** Creates an idle instance. {@code committed} is run after each change that succeeds. */
    public MembershipChangeStarter(RaftNode node, TimerScheduler timers, Runnable committed) {
        this.node = node;
        this.timers = timers;
        this.committed = committed;
    }

    /** {@return whether a change is under way, so that no other may start} */
    public boolean isPending() {
        // After a pause, MicroRaft's retries of a transfer can outlast TRANSFER_MILLIS.
        boolean isTransferring = ((RaftNodeImpl) node).state().leadershipTransferState() != null;
        return isChanging
                || isTransferring
                || index() != node.getEffectiveMembers().getLogIndex();
    }

    /** {@return the log index of the committed configuration} */
    public long index() {
        return node.getCommittedMembers().getLogIndex();
    }

    /** Adds a member that receives the log but does not vote. */
    public void addLearner(RaftEndpoint member) {
        change(member, MembershipChangeMode.ADD_LEARNER);
    }

    /** Makes a learner a voter. */
    public void promote(RaftEndpoint member) {
        change(member, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER);
    }

    /** Removes a member. {@code successor} is a voter that could lead, in case the member is this one. */
    public void remove(RaftEndpoint member, @Nullable RaftEndpoint successor) {
        if (member.equals(node.getLocalEndpoint()) && successor != null && transferTerm != term()) {
            transfer(successor);
        } else {
            change(member, MembershipChangeMode.REMOVE_MEMBER);
        }
    }

    /** {@return false if this leader has recently tried to pass its leadership on} */
    public boolean mayPassLeadership() {
        return pausedTerm != term();
    }

    /** Tries to make another voter the leader. This one stays a voter. */
    public void passLeadership(RaftEndpoint successor) {
        pausedTerm = term();
        timers.setTimer(TRANSFER_INTERVAL_MILLIS, () -> pausedTerm = -1);
        transfer(successor);
    }

    private void transfer(RaftEndpoint successor) {
        transferTerm = term();
        isChanging = true;
        timers.setTimer(TRANSFER_MILLIS, () -> isChanging = false);
        node.transferLeadership(successor);
    }

    private int term() {
        return node.getTerm().getTerm();
    }

    private void change(RaftEndpoint member, MembershipChangeMode mode) {
        isChanging = true;
        node.changeMembership(member, mode, index()).whenComplete((done, failure) -> {
            isChanging = false;
            if (failure == null) {
                committed.run();
            }
        });
    }
}
