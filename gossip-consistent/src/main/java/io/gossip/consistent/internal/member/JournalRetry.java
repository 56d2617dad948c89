/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.consistent.internal.group.RaftFailureMessages;
import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import io.gossip.consistent.internal.storage.Journal;
import io.gossip.consistent.internal.storage.LostLogException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Reopens a journal that has failed, with exponential backoff. Not thread-safe. */
final class JournalRetry {
    private static final long FIRST_MILLIS = 1_000;
    private static final long MAX_MILLIS = 16_000;

    /** A disk that fails again sooner keeps its backoff, because each attempt may rewrite the whole log. */
    private static final long STABLE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final RaftMemberEnvironment environment;
    private final GroupStorage storage;
    private final BooleanSupplier hasLeft;
    private final Consumer<Journal.Opened> onReopened;
    private long delayMillis = FIRST_MILLIS;
    private long reopenedNanos;

    JournalRetry(
            RaftMemberEnvironment environment,
            GroupStorage storage,
            BooleanSupplier hasLeft,
            Consumer<Journal.Opened> onReopened) {
        this.environment = environment;
        this.storage = storage;
        this.hasLeft = hasLeft;
        this.onReopened = onReopened;
    }

    /** Tries until the journal is open or the member leaves. Must be called once for each failure. */
    void start() {
        if (environment.nanoTime() - reopenedNanos > STABLE_NANOS) {
            delayMillis = FIRST_MILLIS;
        }
        schedule();
    }

    private void schedule() {
        environment.setTimer(delayMillis, this::attempt);
        delayMillis = Math.min(2 * delayMillis, MAX_MILLIS);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the last stage handles the failure
    private void attempt() {
        if (hasLeft.getAsBoolean()) {
            return;
        }
        storage.reopen()
                .handle((opened, failure) -> {
                    if (hasLeft.getAsBoolean()) {
                        return null; // the owner of the journal closes it
                    } else if (failure == null) {
                        reopenedNanos = environment.nanoTime();
                        onReopened.accept(opened);
                    } else {
                        if (failure.getCause() instanceof LostLogException lost) {
                            storage.explainFailure(RaftFailureMessages.logLost(String.valueOf(lost.getMessage())));
                        }
                        schedule();
                    }
                    return null;
                })
                .exceptionally(bug -> {
                    environment.failed(bug);
                    return null;
                });
    }
}
