/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import java.util.concurrent.CompletableFuture;

/** A lock that this member holds. Confined to the member's thread, except for {@link #token}, {@link #lost} and {@link #whenLost}. */
public interface HeldLock {
    /** {@return the fencing token: above 0, and greater than that of every earlier holder of this lock} */
    long token();

    /** Releases the lock. Further calls have no effect. */
    void release();

    /**
     * Releases the lock of a holder that this member has stopped. A singleton is stopped before its lease ends, so without contact to
     * the group, this counts as a loss for the {@link WaitLimit}.
     */
    void surrender();

    /** Surrenders the lock of a holder that may still run. Until {@link #release}, this counts as a loss for the {@link WaitLimit}. */
    void abandon();

    /**
     * {@return a future that completes when the lease expires or the session ends} On a running member, that precedes
     * the next grant.
     */
    CompletableFuture<Void> lost();

    /** Runs an action when the lock is lost. Unlike {@link #lost}, it does not make a graceful leave wait for the holder. */
    void whenLost(Runnable action);

    /** Reports the lock as lost, and releases it when the holder has had the lease's margin to stop using it. */
    void expire();
}
