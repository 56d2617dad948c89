/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import java.util.concurrent.CompletableFuture;

/** A lock that this member holds. */
public interface HeldLock {
    /** {@return a number above 0 that is greater than that of every earlier holder of this lock} */
    long token();

    /** Gives it up; does nothing the second time. */
    void release();

    /** {@return completes when the lease has expired or the session has ended; at a running member, before the next grant} */
    CompletableFuture<Void> lost();
}
