/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.impl.EventBusImpl;
import io.vertx.core.impl.deployment.DefaultDeploymentManager;
import io.vertx.core.internal.CloseFuture;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Makes the order in which Vert.x closes things repeatable. It runs close hooks in the order of their identity hash codes, undeploys
 * verticles in the hash order of ids that come from a JVM-wide counter, and unregisters consumers in the order of a hash table that
 * also holds random reply addresses.
 */
public final class CloseOrder {
    /** Far above the ids of any real Vert.x instance in this JVM. */
    private static final long FIRST_DEPLOYMENT_ID = 1_000_000_000;

    private static final Field HOOKS = field(CloseFuture.class, "children");
    private static final Field CONSUMERS = field(EventBusImpl.class, "handlerMap");
    private static final Field DEPLOYMENT_IDS = field(DefaultDeploymentManager.class, "nextId");

    private CloseOrder() {}

    /** Does nothing but initialize this class, which fails if Vert.x lacks one of the fields. */
    static void requireFields() {}

    /** Runs a simulation with the same deployment ids as every other. Simulations must therefore not overlap. */
    public static void withFixedDeploymentIds(Runnable simulation) {
        AtomicLong ids = (AtomicLong) Objects.requireNonNull(read(DEPLOYMENT_IDS, null));
        long before = ids.getAndSet(FIRST_DEPLOYMENT_ID);
        try {
            simulation.run();
        } finally {
            ids.set(before);
        }
    }

    /** Makes the hooks that are added from now on run in the order of their addition. */
    static void fix(CloseFuture owner) {
        Map<?, ?> hooks = (Map<?, ?>) read(HOOKS, owner);
        if (!(hooks instanceof LinkedHashMap)) {
            write(HOOKS, owner, hooks == null ? new LinkedHashMap<>() : new LinkedHashMap<>(hooks));
        }
    }

    /** Makes a closing event bus unregister its consumers in the order of their addresses. */
    static void fix(EventBus bus) {
        write(CONSUMERS, bus, new ConcurrentSkipListMap<>((Map<?, ?>) Objects.requireNonNull(read(CONSUMERS, bus))));
    }

    private static void write(Field field, Object owner, Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw VertxSupport.unsupported(e);
        }
    }

    private static @Nullable Object read(Field field, @Nullable Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw VertxSupport.unsupported(e);
        }
    }

    private static Field field(Class<?> type, String name) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw VertxSupport.unsupported(e);
        }
    }
}
