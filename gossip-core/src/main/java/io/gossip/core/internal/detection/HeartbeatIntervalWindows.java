/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.detection;

import io.gossip.core.internal.heartbeat.HeartbeatValidator;
import java.util.Arrays;

/**
 * Sliding windows of heartbeat inter-arrival times ("gaps"), one per member.
 *
 * <p>Phi needs only the mean, so no single sample is kept. A window consists of the sums of three half windows: the
 * newest, which is filling, the middle one, which is full, and the share of the oldest that is still in the window. The
 * sum is exact until the first sample leaves. After that only the oldest half is estimated, and the error of the mean
 * is at most an eighth of the range of the samples. An exponentially weighted mean would need even less memory, but
 * would never forget a sample completely.
 *
 * <p>The data is stored in arrays indexed by slot, because with hundreds of members the cost is dominated by cache
 * misses.
 *
 * <p><b>Threads:</b> confined to one thread.
 */
final class HeartbeatIntervalWindows {
    private int capacity;
    private int half;
    private double perHalf;

    // indexed by slot
    private int[] size = {};
    private int[] newest = {}; // samples in the newest half, always fewer than a half window
    private long[] newestNanos = {};
    private long[] middleNanos = {};
    private long[] oldestNanos = {};

    HeartbeatIntervalWindows(int capacity) {
        setCapacity(capacity);
    }

    private void setCapacity(int gaps) {
        capacity = gaps;
        half = (gaps + 1) / 2;
        perHalf = 1.0 / half;
    }

    /** Initializes or clears a member's window. It must be called before any other method for that slot. */
    void clear(int member) {
        if (member >= size.length) {
            int slots = HeartbeatValidator.capacityFor(member);
            size = Arrays.copyOf(size, slots);
            newest = Arrays.copyOf(newest, slots);
            newestNanos = Arrays.copyOf(newestNanos, slots);
            middleNanos = Arrays.copyOf(middleNanos, slots);
            oldestNanos = Arrays.copyOf(oldestNanos, slots);
        }
        fill(member, 0, 0);
    }

    /** Records a sample of 0 to 30 min. The oldest one leaves when the window is full. */
    void record(int member, long gapNanos) {
        size[member] = Math.min(size[member] + 1, capacity);
        newestNanos[member] += gapNanos;
        if (++newest[member] == half) {
            newest[member] = 0;
            oldestNanos[member] = middleNanos[member];
            middleNanos[member] = newestNanos[member];
            newestNanos[member] = 0;
        }
    }

    /** Changes the window size. As many samples as fit are kept, with the same mean. */
    void resize(int newCapacity) {
        if (newCapacity != capacity) {
            double[] means = new double[size.length];
            Arrays.setAll(means, this::meanNanos);
            setCapacity(newCapacity);
            for (int member = 0; member < size.length; member++) {
                fill(member, Math.min(size[member], capacity), Math.round(means[member]));
            }
        }
    }

    /** Multiplies the recorded samples by a factor, up to a maximum mean. No mean decreases. */
    void stretch(double factor, long maxNanos) {
        for (int member = 0; member < size.length; member++) {
            double mean = meanNanos(member);
            fill(member, size[member], Math.round(Math.max(mean, Math.min((double) maxNanos, mean * factor))));
        }
    }

    /** Sets a window to a number of equal samples. */
    private void fill(int member, int gaps, long gapNanos) {
        size[member] = gaps;
        newest[member] = gaps % half;
        newestNanos[member] = newest[member] * gapNanos;
        middleNanos[member] = gaps >= half ? half * gapNanos : 0;
        oldestNanos[member] = gaps >= 2 * half ? half * gapNanos : 0;
    }

    /** Returns the number of samples, which is at most the capacity. */
    int size(int member) {
        return size[member];
    }

    /** Returns the sum of the samples, or 0 if there are none. */
    double sumNanos(int member) {
        double oldestShare = (capacity - half - newest[member]) * perHalf;
        return newestNanos[member] + middleNanos[member] + oldestShare * oldestNanos[member];
    }

    /** Returns the mean of the samples, or 0 if there are none. */
    double meanNanos(int member) {
        return size[member] == 0 ? 0 : sumNanos(member) / size[member];
    }
}
