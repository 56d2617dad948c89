/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.gossip.web.internal.routing.CallerContext;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Applies backpressure to one response by counting queued bytes. The write queue of Vert.x counts sixteen messages
 * instead, regardless of their size.
 *
 * <p>A fast client can accept megabytes at once, and hundreds of clients may do so together. The queue therefore pauses
 * regularly for a millisecond, so that the event loop can serve other requests, such as health checks.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class PerResponseWriteThrottle {
    /** The maximum number of queued bytes per response. The last chunk may exceed it. */
    static final int MAX_QUEUED_BYTES = 4 * ChunkedBodyBuilder.CHUNK_BYTES;

    private static final int BYTES_BETWEEN_PAUSES = 256 * 1024;

    private final Consumer<Runnable> scheduler;
    private final HttpServerResponse response;
    private final Runnable drainHandler;
    private final Executor own = CallerContext.executor();
    private long queuedBytes;
    private long bytesSincePause;
    private boolean blocked;

    /** Creates a throttle. {@code drainHandler} runs once each time the response becomes writable again. */
    public PerResponseWriteThrottle(Vertx vertx, HttpServerResponse response, Runnable drainHandler) {
        this(next -> vertx.setTimer(1, timer -> next.run()), response, drainHandler);
    }

    /** Creates a throttle whose {@code scheduler} runs a task on this context after other pending work. */
    PerResponseWriteThrottle(Consumer<Runnable> scheduler, HttpServerResponse response, Runnable drainHandler) {
        this.scheduler = scheduler;
        this.response = response;
        this.drainHandler = drainHandler;
    }

    /** Returns whether more can be written now. If not, the drain handler is called later. */
    public boolean isWritable() {
        blocked = queuedBytes >= MAX_QUEUED_BYTES || bytesSincePause >= BYTES_BETWEEN_PAUSES;
        return !blocked;
    }

    /** Writes bytes. The caller must check {@link #isWritable()} first. */
    public void write(Buffer bytes) {
        int length = bytes.length();
        queuedBytes += length;
        bytesSincePause += length;
        if (bytesSincePause >= BYTES_BETWEEN_PAUSES) {
            scheduler.accept(() -> {
                bytesSincePause = 0;
                resume();
            });
        }
        response.write(bytes)
                .onComplete(written -> own.execute(() -> {
                    queuedBytes -= length;
                    resume();
                }));
    }

    private void resume() {
        if (blocked && isWritable()) {
            drainHandler.run();
        }
    }
}
