/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.cluster.internal.maps.MapReplicationRuntime;
import io.gossip.cluster.internal.maps.replication.GossipedReplicationPeerInfo;
import io.gossip.cluster.internal.status.ControlKeyWriter;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Runs {@link Outage} on a node, and announces an overdue one to new members. Confined to the context of the node. */
final class OutageReporter {
    private static final String OVERDUE_KEY = "gossip:hold-expired";
    private static final long STEP_MILLIS = 1_000;

    private final MapReplicationRuntime maps;
    private final ControlKeyWriter keys;
    private final BooleanSupplier isGroupImpaired;
    private final Outage outage = new Outage();
    private long nextStepMillis;

    OutageReporter(MapReplicationRuntime maps, ControlKeyWriter keys, BooleanSupplier isGroupImpaired) {
        this.maps = maps;
        this.keys = keys;
        this.isGroupImpaired = isGroupImpaired;
    }

    static boolean isOverdueAt(GossipedReplicationPeerInfo peer) {
        return peer.member().announces(OVERDUE_KEY);
    }

    void tick() {
        long now = maps.replica().runningMillis();
        if (now < nextStepMillis) {
            return;
        }
        nextStepMillis = now + STEP_MILLIS;
        boolean wasOverdue = outage.isOverdue();
        outage.step(facts(), now);
        if (outage.isOverdue() != wasOverdue) {
            keys.setLater(OVERDUE_KEY, wasOverdue ? Optional.empty() : Optional.of(""));
        }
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
        return new Outage.Facts(isGroupImpaired.getAsBoolean(), newestHeld, newestServing, isOverdue);
    }
}
