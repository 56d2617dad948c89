/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.sse;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.internal.picture.PictureInternals;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.web.internal.cluster.LocalNodeViewListener;
import io.gossip.web.internal.rendering.ChunkedBodyBuilder;
import io.gossip.web.internal.rendering.SharedResponseChunks;
import io.gossip.web.internal.routing.CallerContext;
import io.gossip.web.internal.routing.HttpProblemException;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Manages all event streams and their shared log. Each event is encoded once, on a worker thread, and only if a stream
 * needs it.
 *
 * <p>A write to all streams costs far more than encoding an event. So the streams wait while further events are already there to be
 * encoded, until these fill a chunk.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class EventStreamBroadcaster implements LocalNodeViewListener {
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(EventStreamBroadcaster.class);
    private static final int MAX_BATCH_SIZE = 256;
    private static final String STALLED =
            "the client had stopped reading, and another needed its place; reconnect, and keep reading or raise max-event-streams";

    private final Vertx vertx;
    private final LongSupplier nanoTime;
    private int limit;
    private final SharedEventRingBuffer log;
    private final Set<ClientEventStream> streams = new LinkedHashSet<>();
    private final long maxWithheldBytes;
    private long withheldBytes;
    private boolean encoding;
    private boolean closed;
    private Runnable onOpen = () -> {};

    public EventStreamBroadcaster(Vertx vertx, LongSupplier nanoTime, int limit, long maxLogBytes) {
        this.nanoTime = nanoTime;
        this.vertx = vertx;
        this.limit = limit;
        log = new SharedEventRingBuffer(maxLogBytes);
        maxWithheldBytes =
                Math.min(ChunkedBodyBuilder.CHUNK_BYTES, maxLogBytes / 16); // so that the log does not evict them
    }

    /**
     * Makes room for a further stream, or throws a problem with status 503. Stalled streams end only when their places are needed,
     * because a slow reader behind large socket buffers looks the same.
     */
    void makeRoom() {
        if (closed) {
            throw new HttpProblemException(503, "the node is stopping; retry after its restart, or use another member");
        }
        if (streams.size() >= limit) {
            streams.stream().filter(ClientEventStream::isStalled).toList().forEach(stream -> stream.end(STALLED));
        }
        if (streams.size() >= limit) {
            throw new HttpProblemException(
                    503,
                    "the limit of " + limit + " event streams is reached; close unused streams, or raise"
                            + " max-event-streams (maxEventStreams), which is capped at a quarter of ulimit -n");
        }
    }

    /**
     * Opens a stream.
     *
     * @param response the response, with its headers set and nothing written
     * @param lastEventId the id of the last event that the client has, if any
     * @param past the number of past events to replay if there is no such id
     */
    void open(HttpServerResponse response, Optional<EventId> lastEventId, int past) {
        boolean known = lastEventId.isEmpty() || isKnown(lastEventId.get());
        long after = known
                ? lastEventId.map(EventId::sequence).orElseGet(() -> log.sequenceBefore(past))
                : log.lastSequence();
        ClientEventStream stream =
                new ClientEventStream(vertx, nanoTime, response, log, after, this::encodeFrames, streams::remove);
        streams.add(stream);
        onOpen.run();
        CallerContext.onDisconnect(response, () -> remove(stream));
        response.write(SseEventEncoder.preamble(log.generation(), after));
        if (!known) {
            stream.reset("cannot resume from Last-Event-ID: the event is unknown or no longer buffered");
        }
        stream.write();
    }

    /** Sets an action that runs whenever a stream opens. */
    public void onOpen(Runnable action) {
        onOpen = action;
    }

    /** Sets the maximum number of streams. Lowering it does not end existing ones. */
    public void limit(int max) {
        limit = max;
    }

    /** Returns the number of open streams. */
    public int size() {
        return streams.size();
    }

    /** Writes a comment to all streams, so that proxies and clients do not close them as idle. */
    public void keepAlive() {
        List.copyOf(streams)
                .forEach(ClientEventStream::sendKeepAlive); // a copy, because a failed write removes its stream
    }

    /** Ends all streams. */
    public void close(String reason) {
        closed = true;
        endAll(reason);
    }

    @Override
    public void onSnapshot(ClusterPicture picture) {
        log.restart(PictureInternals.epoch(picture), picture.sequence());
        streams.forEach(stream -> stream.reset("events may have been missed"));
        writeAll();
    }

    @Override
    public void onPublication(ClusterPublication publication) {
        log.add(publication);
        if (!encoding) { // otherwise all streams are written when encoding finishes
            writeAll();
        }
    }

    @Override
    public void onNodeLost(String reason) {
        endAll(reason);
    }

    private boolean isKnown(EventId id) {
        return id.generation() == log.generation() && log.holdsAllAfter(id.sequence());
    }

    private void endAll(String reason) {
        List<ClientEventStream> all = List.copyOf(streams);
        streams.clear();
        all.forEach(stream -> stream.end(reason));
    }

    private void writeAll() {
        List.copyOf(streams).forEach(ClientEventStream::write); // a copy, because writing may end a stream
    }

    private void remove(ClientEventStream stream) {
        stream.release();
        streams.remove(stream);
    }

    private void encodeFrames(long from) {
        if (encoding) {
            return;
        }
        List<SharedEventRingBuffer.Entry> batch = new ArrayList<>();
        List<Supplier<SharedResponseChunks>> encoders = new ArrayList<>();
        long generation = log.generation();
        for (long at = from; batch.size() < MAX_BATCH_SIZE; at++) {
            SharedEventRingBuffer.Entry entry = log.at(at);
            ClusterPublication publication = entry == null ? null : entry.publication();
            if (entry == null || publication == null) {
                break;
            }
            batch.add(entry);
            encoders.add(() -> SseEventEncoder.of(generation, publication, entry.timeMillis()));
        }
        encoding = true;
        Workers.RENDER
                .call(vertx, () -> encoders.stream().map(Supplier::get).toList())
                .onComplete(
                        // A later task, because the worker may be done before this context has read the waiting
                        // publications.
                        frames -> vertx.runOnContext(later -> storeFrames(batch, frames)),
                        this::onEncodingFailed);
    }

    private void storeFrames(List<SharedEventRingBuffer.Entry> entries, List<SharedResponseChunks> frames) {
        encoding = false;
        for (int i = 0; i < entries.size(); i++) {
            log.setFrame(entries.get(i), frames.get(i));
            withheldBytes += frames.get(i).length();
        }
        long next = entries.getLast().sequence() + 1;
        SharedEventRingBuffer.Entry waiting = log.at(next);
        if (withheldBytes < maxWithheldBytes && waiting != null && waiting.publication() != null) {
            encodeFrames(next);
        } else {
            withheldBytes = 0;
            writeAll();
        }
    }

    private void onEncodingFailed(Throwable failure) {
        encoding = false;
        LOGGER.log(
                System.Logger.Level.ERROR,
                "Failed to encode an event, so all event streams were ended and their clients must reconnect."
                        + " Unless the node is stopping or out of memory, please report this bug",
                failure);
        endAll("an event could not be encoded; see the log of the node");
    }
}
