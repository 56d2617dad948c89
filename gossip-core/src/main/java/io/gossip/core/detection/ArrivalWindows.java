/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.detection;

import io.gossip.core.internal.slots.SlotArrays;
import java.util.Arrays;

/**
 * For each member, how long the last gaps between its signs of life were together.
 *
 * <p>Phi needs only their mean, so no gap is kept. A window is the sums of three halves: the newest, which fills, the
 * one before, which is full, and of the oldest the share that has not left yet. The sum is exact until the first gap
 * leaves. From then on only the oldest half is uncertain, and the mean is off by at most an eighth of what lies between
 * the shortest and the longest gap. A mean that decays would need even less, and never forget wholly.
 *
 * <p>All that a gap touches stands in columns by slot: with hundreds of members, recording one is mostly a matter of
 * waiting for memory.
 *
 * <p><b>Threads:</b> confined to one thread.
 */
final class ArrivalWindows {
    private int capacity;
    private int half;
    private double perHalf;

    // by slot
    private int[] size = {};
    private int[] newest = {}; // gaps in the newest half, fewer than it takes
    private long[] newestNanos = {};
    private long[] middleNanos = {};
    private long[] oldestNanos = {};

    ArrivalWindows(int capacity) {
        setCapacity(capacity);
    }

    private void setCapacity(int gaps) {
        capacity = gaps;
        half = (gaps + 1) / 2;
        perHalf = 1.0 / half;
    }

    /** Begins the window of a member, or begins it anew. Nothing else may be asked of a slot before. */
    void clear(int member) {
        if (member >= size.length) {
            int slots = SlotArrays.roomFor(member);
            size = Arrays.copyOf(size, slots);
            newest = Arrays.copyOf(newest, slots);
            newestNanos = Arrays.copyOf(newestNanos, slots);
            middleNanos = Arrays.copyOf(middleNanos, slots);
            oldestNanos = Arrays.copyOf(oldestNanos, slots);
        }
        fill(member, 0, 0);
    }

    /** Records a gap of 0 to 30 min; the oldest one leaves when the window is full. */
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

    /** Holds so many gaps of each member from now on. Of those recorded as many as fit are kept, with their mean. */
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

    /** Makes the recorded gaps longer, up to a mean length; none gets shorter. */
    void stretch(double factor, long mostNanos) {
        for (int member = 0; member < size.length; member++) {
            double mean = meanNanos(member);
            fill(member, size[member], Math.round(Math.max(mean, Math.min((double) mostNanos, mean * factor))));
        }
    }

    /** As if so many gaps of one length had been recorded. */
    private void fill(int member, int gaps, long gapNanos) {
        size[member] = gaps;
        newest[member] = gaps % half;
        newestNanos[member] = newest[member] * gapNanos;
        middleNanos[member] = gaps >= half ? half * gapNanos : 0;
        oldestNanos[member] = gaps >= 2 * half ? half * gapNanos : 0;
    }

    /** How many gaps are recorded, at most the capacity. */
    int size(int member) {
        return size[member];
    }

    /** The gaps together; 0 if there are none. */
    double sumNanos(int member) {
        double oldestShare = (capacity - half - newest[member]) * perHalf;
        return newestNanos[member] + middleNanos[member] + oldestShare * oldestNanos[member];
    }

    /** Their mean; 0 if there are none. */
    double meanNanos(int member) {
        return size[member] == 0 ? 0 : sumNanos(member) / size[member];
    }
}
