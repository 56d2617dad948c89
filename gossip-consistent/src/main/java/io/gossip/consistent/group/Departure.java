/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A member's wait to be let go. Who went before its successor has learned the state could take the majority along. Confined. */
final class Departure {
    static final long MOST_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Longer than an election: a group that is silent for so long will not let anybody go. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    final CompletableFuture<Void> done = new CompletableFuture<>();
    private final long beginNanos;

    Departure(long beginNanos) {
        this.beginNanos = beginNanos;
    }

    /** {@return whether waiting is of no more use} */
    boolean isOverdue(long nowNanos, Calls calls) {
        return nowNanos - beginNanos > MOST_NANOS || calls.isSilentFor(SILENCE_NANOS);
    }
}
