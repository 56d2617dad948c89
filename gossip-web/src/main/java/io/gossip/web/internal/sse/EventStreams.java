/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.sse;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.transport.internal.logging.Loggers;
import io.gossip.web.internal.cluster.SnapshotListener;
import io.gossip.web.internal.rendering.ChunkedBody;
import io.gossip.web.internal.routing.ProblemException;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * All readers of events, and the log they read from. The bytes of an event are made in a worker thread, once for all, and
 * only while somebody reads.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class EventStreams implements SnapshotListener {
    private static final System.Logger LOGGER = Loggers.of(EventStreams.class);
    private static final int MAX_EVENTS_AT_ONCE = 256;

    private final Vertx vertx;
    private int limit;
    private final EventLog log;
    private final Set<EventStream> streams = new LinkedHashSet<>();
    private boolean making;
    private boolean closed;

    public EventStreams(Vertx vertx, int limit, long maxLogBytes) {
        this.vertx = vertx;
        this.limit = limit;
        log = new EventLog(maxLogBytes);
    }

    /** Refuses one stream more than there may be, with a problem 503. */
    void checkRoom() {
        if (closed) {
            throw new ProblemException(503, "the node is stopping");
        }
        if (streams.size() >= limit) {
            throw new ProblemException(503, "as many event streams are open as may be, " + limit);
        }
    }

    /**
     * Opens a stream on a response of which nothing was written yet.
     *
     * @param response has its headers
     * @param lastEventId of the last event that the reader knows; empty for none
     * @param past with how many of the latest events to begin for a reader that knows none
     */
    void open(HttpServerResponse response, Optional<EventId> lastEventId, int past) {
        boolean known = lastEventId.isEmpty() || isKnown(lastEventId.get());
        long after = known
                ? lastEventId.map(EventId::sequence).orElseGet(() -> log.sequenceBefore(past))
                : log.lastSequence();
        EventStream stream = new EventStream(vertx, response, log, after, this::makeFrames, streams::remove);
        streams.add(stream);
        response.exceptionHandler(broken -> remove(stream)).closeHandler(gone -> remove(stream));
        response.write(EventEncoder.opening(log.generation(), after));
        if (!known) {
            stream.reset("Last-Event-ID names an event that is no longer known");
        }
        stream.write();
    }

    /** Opens at most so many from now on; those beyond a lower limit stay open. */
    public void limit(int most) {
        limit = most;
    }

    /** How many streams are open. */
    public int size() {
        return streams.size();
    }

    /** Writes a comment to all, so that nobody takes the connection for dead. */
    public void keepAlive() {
        List.copyOf(streams).forEach(EventStream::beat); // who turns out to be gone leaves the streams
    }

    /** Ends all streams. */
    public void close(String reason) {
        closed = true;
        endAll(reason);
    }

    @Override
    public void started(ClusterPicture picture) {
        log.restart(picture.self().generation(), picture.sequence());
        streams.forEach(stream -> stream.reset("events may have been missed"));
        writeAll();
    }

    @Override
    public void changed(ClusterPublication publication) {
        log.add(publication);
        if (!making) { // otherwise all are written to when that is done
            writeAll();
        }
    }

    @Override
    public void lost(String reason) {
        endAll(reason);
    }

    private boolean isKnown(EventId id) {
        return id.generation() == log.generation() && log.holdsAllAfter(id.sequence());
    }

    private void endAll(String reason) {
        List<EventStream> all = List.copyOf(streams);
        streams.clear();
        all.forEach(stream -> stream.end(reason));
    }

    private void writeAll() {
        List.copyOf(streams).forEach(EventStream::write); // which may end one
    }

    private void remove(EventStream stream) {
        stream.forget();
        streams.remove(stream);
    }

    private void makeFrames(long from) {
        if (making) {
            return;
        }
        List<EventLog.Entry> wanted = new ArrayList<>();
        List<Supplier<ChunkedBody>> texts = new ArrayList<>();
        long generation = log.generation();
        for (long at = from; wanted.size() < MAX_EVENTS_AT_ONCE; at++) {
            EventLog.Entry entry = log.at(at);
            ClusterPublication publication = entry == null ? null : entry.publication();
            if (entry == null || publication == null) {
                break;
            }
            wanted.add(entry);
            texts.add(() -> EventEncoder.of(generation, publication, entry.timeMillis()));
        }
        making = true;
        vertx.executeBlocking(() -> texts.stream().map(Supplier::get).toList(), false)
                .onComplete(frames -> adopt(wanted, frames), this::cannotMake);
    }

    private void adopt(List<EventLog.Entry> entries, List<ChunkedBody> frames) {
        making = false;
        for (int i = 0; i < entries.size(); i++) {
            log.setFrame(entries.get(i), frames.get(i));
        }
        writeAll();
    }

    private void cannotMake(Throwable failure) {
        making = false;
        LOGGER.log(System.Logger.Level.ERROR, "cannot write an event", failure);
        endAll("an event could not be written, see the log of the node");
    }
}
