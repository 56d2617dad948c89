/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.vertx;

import io.vertx.core.eventbus.EventBus;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.Map;
import java.util.function.Predicate;

/** Tells which addresses have a consumer in this Vert.x instance, which the API of Vert.x does not. */
public final class BusAddresses {
    private BusAddresses() {}

    /** {@return a thread-safe test of an address} If the consumers are hidden, as on the module path, every address passes. */
    public static Predicate<String> withConsumers(EventBus bus) {
        try {
            Field field =
                    Class.forName("io.vertx.core.eventbus.impl.EventBusImpl").getDeclaredField("handlerMap");
            field.setAccessible(true);
            return field.get(bus) instanceof Map<?, ?> consumers ? consumers::containsKey : address -> true;
        } catch (ReflectiveOperationException | InaccessibleObjectException | IllegalArgumentException hidden) {
            return address -> true;
        }
    }
}
