/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.gossip.transport.internal.logging.Loggers;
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
 * All large bodies that are being written. A reader keeps the document that it reads in memory, however old it grows; so a
 * reader must take something every {@value #STANDSTILL_SECONDS} s, and must be done after {@value #WHOLE_SECONDS} s and a
 * second more for each {@value #SLOWEST_BYTES} bytes. If all documents together take more than a bound even so, those are
 * cut that have taken nothing for longest. Who reads at a decent pace never notices.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class BodyWriters {
    private static final System.Logger LOGGER = Loggers.of(BodyWriters.class);
    public static final long CHECK_MILLIS = 5_000;
    static final int STANDSTILL_SECONDS = 30;
    static final int WHOLE_SECONDS = 60;
    static final int SLOWEST_BYTES = 64 * 1024;
    private static final long TELL_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int HEAP_SHARE = 8;

    private final long mostBytes;
    private final LongSupplier nanoTime;
    private final Consumer<Runnable> afterBreak;
    private final Set<BodyWriter> unfinished = new LinkedHashSet<>();
    private final BodyMemoryCounter bytes = new BodyMemoryCounter();
    private int cutSinceTold;
    private long cut;
    private long toldNanos;

    /**
     * Nothing to write yet.
     *
     * @param mostBytes that all documents may take together; one is always let be
     * @param afterBreak see {@link ResponseWriteQueue}
     */
    BodyWriters(long mostBytes, LongSupplier nanoTime, Consumer<Runnable> afterBreak) {
        this.mostBytes = mostBytes;
        this.nanoTime = nanoTime;
        this.afterBreak = afterBreak;
        toldNanos = nanoTime.getAsLong() - TELL_NANOS;
    }

    /** Those of one server; its documents may take an eighth of the heap. */
    public BodyWriters(Vertx vertx) {
        this(
                Runtime.getRuntime().maxMemory() / HEAP_SHARE,
                System::nanoTime,
                next -> vertx.setTimer(1, timer -> next.run()));
    }

    /** Writes a body and ends the response to a request, which has its headers. */
    public void write(HttpServerRequest request, ChunkedBody body) {
        BodyWriter writer = new BodyWriter(request, body, nanoTime, afterBreak);
        unfinished.add(writer);
        bytes.add(body);
        makeRoom(writer);
        writer.write();
    }

    /** Cuts who is too slow; to be called every now and then. */
    public void check() {
        forgetFinished();
        long now = nanoTime.getAsLong();
        unfinished.stream().filter(writer -> isTooSlow(writer, now)).forEach(this::cut);
        forgetFinished();
        tell(now);
    }

    /** How many readers were cut so far. */
    long cut() {
        return cut;
    }

    /** How many bodies are being written, as far as is known. */
    int size() {
        return unfinished.size();
    }

    private static boolean isTooSlow(BodyWriter writer, long now) {
        long wholeSeconds = WHOLE_SECONDS + writer.body().length() / SLOWEST_BYTES;
        return now - writer.progressNanos() > TimeUnit.SECONDS.toNanos(STANDSTILL_SECONDS)
                || now - writer.startNanos() > TimeUnit.SECONDS.toNanos(wholeSeconds);
    }

    @SuppressWarnings("ReferenceEquality") // one object per document
    private void makeRoom(BodyWriter newest) {
        if (bytes.total() > mostBytes) {
            forgetFinished();
        }
        Iterator<BodyWriter> slowestFirst = bytes.total() <= mostBytes
                ? Collections.emptyIterator()
                : unfinished.stream()
                        .filter(writer -> writer.body() != newest.body())
                        .sorted(Comparator.comparingLong(writer -> writer.progressNanos() - newest.startNanos()))
                        .toList()
                        .iterator();
        while (bytes.total() > mostBytes && slowestFirst.hasNext()) {
            cut(slowestFirst.next());
            forgetFinished();
        }
    }

    private void cut(BodyWriter writer) {
        cut++;
        cutSinceTold++;
        writer.cut();
    }

    private void forgetFinished() {
        unfinished.removeIf(writer -> {
            if (writer.isFinished()) {
                bytes.remove(writer.body());
            }
            return writer.isFinished();
        });
    }

    // Who is slow in the thousands must not flood the log as well.
    private void tell(long now) {
        if (cutSinceTold > 0 && now - toldNanos >= TELL_NANOS) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "closed " + cutSinceTold + " HTTP connections whose readers took large answers too slowly");
            cutSinceTold = 0;
            toldNanos = now;
        }
    }
}
