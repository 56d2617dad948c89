/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

/**
 * Searches for the datagram size that reaches one peer, in steps that double from one packet.
 *
 * <p>The idea is that of RFC 8899, with two differences. Real data serves as the probes, because the protocol has no padding. And the
 * search starts at the top, because IP fragmentation works on most networks, where nothing should get slower. Random loss makes the
 * size move around the step at which most datagrams arrive. A hard limit makes the same step fail again and again, so that step is
 * tried more and more rarely.
 */
final class PathMtuSearch {
    /** The UDP payload of the smallest IPv6 packet, 1,232 bytes, minus the overhead of encryption. */
    static final int PACKET_BYTES = 1_184;

    private static final int BLACK_HOLE_LOSSES = 3;

    /**
     * The threshold for peers that wait for the next round after each response. They gain from a smaller size only if
     * nothing else arrives.
     */
    private static final int BLACK_HOLE_LOSSES_WITHOUT_RETRIES = 8;

    private static final int DELIVERIES_PER_STEP = 2;
    private static final int MAX_DOUBLINGS = 7;
    private static final int NO_STEP = Integer.MAX_VALUE;

    private final int topStep;
    private int step;
    private int deliveries;

    /** The step that failed last, until it has worked again. */
    private int failedStep = NO_STEP;

    private int failures;

    /** Counts only datagrams of more than one packet. */
    private int lossesInARow;

    PathMtuSearch(int maxBytes) {
        this.topStep = stepOf(maxBytes);
        this.step = topStep;
    }

    /** Creates a copy, to which the search can return if a loss turns out to have been a delay. */
    PathMtuSearch(PathMtuSearch other) {
        this.topStep = other.topStep;
        this.step = other.step;
        this.deliveries = other.deliveries;
        this.failedStep = other.failedStep;
        this.failures = other.failures;
        this.lossesInARow = other.lossesInARow;
    }

    /** Returns the current size. At the top step, it may exceed the configured maximum. */
    int limitBytes() {
        return PACKET_BYTES << step;
    }

    /** Records that a datagram arrived. {@code wasFull} is true if a higher limit would have made it longer. */
    void delivered(int bytes, boolean wasFull) {
        if (bytes > PACKET_BYTES) {
            lossesInARow = 0;
        }
        if (!wasFull) {
            return;
        }
        if (step >= failedStep) {
            failedStep = NO_STEP;
            failures = 0;
        }
        int needed = step + 1 >= failedStep ? DELIVERIES_PER_STEP << failures : DELIVERIES_PER_STEP;
        if (step < topStep && ++deliveries >= needed) {
            step++;
            deliveries = 0;
        }
    }

    /** Records that a datagram was lost. The loss of a single packet says nothing about size. */
    void lost(int bytes, boolean wasFull, boolean peerRetries) {
        if (bytes <= PACKET_BYTES) {
            return;
        }
        lossesInARow = Math.min(BLACK_HOLE_LOSSES_WITHOUT_RETRIES, lossesInARow + 1);
        if (!peerRetries && lossesInARow < BLACK_HOLE_LOSSES_WITHOUT_RETRIES) {
            return;
        }
        // A full datagram may have been compressed to less than its step, but it is that step which produces it.
        failedStep = Math.max(1, wasFull ? step : Math.min(step, stepOf(bytes)));
        failures = Math.min(MAX_DOUBLINGS, failures + 1);
        step = lossesInARow >= BLACK_HOLE_LOSSES ? 0 : failedStep - 1;
        deliveries = 0;
    }

    private static int stepOf(int bytes) {
        int step = 0;
        while (PACKET_BYTES << step < bytes) {
            step++;
        }
        return step;
    }
}
