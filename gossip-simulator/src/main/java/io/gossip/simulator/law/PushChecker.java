/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.law;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.EngineStats.DatagramType;
import io.gossip.core.engine.EngineStats.Traffic;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.state.NodeSnapshot;
import java.util.List;

/** What bounds the news that members send unasked: there must be some, few get it, and there is a pause in between. */
final class PushChecker {
    private final ViolationLog log;
    private final long[] updates;
    private final long[] pushes;
    private final long[] pushedAtNanos;

    PushChecker(ViolationLog log, int members) {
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
        // One more where members are among them that do not pass it on.
        if (isTooSoon || targets > config.fanout() + 1 || pushes[number] > updates[number]) {
            log.report(
                    LawBook.PACED_PUSHES,
                    "%s pushes to %d members, %d ns after the last time, for the time no. %d with %d changes learnt"
                            .formatted(config.self(), targets, sinceNanos, pushes[number], updates[number]));
        }
        pushedAtNanos[number] = localNanos;
    }

    /**
     * Members that push count rounds and the messages that may begin or answer a handshake. Whoever was told more of itself than
     * it knew has moved its heartbeat past that.
     */
    static void checkHeartbeat(ViolationLog log, ClusterSnapshot snapshot, EngineStats stats) {
        if (stats.renumberings() > 0 || stats.implausibleClaims() > 0) {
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
                        snapshot.self() + " has the heartbeat " + node.heartbeat() + ", counted are " + maxHeartbeat);
            }
        }
    }
}
