/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.heartbeat;

import io.gossip.core.internal.slots.SlotArrays;
import java.util.Arrays;

/**
 * By how much the heartbeat of each member usually rises from one sign of life to the next. Members are named by their slots.
 *
 * <p>In whole parts of a beat: conversions to floating point would take longer than all else that a rise causes.
 */
final class MeanHeartbeatIncrements {
    private static final int PARTS = 256;

    /** Assumed of a member that was not heard rise yet; members raise theirs by about ten in a round. */
    private static final int FIRST = 16;

    /** More than any member makes between two signs of life; in parts it still fits an {@code int}. */
    private static final int GREATEST = 1 << 20;

    /** The last rise moves the usual one by an eighth. */
    private static final int REMEMBERED = 8;

    /** One rise counts for this many usual ones at most, so that a lie does not make the next one look usual. */
    private static final int MOST_LEARNT = 4;

    private int[] parts = {};

    /** Begins with a member, or starts over. Nothing else may be asked of a slot before. */
    void start(int member) {
        if (member >= parts.length) {
            parts = Arrays.copyOf(parts, SlotArrays.roomFor(member));
        }
        parts[member] = FIRST * PARTS;
    }

    /** In beats; never below 1, as no rise is. */
    float of(int member) {
        return (float) parts[member] / PARTS;
    }

    /** Whether an unsigned rise is at most so many usual ones. */
    boolean isWithin(int member, long rise, int times) {
        return rise >= 0 && rise <= GREATEST && rise * PARTS <= (long) parts[member] * times;
    }

    /** Takes an unsigned rise into account. */
    void learn(int member, long rise) {
        int usual = parts[member];
        int beats = rise < 0 || rise > GREATEST ? GREATEST : (int) rise;
        parts[member] = usual + (Math.min(beats * PARTS, MOST_LEARNT * usual) - usual) / REMEMBERED;
    }
}
