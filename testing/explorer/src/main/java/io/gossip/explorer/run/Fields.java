/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reaches the private state of the product, which has no hooks for the simulation. */
public final class Fields {
    private static final Map<List<Object>, Field> FOUND = new ConcurrentHashMap<>();

    private Fields() {}

    static Field find(Class<?> type, String name) {
        return FOUND.computeIfAbsent(List.of(type, name), unknown -> {
            try {
                Field field = type.getDeclaredField(name);
                field.setAccessible(true);
                return field;
            } catch (NoSuchFieldException e) {
                throw changed(type, name, e);
            }
        });
    }

    static @Nullable Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw changed(owner.getClass(), field.getName(), e);
        }
    }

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
            find(owner.getClass(), name).set(owner, value);
        } catch (ReflectiveOperationException e) {
            throw changed(owner.getClass(), name, e);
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
            throw changed(owner.getClass(), name, e);
        }
    }

    private static IllegalStateException changed(Class<?> type, String name, Exception cause) {
        return new IllegalStateException(
                "Cannot use " + type.getSimpleName() + "." + name + ". Adapt the caller to its change", cause);
    }
}
