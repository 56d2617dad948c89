/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.vertx;

import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageCodec;
import io.vertx.core.eventbus.MessageConsumer;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reaches the consumers of an address in this Vert.x instance one by one. The API of Vert.x neither lists them, nor sends to a chosen
 * one, nor tells when it discards a message.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class LocalConsumers {
    /** The flags that the module path needs. */
    public static final String ADD_OPENS = "--add-opens io.vertx.core/io.vertx.core.eventbus.impl=io.gossip.eventbus"
            + " --add-opens io.vertx.core/io.vertx.core.internal.concurrent=io.gossip.eventbus";

    private static final String IMPL = "io.vertx.core.eventbus.impl.";

    private final EventBus bus;
    private final Map<?, ?> holders;
    private final Field handler;
    private final Field context;
    private final Field full;
    private final Field discardHandler;
    private final Constructor<?> newMessage;
    private final Method copy;
    private final Method receive;
    private final Method buffer;

    private LocalConsumers(EventBus bus) throws ReflectiveOperationException {
        Class<?> busType = Class.forName(IMPL + "EventBusImpl");
        Class<?> message = Class.forName(IMPL + "MessageImpl");
        Class<?> registration = Class.forName(IMPL + "HandlerRegistration");
        Class<?> consumer = Class.forName(IMPL + "MessageConsumerImpl");
        this.bus = bus;
        holders = (Map<?, ?>) open(busType.getDeclaredField("handlerMap")).get(bus);
        handler = open(Class.forName(IMPL + "HandlerHolder").getDeclaredField("handler"));
        context = open(registration.getDeclaredField("context"));
        full = open(consumer.getDeclaredField("full"));
        discardHandler = open(consumer.getDeclaredField("discardHandler"));
        newMessage = open(message.getConstructor(
                String.class, MultiMap.class, Object.class, MessageCodec.class, boolean.class, busType));
        copy = open(message.getMethod("copyBeforeReceive"));
        receive = open(registration.getDeclaredMethod("receive", message));
        buffer = open(consumer.getDeclaredMethod("doReceive", Message.class));
        open(consumer.getDeclaredField("pending").getType().getDeclaredField("draining")); // for hasBacklog
    }

    /** {@return the consumers of a bus; empty if they are hidden, as on the module path without {@link #ADD_OPENS}} */
    public static Optional<LocalConsumers> of(EventBus bus) {
        try {
            return Optional.of(new LocalConsumers(bus));
        } catch (ReflectiveOperationException | InaccessibleObjectException | IllegalArgumentException hidden) {
            return Optional.empty();
        }
    }

    /** {@return the registrations at an address} It allocates nothing, and returns the same object until they change. */
    public Iterable<?> registrations(String address) {
        return holders.get(address) instanceof Iterable<?> found ? found : List.of();
    }

    public boolean exist(String address) {
        return holders.containsKey(address);
    }

    /** {@return the consumer of one of the {@link #registrations}} */
    public MessageConsumer<?> consumerOf(Object registration) {
        return (MessageConsumer<?>) reflect(() -> handler.get(registration));
    }

    public Context contextOf(MessageConsumer<?> consumer) {
        return (Context) reflect(() -> context.get(consumer));
    }

    /** Queues a publication on the context of one consumer. It passes the inbound interceptors, but not the outbound ones. */
    public void deliver(MessageConsumer<?> consumer, Object body, MessageCodec<?, ?> codec) {
        reflect(() -> receive.invoke(
                consumer, copy.invoke(newMessage.newInstance(consumer.address(), null, body, codec, false, bus))));
    }

    /**
     * Keeps Vert.x from discarding messages when the buffer of a consumer is full, which happens if it is paused or its virtual thread
     * is suspended. The buffer then has no limit until it has drained, so the sender must stop. Vert.x's meters count one discarded
     * message each time. Call this before a message is queued for the consumer.
     *
     * @param overflow runs on the consumer's context
     */
    public void onOverflow(MessageConsumer<?> consumer, Runnable overflow) {
        Handler<Message<?>> keep = message -> reflect(() -> {
            if (full.getBoolean(consumer) && consumer.isRegistered()) {
                overflow.run();
                full.setBoolean(consumer, false);
                buffer.invoke(consumer, message);
            }
            return consumer;
        });
        reflect(() -> {
            discardHandler.set(consumer, keep);
            return consumer;
        });
    }

    private interface Reflection {
        Object run() throws ReflectiveOperationException;
    }

    private static Object reflect(Reflection reflection) {
        try {
            return reflection.run();
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("Cannot reach a consumer of the event bus", failure);
        }
    }

    private static <T extends AccessibleObject> T open(T member) {
        member.setAccessible(true);
        return member;
    }
}
