/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.law;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks {@code gone-stays-gone}: relayed heartbeats must not revive a member whose process is known to have ended. */
final class CrashedMemberRevivalChecker {
    private static final long RELAY_WINDOW_NANOS = 10_000_000_000L;
    private static final int RELAY_WINDOW_INTERVALS = 10;

    private final ViolationLog log;
    private final WriteHistoryTable histories;
    /**
     * For each observer's number, the crashes that it knows of, with the time on its own clock at which it learnt of
     * them.
     */
    private final Map<Integer, Map<NodeIdentity, Long>> knownCrashes = new HashMap<>();

    CrashedMemberRevivalChecker(ViolationLog log, WriteHistoryTable histories) {
        this.log = log;
        this.histories = histories;
    }

    void started(int number) {
        knownCrashes.remove(number);
    }

    void processGone(int number, NodeIdentity member, long localNanos) {
        knownCrashes.computeIfAbsent(number, observer -> new HashMap<>()).put(member, localNanos);
    }

    /**
     * Ends the check for the member at this address, because its datagrams that were in flight count as direct
     * heartbeats.
     */
    void heard(int number, GossipAddress source) {
        Map<NodeIdentity, Long> known = knownCrashes.get(number);
        if (known != null) {
            known.keySet().removeIf(member -> member.gossipAddress().equals(source));
        }
    }

    void stepped(int number, GossipConfig config, long localNanos, List<Effect> effects) {
        Map<NodeIdentity, Long> known = knownCrashes.get(number);
        if (known == null || known.isEmpty()) {
            return;
        }
        long windowNanos = Math.max(
                RELAY_WINDOW_NANOS,
                RELAY_WINDOW_INTERVALS * config.gossipInterval().toNanos());
        for (Effect effect : effects) {
            if (effect instanceof Effect.Changed changed && changed.event() instanceof ClusterEvent.MemberAlive alive) {
                Long since = known.get(alive.identity());
                if (since != null && localNanos - since <= windowNanos && !histories.isRunning(alive.identity())) {
                    log.report(
                            LawBook.GONE_STAYS_GONE,
                            config.self() + " considers " + alive.identity()
                                    + " live, although it knows that its process has ended");
                }
            }
        }
    }
}
