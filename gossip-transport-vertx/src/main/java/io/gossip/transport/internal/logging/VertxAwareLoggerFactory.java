/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.logging;

import io.gossip.transport.internal.vertx.VertxLogger;
import java.lang.System.Logger;

/**
 * The source of the library's loggers, which write to the same destination as Vert.x: SLF4J or Log4j 2 if Vert.x found
 * one, and {@code java.util.logging} otherwise. Vert.x does not choose SLF4J when it has no provider.
 *
 * <p>An application that has installed a {@link System.LoggerFinder} has chosen a destination itself, and keeps it.
 */
public final class VertxAwareLoggerFactory {
    private VertxAwareLoggerFactory() {}

    /** Returns the logger that is named after the class. */
    public static Logger of(Class<?> type) {
        return named(type.getName());
    }

    /** Returns the logger with the given name. */
    public static Logger named(String name) {
        return new OneLineLogger(destination(name));
    }

    private static Logger destination(String name) {
        if (hasCustomFinder()) {
            return new FallbackLogger(System.getLogger(name), false);
        }
        try {
            VertxLogger vertx = new VertxLogger(name);
            // The JDK's own adapter reports the calling class and method correctly.
            return vertx.usesJavaUtilLogging()
                    ? new FallbackLogger(System.getLogger(name), true)
                    : new FallbackLogger(vertx, false);
        } catch (LinkageError e) {
            // An unsupported Vert.x. Class initialization must succeed, so that the start can report the version.
            return System.getLogger(name);
        }
    }

    private static boolean hasCustomFinder() {
        String module =
                System.LoggerFinder.getLoggerFinder().getClass().getModule().getName();
        return !"java.logging".equals(module) && !"java.base".equals(module);
    }
}
