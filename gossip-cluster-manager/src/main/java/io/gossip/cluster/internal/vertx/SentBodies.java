/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.vertx.core.Promise;
import io.vertx.core.eventbus.EventBus;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import org.jspecify.annotations.Nullable;

/**
 * Frees the body of a message that has been encoded. Vert.x's promise for a write refers to the message, whose body can be many times
 * larger than its frame. Completing the promise early would report a lost message as written, and clearing the body would break a
 * publication whose other recipients still need it. So the promise gets a copy of the message without the body.
 *
 * <p>That field of the promise is final. {@link BusHooks} creates this object only after the JVM has let it write such a field.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class SentBodies {
    static final String ADD_OPENS = "--add-opens io.vertx.core/io.vertx.core.eventbus.impl=io.gossip.cluster";

    private final EventBus bus;
    private final Field messageOfPromise;
    private final Constructor<?> emptyMessage;

    /** The fields that metrics, tracers and interceptors read after the write. */
    private final Field[] kept;

    private SentBodies(EventBus bus) throws ReflectiveOperationException {
        this.bus = bus;
        Class<?> clustered = load("clustered.ClusteredMessage");
        Class<?> message = load("MessageImpl");
        messageOfPromise = promiseType().getField("message");
        emptyMessage = clustered.getConstructor(load("EventBusImpl"));
        kept = new Field[] {
            message.getDeclaredField("address"),
            message.getDeclaredField("replyAddress"),
            message.getDeclaredField("headers"),
            message.getDeclaredField("send"),
            message.getDeclaredField("trace"),
            clustered.getDeclaredField("toWire")
        };
        messageOfPromise.setAccessible(true);
        emptyMessage.setAccessible(true);
        AccessibleObject.setAccessible(kept, true);
    }

    /** {@return the access for a clustered bus; null if Vert.x does not allow it, as on the module path without a flag} */
    static @Nullable SentBodies of(EventBus bus) {
        try {
            return new SentBodies(bus);
        } catch (ReflectiveOperationException | InaccessibleObjectException inaccessible) {
            return null;
        }
    }

    private Class<?> promiseType() throws ClassNotFoundException {
        try {
            return load("SendContext");
        } catch (ClassNotFoundException olderVertx) {
            return load("OutboundDeliveryContext");
        }
    }

    private Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(
                "io.vertx.core.eventbus.impl." + name, false, bus.getClass().getClassLoader());
    }

    void drop(Promise<?> write) throws ReflectiveOperationException {
        if (messageOfPromise.getDeclaringClass().isInstance(write)) {
            Object message = messageOfPromise.get(write);
            Object copy = emptyMessage.newInstance(bus);
            for (Field field : kept) {
                field.set(copy, field.get(message));
            }
            messageOfPromise.set(write, copy);
        }
    }
}
