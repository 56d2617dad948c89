/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

/**
 * How long an operation may wait beyond {@link RaftGroupClient#TIMEOUT_NANOS}, within {@code operation-timeout}.
 *
 * <p>A write in the session that holds a lock precedes the next grant of that lock, or has no effect. In a later session, it could
 * replace the next holder's value. So whatever may be the work of a holder gets no extra time once the lease has ended. That includes
 * reads, because a write may follow them.
 */
public enum WaitLimit {
    /** No longer. */
    BRIEF,
    /** Until the lease or the session ends. The limit then becomes {@link #BRIEF} for good. */
    LEASE,
    /** Also across the end of a session. */
    FULL
}
