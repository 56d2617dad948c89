/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/** The part of {@link LogCapture} for Logback. It is the only class that cannot be loaded without that library. */
final class LogbackCapture extends TurboFilter {
    private static final List<String> LIBRARIES = List.of("io.gossip.", "io.microraft.", "io.netty.", "io.vertx.");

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
        if (level.isGreaterOrEqual(logger.getEffectiveLevel()) && !isNoise(logger, level)) {
            FormattingTuple message = MessageFormatter.arrayFormat(format, arguments);
            LogCapture.add(convert(level), message.getMessage(), thrown == null ? message.getThrowable() : thrown);
        }
        return FilterReply.DENY;
    }

    /**
     * Logback without a configuration enables DEBUG at the root, with which the libraries would displace everything else from the report
     * of a failure. Their debug messages are kept only if they are more verbose than the root logger, which shows that someone wants them.
     */
    private static boolean isNoise(Logger logger, Level level) {
        if (level.isGreaterOrEqual(Level.INFO) || LIBRARIES.stream().noneMatch(logger.getName()::startsWith)) {
            return false;
        }
        Logger root = logger.getLoggerContext().getLogger(Logger.ROOT_LOGGER_NAME);
        return logger.getEffectiveLevel().isGreaterOrEqual(root.getEffectiveLevel());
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
