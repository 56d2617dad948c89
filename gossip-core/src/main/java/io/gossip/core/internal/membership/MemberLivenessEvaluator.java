/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.Effect;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.table.IdentitySuccessionRule;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Evaluates every member at the end of a round: whether it is live, retired, or due for removal. */
public final class MemberLivenessEvaluator {
    private final MemberLifecycleRegistry members;
    private final EffectBuffer effects;
    private final List<TrackedMember> expired = new ArrayList<>();
    private final SuspectProbeSelector suspects;
    private boolean superseded;

    public MemberLivenessEvaluator(MemberLifecycleRegistry members, EffectBuffer effects) {
        this.members = members;
        this.effects = effects;
        this.suspects = new SuspectProbeSelector(members.detector);
    }

    /** Returns the selector of the suspects that the round must probe. */
    public SuspectProbeSelector suspects() {
        return suspects;
    }

    public boolean isSuperseded() {
        return superseded;
    }

    /** Evaluates the members in reverse order, so that the greatest generation of each node id comes first. */
    public void run(long nowNanos) {
        NodeIdentity self = members.self.identity();
        List<TrackedMember> inOrder = members.inOrder();
        long listenedNanos = members.hearing().listenedNanos(nowNanos);
        double phiThreshold = members.config().detector().phiThreshold();
        suspects.begin(members.config());
        members.detector.compareMembers();
        @Nullable NodeIdentity successor = null;
        boolean successorOfSelf = false;
        for (int i = inOrder.size() - 1; i >= 0; i--) {
            int slot = members.index.slotInOrder(i);
            assert members.index.isOrdinary(slot) == inOrder.get(i).isOrdinary()
                    : inOrder.get(i).identity();
            double phi = members.detector.phi(slot, listenedNanos);
            if (members.index.isOrdinary(slot) && phi <= phiThreshold && !suspects.isSuspicious(phi)) {
                continue; // nothing changes, as for almost all members
            }
            TrackedMember member = inOrder.get(i);
            NodeIdentity identity = member.identity();
            boolean mayBeOld = member.sharesNodeId();
            boolean retired = mayBeOld
                    && ((successor != null && IdentitySuccessionRule.hasTakenNodeId(successor, identity))
                            || IdentitySuccessionRule.hasTakenNodeId(self, identity));
            members.setRetired(member, retired);
            boolean isExcused = member.isExcused(members.detector.silenceNanos(slot, listenedNanos));
            evaluate(member, phi, phi <= phiThreshold || isExcused, nowNanos);
            if (mayBeOld && member.isLive() && member.maySucceed()) {
                successor = identity;
                successorOfSelf |= IdentitySuccessionRule.hasTakenNodeId(identity, self);
            }
        }
        expired.forEach(member -> members.remove(member, 0));
        expired.clear();
        noticeSuccessor(successorOfSelf);
    }

    private void evaluate(TrackedMember member, double phi, boolean beats, long nowNanos) {
        boolean live = beats
                && !member.isRetired()
                && !member.isLeaving()
                && !member.isGone()
                && !member.isUnreachable()
                && !members.isOwnPredecessor(member);
        if (live && !member.isLive()) {
            members.becomeLive(member, nowNanos);
        } else if (!live && member.isLive()) {
            members.becomeDead(member, nowNanos);
        }
        if (live) {
            suspects.consider(member, phi);
        }
        if (!beats) {
            members.detector.forgetIntervals(member.slot());
        }
        if (!live && isUnknownPredecessor(member)) {
            members.unlist(member);
        }
        if (!live) {
            member.standsAt(members.heartbeats.accepted(member.slot()), nowNanos);
            age(member, nowNanos - member.graceSinceNanos());
        }
    }

    /**
     * Returns whether only the identity of a replaced member is known. Peers do not send its keys, so it would stay
     * listed as dead even if it left gracefully.
     */
    private boolean isUnknownPredecessor(TrackedMember member) {
        if (member.isUnlisted() || member.wasEverLive() || member.node.maxVersion() != 0) {
            return false;
        }
        NodeIdentity identity = member.identity();
        return member.isRetired()
                || IdentitySuccessionRule.hasTakenAddress(members.self.identity(), identity)
                || members.hasLostAddress(member);
    }

    private void age(TrackedMember member, long deadNanos) {
        long graceNanos = members.config().deadNodeGrace().toNanos();
        members.setScheduledForDeletion(member, deadNanos > graceNanos / 2);
        if (deadNanos >= graceNanos) {
            expired.add(member);
        }
    }

    private void noticeSuccessor(boolean now) {
        if (now != superseded) {
            superseded = now;
            effects.notice(
                    Effect.Notice.Kind.SUPERSEDED,
                    now
                            ? "a live member has this node's id with a greater generation, so this node is not ready;"
                                    + " stop one of the two processes, or give each its own node-id"
                            : "no live member has this node's id with a greater generation any more;"
                                    + " the conflict is over, and no action is needed");
        }
    }
}
