/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.heartbeat;

import java.util.Arrays;

/**
 * The moving average of each member's heartbeat increase from one arrival to the next, by slot.
 *
 * <p>It uses fixed-point arithmetic, because conversions to floating point would take longer than all other work for a
 * heartbeat.
 */
final class HeartbeatIncrementAverage {
    private static final int SCALE = 256;

    /** The initial value. A heartbeat rises by about ten per round. */
    private static final int INITIAL = 16;

    /** A cap above any real increase that still fits into an {@code int} in fixed-point form. */
    private static final int MAX_INCREMENT = 1 << 20;

    /** Each increase moves the average by an eighth of the difference. */
    private static final int SMOOTHING = 8;

    /**
     * The cap on one increase, as a multiple of the average, so that one forgery does not make the next look normal.
     */
    private static final int MAX_SAMPLE_FACTOR = 4;

    private int[] scaledMeans = {};

    /** Initializes or resets a slot. It must be called before any other method for that slot. */
    void start(int member) {
        if (member >= scaledMeans.length) {
            scaledMeans = Arrays.copyOf(scaledMeans, HeartbeatValidator.capacityFor(member));
        }
        scaledMeans[member] = INITIAL * SCALE;
    }

    /** Returns the average, which like every increase is at least 1. */
    float of(int member) {
        return (float) scaledMeans[member] / SCALE;
    }

    /** Returns whether an unsigned increase is at most a multiple of the average. */
    boolean isWithin(int member, long rise, int times) {
        return rise >= 0 && rise <= MAX_INCREMENT && rise * SCALE <= (long) scaledMeans[member] * times;
    }

    /** Adds an unsigned increase to the average. */
    void learn(int member, long rise) {
        int usual = scaledMeans[member];
        int beats = rise < 0 || rise > MAX_INCREMENT ? MAX_INCREMENT : (int) rise;
        scaledMeans[member] = usual + (Math.min(beats * SCALE, MAX_SAMPLE_FACTOR * usual) - usual) / SMOOTHING;
    }
}
