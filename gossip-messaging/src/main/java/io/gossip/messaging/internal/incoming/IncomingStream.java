/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.incoming;

import io.gossip.messaging.frame.Frame;
import io.gossip.messaging.internal.connection.Limits;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.streams.ReadStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Messages that wait for their reader, in the order in which they came. A message counts as received when the handler was
 * called with it.
 *
 * <p>The methods of the stream may be called from any thread; everything happens on one context, and at once if they are
 * called there.
 *
 * @param <T> what the reader sees of a message
 */
final class IncomingStream<T> implements ReadStream<T> {
    private final Context context;
    private final Thread loop = Thread.currentThread(); // where Vert.x may run duplicates of the context as well
    private final Deque<Frame.Data> waiting = new ArrayDeque<>();
    private final Consumer<Frame.Data> handedOver;
    private final Runnable caughtUp;
    private final Supplier<Limits> limits;
    private final Function<Frame.Data, T> form;
    private final IntConsumer counter;
    private @Nullable Handler<T> handler;
    private @Nullable Handler<Throwable> exceptionHandler;
    private @Nullable Handler<Void> endHandler;
    private long demand = Long.MAX_VALUE;
    private long bytes;
    private volatile int depth; // for readers on other threads
    private boolean full;
    private boolean ended;
    private boolean delivering;

    /**
     * An empty stream; made on its event loop.
     *
     * @param form what the reader sees of a message
     * @param counter told how many more messages wait, or fewer
     * @param handedOver called after the reader got a message
     * @param caughtUp called when the stream was full and is half empty again
     */
    IncomingStream(
            Context context,
            Supplier<Limits> limits,
            Function<Frame.Data, T> form,
            IntConsumer counter,
            Consumer<Frame.Data> handedOver,
            Runnable caughtUp) {
        this.context = context;
        this.handedOver = handedOver;
        this.caughtUp = caughtUp;
        this.limits = limits;
        this.form = form;
        this.counter = counter;
    }

    @Override
    public IncomingStream<T> handler(@Nullable Handler<T> newHandler) {
        return later(() -> handler = newHandler);
    }

    @Override
    public IncomingStream<T> pause() {
        return later(() -> demand = 0);
    }

    @Override
    public IncomingStream<T> resume() {
        return fetch(Long.MAX_VALUE);
    }

    @Override
    public IncomingStream<T> fetch(long amount) {
        if (amount < 0) {
            throw new IllegalArgumentException("amount must not be negative, was " + amount);
        }
        return later(() -> demand = demand + amount < 0 ? Long.MAX_VALUE : demand + amount);
    }

    @Override
    public IncomingStream<T> exceptionHandler(@Nullable Handler<Throwable> newHandler) {
        return later(() -> exceptionHandler = newHandler);
    }

    @Override
    public IncomingStream<T> endHandler(@Nullable Handler<Void> newHandler) {
        return later(() -> {
            endHandler = newHandler;
            if (ended) {
                tellEnd();
            }
        });
    }

    /** Takes a message; on the context. */
    void add(Frame.Data message) {
        waiting.add(message);
        counter.accept(1);
        depth = waiting.size();
        bytes += message.payload().length();
        Limits now = limits.get();
        full |= waiting.size() >= now.maxIncomingMessages() || bytes >= now.maxIncomingBytes();
        deliver();
    }

    /** Whether nothing more should be read for now; on the context. */
    boolean isFull() {
        return full;
    }

    int depth() {
        return depth;
    }

    /** Nothing more will come; on the context. What waits is dropped: nobody was told that it was received. */
    void end() {
        if (!ended) {
            ended = true;
            if (!waiting.isEmpty()) {
                counter.accept(-waiting.size());
            }
            waiting.clear();
            depth = 0;
            tellEnd();
        }
    }

    private void tellEnd() {
        Handler<Void> last = endHandler;
        endHandler = null;
        if (last != null) {
            context.runOnContext(last);
        }
    }

    private IncomingStream<T> later(Runnable change) {
        if (Thread.currentThread() == loop) {
            change.run();
            if (!delivering
                    && handler != null
                    && demand > 0) { // never calls the handler from within a call to the stream
                context.runOnContext(nothing -> deliver());
            }
        } else {
            context.runOnContext(nothing -> {
                change.run();
                deliver();
            });
        }
        return this;
    }

    private void deliver() {
        if (delivering) {
            return;
        }
        delivering = true;
        try {
            handOver();
        } finally {
            delivering = false;
        }
    }

    private void handOver() {
        Handler<T> reader = handler;
        while (reader != null && demand > 0 && !ended) {
            Frame.Data next = waiting.poll();
            if (next == null) {
                break;
            }
            depth = waiting.size();
            counter.accept(-1);
            bytes -= next.payload().length();
            demand -= demand == Long.MAX_VALUE ? 0 : 1;
            call(reader, form.apply(next));
            handedOver.accept(next);
            reader = handler;
        }
        if (full
                && waiting.size() <= limits.get().maxIncomingMessages() / 2
                && bytes <= limits.get().maxIncomingBytes() / 2) {
            full = false;
            caughtUp.run();
        }
    }

    private void call(Handler<T> reader, T message) {
        try {
            reader.handle(message);
        } catch (Throwable failure) { // whatever the application does wrong, it got the message
            Handler<Throwable> complaints = exceptionHandler;
            context.runOnContext(nothing -> {
                if (complaints == null) {
                    throw new IllegalStateException("the handler of incoming messages failed", failure);
                }
                complaints.handle(failure);
            });
        }
    }
}
