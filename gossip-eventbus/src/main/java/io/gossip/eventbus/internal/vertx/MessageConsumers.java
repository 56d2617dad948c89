/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.vertx;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What Vert.x lacks to watch a consumer, and to stop it gracefully. Its {@code unregister()} discards the messages that the consumer has
 * buffered, and those that the bus has assigned to it but not delivered yet.
 *
 * <p>If the fields are hidden, as on the module path, the methods see nothing, and leave the consumer to {@code unregister()}.
 */
public final class MessageConsumers {
    private static final String REGISTRATION = "io.vertx.core.eventbus.impl.HandlerRegistration";
    private static final Consumer<Promise<Void>> REMOVED = Promise::complete;

    /** Stands between a consumer and its handler. */
    public interface Tap {
        /** Passes a message to the handler, and returns the handler's result. */
        Object deliver(Message<Object> message, Function<Message<Object>, Object> handler);
    }

    /** It fits both the field {@code handler} of Vert.x 5.0, and {@code processor}, which has replaced it and returns a future. */
    private record Tapped(Tap tap, Function<Message<Object>, Object> handler)
            implements Handler<Message<Object>>, Function<Message<Object>, Object> {
        @Override
        public Object apply(Message<Object> message) {
            return tap.deliver(message, handler);
        }

        @Override
        public void handle(Message<Object> message) {
            tap.deliver(message, handler);
        }
    }

    private MessageConsumers() {}

    /**
     * Puts a tap before the current handler of a consumer, unless that has one. An interceptor would need no reflection, but as soon as
     * the bus has one, Vert.x only logs the exceptions of all its sends. Thread-safe.
     *
     * @return the tap that is in effect, or the given one if there is no handler; empty if the handler is hidden
     */
    public static Optional<Tap> tap(MessageConsumer<?> consumer, Tap tap) {
        try {
            Field field = handlerField(consumer);
            synchronized (consumer) {
                Object handler = field.get(consumer);
                if (handler instanceof Tapped tapped) {
                    return Optional.of(tapped.tap());
                }
                if (handler != null) {
                    field.set(consumer, new Tapped(tap, asFunction(field, handler)));
                }
                return Optional.of(tap);
            }
        } catch (ReflectiveOperationException | InaccessibleObjectException | IllegalArgumentException hidden) {
            return Optional.empty();
        }
    }

    private static Field handlerField(MessageConsumer<?> consumer) throws NoSuchFieldException {
        try {
            return field(consumer.getClass(), "processor");
        } catch (NoSuchFieldException older) {
            return field(consumer.getClass(), "handler");
        }
    }

    @SuppressWarnings("unchecked") // The consumer passes the messages that its handler takes.
    private static Function<Message<Object>, Object> asFunction(Field field, Object handler) {
        if (field.getType().equals(Function.class)) {
            return (Function<Message<Object>, Object>) handler;
        }
        return message -> {
            ((Handler<Message<Object>>) handler).handle(message);
            return Future.succeededFuture();
        };
    }

    /** Lets the bus assign no further message to a consumer, which keeps its handler and must still be unregistered. Thread-safe. */
    @SuppressWarnings("unchecked") // The field holds the action that removes the consumer from the bus.
    public static void detach(MessageConsumer<?> consumer) {
        try {
            Field registered = field(Class.forName(REGISTRATION), "registered");
            synchronized (consumer) {
                if (registered.get(consumer) instanceof Consumer<?> removal) {
                    registered.set(consumer, REMOVED);
                    ((Consumer<Promise<Void>>) removal).accept(Promise.promise());
                }
            }
        } catch (ReflectiveOperationException | InaccessibleObjectException | IllegalArgumentException hidden) {
            // The consumer gets messages until it is unregistered.
        }
    }

    /**
     * {@return whether a consumer is known to have buffered messages, or a handler that a virtual thread has suspended} Call it on the
     * consumer's context.
     */
    public static boolean hasBacklog(MessageConsumer<?> consumer) {
        try {
            Field pending = field(consumer.getClass(), "pending");
            Object queue = pending.get(consumer);
            return consumer.isRegistered()
                    && (field(pending.getType(), "needsDrain").getBoolean(queue)
                            || field(pending.getType(), "draining").getBoolean(queue));
        } catch (ReflectiveOperationException | InaccessibleObjectException | IllegalArgumentException hidden) {
            return false;
        }
    }

    /**
     * {@return the number of messages that are known to wait for a consumer} A pause counts as one, because Vert.x keeps the first
     * message of a paused consumer outside the queue. Call it on the consumer's context.
     */
    public static long waiting(MessageConsumer<?> consumer) {
        long paused = 0;
        try {
            Field pending = field(consumer.getClass(), "pending");
            Object inbound = pending.get(consumer);
            paused = field(pending.getType(), "demand").getLong(inbound) == 0 ? 1 : 0;
            Field messages = field(pending.getType(), "mqp");
            Queue<?> queue = (Queue<?>) field(messages.getType(), "queue").get(messages.get(inbound));
            return paused + queue.size();
        } catch (ReflectiveOperationException | InaccessibleObjectException | IllegalArgumentException hidden) {
            return paused; // the queue is in a package of its own, which may be the only hidden one
        }
    }

    private static Field field(Class<?> owner, String name) throws NoSuchFieldException {
        Field field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
