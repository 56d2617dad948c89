/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import io.vertx.core.impl.deployment.DefaultDeploymentManager;
import io.vertx.core.internal.CloseFuture;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Makes the order in which Vert.x closes things repeatable. It runs close hooks in the order of their identity hash codes, and undeploys
 * verticles in the hash order of ids that come from a JVM-wide counter.
 */
public final class CloseOrder {
    /** Far above the ids of any real Vert.x instance in this JVM. */
    private static final long FIRST_DEPLOYMENT_ID = 1_000_000_000;

    private static final Field HOOKS = field(CloseFuture.class, "children");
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
            try {
                HOOKS.set(owner, hooks == null ? new LinkedHashMap<>() : new LinkedHashMap<>(hooks));
            } catch (IllegalAccessException e) {
                throw VertxSupport.unsupported(e);
            }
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
