/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.vertx;

import io.vertx.core.Promise;
import io.vertx.core.eventbus.MessageConsumer;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.function.Consumer;

/**
 * The steps of a consumer's graceful stop that Vert.x lacks. Its {@code unregister()} discards the messages that the consumer has
 * buffered, and those that the bus has assigned to it but not delivered yet.
 *
 * <p>If the fields are hidden, as on the module path, both methods leave the consumer to {@code unregister()}.
 */
public final class MessageConsumers {
    private static final String REGISTRATION = "io.vertx.core.eventbus.impl.HandlerRegistration";
    private static final Consumer<Promise<Void>> REMOVED = Promise::complete;

    private MessageConsumers() {}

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

    private static Field field(Class<?> owner, String name) throws NoSuchFieldException {
        Field field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
