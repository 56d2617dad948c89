/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import java.lang.ref.Cleaner;
import java.lang.reflect.Field;

/**
 * Keeps the garbage collector out of a simulation. Vert.x closes a client that has become unreachable, from the thread of a JVM-wide
 * {@link Cleaner} and at a time that no seed decides.
 */
public final class ClientCleaner {
    private ClientCleaner() {}

    /** Runs a simulation with a cleaner that never cleans, where Vert.x allows that. Simulations must not overlap. */
    public static void suspendDuring(Runnable simulation) {
        Object provider;
        Field cleaner;
        Object before;
        try {
            Class<?> type = Class.forName("io.vertx.core.impl.CleanerProvider");
            provider = type.getField("INSTANCE").get(null);
            cleaner = type.getDeclaredField("cleaner");
            cleaner.setAccessible(true);
            before = cleaner.get(provider);
            cleaner.set(provider, Cleaner.create(work -> new Thread(() -> {}, "gossip-simulation-cleaner")));
        } catch (ReflectiveOperationException constant) {
            simulation.run(); // In Vert.x 5.1, SimulationThread reports the cleaner as a foreign thread.
            return;
        }
        try {
            simulation.run();
        } finally {
            restore(cleaner, provider, before);
        }
    }

    private static void restore(Field cleaner, Object provider, Object before) {
        try {
            cleaner.set(provider, before);
        } catch (IllegalAccessException e) {
            throw VertxSupport.unsupported(e);
        }
    }
}
