/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.transport.internal.logging.Loggers;
import io.vertx.core.Future;
import java.util.function.Supplier;

/** Takes changes back when one that belongs to them fails. */
public final class Rollback {
    private static final System.Logger LOGGER = Loggers.of(Rollback.class);

    private Rollback() {}

    /**
     * The later of two changes that are to be made both or not at all.
     *
     * @param undo takes the earlier one back; called only if the later one fails
     * @param whose who changed earlier, as people call it: {@code the web interface}
     * @return what the later change came to. If it fails and the earlier one cannot be taken back, the log has that as an error,
     *     and the failure has why among what it suppressed
     */
    public static <T> Future<T> onFailure(Future<T> later, Supplier<Future<?>> undo, String whose) {
        return later.recover(failure -> undo.get().transform(undone -> {
            if (undone.failed()) {
                failure.addSuppressed(undone.cause());
                LOGGER.log(
                        System.Logger.Level.ERROR, whose + " could not go back to the options it had", undone.cause());
            }
            return Future.failedFuture(failure);
        }));
    }
}
