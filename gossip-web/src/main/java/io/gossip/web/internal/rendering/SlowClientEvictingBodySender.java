/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends all large response bodies, and disconnects slow clients. A client keeps its document
 * in memory even after it is outdated. It must therefore read something every {@value #STALL_SECONDS} s, and finish
 * within {@value #BASE_TIMEOUT_SECONDS} s plus one second per {@value #MIN_BYTES_PER_SECOND} bytes.
 *
 * <p>The documents in progress have a memory limit. A request whose body does not fit waits without that body, and is
 * retried whenever a document is released. All waiting requests for one resource then share its latest document.
 *
 * <p>After {@value #PATIENCE_SECONDS} s, the first waiting request is overdue. No later one may pass it, and the slowest
 * readers are disconnected for it. This spares readers that have just begun or will end soon. It also spares the active
 * reader with the fewest bytes left, so some reader always finishes. That one may take minutes, so an overdue request
 * does not wait for a single document. The memory in use is thus at most the limit, or two documents.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class SlowClientEvictingBodySender {
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(SlowClientEvictingBodySender.class);
    static final int STALL_SECONDS = 30;
    static final int BASE_TIMEOUT_SECONDS = 60;
    static final int MIN_BYTES_PER_SECOND = 64 * 1024;
    static final int PATIENCE_SECONDS = 10;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    private static final long SOON_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int HEAP_SHARE = 8;

    private final long maxBytes;
    private final LongSupplier nanoTime;
    private final Consumer<Runnable> scheduler;
    private final Set<ChunkedBodyWriter> unfinished = new LinkedHashSet<>();
    private final ResponseBodyMemoryCounter bytes = new ResponseBodyMemoryCounter();
    // In order of arrival. The server's limit on connections bounds it.
    private final SequencedMap<HttpServerRequest, Waiter> waiting = new LinkedHashMap<>();
    private boolean retryScheduled;
    private int abortedSinceLog;
    private long abortedCount;
    private long lastLogNanos;
    private Runnable onWork = () -> {};

    /**
     * Creates a sender without writers.
     *
     * @param maxBytes the memory limit for all documents; a quarter of it is always available beside the largest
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

    /**
     * Decides whether a body may be sent now. One that fits the write queue of its connection always may.
     *
     * @param retry runs later if the result is false, and must end the response or call this method again; it must not
     *     refer to the body
     */
    public boolean admit(HttpServerRequest request, SharedResponseChunks body, Runnable retry) {
        if (isSmall(body)) {
            return true;
        }
        long now = nanoTime.getAsLong();
        Waiter waiter = waiting.computeIfAbsent(request, arrived -> new Waiter(now));
        Waiter first = waiting.sequencedValues().getFirst();
        boolean admitted;
        if (now - first.sinceNanos < PATIENCE_NANOS) {
            admitted = fits(body);
        } else if (waiter.equals(first)) {
            makeRoom(body, now);
            admitted = fits(body) || bytes.bodies() == 1;
        } else {
            admitted = beganAfter(body, waiter.sinceNanos);
        }
        if (admitted) {
            waiting.remove(request);
        } else {
            waiter.retry = retry;
            onWork.run();
        }
        return admitted;
    }

    /** Writes a body that was just admitted, and ends the response, whose headers must already be set. */
    public void write(HttpServerRequest request, SharedResponseChunks body) {
        ChunkedBodyWriter writer = new ChunkedBodyWriter(request, body, nanoTime, scheduler, this::release);
        unfinished.add(writer);
        bytes.add(body);
        writer.write();
        if (needsCheck()) {
            onWork.run();
        }
    }

    /** Sets an action that runs whenever {@link #needsCheck} may have become true. */
    public void onWork(Runnable action) {
        onWork = action;
    }

    public boolean needsCheck() {
        return !unfinished.isEmpty() || !waiting.isEmpty() || abortedSinceLog > 0;
    }

    /** Disconnects slow clients, and retries waiting requests. Must be called every second while {@link #needsCheck} holds. */
    public void check() {
        List.copyOf(unfinished).forEach(ChunkedBodyWriter::finishIfClosed);
        long now = nanoTime.getAsLong();
        unfinished.stream().filter(writer -> isTooSlow(writer, now)).toList().forEach(this::abort);
        retryWaiting();
        logAborted(now);
    }

    /** Starts all waiting requests again. They keep their places. */
    public void retryWaiting() {
        retryScheduled = false;
        waiting.keySet()
                .removeIf(request ->
                        request.response().closed() || request.response().ended());
        List.copyOf(waiting.values()).forEach(Waiter::retryOnce);
    }

    /** Returns the number of clients that were disconnected so far. */
    long abortedCount() {
        return abortedCount;
    }

    /** Returns the number of unfinished bodies. */
    int size() {
        return unfinished.size();
    }

    private static boolean isTooSlow(ChunkedBodyWriter writer, long now) {
        long timeoutSeconds = BASE_TIMEOUT_SECONDS + writer.body().length() / MIN_BYTES_PER_SECOND;
        return now - writer.progressNanos() > TimeUnit.SECONDS.toNanos(STALL_SECONDS)
                || now - writer.startNanos() > TimeUnit.SECONDS.toNanos(timeoutSeconds);
    }

    private static boolean isSmall(SharedResponseChunks body) {
        return body.length() <= PerResponseWriteThrottle.MAX_QUEUED_BYTES;
    }

    private boolean fits(SharedResponseChunks body) {
        return bytes.bodies() == 0
                || bytes.contains(body)
                || bytes.totalWith(body) <= Math.max(maxBytes, Math.max(bytes.largest(), body.length()) + maxBytes / 4);
    }

    // Requests that waited together share a document. Later ones must not, or it might never be released.
    @SuppressWarnings("ReferenceEquality") // each document has one body object
    private boolean beganAfter(SharedResponseChunks body, long nanos) {
        return unfinished.stream()
                .filter(writer -> writer.body() == body)
                .findFirst()
                .filter(oldest -> oldest.startNanos() - nanos >= 0)
                .isPresent();
    }

    private void makeRoom(SharedResponseChunks body, long now) {
        Iterator<ChunkedBodyWriter> slowestFirst = expendable(now).iterator();
        while (slowestFirst.hasNext() && !fits(body)) {
            abort(slowestFirst.next());
        }
    }

    // Disconnecting a reader frees nothing while a spared reader has the same document.
    private List<ChunkedBodyWriter> expendable(long now) {
        Predicate<ChunkedBodyWriter> isActive = writer -> now - writer.progressNanos() < PATIENCE_NANOS;
        Set<SharedResponseChunks> spared = Collections.newSetFromMap(new IdentityHashMap<>());
        unfinished.stream()
                .filter(isActive)
                .filter(writer ->
                        now - writer.startNanos() < PATIENCE_NANOS || writer.remainingNanos(now) <= SOON_NANOS)
                .forEach(writer -> spared.add(writer.body()));
        unfinished.stream()
                .filter(isActive)
                .min(Comparator.comparingLong(ChunkedBodyWriter::remainingBytes))
                .ifPresent(writer -> spared.add(writer.body()));
        return unfinished.stream()
                .filter(writer -> !spared.contains(writer.body()))
                .sorted(Comparator.comparingDouble(
                        writer -> isActive.test(writer) ? -writer.remainingNanos(now) : Double.NEGATIVE_INFINITY))
                .toList();
    }

    private void abort(ChunkedBodyWriter writer) {
        abortedCount++;
        abortedSinceLog++;
        writer.abort();
    }

    private void release(ChunkedBodyWriter writer) {
        unfinished.remove(writer);
        bytes.remove(writer.body());
        boolean madeRoom = !isSmall(writer.body()) && !bytes.contains(writer.body());
        if (madeRoom && !waiting.isEmpty() && !retryScheduled) {
            retryScheduled = true;
            scheduler.accept(this::retryWaiting);
        }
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

    private static final class Waiter {
        private final long sinceNanos;
        private @Nullable Runnable retry; // null while a retry is under way

        Waiter(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }

        void retryOnce() {
            Runnable due = retry;
            retry = null;
            if (due != null) {
                due.run();
            }
        }
    }
}
