/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

/** When a call times out: after its own timeout, and if its {@link WaitLimit} allows, not before {@code operation-timeout}. Not thread-safe. */
final class Deadline {
    private final long timeoutNanos;
    private WaitLimit limit;
    private long startNanos;

    /** The start of {@code operation-timeout}, which includes the time in the queue. */
    private long queuedNanos;

    Deadline(long timeoutNanos, WaitLimit limit, long nowNanos) {
        this.timeoutNanos = timeoutNanos;
        this.limit = limit;
        this.startNanos = nowNanos;
        this.queuedNanos = nowNanos;
    }

    WaitLimit limit() {
        return limit;
    }

    long startNanos() {
        return startNanos;
    }

    boolean isFinite() {
        return timeoutNanos != RaftGroupClient.NO_TIMEOUT;
    }

    /** {@return whether the call's own timeout has passed} */
    boolean isOverdue(long nowNanos) {
        return isFinite() && nowNanos - startNanos >= timeoutNanos;
    }

    /** {@return whether the call must fail, if {@code operation-timeout} allows this long} */
    boolean hasExpired(long nowNanos, long allowedNanos) {
        return isOverdue(nowNanos) && (limit == WaitLimit.BRIEF || nowNanos - queuedNanos >= allowedNanos);
    }

    void becomeBrief() {
        limit = WaitLimit.BRIEF;
    }

    /** Starts the call's own timeout again. */
    void extend(long nowNanos) {
        startNanos = nowNanos;
    }

    /** Starts both timeouts again. */
    void restart(long nowNanos) {
        startNanos = nowNanos;
        queuedNanos = nowNanos;
    }
}
