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
 * Writes one body chunk by chunk: the next one only when the reader has room for it. What waits is the document shared by
 * all, never a copy.
 *
 * <p><b>Threads:</b> confined to one context.
 */
final class BodyWriter {
    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private final ChunkedBody body;
    private final LongSupplier nanoTime;
    private final ResponseWriteQueue queue;
    private final long startNanos;
    private Iterator<Buffer> rest;
    private long progressNanos;
    private boolean finished;

    /**
     * Nothing written yet.
     *
     * @param request whose response has its headers
     * @param body what to write
     * @param afterBreak see {@link ResponseWriteQueue}
     */
    BodyWriter(HttpServerRequest request, ChunkedBody body, LongSupplier nanoTime, Consumer<Runnable> afterBreak) {
        this.request = request;
        this.response = request.response();
        this.body = body;
        this.nanoTime = nanoTime;
        queue = new ResponseWriteQueue(afterBreak, response, this::write);
        startNanos = nanoTime.getAsLong();
        progressNanos = startNanos;
        rest = body.buffers().iterator();
    }

    ChunkedBody body() {
        return body;
    }

    /** Whether there is nothing more to do: all was handed over, or the reader is gone. */
    boolean isFinished() {
        return finished || response.closed();
    }

    long startNanos() {
        return startNanos;
    }

    /** When the reader had room for a chunk last. */
    long progressNanos() {
        return progressNanos;
    }

    /** Writes as much as the reader has room for. */
    void write() {
        if (isFinished()) {
            return;
        }
        while (rest.hasNext() && queue.hasRoom()) {
            queue.write(rest.next());
            progressNanos = nanoTime.getAsLong();
        }
        if (!rest.hasNext()) {
            finish();
            response.end();
        }
    }

    /**
     * Lets go of the body at once and ends the connection in the middle of it: when the reader has taken the little that is
     * written, or when the connection was idle for too long.
     */
    void cut() {
        if (!isFinished()) {
            finish();
            Future<Void> unused = request.connection().close();
        }
    }

    private void finish() {
        finished = true;
        rest = Collections.emptyIterator();
    }
}
