/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The first step of a close of Vert.x, in which offered services finish their requests. Vert.x starts all close hooks at once, so a
 * hook that would disturb those requests {@linkplain #await waits} for this step.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class RequestDrain {
    private final VertxInternal vertx;

    /** Kept in a field, because Vert.x holds only weak references to its close hooks. */
    private final Closeable hook = closed -> await().onComplete(done -> closed.succeed());

    private Supplier<Future<Void>> step = Future::succeededFuture;
    private @Nullable Future<Void> drained;

    private RequestDrain(Vertx vertx) {
        this.vertx = (VertxInternal) vertx;
    }

    public static RequestDrain of(Vertx vertx) {
        return PerVertx.get(vertx, RequestDrain.class.getName(), RequestDrain.class, () -> new RequestDrain(vertx));
    }

    /** Sets the step, which must not block. It may never run if the close {@linkplain #hasBegun has begun}. */
    public synchronized void set(Supplier<Future<Void>> value) {
        step = value;
        vertx.closeFuture().add(hook);
    }

    /** {@return whether Vert.x has begun to close} */
    public boolean hasBegun() {
        return vertx.closeFuture().isClosed();
    }

    /** Starts the step unless it runs already. Without a step, the result is complete. Only close hooks call this method. */
    public synchronized Future<Void> await() {
        if (drained == null) {
            drained = step.get();
        }
        return drained;
    }
}
