/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.consistent.internal.client.RaftGroupClient;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The progress of the local member's graceful leave. The member waits for the group to release it, because a voter that
 * stopped before its replacement had the state could cost the group its quorum.
 */
final class LocalGracefulLeaveProgress {
    /** Below the 30 s that Kubernetes and Docker Swarm grant a process that stops. */
    static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(25);

    /** The handlers of {@code lost()} run on other threads, and get this long before the next holder is granted the lock. */
    private static final long LOST_HANDLER_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

    /** Longer than an election. A group that does not respond for this long is not going to release the member. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    final CompletableFuture<Void> done = new CompletableFuture<>();
    private final long beginNanos;
    private final boolean awaitsLostHandlers;
    private long closedSession;

    LocalGracefulLeaveProgress(long beginNanos, boolean awaitsLostHandlers) {
        this.beginNanos = beginNanos;
        this.awaitsLostHandlers = awaitsLostHandlers;
    }

    /** {@return whether a session is to be closed now} This is true once per session. */
    boolean startsClosing(long session, long nowNanos) {
        if (session == 0
                || session == closedSession
                || (awaitsLostHandlers && nowNanos - beginNanos < LOST_HANDLER_NANOS)) {
            return false;
        }
        closedSession = session;
        return true;
    }

    /** {@return whether it is pointless to wait any longer} */
    boolean isOverdue(long nowNanos, RaftGroupClient client) {
        return nowNanos - beginNanos > MAX_NANOS || client.isSilentFor(SILENCE_NANOS);
    }
}
