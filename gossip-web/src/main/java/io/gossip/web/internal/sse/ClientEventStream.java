/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.sse;

import io.gossip.web.internal.rendering.PerResponseWriteThrottle;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.Collections;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One client's event stream: a position in the shared log and the rest of the event being written. A slow client
 * therefore retains at most one event beyond the log. The stream ends when the log has evicted the next event that it
 * needs.
 *
 * <p><b>Threads:</b> confined to one context.
 */
final class ClientEventStream {
    private static final Buffer KEEP_ALIVE = Buffer.buffer(":\n\n");
    static final String TOO_SLOW =
            "the client is too slow: its next event is no longer buffered; reconnect, and read faster or raise event-log-bytes";
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final HttpServerResponse response;
    private final LongSupplier nanoTime;
    private final PerResponseWriteThrottle throttle;
    private final SharedEventRingBuffer log;
    private final LongConsumer requestFrames;
    private final Consumer<ClientEventStream> onEnd;
    private Iterator<Buffer> remaining = Collections.emptyIterator();
    private long next; // the sequence number of the next event to write
    private @Nullable String resetReason;
    private long writtenNanos;
    private boolean ended;

    /**
     * Creates a stream that continues after a sequence number.
     *
     * @param vertx provides the timers
     * @param nanoTime the clock
     * @param response the response, whose headers are already set
     * @param log the source of the events
     * @param after the sequence number of the last event that the client has
     * @param requestFrames requests the encoding of events, starting at a sequence number
     * @param onEnd called when the server ends the stream
     */
    ClientEventStream(
            Vertx vertx,
            LongSupplier nanoTime,
            HttpServerResponse response,
            SharedEventRingBuffer log,
            long after,
            LongConsumer requestFrames,
            Consumer<ClientEventStream> onEnd) {
        this.nanoTime = nanoTime;
        this.response = response;
        throttle = new PerResponseWriteThrottle(vertx, response, this::write);
        this.log = log;
        this.next = after + 1;
        this.requestFrames = requestFrames;
        this.onEnd = onEnd;
    }

    /** Notifies the client that events may be missing, and continues after the latest event. */
    void reset(String reason) {
        resetReason = reason;
        next = log.lastSequence() + 1;
    }

    /** Ends the stream. A final event gives the reason, unless another event is only partly written. */
    void end(String reason) {
        boolean atEventBoundary = !remaining.hasNext();
        ended = true;
        if (atEventBoundary) {
            SseEventEncoder.end(reason).buffers().forEach(response::write);
        }
        response.end();
        onEnd.accept(this);
    }

    /** Writes the available events until the queue is full. */
    void write() {
        while (!ended && throttle.isWritable() && (remaining.hasNext() || hasNext())) {
            send(remaining.next());
        }
    }

    /** Writes a comment to keep the connection alive. */
    void sendKeepAlive() {
        if (!ended && !remaining.hasNext() && throttle.isWritable()) {
            send(KEEP_ALIVE);
        }
    }

    private void send(Buffer bytes) {
        writtenNanos = nanoTime.getAsLong();
        throttle.write(bytes);
    }

    /** Returns whether the queue is full, and the client has not made room for some seconds. */
    boolean isStalled() {
        return !throttle.isWritable() && nanoTime.getAsLong() - writtenNanos >= STALL_NANOS;
    }

    /** Releases the stream after the client has disconnected. */
    void release() {
        ended = true;
        remaining = Collections.emptyIterator();
    }

    /** Advances to the next event, and returns whether there is one. */
    private boolean hasNext() {
        if (resetReason == null && !log.holdsAllAfter(next - 1)) {
            end(TOO_SLOW);
            return false;
        }
        if (resetReason != null) {
            remaining = SseEventEncoder.reset(log.generation(), next - 1, resetReason)
                    .buffers()
                    .iterator();
            resetReason = null;
            return true;
        }
        return startEvent();
    }

    private boolean startEvent() {
        SharedEventRingBuffer.Entry entry = log.at(next);
        if (entry == null) {
            return false; // the stream is up to date
        }
        SharedEventRingBuffer.Batch batch = log.batchFrom(entry);
        if (batch == null) {
            requestFrames.accept(next);
            return false;
        }
        remaining = batch.buffers().iterator();
        next += batch.events();
        return true;
    }
}
