/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Future;
import java.util.function.Supplier;

/** Undoes the first of two configuration changes if the second one fails. */
public final class ReconfigurationRollback {
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(ReconfigurationRollback.class);

    private ReconfigurationRollback() {}

    /**
     * Runs the rollback if the second change fails. A failed rollback is logged as an error, and is added to the
     * failure as a suppressed exception.
     *
     * @param undo reverts the first change
     * @param component the subject of the first change in the log, such as {@code the web interface}
     * @return the result of the second change
     */
    public static <T> Future<T> onFailure(Future<T> second, Supplier<Future<?>> undo, String component) {
        return second.recover(failure -> undo.get().transform(undone -> {
            if (undone.failed()) {
                failure.addSuppressed(undone.cause());
                LOGGER.log(
                        System.Logger.Level.ERROR,
                        "Could not roll back the options of " + component
                                + " after a failed reconfiguration; restart the member to get a consistent configuration",
                        undone.cause());
            }
            return Future.failedFuture(failure);
        }));
    }
}
