/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.stream.Stream;

/** Reaches the private state of the product, which has no hooks for the simulation. */
public final class Fields {
    private Fields() {}

    /** {@return the value at the end of a chain of fields, none of which may be null} */
    public static Object get(Object owner, String... names) {
        Object value = owner;
        for (String name : names) {
            Class<?> type = value.getClass();
            value = Objects.requireNonNull(
                    Replica.read(type.isAnonymousClass() ? type.getSuperclass() : type, name, value), name);
        }
        return value;
    }

    static void set(Object owner, String name, Object value) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            field.set(owner, value);
        } catch (ReflectiveOperationException e) {
            throw changed(owner, name, e);
        }
    }

    static void call(Object owner, String name, Object... arguments) {
        try {
            Method method = Stream.of(owner.getClass().getDeclaredMethods())
                    .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length)
                    .findAny()
                    .orElseThrow(NoSuchMethodException::new);
            method.setAccessible(true);
            method.invoke(owner, arguments);
        } catch (ReflectiveOperationException e) {
            throw changed(owner, name, e);
        }
    }

    private static IllegalStateException changed(Object owner, String name, Exception cause) {
        return new IllegalStateException(
                "Cannot use " + owner.getClass().getSimpleName() + "." + name + ". Adapt the caller to its change",
                cause);
    }
}
