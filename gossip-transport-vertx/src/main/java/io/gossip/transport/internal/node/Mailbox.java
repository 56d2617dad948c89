/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.node;

import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.vertx.CallerContextDispatcher;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue towards a reader that may be slow. The task queue of a Vert.x context has no limit, so the items wait here instead.
 *
 * <p>The reader gets every item in order until the mailbox overflows. From then until the reader has emptied it, the mailbox keeps only
 * the latest item of each subject.
 *
 * <p>Each waiting item has one task, which holds no data. One task for all items would change their order relative to the other tasks
 * of the context, such as the completion of the write that caused an item. On a virtual thread, a task can run while the reader is
 * suspended in {@code await()}. It then leaves its item to the suspended task, so that calls never overlap. Vert.x does not report a
 * suspended thread as blocked, so the mailbox warns, once, if one call holds up an item for long.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class Mailbox<T> {
    /** The number of items for which a handler of the application may fall behind. */
    public static final int CAPACITY = 1_000;

    static final long WARNING_MILLIS = 5_000;

    private static final Logger LOG = VertxAwareLoggerFactory.of(Mailbox.class);

    private record Waiting<T>(T item, long weight) {}

    private final Executor executor;
    private final Consumer<T> reader;
    private final long maxWeight;
    private final ToLongFunction<T> weigher;
    private final Function<T, Object> subject;
    private final Queue<Waiting<T>> waiting = new ArrayDeque<>();
    private final Map<Object, T> latest = new LinkedHashMap<>(); // replaces the queue after an overflow
    private long weight;
    private int tasks; // those that have taken no item yet
    private int startedTasks;
    private @Nullable Thread readingThread;
    private long calls;
    private boolean isWatched; // stays set after the warning

    /** Creates a mailbox for {@link #CAPACITY} items. The subjects must be few. */
    public Mailbox(Executor executor, Consumer<T> reader, Function<T, Object> subject) {
        this(executor, reader, subject, CAPACITY, item -> 1);
    }

    /** Creates a mailbox that overflows if an item arrives while {@code maxWeight} is waiting. Weights must be positive. */
    public Mailbox(
            Executor executor,
            Consumer<T> reader,
            Function<T, Object> subject,
            long maxWeight,
            ToLongFunction<T> weigher) {
        this.executor = executor;
        this.reader = reader;
        this.subject = subject;
        this.maxWeight = maxWeight;
        this.weigher = weigher;
    }

    /** Like {@link CallerContextDispatcher#bind}, for events that a later one of the same subject can replace. */
    public static <E> @Nullable Handler<E> bind(
            CallerContextDispatcher callbacks,
            @Nullable Handler<E> handler,
            Function<E, Object> subject,
            ToLongFunction<E> weigher) {
        if (handler == null || callbacks.isDirect()) {
            return handler;
        }
        return new Mailbox<E>(callbacks.executor(), handler::handle, subject, CAPACITY, weigher)::add;
    }

    /** Adds an item without waiting for the reader. Returns true if this item caused an overflow. */
    public boolean add(T item) {
        boolean overflows = store(item, weigher.applyAsLong(item));
        schedule();
        return overflows;
    }

    private synchronized boolean store(T item, long itemWeight) {
        boolean overflows = weight >= maxWeight;
        if (overflows) {
            waiting.forEach(earlier -> replace(earlier.item()));
            waiting.clear();
            weight = 0;
        }
        if (latest.isEmpty()) {
            waiting.add(new Waiting<>(item, itemWeight));
            weight += itemWeight;
        } else {
            replace(item);
        }
        return overflows;
    }

    private void replace(T item) {
        Object key = subject.apply(item);
        latest.remove(key); // so that the item does not overtake earlier ones
        latest.put(key, item);
    }

    private void schedule() {
        try {
            for (int missing = reserveTasks(); missing > 0; missing--) {
                executor.execute(this::read);
            }
        } catch (RejectedExecutionException closed) {
            // The reader's context has ended.
        }
    }

    private synchronized int reserveTasks() {
        int missing = Math.max(0, waiting.size() + latest.size() - tasks);
        tasks += missing;
        return missing;
    }

    private void read() {
        if (!beginReading()) {
            return;
        }
        try {
            for (T item = take(); item != null; item = take()) {
                reader.accept(item);
            }
        } catch (RuntimeException | Error failure) {
            endReading();
            schedule();
            throw failure;
        }
    }

    private synchronized boolean beginReading() {
        startedTasks++;
        if (readingThread == null) {
            readingThread = Thread.currentThread();
            return true;
        }
        Context context = Vertx.currentContext();
        if (!isWatched && context != null && !readingThread.equals(Thread.currentThread())) {
            watch(context);
        }
        return false;
    }

    private synchronized void watch(Context context) {
        isWatched = true;
        long call = calls;
        TimerHandleFactory.setTimer(context, WARNING_MILLIS, () -> {
            Thread suspended = stillIn(call, context);
            if (suspended != null) {
                warn(suspended);
            }
        });
    }

    /** Returns the reader's thread if this call still holds up an item. If a later call does, that one is watched. */
    private synchronized @Nullable Thread stillIn(long call, Context context) {
        if (startedTasks == 0 || (waiting.isEmpty() && latest.isEmpty())) {
            isWatched = false;
        } else if (calls != call) {
            watch(context);
        } else {
            return readingThread;
        }
        return null;
    }

    private static void warn(Thread suspended) {
        Throwable where = new Throwable("The handler waits here");
        where.setStackTrace(suspended.getStackTrace());
        LOG.log(
                Level.WARNING,
                "A handler has held up its next report for " + WARNING_MILLIS / 1_000
                        + " s, because it is not called again until it returns, even while it is in await()."
                        + " Move the waiting into a task of its own, with vertx.runOnContext",
                where);
    }

    /** Returns the item of a task that has started. If there is none, the reading ends. */
    private synchronized @Nullable T take() {
        if (startedTasks == 0 || (waiting.isEmpty() && latest.isEmpty())) {
            endReading();
            return null;
        }
        calls++;
        startedTasks--;
        tasks--;
        Waiting<T> next = waiting.poll();
        if (next != null) {
            weight -= next.weight();
            return next.item();
        }
        Iterator<T> oldest = latest.values().iterator();
        T item = oldest.next();
        oldest.remove();
        return item;
    }

    private synchronized void endReading() {
        readingThread = null;
        tasks -= startedTasks;
        startedTasks = 0;
    }
}
