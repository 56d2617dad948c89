/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/** The part of {@link LogCapture} for Logback. It is the only class that cannot be loaded without that library. */
final class LogbackCapture extends TurboFilter {
    private final Thread simulation;

    private LogbackCapture(Thread simulation) {
        this.simulation = simulation;
    }

    /** Diverts the events of a thread, and returns the action that ends this. */
    static Runnable install(Thread simulation) {
        if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
            return () -> {};
        }
        LogbackCapture capture = new LogbackCapture(simulation);
        capture.start();
        context.addTurboFilter(capture);
        return () -> context.getTurboFilterList().remove(capture);
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        // Without a format, the caller only asks whether the level is enabled.
        if (format == null || !simulation.equals(Thread.currentThread())) {
            return FilterReply.NEUTRAL;
        }
        // Logback without a configuration enables DEBUG, with which Netty would fill the timeline.
        boolean isNoise =
                !level.isGreaterOrEqual(Level.INFO) && logger.getName().startsWith("io.netty.");
        if (!isNoise && level.isGreaterOrEqual(logger.getEffectiveLevel())) {
            FormattingTuple message = MessageFormatter.arrayFormat(format, arguments);
            LogCapture.add(convert(level), message.getMessage(), thrown == null ? message.getThrowable() : thrown);
        }
        return FilterReply.DENY;
    }

    private static java.util.logging.Level convert(Level level) {
        return switch (level.toInt()) {
            case Level.ERROR_INT -> java.util.logging.Level.SEVERE;
            case Level.WARN_INT -> java.util.logging.Level.WARNING;
            case Level.INFO_INT -> java.util.logging.Level.INFO;
            default -> java.util.logging.Level.FINE;
        };
    }
}
