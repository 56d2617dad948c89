/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.detection;

import io.gossip.core.internal.heartbeat.HeartbeatForwardingRiseLimiter;
import io.gossip.core.internal.heartbeat.HeartbeatValidator;
import java.util.Arrays;

/**
 * Limits how fast the heartbeat that this node gossips for each member may rise, by the rules of the engine. It sends
 * nothing itself. Members are identified by slot, as in {@link PhiAccrualDetector}.
 *
 * <p><b>Threads:</b> confined to one thread.
 *
 * @deprecated The engine does not use this wrapper of its internal rules. Use {@link io.gossip.core.engine.Gossiper},
 *     which applies them to its digests.
 */
@Deprecated(since = "0.3.0")
public final class HeartbeatRelay {
    private final HeartbeatForwardingRiseLimiter heartbeats = new HeartbeatForwardingRiseLimiter();
    private long[] told = {};

    /** Creates a relay without members. */
    public HeartbeatRelay() {}

    /**
     * Returns the heartbeat to relay.
     *
     * @param member the member's slot
     * @return the heartbeat, unsigned
     */
    public long value(int member) {
        return told[member];
    }

    /**
     * Initializes or resets a slot. It must be called before any other method for that slot.
     *
     * @param member the member's slot
     * @param trusted a heartbeat that is accepted without validation, unsigned
     */
    public void start(int member, long trusted) {
        if (member >= told.length) {
            told = Arrays.copyOf(told, HeartbeatValidator.capacityFor(member));
        }
        heartbeats.start(member);
        told[member] = trusted;
    }

    /**
     * Records a direct heartbeat.
     *
     * @param member the member's slot
     * @param stated the heartbeat, unsigned; heartbeats may arrive out of order
     */
    public void ownVoice(int member, long stated, long nowNanos) {
        told[member] = heartbeats.afterDirect(member, told[member], stated, nowNanos);
    }

    /**
     * Records a relayed heartbeat.
     *
     * @param member the member's slot
     * @param believed the accepted heartbeat, unsigned, which must be above {@link #value}
     * @param usualPerSecond the positive rate to assume for a member whose own rate is not known yet
     */
    public void hearsay(int member, long believed, int usualPerSecond, long nowNanos) {
        told[member] = heartbeats.afterRelayed(member, told[member], believed, usualPerSecond, nowNanos);
    }
}
