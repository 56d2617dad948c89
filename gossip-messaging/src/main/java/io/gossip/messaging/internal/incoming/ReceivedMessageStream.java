/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.incoming;

import io.gossip.messaging.frame.Frame;
import io.gossip.messaging.internal.connection.MessagingLimitsSnapshot;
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
 * The stream of received messages, buffered in arrival order. A message counts as delivered once the handler has been
 * called with it.
 *
 * <p>The {@link ReadStream} methods may be called from any thread. They take effect on the event loop, immediately if
 * they are called there.
 *
 * @param <T> the type in which the application receives a message
 */
final class ReceivedMessageStream<T> implements ReadStream<T> {
    private final Context context;
    private final Thread loop = Thread.currentThread(); // compared by thread, because Vert.x duplicates contexts
    private final Deque<Frame.Data> buffered = new ArrayDeque<>();
    private final Consumer<Frame.Data> onDelivered;
    private final Runnable onDrained;
    private final Supplier<MessagingLimitsSnapshot> limits;
    private final Function<Frame.Data, T> converter;
    private final IntConsumer depthListener;
    private @Nullable Handler<T> handler;
    private @Nullable Handler<Throwable> exceptionHandler;
    private @Nullable Handler<Void> endHandler;
    private long demand = Long.MAX_VALUE;
    private long bytes;
    private volatile int depth; // read from other threads
    private boolean full;
    private boolean ended;
    private boolean delivering;

    /**
     * Creates an empty stream. Must be called on its event loop.
     *
     * @param converter converts a frame to the type that the application receives
     * @param depthListener receives each change in the number of buffered messages
     * @param onDelivered called after the handler has been given a message
     * @param onDrained called when a full buffer has become half empty
     */
    ReceivedMessageStream(
            Context context,
            Supplier<MessagingLimitsSnapshot> limits,
            Function<Frame.Data, T> converter,
            IntConsumer depthListener,
            Consumer<Frame.Data> onDelivered,
            Runnable onDrained) {
        this.context = context;
        this.onDelivered = onDelivered;
        this.onDrained = onDrained;
        this.limits = limits;
        this.converter = converter;
        this.depthListener = depthListener;
    }

    @Override
    public ReceivedMessageStream<T> handler(@Nullable Handler<T> newHandler) {
        return applyChange(() -> handler = newHandler);
    }

    @Override
    public ReceivedMessageStream<T> pause() {
        return applyChange(() -> demand = 0);
    }

    @Override
    public ReceivedMessageStream<T> resume() {
        return fetch(Long.MAX_VALUE);
    }

    @Override
    public ReceivedMessageStream<T> fetch(long amount) {
        if (amount < 0) {
            throw new IllegalArgumentException("The amount of fetch() must not be negative, was " + amount);
        }
        return applyChange(() -> demand = demand + amount < 0 ? Long.MAX_VALUE : demand + amount);
    }

    @Override
    public ReceivedMessageStream<T> exceptionHandler(@Nullable Handler<Throwable> newHandler) {
        return applyChange(() -> exceptionHandler = newHandler);
    }

    @Override
    public ReceivedMessageStream<T> endHandler(@Nullable Handler<Void> newHandler) {
        return applyChange(() -> {
            endHandler = newHandler;
            if (ended) {
                notifyEnd();
            }
        });
    }

    /** Buffers a message and delivers it if there is demand. Must be called on the event loop. */
    void add(Frame.Data message) {
        buffered.add(message);
        depthListener.accept(1);
        depth = buffered.size();
        bytes += message.payload().length();
        MessagingLimitsSnapshot now = limits.get();
        full |= buffered.size() >= now.maxIncomingMessages() || bytes >= now.maxIncomingBytes();
        deliver();
    }

    /** Returns whether the receiver should stop accepting messages. Must be called on the event loop. */
    boolean isFull() {
        return full;
    }

    int depth() {
        return depth;
    }

    /** Ends the stream and drops the buffered messages, which are unacknowledged. Must be called on the event loop. */
    void end() {
        if (!ended) {
            ended = true;
            if (!buffered.isEmpty()) {
                depthListener.accept(-buffered.size());
            }
            buffered.clear();
            depth = 0;
            notifyEnd();
        }
    }

    private void notifyEnd() {
        Handler<Void> last = endHandler;
        endHandler = null;
        if (last != null) {
            context.runOnContext(last);
        }
    }

    private ReceivedMessageStream<T> applyChange(Runnable change) {
        if (Thread.currentThread() == loop) {
            change.run();
            if (!delivering
                    && handler != null
                    && demand > 0) { // deferred, so the handler never runs inside a call to the stream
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
            deliverBuffered();
        } finally {
            delivering = false;
        }
    }

    private void deliverBuffered() {
        Handler<T> reader = handler;
        while (reader != null && demand > 0 && !ended) {
            Frame.Data next = buffered.poll();
            if (next == null) {
                break;
            }
            depth = buffered.size();
            depthListener.accept(-1);
            bytes -= next.payload().length();
            demand -= demand == Long.MAX_VALUE ? 0 : 1;
            call(reader, converter.apply(next));
            onDelivered.accept(next);
            reader = handler;
        }
        if (full
                && buffered.size() <= limits.get().maxIncomingMessages() / 2
                && bytes <= limits.get().maxIncomingBytes() / 2) {
            full = false;
            onDrained.run();
        }
    }

    private void call(Handler<T> reader, T message) {
        try {
            reader.handle(message);
        } catch (Throwable failure) { // the message counts as delivered even if the handler fails
            Handler<Throwable> errorHandler = exceptionHandler;
            context.runOnContext(nothing -> {
                if (errorHandler == null) {
                    throw new IllegalStateException(
                            "The application's handler of MessageNode.incoming() threw an exception, and the"
                                    + " message is not delivered again. Fix the handler, or set an"
                                    + " exceptionHandler on the stream.",
                            failure);
                }
                errorHandler.handle(failure);
            });
        }
    }
}
