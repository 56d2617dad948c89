/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.vertx;

import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Vertx;
import io.vertx.core.spi.metrics.MetricsProvider;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/**
 * Finds the registry to which vertx-micrometer-metrics reports the metrics of a Vert.x instance.
 *
 * <p>That library's API finds a registry only by its name, for the whole JVM, and an instance does not reveal the name.
 * So this class asks the instance's metrics object by reflection, and needs neither that library nor Micrometer. The
 * module path hides that object's class, so there it takes the registry with the default name.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class VertxMeterRegistry {
    private static final Logger LOG = VertxAwareLoggerFactory.of(VertxMeterRegistry.class);
    private static final String PACKAGE = "io.vertx.micrometer.";

    private VertxMeterRegistry() {}

    /**
     * Returns the instance's {@code MeterRegistry}, or null if its metrics are disabled or come from another library.
     * Callers can cast the result even without Micrometer, because a cast of null loads no class.
     */
    public static @Nullable Object find(Vertx vertx) {
        Object metrics = vertx instanceof MetricsProvider provider ? provider.getMetrics() : null;
        if (metrics == null || !metrics.getClass().getName().startsWith(PACKAGE)) {
            return null;
        }
        try {
            return registryOf(metrics);
        } catch (ReflectiveOperationException failure) {
            LOG.log(
                    Level.WARNING,
                    "Cannot get the registry of vertx-micrometer-metrics, so the verticle has no meters: " + failure
                            + ". Pass the registry to the verticle's method meterRegistry");
            return null;
        }
    }

    private static @Nullable Object registryOf(Object metrics) throws ReflectiveOperationException {
        Class<?> type = metrics.getClass();
        try {
            return type.getMethod("registry").invoke(metrics);
        } catch (IllegalAccessException hidden) {
            return Class.forName(PACKAGE + "backends.BackendRegistries", true, type.getClassLoader())
                    .getMethod("getDefaultNow")
                    .invoke(null);
        }
    }
}
