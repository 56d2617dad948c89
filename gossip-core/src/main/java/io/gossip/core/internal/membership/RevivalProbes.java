/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.identity.GossipAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks a member that has timed out or long been dead whether it runs, before relayed heartbeats revive it. If it ended behind a partition, its last
 * heartbeats arrive only after the healing, and peers may disagree on them, which looks like a return. To a node that never met the member, it
 * looks like a join.
 *
 * <p>The member stays dead until it sends a heartbeat itself. Relayed ones suffice once they have kept rising for some rounds, because
 * the two members may be unable to reach each other.
 */
public final class RevivalProbes {
    private static final int ROUNDS_OF_RISES = 3;

    /** When more members return at once, the others are believed, so that a large cluster heals without a storm of probes. */
    private static final int MAX_PER_ROUND = 16;

    /** A series of relayed increases. */
    record Doubt(long firstNanos, long lastNanos, int rises) {}

    private final MemberLifecycleRegistry members;
    private final List<GossipAddress> due = new ArrayList<>();
    private int probesInRound;

    RevivalProbes(MemberLifecycleRegistry members) {
        this.members = members;
    }

    public void roundBegins() {
        probesInRound = 0;
    }

    /** Records an increase of a heartbeat. {@code mayBeStale} says that it was relayed, and that the member may have ended. */
    public void heartbeatRose(TrackedMember member, boolean mayBeStale, long nowNanos) {
        Doubt former = member.doubt;
        member.doubt = null;
        GossipAddress address = member.identity().gossipAddress();
        if (!mayBeStale || !members.startsQuickly() || member.isUnverified() || !members.isPeerAddress(address)) {
            return;
        }
        long spanNanos = ROUNDS_OF_RISES * members.config().gossipInterval().toNanos();
        long maxGapNanos = members.config().detector().maxInterval().toNanos();
        Doubt doubt = former != null && nowNanos - former.lastNanos() <= maxGapNanos
                ? new Doubt(former.firstNanos(), nowNanos, former.rises() + 1)
                : new Doubt(nowNanos, nowNanos, 1);
        boolean keepsRising = doubt.rises() > ROUNDS_OF_RISES && nowNanos - doubt.firstNanos() >= spanNanos;
        boolean mayProbe = probesInRound < MAX_PER_ROUND;
        if (!keepsRising && (mayProbe || former != null)) {
            member.doubt = doubt;
            if (mayProbe) {
                probesInRound++;
                due.add(address);
            }
        }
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
