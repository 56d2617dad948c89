/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import java.util.concurrent.CompletableFuture;

/** A lock that this member holds. */
public interface HeldLock {
    /** {@return the fencing token: above 0, and greater than that of every earlier holder of this lock} */
    long token();

    /** Releases the lock. Further calls have no effect. */
    void release();

    /**
     * {@return a future that completes when the lease expires or the session ends} On a running member, that precedes
     * the next grant.
     */
    CompletableFuture<Void> lost();
}
