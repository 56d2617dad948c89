/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

/** Estimates a peer's round-trip time, and derives the retry timeout from it (RFC 9002, sections 5.3 and 6.2.1). */
final class RoundTripEstimator {
    /** Covers the granularity of timers and ordinary scheduling delays. */
    private static final long MIN_MARGIN_NANOS = 2_000_000;

    /** The first delta takes much longer to build and to send than the digest by which the handshake was timed. */
    private static final long MIN_INITIAL_TIMEOUT_NANOS = 50_000_000;

    private final long initialTimeoutNanos;
    private boolean isMeasured;
    private long smoothedNanos;
    private long variationNanos;

    RoundTripEstimator(long handshakeNanos) {
        this.initialTimeoutNanos = Math.max(MIN_INITIAL_TIMEOUT_NANOS, 3 * handshakeNanos);
    }

    void add(long sampleNanos) {
        if (isMeasured) {
            variationNanos = (3 * variationNanos + Math.abs(smoothedNanos - sampleNanos)) / 4;
            smoothedNanos = (7 * smoothedNanos + sampleNanos) / 8;
        } else {
            isMeasured = true;
            smoothedNanos = sampleNanos;
            variationNanos = sampleNanos / 2;
        }
    }

    long timeoutNanos() {
        return isMeasured ? smoothedNanos + Math.max(MIN_MARGIN_NANOS, 4 * variationNanos) : initialTimeoutNanos;
    }
}
