/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.log;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.gossip.config.internal.text.QuoteStripper;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Configures Logback without a configuration file. Logs go to standard error in UTF-8, with the levels and format from
 * {@code GOSSIP_LOG}.
 *
 * <p>A dedicated thread writes the lines, because event loops log too and must not block if the reader of standard
 * error stalls. Lines are dropped while the queue is full.
 */
public final class LogConfigurator extends ContextAwareBase implements Configurator {
    private static final String QUEUE = "queue";
    private static final int QUEUED_LINES = 4_096;
    private static final String STANDARD_ERROR = "standard error";
    private static final String PATTERN =
            "%date{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{24} - %message%n%ex{8}";

    /** The appender of this process, or null until logging is initialized. */
    private static volatile @Nullable AsyncAppender queue;

    /** Called by Logback. */
    public LogConfigurator() {}

    /** Configures the loggers, and tells Logback to skip all other configurators. */
    @Override
    public ExecutionStatus configure(LoggerContext context) {
        LogSettings settings = LogSettings.parse(
                QuoteStripper.unquoted(Objects.requireNonNullElse(System.getenv(LogSettings.VARIABLE), "")));
        AsyncAppender opened = queue(context, standardError(context, settings.json()));
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(opened);
        queue = opened;
        settings.apply(context);
        Logger logger = context.getLogger(LogConfigurator.class);
        settings.warnings().forEach(warning -> logger.warn("{}: {}", LogSettings.VARIABLE, warning));
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    static boolean hasStarted() {
        return queue != null;
    }

    /** Switches the log format between JSON and text. */
    static void setFormat(LoggerContext context, boolean json) {
        if (context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender(QUEUE) instanceof AsyncAppender queue
                && queue.getAppender(STANDARD_ERROR) instanceof ConsoleAppender<ILoggingEvent> appender) {
            appender.setEncoder(encoder(context, json));
        }
    }

    /** Flushes the log before the process exits, waiting at most one second. Later log events are discarded. */
    public static void flushAndStop() {
        AsyncAppender open = queue;
        if (open != null) {
            open.stop();
        }
    }

    private static AsyncAppender queue(LoggerContext context, Appender<ILoggingEvent> appender) {
        AsyncAppender created = new AsyncAppender();
        created.setContext(context);
        created.setName(QUEUE);
        created.setQueueSize(QUEUED_LINES);
        created.setDiscardingThreshold(0);
        created.setNeverBlock(true);
        created.addAppender(appender);
        created.start();
        return created;
    }

    private static ConsoleAppender<ILoggingEvent> standardError(LoggerContext context, boolean json) {
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(context);
        appender.setName(STANDARD_ERROR);
        appender.setTarget("System.err");
        appender.setEncoder(encoder(context, json));
        appender.start();
        return appender;
    }

    private static Encoder<ILoggingEvent> encoder(LoggerContext context, boolean json) {
        Encoder<ILoggingEvent> encoder = json ? new JsonLineEncoder() : text();
        encoder.setContext(context);
        encoder.start();
        return encoder;
    }

    private static PatternLayoutEncoder text() {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setPattern(PATTERN);
        return encoder;
    }
}
