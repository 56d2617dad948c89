/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.vertx;

import io.gossip.transport.internal.timer.TimerHandle;
import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.VertxInternal;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Follows the close of an HTTP client from its beginning, and makes sure that it ends.
 *
 * <p>If a request has timed out while its TCP connection is still being opened, the pool of Vert.x fails it a second time at the close. That throws,
 * so the close never completes, and neither does the undeployment or the close of Vert.x that waits for it. All connections are closed by
 * then, so only the future has to be completed.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class ClientClose {
    /** Longer than the 3 s for which Netty tries to end a TLS session. */
    private static final long LIMIT_MILLIS = 4_000;

    private final LastingContext timers;
    private final Future<Void> closed;
    private final boolean isShared;
    private final Runnable onClose;

    /** Must be called on the context that has created the client. A shared client may stay open for its other users. */
    ClientClose(LastingContext timers, Future<Void> closed, boolean isShared, Runnable onClose) {
        this.timers = timers;
        this.closed = closed;
        this.isShared = isShared;
        this.onClose = onClose;
        closed.onComplete(done -> onClose.run());
        if (!isShared) {
            VertxInternal internal = (VertxInternal) timers.context().owner();
            CloseFuture owner = internal.getContext() == null
                    ? internal.closeFuture()
                    : internal.getContext().closeFuture();
            Closeable hook = done -> {
                begin(Duration.ZERO);
                done.succeed();
            };
            owner.add(hook);
            closed.onComplete(done -> owner.remove(hook));
        }
    }

    /** Takes note of a close that gives requests some time to finish. */
    void begin(Duration grace) {
        onClose.run();
        if (!isShared && !closed.isComplete() && closed instanceof Promise<?> promise) {
            long graceMillis = Math.clamp(TimeUnit.MILLISECONDS.convert(grace), 0, Long.MAX_VALUE / 2);
            TimerHandle timer = timers.setTimer(graceMillis + LIMIT_MILLIS, promise::tryComplete);
            closed.onComplete(done -> timer.cancel());
        }
    }
}
