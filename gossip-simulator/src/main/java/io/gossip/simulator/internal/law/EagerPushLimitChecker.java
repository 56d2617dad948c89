/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.law;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineCounter;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.EngineStats.DatagramType;
import io.gossip.core.engine.EngineStats.Traffic;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.NodeSnapshot;
import java.util.List;

/** Checks the limits of eager push: each push needs a new update, goes to a few peers, and respects the push pause. */
final class EagerPushLimitChecker {
    private final ViolationLog log;
    private final long[] updates;
    private final long[] pushes;
    private final long[] pushedAtNanos;

    EagerPushLimitChecker(ViolationLog log, int members) {
        this.log = log;
        this.updates = new long[members + 1];
        this.pushes = new long[members + 1];
        this.pushedAtNanos = new long[members + 1];
    }

    void started(int number) {
        updates[number] = 0;
        pushes[number] = 0;
    }

    void learnt(int number, ClusterEvent.KeysChanged keys) {
        updates[number] += Math.max(1, keys.changes().size());
    }

    void stepped(int number, GossipConfig config, long localNanos, List<Effect> effects) {
        int targets = 0;
        for (int i = 0; i < effects.size(); i++) {
            targets += effects.get(i) instanceof Effect.Send send && send.purpose() == Effect.Purpose.PUSH ? 1 : 0;
        }
        if (targets == 0) {
            return;
        }
        pushes[number]++;
        long sinceNanos = localNanos - pushedAtNanos[number];
        boolean isTooSoon =
                pushes[number] > 1 && sinceNanos < config.pushPause().toNanos();
        // A push has one more target if some peers do not forward pushes.
        if (isTooSoon || targets > config.fanout() + 1 || pushes[number] > updates[number]) {
            log.report(
                    LawBook.PACED_PUSHES,
                    config.self() + " pushes to " + targets + " members (at most " + (config.fanout() + 1)
                            + " allowed), " + sinceNanos + " ns after its previous push (at least "
                            + config.pushPause().toNanos() + " required); this is push number " + pushes[number]
                            + " after " + updates[number] + " updates (at most one push per update)");
        }
        pushedAtNanos[number] = localNanos;
    }

    /**
     * Checks that the heartbeat of a member that pushes counts only rounds and handshake messages. A member that has
     * received a claim about itself beyond its own state is skipped, because it has moved its heartbeat past that
     * claim.
     */
    static void checkHeartbeat(ViolationLog log, ClusterSnapshot snapshot, EngineStats stats) {
        if (stats.count(EngineCounter.RENUMBERINGS) > 0 || stats.count(EngineCounter.IMPLAUSIBLE_CLAIMS) > 0) {
            return;
        }
        long maxHeartbeat = 1 + stats.rounds();
        for (DatagramType type : List.of(DatagramType.SYN, DatagramType.SYN_ACK, DatagramType.BAD_CLUSTER)) {
            Traffic received = stats.received().get(type);
            maxHeartbeat += received == null ? 0 : received.datagrams();
        }
        for (MemberSnapshot member : snapshot.members()) {
            NodeSnapshot node = member.node();
            boolean pushes = node.identity().equals(snapshot.self())
                    && node.entries().stream()
                            .anyMatch(entry -> entry.key().equals(ReservedKeys.CAN)
                                    && entry.value().contains("push"));
            if (pushes && node.heartbeat() > maxHeartbeat) {
                log.report(
                        LawBook.HEARTBEATS,
                        snapshot.self() + " has the heartbeat " + node.heartbeat()
                                + ", but its rounds and handshakes allow at most " + maxHeartbeat);
            }
        }
    }
}
