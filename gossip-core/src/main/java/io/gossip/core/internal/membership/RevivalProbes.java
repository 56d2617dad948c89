/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.identity.GossipAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks a member that has timed out or long been dead whether it runs, before relayed heartbeats revive it. If it ended behind a partition, its last
 * heartbeats arrive only after the healing, and peers may disagree on them, which looks like a return. To a node that never met the member, it
 * looks like a join.
 *
 * <p>The member stays dead until it sends a heartbeat itself. Relayed ones suffice once they have kept rising for some rounds, because
 * the two members may be unable to reach each other.
 *
 * <p>A member whose clock was set back lists a predecessor with a greater generation, so its own heartbeats
 * {@linkplain DigestSenderIdentifier count as relayed}. But a successor can relay only a few last heartbeats, so
 * ten increases from the member's address suffice, however fast they arrive.
 */
public final class RevivalProbes {
    private static final int ROUNDS_OF_RISES = 3;
    /** Hundreds of peers hold many different last heartbeats, and a new member can meet a few in ascending order. */
    private static final int MANY_RISES = 10;

    /** When more members return at once, the others are believed, so that a large cluster heals without a storm of probes. */
    private static final int MAX_PER_ROUND = 16;

    /** A series of relayed increases, how many of them came from the member's address, and the unsigned heartbeat after the last one. */
    record Doubt(long firstNanos, long lastNanos, int rises, int risesAtSource, long heartbeat) {}

    private final MemberLifecycleRegistry members;
    private final List<GossipAddress> due = new ArrayList<>();
    private int probesInRound;

    RevivalProbes(MemberLifecycleRegistry members) {
        this.members = members;
    }

    public void roundBegins() {
        probesInRound = 0;
    }

    /** Returns whether so few members are live that all of them may probe each new one. */
    public boolean isSmallCluster() {
        return members.trust.liveCount() < MAX_PER_ROUND;
    }

    /**
     * Records an increase of a heartbeat. {@code mayBeStale} says that it was relayed, and that the member may have ended.
     * {@code isAtSource} says that it came from the member's address.
     */
    public void heartbeatRose(TrackedMember member, boolean mayBeStale, boolean isAtSource, long nowNanos) {
        Doubt former = member.doubt;
        member.doubt = null;
        if (!mayBeStale || !canProbe(member)) {
            return;
        }
        long spanNanos = ROUNDS_OF_RISES * members.config().gossipInterval().toNanos();
        Doubt doubt = extend(former, member, isAtSource, nowNanos);
        boolean keepsRising = (doubt.rises() > ROUNDS_OF_RISES && nowNanos - doubt.firstNanos() >= spanNanos)
                || doubt.risesAtSource() >= MANY_RISES;
        boolean mayProbe = probesInRound < MAX_PER_ROUND;
        if (!keepsRising && (mayProbe || former != null)) {
            member.doubt = doubt;
            if (mayProbe) {
                probe(member);
            }
        }
    }

    /**
     * Records an increase of the heartbeat of a member that left long ago, and returns whether the member runs after all. Its last
     * heartbeats can arrive at any time, so relayed ones must rise in several rounds, however many members are in doubt. They are the
     * only evidence against the forged leave of a member behind NAT.
     */
    public boolean disprovesLeave(TrackedMember member, boolean isDirect, long nowNanos) {
        Doubt former = member.doubt;
        if (!isDirect && former != null && !advances(former, member, nowNanos)) {
            return false;
        }
        Doubt doubt = extend(former, member, isDirect, nowNanos);
        if (isDirect || doubt.rises() >= MANY_RISES) {
            member.doubt = null;
            return true;
        }
        member.doubt = doubt;
        if (canProbe(member) && probesInRound < MAX_PER_ROUND) {
            probe(member);
        }
        return false;
    }

    /** The accepted heartbeat can fall and rise again, so only a new maximum counts, until the series has expired. */
    private boolean advances(Doubt series, TrackedMember member, long nowNanos) {
        long gapNanos = nowNanos - series.lastNanos();
        boolean isGreater = Long.compareUnsigned(members.heartbeats.accepted(member.slot()), series.heartbeat()) > 0;
        return gapNanos > members.config().detector().maxInterval().toNanos()
                || (isGreater && gapNanos >= members.config().gossipInterval().toNanos());
    }

    private Doubt extend(@Nullable Doubt former, TrackedMember member, boolean isAtSource, long nowNanos) {
        int atSource = isAtSource ? 1 : 0;
        long heartbeat = members.heartbeats.accepted(member.slot());
        long maxGapNanos = members.config().detector().maxInterval().toNanos();
        return former != null && nowNanos - former.lastNanos() <= maxGapNanos
                ? new Doubt(
                        former.firstNanos(), nowNanos, former.rises() + 1, former.risesAtSource() + atSource, heartbeat)
                : new Doubt(nowNanos, nowNanos, 1, atSource, heartbeat);
    }

    private boolean canProbe(TrackedMember member) {
        return members.startsQuickly()
                && !member.isUnverified()
                && members.isPeerAddress(member.identity().gossipAddress());
    }

    private void probe(TrackedMember member) {
        probesInRound++;
        due.add(member.identity().gossipAddress());
    }

    /** Returns the addresses to probe now, and forgets them. */
    public List<GossipAddress> takeDue() {
        if (due.isEmpty()) {
            return List.of();
        }
        List<GossipAddress> taken = List.copyOf(due);
        due.clear();
        return taken;
    }
}
