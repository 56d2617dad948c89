/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.heartbeat;

import io.gossip.core.internal.slots.SlotArrays;
import java.util.Arrays;

/**
 * Which heartbeat of each member to tell others, given which one we believe.
 *
 * <p>A reference peer believes the greatest heartbeat it hears and never goes back. A lie that we believe for a moment,
 * until the member's own voice refutes it, would silence the member there until its real heartbeat has caught up. So what
 * the member says itself is passed on as it is, but news by hearsay only in small steps: one at once, the rest as time goes
 * by, at twice the pace at which the member beats.
 *
 * <p>Twice, because what is told at just that pace never catches up once it fell behind, as it does whenever late news
 * is followed by fresh. It is less news to others then, so their gaps grow; and when the member dies it goes on rising
 * here and there, so they take it for alive for longer. More than twice gains nothing. The price: a lie that is kept
 * alive by ever greater ones gets ahead by as many beats as the member makes meanwhile.
 *
 * <p>Not asked where senders are authenticated: there is neither a forger nor a reference peer, and what is believed is told.
 *
 * <p>Members are named by their slots, as in {@link HeartbeatValidator}. What is told of each is kept by the caller.
 */
public final class HeartbeatRelayLimiter {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /** A rise that is always passed on at once: members raise theirs by about ten in a round. */
    private static final int STEP = 16;

    /** How many times faster than the member beats its heartbeat may rise here. */
    private static final int HEADROOM = 2;

    private static final long MOST_PER_SECOND = 1_000_000;

    private static final long NO_OVERFLOW_NANOS = Long.MAX_VALUE / (HEADROOM * MOST_PER_SECOND);

    // by slot
    private byte[] room = {}; // what is left of a step
    private long[] roomNanos = {};
    private boolean[] timed = {};

    /** Its pace; 0 until we have heard its own voice for long enough to know. */
    private int[] perSecond = {};

    private boolean[] marked = {};
    private long[] markedHeartbeat = {};
    private long[] markedNanos = {};

    /** Begins with a member, or starts over. Nothing else may be asked of a slot before. */
    public void start(int member) {
        if (member >= room.length) {
            makeRoom(SlotArrays.roomFor(member));
        }
        room[member] = STEP;
        timed[member] = false;
        perSecond[member] = 0;
        marked[member] = false;
    }

    private void makeRoom(int slots) {
        room = Arrays.copyOf(room, slots);
        roomNanos = Arrays.copyOf(roomNanos, slots);
        timed = Arrays.copyOf(timed, slots);
        perSecond = Arrays.copyOf(perSecond, slots);
        marked = Arrays.copyOf(marked, slots);
        markedHeartbeat = Arrays.copyOf(markedHeartbeat, slots);
        markedNanos = Arrays.copyOf(markedNanos, slots);
    }

    /** What to tell after a member's own voice, instead of {@code told}; earlier statements may arrive later. */
    public long afterOwnVoice(int member, long told, long stated, long nowNanos) {
        learnPace(member, stated, nowNanos);
        if (Long.compareUnsigned(stated, told) <= 0) {
            return told;
        }
        leaveRoom(member, STEP, nowNanos);
        return stated;
    }

    /**
     * What to tell after others spoke of a member, instead of {@code told}.
     *
     * @param believed what they made us believe, above {@code told}
     * @param usualPerSecond the pace to assume of a member whose own was not heard yet, above 0
     */
    public long afterHearsay(int member, long told, long believed, int usualPerSecond, long nowNanos) {
        int pace = perSecond[member] == 0 ? usualPerSecond : perSecond[member];
        long grown = timed[member] ? grown(HEADROOM * (long) pace, nowNanos - roomNanos[member]) : 0;
        long roomNow = Math.max(1, room[member] + grown);
        long gap = believed - told;
        long step = gap >= 0 && gap <= roomNow ? gap : roomNow;
        leaveRoom(member, roomNow - step, nowNanos);
        return told + step;
    }

    private void leaveRoom(int member, long left, long nowNanos) {
        room[member] = (byte) Math.min(left, STEP);
        roomNanos[member] = nowNanos;
        timed[member] = true;
    }

    private static long grown(long perSecond, long elapsedNanos) {
        if (elapsedNanos >= 0 && elapsedNanos < NO_OVERFLOW_NANOS) {
            return perSecond * elapsedNanos / NANOS_PER_SECOND;
        }
        long seconds = elapsedNanos / NANOS_PER_SECOND;
        return perSecond * seconds + perSecond * (elapsedNanos % NANOS_PER_SECOND) / NANOS_PER_SECOND;
    }

    // Over a second at least, so that a burst of messages is not taken for its pace.
    private void learnPace(int member, long stated, long nowNanos) {
        long elapsedNanos = nowNanos - markedNanos[member];
        if (marked[member] && elapsedNanos < NANOS_PER_SECOND) {
            return;
        }
        long rise = stated - markedHeartbeat[member];
        if (marked[member] && rise > 0) {
            long millis = elapsedNanos / 1_000_000;
            perSecond[member] = (int) Math.max(1, Math.min(MOST_PER_SECOND, (long) (rise * 1_000.0 / millis)));
        }
        marked[member] = true;
        markedHeartbeat[member] = stated;
        markedNanos[member] = nowNanos;
    }
}
