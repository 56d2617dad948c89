/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.incoming;

import io.gossip.messaging.internal.connection.EventLoopExecutor;
import io.gossip.messaging.internal.connection.MessagingLimitsSnapshot;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.streams.ReadStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The stream of received messages, buffered in arrival order. A message counts as delivered once the handler has been
 * called with it.
 *
 * <p>The handler runs on the node's event loop, or on a {@linkplain EventLoopExecutor#handlerContext context of its own}. Either way it
 * takes the messages from the one buffer, one at a time. Handing each message to the other context instead would acknowledge it too
 * early, evade the limits, and ignore a pause.
 *
 * <p><b>Threads:</b> the {@link ReadStream} methods may be called from any thread. The lock of this object guards
 * the buffer and what they change. The sizes and the callbacks to the receiver belong to the event loop.
 *
 * @param <T> the type in which the application receives a message
 */
final class ReceivedMessageStream<T> implements ReadStream<T> {
    /** After this many messages, the other tasks of a handler's own context get a turn. */
    private static final int BATCH = 256;

    private final EventLoopExecutor loop;
    private final Thread loopThread = Thread.currentThread();
    private final Consumer<Frame.Data> onDelivered;
    private final Runnable onDrained;
    private final Supplier<MessagingLimitsSnapshot> limits;
    private final Function<Frame.Data, T> converter;
    private final IntConsumer depthListener;

    private final Deque<Frame.Data> buffered = new ArrayDeque<>();
    private @Nullable Reader reader;
    private @Nullable Runnable endNotification;
    private long demand = Long.MAX_VALUE;
    private boolean isCalling; // also by a handler that has been replaced meanwhile

    private boolean ended; // written only on the event loop, which may read it without the lock
    private volatile @Nullable Handler<Throwable> exceptionHandler;

    private long bytes;
    private volatile int depth; // read from other threads
    private boolean full;

    /**
     * Creates an empty stream. Must be called on the event loop.
     *
     * @param converter converts a frame to the type that the application receives
     * @param depthListener receives each change in the number of buffered messages
     * @param onDelivered called after the handler has been given a message
     * @param onDrained called when a full buffer has become half empty
     */
    ReceivedMessageStream(
            EventLoopExecutor loop,
            Supplier<MessagingLimitsSnapshot> limits,
            Function<Frame.Data, T> converter,
            IntConsumer depthListener,
            Consumer<Frame.Data> onDelivered,
            Runnable onDrained) {
        this.loop = loop;
        this.onDelivered = onDelivered;
        this.onDrained = onDrained;
        this.limits = limits;
        this.converter = converter;
        this.depthListener = depthListener;
    }

    @Override
    public ReceivedMessageStream<T> handler(@Nullable Handler<T> handler) {
        Reader next = handler == null ? null : new Reader(handler, loop.handlerContext());
        return apply(() -> reader = next);
    }

    @Override
    public ReceivedMessageStream<T> pause() {
        return apply(() -> demand = 0);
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
        return apply(() -> demand = demand + amount < 0 ? Long.MAX_VALUE : demand + amount);
    }

    @Override
    public ReceivedMessageStream<T> exceptionHandler(@Nullable Handler<Throwable> handler) {
        exceptionHandler = handler;
        return this;
    }

    @Override
    public synchronized ReceivedMessageStream<T> endHandler(@Nullable Handler<Void> handler) {
        Context context = Objects.requireNonNullElse(loop.handlerContext(), loop.context());
        endNotification = handler == null ? null : () -> Contexts.offer(context, () -> handler.handle(null));
        if (ended) {
            notifyEnd();
        }
        return this;
    }

    /** Buffers a message and delivers it if there is demand. Must be called on the event loop. */
    void add(Frame.Data message) {
        resize(1, message.payload().length());
        MessagingLimitsSnapshot now = limits.get();
        full |= depth >= now.maxIncomingMessages() || bytes >= now.maxIncomingBytes();
        Reader idle;
        synchronized (this) {
            buffered.add(message);
            idle = claimReader();
        }
        if (idle != null && idle.isOnLoop) {
            idle.read();
        } else if (idle != null) {
            idle.readLater();
        }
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
        if (depth > 0) {
            resize(-depth, -bytes);
        }
        synchronized (this) {
            ended = true;
            buffered.clear();
            notifyEnd();
        }
    }

    private synchronized void notifyEnd() {
        Runnable last = endNotification;
        endNotification = null;
        if (last != null) {
            last.run();
        }
    }

    /** If the handler runs on the event loop, a call from another thread delivers what it allows before the next one takes effect. */
    private ReceivedMessageStream<T> apply(Runnable change) {
        if (loop.followsCaller() || loopThread.equals(Thread.currentThread())) {
            synchronized (this) {
                change.run();
            }
            wake();
        } else {
            loop.offer(() -> {
                synchronized (this) {
                    change.run();
                }
                Reader idle = claimReader();
                if (idle != null) {
                    idle.read();
                }
            });
        }
        return this;
    }

    /** Defers the delivery, so that the handler never runs inside a call to the stream. */
    private void wake() {
        Reader idle = claimReader();
        if (idle != null) {
            idle.readLater();
        }
    }

    /** {@return the reader, if it was idle and has work} The caller must make it read. */
    private synchronized @Nullable Reader claimReader() {
        Reader current = reader;
        if (current == null || current.isBusy || !hasWork()) {
            return null;
        }
        current.isBusy = true;
        return current;
    }

    /** {@return the next message for a reader; null makes it idle} */
    private synchronized Frame.@Nullable Data take(Reader taker) {
        if (!taker.equals(reader) || !hasWork()) {
            taker.isBusy = false;
            return null;
        }
        demand -= demand == Long.MAX_VALUE ? 0 : 1;
        isCalling = true;
        return buffered.poll();
    }

    private synchronized void called() {
        isCalling = false;
        wake(); // a new reader; the current one is still busy
    }

    private boolean hasWork() {
        return demand > 0 && !isCalling && !ended && !buffered.isEmpty();
    }

    private void resize(int messages, long payloadBytes) {
        int before = depth;
        depth = before + messages;
        bytes += payloadBytes;
        depthListener.accept(messages);
    }

    private void resumeIfDrained() {
        MessagingLimitsSnapshot now = limits.get();
        if (full && depth <= now.maxIncomingMessages() / 2 && bytes <= now.maxIncomingBytes() / 2) {
            full = false;
            onDrained.run();
        }
    }

    /** One handler with its context. If that context ends, the reader stays busy, and the messages wait for another handler. */
    private final class Reader {
        final Handler<T> handler;
        final Context context;
        final boolean isOnLoop;
        boolean isBusy;

        Reader(Handler<T> handler, @Nullable Context own) {
            this.handler = handler;
            this.context = Objects.requireNonNullElse(own, loop.context());
            this.isOnLoop = own == null;
        }

        void readLater() {
            Contexts.offer(context, this::read);
        }

        void read() {
            int limit = isOnLoop ? Integer.MAX_VALUE : BATCH;
            int count = 0;
            while (count < limit && readOne()) {
                count++;
            }
            onLoop(ReceivedMessageStream.this::resumeIfDrained);
            if (count == limit) {
                readLater();
            }
        }

        private boolean readOne() {
            Frame.Data next = take(this);
            if (next == null) {
                return false;
            }
            onLoop(() -> resize(-1, -next.payload().length()));
            try {
                call(converter.apply(next));
                onLoop(() -> onDelivered.accept(next));
            } finally {
                called();
            }
            return true;
        }

        private void onLoop(Runnable bookkeeping) {
            if (isOnLoop) {
                bookkeeping.run();
            } else {
                loop.offer(() -> {
                    if (!ended) {
                        bookkeeping.run();
                    }
                });
            }
        }

        private void call(T message) {
            try {
                handler.handle(message);
            } catch (Throwable failure) { // the message counts as delivered even if the handler fails
                Handler<Throwable> errorHandler = exceptionHandler;
                Contexts.offer(context, () -> {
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
}
