/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.logging;

import io.gossip.transport.internal.vertx.Logback;
import io.gossip.transport.internal.vertx.Slf4j;
import java.lang.System.Logger;
import java.text.MessageFormat;
import java.util.ResourceBundle;
import java.util.logging.LogManager;
import org.jspecify.annotations.Nullable;

/**
 * A logger that writes warnings and errors to standard error if the JVM is shutting down and the logging system has already stopped.
 *
 * <p>Shutdown hooks run concurrently, and those of the logging systems end long before a member has left. Yet that is when it learns
 * of lost data. No API tells whether a logging system has stopped, so this class looks at the effect: {@code java.util.logging} and
 * Logback remove their outputs, and Log4j 2 turns all levels off. It looks after it has logged, so that a line that races with the
 * stop is repeated rather than lost.
 */
final class FallbackLogger implements Logger {
    private final Logger target;
    private final boolean usesJavaUtilLogging;

    /** Tells a logger that the application has turned off from one that has stopped. */
    private final boolean wasEnabled;

    FallbackLogger(Logger target, boolean usesJavaUtilLogging) {
        this.target = target;
        this.usesJavaUtilLogging = usesJavaUtilLogging;
        this.wasEnabled = !usesJavaUtilLogging && target.isLoggable(Level.WARNING);
    }

    @Override
    public String getName() {
        return target.getName();
    }

    @Override
    public boolean isLoggable(Level level) {
        return target.isLoggable(level) || needsFallback(level);
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
        target.log(level, bundle, message, thrown);
        if (needsFallback(level)) {
            print(level, thrown == null ? message : message + ": " + thrown);
        }
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... parameters) {
        target.log(level, bundle, format, parameters);
        if (needsFallback(level)) {
            print(
                    level,
                    parameters == null || parameters.length == 0 ? format : MessageFormat.format(format, parameters));
        }
    }

    private void print(Level level, String text) {
        System.err.println(level + " " + getName() + " - " + text);
    }

    private boolean needsFallback(Level level) {
        return (level == Level.WARNING || level == Level.ERROR) && isShuttingDown() && hasStopped();
    }

    private static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread()); // a running thread is no pending hook
            return false;
        } catch (IllegalStateException shuttingDown) {
            return true;
        }
    }

    private boolean hasStopped() {
        if (usesJavaUtilLogging || Slf4j.usesJavaUtilLogging()) {
            return hasNoHandler();
        }
        return Logback.hasNoAppender().orElseGet(() -> wasEnabled && !target.isLoggable(Level.WARNING));
    }

    private boolean hasNoHandler() {
        LogManager manager = LogManager.getLogManager();
        if (manager.getClass() != LogManager.class) {
            return false; // a bridge to another system needs no handlers
        }
        java.util.logging.Logger own = manager.getLogger(getName());
        for (var logger = own == null ? manager.getLogger("") : own; logger != null; logger = logger.getParent()) {
            if (logger.getHandlers().length > 0) {
                return false;
            }
        }
        return true;
    }
}
