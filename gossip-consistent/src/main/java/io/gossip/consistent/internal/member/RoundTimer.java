/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import java.util.TreeMap;

/**
 * Spaces a member's attempts to bootstrap. A new round aborts the one before, so the interval backs off until a round fits into it.
 *
 * <p>Only late responses extend it. Members ignore rounds while their {@link BootstrapGate} is closed, and a back-off for that
 * silence would delay ordinary starts. Not thread-safe.
 */
final class RoundTimer {
    private static final int MIN_TICKS = 4;
    private static final int MAX_TICKS = 64;

    /** A round needs two, and the third allows for their variation. */
    private static final int ROUND_TRIPS = 3;

    /** The start of each recent round of this member. */
    private final TreeMap<Long, Long> startTicks = new TreeMap<>();

    private long intervalTicks = MIN_TICKS;
    private long attemptTick = -MIN_TICKS;
    private long ticks;

    /** {@return whether an attempt is due at this tick} */
    boolean tick() {
        if (++ticks - attemptTick < intervalTicks) {
            return false;
        }
        attemptTick = ticks;
        return true;
    }

    void started(long round) {
        startTicks.putIfAbsent(round, ticks);
        if (startTicks.size() > MAX_TICKS / MIN_TICKS) {
            startTicks.pollFirstEntry();
        }
    }

    /** Notes the first response of a member to a round. */
    void promised(long round) {
        long roundTripTicks = ticks - startTicks.getOrDefault(round, ticks);
        intervalTicks = Math.min(Math.max(intervalTicks, ROUND_TRIPS * roundTripTicks), MAX_TICKS);
    }
}
