/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import io.gossip.consistent.internal.group.RaftMemberSettings;
import java.util.concurrent.TimeUnit;

/**
 * A member's own view of how long its locks are safe. Not thread-safe.
 *
 * <p>The leader counts a lease from when it received a request, or from its election (see {@code SessionExpiryTracker}). The
 * holder counts from when it sent the request, which is earlier, and stops a tenth of the lease early. That margin
 * covers timer delays, clock drift and the application's handler.
 *
 * <p><b>Source:</b> Burrows, <i>The Chubby lock service for loosely-coupled distributed systems</i>, 2006, §2.8.
 */
public final class ClientSessionLease {

    private final long configuredMillis;
    private long effectiveMillis;
    private long renewedNanos;
    private long endNanos;

    /** Creates an expired lease. {@code leaseMillis} is its length at the leader. */
    public ClientSessionLease(long leaseMillis, long nowNanos) {
        this.configuredMillis = leaseMillis;
        this.effectiveMillis = leaseMillis;
        this.renewedNanos = nowNanos;
        this.endNanos = nowNanos;
    }

    /** {@return the lease to ask the leader for} */
    long millis() {
        return configuredMillis;
    }

    /** Limits the lease to {@link RaftMemberSettings#LEGACY_LEASE_MILLIS} while a member that runs 0.2.0 could become the leader. */
    public void setLimited(boolean isLimited) {
        effectiveMillis =
                isLimited ? Math.min(configuredMillis, RaftMemberSettings.LEGACY_LEASE_MILLIS) : configuredMillis;
        if (renewedNanos + validNanos() - endNanos < 0) {
            endNanos = renewedNanos + validNanos();
        }
    }

    /** Extends the lease, because the leader confirmed the session in response to a request sent at {@code sentNanos}. */
    void renew(long sentNanos) {
        if (sentNanos - renewedNanos >= 0) {
            renewedNanos = sentNanos;
            endNanos = sentNanos + validNanos();
        }
    }

    private long validNanos() {
        return TimeUnit.MILLISECONDS.toNanos(effectiveMillis - marginMillis());
    }

    /** {@return the length of the lease that the leader can be relied on to apply} */
    public long effectiveMillis() {
        return effectiveMillis;
    }

    public long remainingMillis(long nowNanos) {
        return TimeUnit.NANOSECONDS.toMillis(endNanos - nowNanos);
    }

    public boolean isExpired(long nowNanos) {
        return nowNanos - endNanos >= 0;
    }

    /** {@return whether more than half of the lease is left, so that a lock is worth handing to the application} */
    public boolean isFresh(long nowNanos) {
        return endNanos - nowNanos > validNanos() / 2;
    }

    /** {@return how much earlier the lease ends here than at the leader} */
    public long marginMillis() {
        return effectiveMillis / 10;
    }
}
