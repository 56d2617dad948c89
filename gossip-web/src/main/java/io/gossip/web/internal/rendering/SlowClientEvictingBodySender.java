/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Sends all large response bodies, and disconnects slow clients. A client keeps its document
 * in memory even after it is outdated. It must therefore read something every {@value #STALL_SECONDS} s, and finish
 * within {@value #BASE_TIMEOUT_SECONDS} s plus one second per {@value #MIN_BYTES_PER_SECOND} bytes. If the documents
 * still exceed the memory limit, the clients that have stalled longest are disconnected.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class SlowClientEvictingBodySender {
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(SlowClientEvictingBodySender.class);
    public static final long CHECK_MILLIS = 5_000;
    static final int STALL_SECONDS = 30;
    static final int BASE_TIMEOUT_SECONDS = 60;
    static final int MIN_BYTES_PER_SECOND = 64 * 1024;
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int HEAP_SHARE = 8;

    private final long maxBytes;
    private final LongSupplier nanoTime;
    private final Consumer<Runnable> scheduler;
    private final Set<ChunkedBodyWriter> unfinished = new LinkedHashSet<>();
    private final ResponseBodyMemoryCounter bytes = new ResponseBodyMemoryCounter();
    private int abortedSinceLog;
    private long abortedCount;
    private long lastLogNanos;

    /**
     * Creates a sender without writers.
     *
     * @param maxBytes the memory limit for all documents; the newest document may exceed it
     * @param scheduler resumes writing after a pause; see {@link PerResponseWriteThrottle}
     */
    SlowClientEvictingBodySender(long maxBytes, LongSupplier nanoTime, Consumer<Runnable> scheduler) {
        this.maxBytes = maxBytes;
        this.nanoTime = nanoTime;
        this.scheduler = scheduler;
        lastLogNanos = nanoTime.getAsLong() - LOG_INTERVAL_NANOS;
    }

    /** Creates a sender whose documents may use an eighth of the heap. */
    public SlowClientEvictingBodySender(Vertx vertx) {
        this(
                Runtime.getRuntime().maxMemory() / HEAP_SHARE,
                System::nanoTime,
                next -> vertx.setTimer(1, timer -> next.run()));
    }

    /** Writes a body and ends the response, whose headers must already be set. */
    public void write(HttpServerRequest request, SharedResponseChunks body) {
        ChunkedBodyWriter writer = new ChunkedBodyWriter(request, body, nanoTime, scheduler);
        unfinished.add(writer);
        bytes.add(body);
        enforceMemoryLimit(writer);
        writer.write();
    }

    /** Disconnects slow clients. Must be called periodically. */
    public void check() {
        removeFinished();
        long now = nanoTime.getAsLong();
        unfinished.stream().filter(writer -> isTooSlow(writer, now)).forEach(this::abort);
        removeFinished();
        logAborted(now);
    }

    /** Returns the number of clients that were disconnected so far. */
    long abortedCount() {
        return abortedCount;
    }

    /** Returns the number of unfinished bodies as of the last check, plus those added since. */
    int size() {
        return unfinished.size();
    }

    private static boolean isTooSlow(ChunkedBodyWriter writer, long now) {
        long timeoutSeconds = BASE_TIMEOUT_SECONDS + writer.body().length() / MIN_BYTES_PER_SECOND;
        return now - writer.progressNanos() > TimeUnit.SECONDS.toNanos(STALL_SECONDS)
                || now - writer.startNanos() > TimeUnit.SECONDS.toNanos(timeoutSeconds);
    }

    @SuppressWarnings("ReferenceEquality") // each document has one body object
    private void enforceMemoryLimit(ChunkedBodyWriter newest) {
        if (bytes.total() > maxBytes) {
            removeFinished();
        }
        Iterator<ChunkedBodyWriter> slowestFirst = bytes.total() <= maxBytes
                ? Collections.emptyIterator()
                : unfinished.stream()
                        .filter(writer -> writer.body() != newest.body())
                        .sorted(Comparator.comparingLong(writer -> writer.progressNanos() - newest.startNanos()))
                        .toList()
                        .iterator();
        while (bytes.total() > maxBytes && slowestFirst.hasNext()) {
            abort(slowestFirst.next());
            removeFinished();
        }
    }

    private void abort(ChunkedBodyWriter writer) {
        abortedCount++;
        abortedSinceLog++;
        writer.abort();
    }

    private void removeFinished() {
        unfinished.removeIf(writer -> {
            if (writer.isFinished()) {
                bytes.remove(writer.body());
            }
            return writer.isFinished();
        });
    }

    // Logs at most once per minute, so that many slow clients cannot flood the log.
    private void logAborted(long now) {
        if (abortedSinceLog > 0 && now - lastLogNanos >= LOG_INTERVAL_NANOS) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "Closed " + abortedSinceLog + " HTTP connections whose clients read large responses too slowly."
                            + " Check those clients and any proxy in front of this node");
            abortedSinceLog = 0;
            lastLogNanos = now;
        }
    }
}
