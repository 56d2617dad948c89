/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.detection;

import io.gossip.core.internal.heartbeat.HeartbeatRelayLimiter;
import io.gossip.core.internal.slots.SlotArrays;
import java.util.Arrays;

/**
 * Decides which heartbeat of each member to tell others, by the rules of the engine. Members are named as in {@link
 * HeartbeatLedger}.
 *
 * <p><b>Threads:</b> confined to one thread.
 */
@Deprecated(since = "0.3.0")
public final class HeartbeatRelay {
    private final HeartbeatRelayLimiter heartbeats = new HeartbeatRelayLimiter();
    private long[] told = {};

    /** A relay that knows nobody. */
    public HeartbeatRelay() {}

    /**
     * The heartbeat to tell others.
     *
     * @param member the member's slot
     * @return unsigned
     */
    public long value(int member) {
        return told[member];
    }

    /**
     * Begins with a member, or starts over. Nothing else may be asked of a slot before.
     *
     * @param member the member's slot
     * @param trusted a heartbeat taken on trust, unsigned
     */
    public void start(int member, long trusted) {
        if (member >= told.length) {
            told = Arrays.copyOf(told, SlotArrays.roomFor(member));
        }
        heartbeats.start(member);
        told[member] = trusted;
    }

    /**
     * Follows a member's own voice.
     *
     * @param member the member's slot
     * @param stated what it said, unsigned; earlier statements may arrive later
     */
    public void ownVoice(int member, long stated, long nowNanos) {
        told[member] = heartbeats.afterOwnVoice(member, told[member], stated, nowNanos);
    }

    /**
     * Follows what others say of a member.
     *
     * @param member the member's slot
     * @param believed what they made us believe, unsigned, above {@link #value}
     * @param usualPerSecond the pace to assume of a member whose own was not heard yet, above 0
     */
    public void hearsay(int member, long believed, int usualPerSecond, long nowNanos) {
        told[member] = heartbeats.afterHearsay(member, told[member], believed, usualPerSecond, nowNanos);
    }
}
