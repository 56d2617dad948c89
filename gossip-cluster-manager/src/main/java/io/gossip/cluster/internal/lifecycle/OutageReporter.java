/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.cluster.internal.maps.MapReplicationRuntime;
import io.gossip.cluster.internal.maps.replication.GossipedReplicationPeerInfo;
import io.gossip.cluster.internal.status.ControlKeyWriter;
import io.gossip.cluster.internal.status.GroupCheck;
import io.gossip.common.internal.keys.RaftGroupMembershipAnnouncement;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Member;
import io.gossip.core.internal.table.MemberTable;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs {@link Outage} on a node, and announces an overdue one to new members. Confined to the context of the node. */
public final class OutageReporter {
    public static final String OVERDUE_KEY = "gossip:hold-expired";
    private static final long STEP_MILLIS = 1_000;

    private final MemberTable members;
    private final MapReplicationRuntime maps;
    private final ControlKeyWriter keys;
    private final Outage outage = new Outage();
    private @Nullable GroupCheck group;
    private long nextStepMillis;

    OutageReporter(MemberTable members, MapReplicationRuntime maps, ControlKeyWriter keys) {
        this.members = members;
        this.maps = maps;
        this.keys = keys;
    }

    /** Counts the outages of the Raft group from now on. Called when this member has joined. */
    void watch(GroupCheck check) {
        group = check;
    }

    static boolean isOverdueAt(GossipedReplicationPeerInfo peer) {
        return peer.member().announces(OVERDUE_KEY);
    }

    void tick() {
        long now = maps.replica().runningMillis();
        if (now < nextStepMillis || members.self().isLite()) {
            return;
        }
        nextStepMillis = now + STEP_MILLIS;
        boolean wasOverdue = outage.isOverdue();
        outage.step(facts(), now);
        if (outage.isOverdue() != wasOverdue) {
            keys.setLater(OVERDUE_KEY, wasOverdue ? Optional.empty() : Optional.of(""));
        }
    }

    /** A member that cannot reach a working group must not end the hold for everybody. */
    private boolean isGroupImpaired() {
        return group != null
                && group.outage().isPresent()
                && members.members().stream().filter(Member::isLive).noneMatch(OutageReporter::leads);
    }

    private static boolean leads(Member member) {
        return Optional.ofNullable(member.announced(ReservedKeys.GROUP))
                .flatMap(RaftGroupMembershipAnnouncement::read)
                .filter(group -> group.text().endsWith(RaftGroupMembershipAnnouncement.LEADER))
                .isPresent();
    }

    private Outage.Facts facts() {
        long newestHeld = Outage.NOBODY;
        long newestServing = Outage.NOBODY;
        boolean isOverdue = false;
        for (GossipedReplicationPeerInfo peer : maps.others()) {
            if (peer.serves()) {
                newestServing = Math.max(newestServing, peer.member().listedAtNanos());
                isOverdue |= isOverdueAt(peer);
            } else if (peer.isPresent() && peer.isReady() && peer.isHeld()) {
                newestHeld = Math.max(newestHeld, peer.member().listedAtNanos());
            }
        }
        return new Outage.Facts(isGroupImpaired(), newestHeld, newestServing, isOverdue);
    }
}
