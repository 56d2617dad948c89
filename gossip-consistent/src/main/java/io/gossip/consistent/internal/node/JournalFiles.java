/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import io.gossip.consistent.internal.storage.Journal;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.persistence.DirectoryStore;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Opens a node's journal with its threads, and closes it before the node unlocks the directory. Confined to the node's context. */
final class JournalFiles {
    /** Reports a disk that hangs. The log is compacted, so at the default state limit, a few MB a second suffice. */
    private static final long OPEN_SECONDS = 120;

    /** All that was acknowledged is durable already, so a disk that hangs need not delay the stop for longer. */
    private static final long CLOSE_SECONDS = 5;

    private JournalFiles() {}

    /** Opens the journal. {@code stopWriting} is run before it is closed. */
    static Future<Journal.Opened> open(DirectoryStore store, Context context, Runnable stopWriting) {
        Journal.Wiring wiring = Journal.Wiring.of(Environment.of(context.owner()), task -> runOn(context, task));
        Future<Journal.Opened> opening = Workers.IO.call(context, () -> Journal.open(store.directory(), wiring));
        Future<Journal> journal = opening.map(Journal.Opened::journal); // the rest holds a copy of the state
        store.beforeUnlock(() -> {
            stopWriting.run();
            return journal.compose(open -> Future.fromCompletionStage(open.close(), context))
                    .timeout(CLOSE_SECONDS, TimeUnit.SECONDS);
        });
        return opening.timeout(OPEN_SECONDS, TimeUnit.SECONDS)
                .recover(failure -> Future.failedFuture(new IOException(
                        "Cannot use consistent-data-dir " + store.directory() + ": "
                                + (failure instanceof TimeoutException
                                        ? "its log was not read within " + OPEN_SECONDS + " s. Check the disk"
                                        : failure.getMessage()),
                        failure)));
    }

    private static void runOn(Context context, Runnable task) {
        try {
            context.runOnContext(now -> task.run());
        } catch (RejectedExecutionException closed) {
            // The node has stopped, so nothing waits for the disk.
        }
    }
}
