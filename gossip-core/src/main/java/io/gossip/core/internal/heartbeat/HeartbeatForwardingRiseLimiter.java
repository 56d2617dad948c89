/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.heartbeat;

import java.util.Arrays;

/**
 * Limits how fast the heartbeat that this node gossips for each member follows the accepted one.
 *
 * <p>A chitchat peer accepts the greatest heartbeat and never lowers it. A forged value that this node accepts briefly,
 * until a direct heartbeat refutes it, would silence the member there until its real heartbeat has caught up. Direct
 * heartbeats are therefore relayed unchanged, but relayed ones only in small steps: one step immediately, and the rest
 * over time, at twice the member's own rate.
 *
 * <p>At exactly the member's rate, the value would never catch up after falling behind, which happens whenever a late
 * heartbeat is followed by a fresh one. Peers would see fewer increases and longer inter-arrival times. After a
 * failure, the value would also keep rising in places, which delays detection. More than twice the rate gains nothing.
 * The cost is that a forgery that is renewed with ever greater values gets ahead by as much as the member's heartbeat
 * rises meanwhile.
 *
 * <p>The limiter is not used with authenticated senders, where there is neither a forger nor a chitchat peer. Members
 * are identified by slot, and the caller stores the relayed heartbeats.
 */
public final class HeartbeatForwardingRiseLimiter {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /** The increase that is always relayed immediately. A heartbeat rises by about ten per round. */
    private static final int STEP = 16;

    /** The maximum rate of the relayed heartbeat, as a multiple of the member's own rate. */
    private static final int HEADROOM = 2;

    private static final long MAX_PER_SECOND = 1_000_000;

    private static final long NO_OVERFLOW_NANOS = Long.MAX_VALUE / (HEADROOM * MAX_PER_SECOND);

    // indexed by slot
    private byte[] credit = {}; // the unused part of a step
    private long[] creditNanos = {};
    private boolean[] timed = {};

    /** The member's heartbeat rate, or 0 until enough direct heartbeats have arrived. */
    private int[] perSecond = {};

    private boolean[] marked = {};
    private long[] markedHeartbeat = {};
    private long[] markedNanos = {};

    /** Initializes or resets a slot. It must be called before any other method for that slot. */
    public void start(int member) {
        if (member >= credit.length) {
            grow(HeartbeatValidator.capacityFor(member));
        }
        credit[member] = STEP;
        timed[member] = false;
        perSecond[member] = 0;
        marked[member] = false;
    }

    private void grow(int slots) {
        credit = Arrays.copyOf(credit, slots);
        creditNanos = Arrays.copyOf(creditNanos, slots);
        timed = Arrays.copyOf(timed, slots);
        perSecond = Arrays.copyOf(perSecond, slots);
        marked = Arrays.copyOf(marked, slots);
        markedHeartbeat = Arrays.copyOf(markedHeartbeat, slots);
        markedNanos = Arrays.copyOf(markedNanos, slots);
    }

    /** Returns the value that replaces {@code relayed} after a direct heartbeat. Heartbeats may arrive out of order. */
    public long afterDirect(int member, long relayed, long stated, long nowNanos) {
        learnRate(member, stated, nowNanos);
        if (Long.compareUnsigned(stated, relayed) <= 0) {
            return relayed;
        }
        storeCredit(member, STEP, nowNanos);
        return stated;
    }

    /**
     * Returns the value that replaces {@code relayed} after a relayed heartbeat.
     *
     * @param accepted the accepted heartbeat, which must be above {@code relayed}
     * @param usualPerSecond the positive rate to assume for a member whose own rate is not known yet
     */
    public long afterRelayed(int member, long relayed, long accepted, int usualPerSecond, long nowNanos) {
        long available = Math.max(1, available(member, usualPerSecond, nowNanos));
        long gap = accepted - relayed;
        long step = gap >= 0 && gap <= available ? gap : available;
        storeCredit(member, available - step, nowNanos);
        return relayed + step;
    }

    /** Returns by how much the relayed heartbeat may rise now. */
    public long available(int member, int usualPerSecond, long nowNanos) {
        int rate = perSecond[member] == 0 ? usualPerSecond : perSecond[member];
        return credit[member] + (timed[member] ? grown(HEADROOM * (long) rate, nowNanos - creditNanos[member]) : 0);
    }

    private void storeCredit(int member, long left, long nowNanos) {
        credit[member] = (byte) Math.min(left, STEP);
        creditNanos[member] = nowNanos;
        timed[member] = true;
    }

    private static long grown(long perSecond, long elapsedNanos) {
        if (elapsedNanos >= 0 && elapsedNanos < NO_OVERFLOW_NANOS) {
            return perSecond * elapsedNanos / NANOS_PER_SECOND;
        }
        long seconds = elapsedNanos / NANOS_PER_SECOND;
        return perSecond * seconds + perSecond * (elapsedNanos % NANOS_PER_SECOND) / NANOS_PER_SECOND;
    }

    // Measures over at least a second, so that a burst of messages is not mistaken for the rate.
    private void learnRate(int member, long stated, long nowNanos) {
        long elapsedNanos = nowNanos - markedNanos[member];
        if (marked[member] && elapsedNanos < NANOS_PER_SECOND) {
            return;
        }
        long rise = stated - markedHeartbeat[member];
        if (marked[member] && rise > 0) {
            long millis = elapsedNanos / 1_000_000;
            perSecond[member] = (int) Math.clamp((long) (rise * 1_000.0 / millis), 1, MAX_PER_SECOND);
        }
        marked[member] = true;
        markedHeartbeat[member] = stated;
        markedNanos[member] = nowNanos;
    }
}
