/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Writes one response body chunk by chunk, with backpressure. It refers to the shared document and never copies it.
 *
 * <p><b>Threads:</b> confined to one context.
 */
final class ChunkedBodyWriter {
    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private final Consumer<ChunkedBodyWriter> onFinished;
    private final LongSupplier nanoTime;
    private final PerResponseWriteThrottle throttle;
    private final long startNanos;
    private SharedResponseChunks body;
    private long writtenBytes;
    private Iterator<Buffer> remaining;
    private long progressNanos;
    private boolean finished;

    /**
     * Creates a writer that has not started yet.
     *
     * @param request the request, whose response headers are already set
     * @param body the body to write
     * @param scheduler resumes writing after a pause; see {@link PerResponseWriteThrottle}
     * @param onFinished called once, just before the body is released
     */
    ChunkedBodyWriter(
            HttpServerRequest request,
            SharedResponseChunks body,
            LongSupplier nanoTime,
            Consumer<Runnable> scheduler,
            Consumer<ChunkedBodyWriter> onFinished) {
        this.onFinished = onFinished;
        this.request = request;
        this.response = request.response();
        this.body = body;
        this.nanoTime = nanoTime;
        throttle = new PerResponseWriteThrottle(scheduler, response, this::write);
        startNanos = nanoTime.getAsLong();
        progressNanos = startNanos;
        remaining = body.buffers().iterator();
    }

    SharedResponseChunks body() {
        return body;
    }

    /** Releases the body if the client has disconnected. */
    void finishIfClosed() {
        if (response.closed()) {
            finish();
        }
    }

    long remainingBytes() {
        return body.length() - writtenBytes;
    }

    /** Estimates the time that the rest takes at the average speed so far. */
    double remainingNanos(long now) {
        return (double) (now - startNanos) * remainingBytes() / Math.max(1, writtenBytes);
    }

    long startNanos() {
        return startNanos;
    }

    /** Returns the time at which the last chunk was written. */
    long progressNanos() {
        return progressNanos;
    }

    /** Writes chunks until the queue is full. */
    void write() {
        finishIfClosed();
        if (finished) {
            return;
        }
        while (remaining.hasNext() && throttle.isWritable()) {
            Buffer chunk = remaining.next();
            writtenBytes += chunk.length();
            throttle.write(chunk);
            progressNanos = nanoTime.getAsLong();
        }
        if (!remaining.hasNext()) {
            finish();
            response.end();
        }
    }

    /**
     * Releases the body immediately and closes the connection. The close takes effect when the client has read the
     * queued bytes, or at the idle timeout.
     */
    void abort() {
        if (!finished) {
            finish();
            var _ = request.connection().close();
        }
    }

    private void finish() {
        if (!finished) {
            finished = true;
            onFinished.accept(this);
            // The pending writes of a stalled connection still refer to this writer.
            body = new SharedResponseChunks(List.of());
            remaining = Collections.emptyIterator();
        }
    }
}
