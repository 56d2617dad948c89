/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.publication;

import io.gossip.eventbus.internal.inprocess.Footprint;
import io.gossip.eventbus.internal.inprocess.LocalDeliveryOptionsFactory;
import io.gossip.eventbus.internal.json.JsonEventBusCodec;
import io.gossip.eventbus.internal.vertx.LocalConsumers;
import io.gossip.eventbus.internal.vertx.MessageConsumers;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.vertx.PerVertx;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageCodec;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Publishes on one address, and bounds what waits for each of its consumers.
 *
 * <p>A message waits in two places. The task queue of the consumer's context has no limit, so a marker follows each MiB, and tells how
 * far the consumer has come. The consumer's own buffer fills while it is paused or its virtual thread is suspended. It reports its
 * overflow, but that limits only the number of messages, so a marker counts them as unread. A consumer that is too far behind is
 * <i>held</i>: it gets nothing until it has worked off its backlog, and then the difference between two states, as a view does.
 *
 * <p>While no consumer is held, a publication is an ordinary {@code publish}, and costs each consumer one addition. Otherwise, it is
 * delivered to the others one by one, past the outbound interceptors. If the consumers are hidden, nothing is bounded.
 *
 * <p>A topic lasts as long as Vert.x, because a held consumer can outlive the verticle, and the next one must not overtake its
 * difference.
 *
 * <p><b>Threads:</b> thread-safe. Only a held consumer takes the lock.
 *
 * @param <P> the publications
 * @param <S> the immutable state that they describe
 */
final class Topic<P, S> {
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(Topic.class);
    private static final long MARKER_BYTES = 1 << 20;
    private static final long MESSAGE_BYTES = 256;
    private static final long RETRY_MILLIS = 50;

    /** Passes a body by reference. The registered codecs end with the verticle. */
    private static final MessageCodec<Object, Object> BY_REFERENCE =
            new JsonEventBusCodec<>("gossip.local", JsonObject::mapFrom, json -> json);

    private final EventBus bus;
    private final String address;
    private final Function<? super P, Object> encode;
    private final BiFunction<S, S, List<? extends P>> difference;
    private final @Nullable LocalConsumers consumers;
    private Iterable<?> registrations = List.of();
    private List<Reader> readers = List.of();
    private int held;

    private Topic(
            EventBus bus,
            String address,
            Function<? super P, Object> encode,
            BiFunction<S, S, List<? extends P>> difference) {
        this.bus = bus;
        this.address = address;
        this.encode = encode;
        this.difference = difference;
        consumers = LocalConsumers.of(bus).orElse(null);
    }

    /**
     * Returns the topic of an address.
     *
     * @param encode returns the body of a message, which must be new unless it is immutable
     * @param difference returns the publications that lead from one state to another
     */
    @SuppressWarnings("unchecked") // The end of an address determines the types.
    static <P, S> Topic<P, S> of(
            Vertx vertx,
            String address,
            Function<? super P, Object> encode,
            BiFunction<S, S, List<? extends P>> difference) {
        return PerVertx.get(
                vertx,
                "topic " + address,
                Topic.class,
                () -> new Topic<P, S>(vertx.eventBus(), address, encode, difference));
    }

    boolean mayHaveConsumers() {
        return consumers == null || consumers.exist(address);
    }

    /**
     * Publishes a change, and logs if that fails.
     *
     * @param bytes the heap that the publication retains
     * @param after the state that it leads to; null if that is incomplete until {@link #advance}
     */
    synchronized void publish(P publication, long bytes, @Nullable S after) {
        long queued = bytes + MESSAGE_BYTES;
        try {
            findReaders();
            Object body = encode.apply(publication);
            queued += body instanceof JsonObject json ? Footprint.ofTree(json) : 0;
            if (held == 0) {
                bus.publish(address, body, LocalDeliveryOptionsFactory.options());
            } else {
                readers.stream().filter(reader -> reader.known == null).forEach(reader -> reader.deliver(publication));
            }
        } catch (RuntimeException failure) {
            LOGGER.log(
                    Level.ERROR,
                    "Could not send a publication to " + address + ", so its consumers have missed a change."
                            + " Check the exception for a failing event bus interceptor; no action is needed during shutdown",
                    failure);
        }
        for (int i = 0; i < readers.size(); i++) {
            readers.get(i).advance(queued, after);
        }
    }

    /** Publishes the difference between two states to all consumers. */
    synchronized void publishDifference(S before, S after, ToLongFunction<? super P> bytes) {
        difference
                .apply(before, after)
                .forEach(publication -> publish(publication, bytes.applyAsLong(publication), null));
        advance(after);
    }

    /** Sets the state that the publications so far describe. */
    synchronized void advance(S state) {
        readers.forEach(reader -> reader.advance(0, state));
    }

    /** Changes the state from which each held consumer will continue, because it learns something from another address. */
    synchronized void amend(UnaryOperator<S> change) {
        for (Reader reader : readers) {
            S known = reader.known;
            reader.known = known == null ? null : change.apply(known);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Vert.x replaces the registrations when they change.
    private void findReaders() {
        if (consumers == null) {
            return;
        }
        Iterable<?> current = consumers.registrations(address);
        if (current == registrations) {
            return;
        }
        IdentityHashMap<Object, Reader> former = new IdentityHashMap<>();
        readers.forEach(reader -> former.put(reader.registration, reader));
        List<Reader> found = new ArrayList<>();
        for (Object registration : current) {
            Reader reader = former.get(registration);
            found.add(reader == null ? new Reader(consumers, registration) : reader);
        }
        registrations = current;
        readers = found;
        countHeld();
    }

    private void countHeld() {
        held = (int) readers.stream().filter(reader -> reader.known != null).count();
    }

    private final class Reader {
        private final LocalConsumers access;
        private final Object registration;
        private final MessageConsumer<?> consumer;
        private final Context context;
        private long queuedBytes;
        private long markedBytes;
        private int unmarkedMessages;
        private volatile long readBytes;
        private volatile boolean hasOverflowed;
        private boolean hasWarned;

        /** The state at the end of the consumer's backlog, if it is held. */
        private @Nullable S known;

        /** The state that it must reach, if it is held and that state is complete. */
        private @Nullable S latest;

        Reader(LocalConsumers access, Object registration) {
            this.access = access;
            this.registration = registration;
            consumer = access.consumerOf(registration);
            context = access.contextOf(consumer);
            access.onOverflow(consumer, () -> hasOverflowed = true);
        }

        void deliver(P publication) {
            access.deliver(consumer, encode.apply(publication), BY_REFERENCE);
        }

        void advance(long bytes, @Nullable S state) {
            if (known != null) {
                latest = state;
                return;
            }
            queuedBytes += bytes;
            unmarkedMessages += bytes > 0 ? 1 : 0;
            if (state != null && (hasOverflowed || queuedBytes - readBytes >= Footprint.MAX_BYTES)) {
                hold(state);
            } else if (queuedBytes - markedBytes >= MARKER_BYTES) {
                mark();
            }
        }

        /** The size of the buffered messages is estimated from the latest ones. */
        private void mark() {
            long marked = queuedBytes;
            long averageBytes = (marked - markedBytes) / unmarkedMessages;
            markedBytes = marked;
            unmarkedMessages = 0;
            afterQueue(
                    () -> readBytes = Math.max(readBytes, marked - averageBytes * MessageConsumers.waiting(consumer)));
        }

        private void hold(S state) {
            known = state;
            latest = state;
            countHeld();
            afterQueue(this::release);
            if (!hasWarned) {
                hasWarned = true;
                LOGGER.log(
                        Level.WARNING,
                        "A consumer of " + address + " is "
                                + (hasOverflowed ? "a full buffer" : (Footprint.MAX_BYTES >> 20) + " MiB")
                                + " behind, so it skips publications, and gets their difference when it has caught up."
                                + " Check whether its handler blocks");
            }
        }

        private void release() {
            if (MessageConsumers.hasBacklog(consumer) || !sendDifference(consumer.isRegistered())) {
                TimerHandleFactory.setTimer(context, RETRY_MILLIS, this::release);
            }
        }

        /** Returns false if it must be tried again. The difference is not counted, because the next one waits behind it. */
        private boolean sendDifference(boolean isRegistered) {
            synchronized (Topic.this) {
                S from = known;
                S to = latest;
                if (isRegistered && to == null) {
                    return false;
                }
                known = null;
                latest = null;
                countHeld();
                hasOverflowed = false;
                markedBytes = queuedBytes;
                unmarkedMessages = 0;
                readBytes = queuedBytes;
                if (isRegistered && from != null && to != null) {
                    difference.apply(from, to).forEach(this::deliver);
                }
                return true;
            }
        }

        private void afterQueue(Runnable task) {
            try {
                context.runOnContext(reached -> task.run());
            } catch (RejectedExecutionException closed) {
                // The consumer has ended with Vert.x.
            }
        }
    }
}
