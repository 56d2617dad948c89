/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.Collections;
import java.util.Iterator;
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
    private final SharedResponseChunks body;
    private final LongSupplier nanoTime;
    private final PerResponseWriteThrottle throttle;
    private final long startNanos;
    private Iterator<Buffer> remaining;
    private long progressNanos;
    private boolean finished;

    /**
     * Creates a writer that has not started yet.
     *
     * @param request the request, whose response headers are already set
     * @param body the body to write
     * @param scheduler resumes writing after a pause; see {@link PerResponseWriteThrottle}
     */
    ChunkedBodyWriter(
            HttpServerRequest request, SharedResponseChunks body, LongSupplier nanoTime, Consumer<Runnable> scheduler) {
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

    /** Returns whether all chunks were written or the client has disconnected. */
    boolean isFinished() {
        return finished || response.closed();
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
        if (isFinished()) {
            return;
        }
        while (remaining.hasNext() && throttle.isWritable()) {
            throttle.write(remaining.next());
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
        if (!isFinished()) {
            finish();
            Future<Void> unused = request.connection().close();
        }
    }

    private void finish() {
        finished = true;
        remaining = Collections.emptyIterator();
    }
}
