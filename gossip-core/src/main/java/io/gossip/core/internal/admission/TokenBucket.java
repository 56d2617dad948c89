/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.admission;

/**
 * A token bucket rate limiter. The engine uses it for the bytes of large responses to unverified senders, which
 * prevents traffic amplification, and for the rate at which unverified members replace each other.
 *
 * <p>The bucket holds the tokens of one second, and starts full. Taking more than is available leaves a debt, which is
 * repaid before any token is available again.
 *
 * <p><b>Threads:</b> confined to one thread.
 */
public final class TokenBucket {
    private static final double NANOS_PER_SECOND = 1e9;

    private double perSecond;
    private double tokens;
    private boolean started;
    private long filledNanos;

    /**
     * Creates a full bucket.
     *
     * @param perSecond the tokens per second, or 0 for no limit
     * @throws IllegalArgumentException if the rate is negative
     */
    public TokenBucket(long perSecond) {
        if (perSecond < 0) {
            throw new IllegalArgumentException(
                    "the perSecond argument of a TokenBucket must be positive, or 0 for no limit, was " + perSecond);
        }
        this.perSecond = perSecond;
        this.tokens = perSecond;
    }

    /**
     * Changes the rate. A debt remains, and tokens beyond the new capacity are discarded.
     *
     * @param newPerSecond the tokens per second, or 0 for no limit; must not be negative
     */
    public void limit(long newPerSecond) {
        tokens = perSecond == 0 ? (double) newPerSecond : Math.min(tokens, (double) newPerSecond);
        perSecond = newPerSecond;
    }

    /** {@return the available tokens, at least 0, or {@link Long#MAX_VALUE} if there is no limit} */
    public long available(long nowNanos) {
        if (perSecond == 0) {
            return Long.MAX_VALUE;
        }
        fill(nowNanos);
        return Math.max(0, (long) tokens);
    }

    /**
     * Takes tokens from the bucket.
     *
     * @param amount the number of tokens, at least 0
     */
    public void take(long amount, long nowNanos) {
        if (perSecond != 0) {
            fill(nowNanos);
            tokens -= amount;
        }
    }

    private void fill(long nowNanos) {
        if (!started) {
            started = true;
            filledNanos = nowNanos;
        }
        long elapsedNanos = nowNanos - filledNanos;
        if (elapsedNanos > 0) {
            tokens = Math.min(perSecond, tokens + perSecond * ((double) elapsedNanos / NANOS_PER_SECOND));
            filledNanos = nowNanos;
        }
    }
}
