/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.sse;

import io.gossip.web.internal.rendering.ChunkedBody;
import io.gossip.web.internal.rendering.ResponseWriteQueue;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.Collections;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One reader of events: a place in the log, and the rest of the event that is being written. What waits for a slow reader
 * is the log that all share, and at most one event more; once the log has dropped what it should read next, it is cut.
 *
 * <p><b>Threads:</b> confined to one context.
 */
final class EventStream {
    private static final Buffer HEARTBEAT = Buffer.buffer(":\n\n");
    static final String TOO_SLOW = "the reader is too slow, events are no longer there";

    private final HttpServerResponse response;
    private final ResponseWriteQueue queue;
    private final EventLog log;
    private final LongConsumer frameWanted;
    private final Consumer<EventStream> whenEnded;
    private Iterator<Buffer> rest = Collections.emptyIterator();
    private long next; // sequence of the event to be written next
    private @Nullable String resetReason;
    private boolean ended;

    /**
     * A stream that continues behind a sequence.
     *
     * @param vertx has the timers
     * @param response its head was written
     * @param log what to write
     * @param after sequence of the last event that the reader knows
     * @param frameWanted is told from which sequence on bytes are missing
     * @param whenEnded is told when the stream has ended by itself
     */
    EventStream(
            Vertx vertx,
            HttpServerResponse response,
            EventLog log,
            long after,
            LongConsumer frameWanted,
            Consumer<EventStream> whenEnded) {
        this.response = response;
        queue = new ResponseWriteQueue(vertx, response, this::write);
        this.log = log;
        this.next = after + 1;
        this.frameWanted = frameWanted;
        this.whenEnded = whenEnded;
    }

    /** Tells the reader that events may be missing, and goes on behind the latest. */
    void reset(String reason) {
        resetReason = reason;
        next = log.lastSequence() + 1;
    }

    /** Ends the stream with an event that says why, unless the reader is in the middle of another that it will not get whole. */
    void end(String reason) {
        boolean whole = !rest.hasNext();
        ended = true;
        if (whole) {
            EventEncoder.end(reason).buffers().forEach(response::write);
        }
        response.end();
        whenEnded.accept(this);
    }

    /** Writes what there is, as long as the reader has room. */
    void write() {
        while (!ended && queue.hasRoom() && (rest.hasNext() || hasNext())) {
            queue.write(rest.next());
        }
    }

    /** Keeps the connection alive. */
    void beat() {
        if (!ended && !rest.hasNext() && queue.hasRoom()) {
            queue.write(HEARTBEAT);
        }
    }

    /** The reader is gone. */
    void forget() {
        ended = true;
        rest = Collections.emptyIterator();
    }

    /** Whether there is another event; its bytes are the rest then. */
    private boolean hasNext() {
        if (resetReason == null && !log.holdsAllAfter(next - 1)) {
            end(TOO_SLOW);
            return false;
        }
        if (resetReason != null) {
            rest = EventEncoder.reset(log.generation(), next - 1, resetReason)
                    .buffers()
                    .iterator();
            resetReason = null;
            return true;
        }
        return startEvent();
    }

    private boolean startEvent() {
        EventLog.Entry entry = log.at(next);
        if (entry == null) {
            return false; // all is written
        }
        ChunkedBody frame = entry.frame();
        if (frame == null) {
            frameWanted.accept(next);
            return false;
        }
        rest = frame.buffers().iterator();
        next++;
        return true;
    }
}
