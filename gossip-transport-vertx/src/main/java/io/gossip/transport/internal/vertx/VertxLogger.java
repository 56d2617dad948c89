/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.vertx.core.internal.logging.Logger;
import io.vertx.core.internal.logging.LoggerFactory;
import java.text.MessageFormat;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/** A {@link System.Logger} that writes to the logging backend of Vert.x. Resource bundles are ignored. */
public final class VertxLogger implements System.Logger {
    private final String name;
    private final Logger target;

    public VertxLogger(String name) {
        this.name = name;
        this.target = LoggerFactory.getLogger(name);
    }

    public boolean usesJavaUtilLogging() {
        return "jul".equals(target.implementation());
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public boolean isLoggable(Level level) {
        return switch (level) {
            case ALL, TRACE -> target.isTraceEnabled();
            case DEBUG -> target.isDebugEnabled();
            case INFO -> target.isInfoEnabled();
            case WARNING -> target.isWarnEnabled();
            case ERROR -> true;
            case OFF -> false;
        };
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
        switch (level) {
            case ALL, TRACE -> target.trace(message, thrown);
            case DEBUG -> target.debug(message, thrown);
            case INFO -> target.info(message, thrown);
            case WARNING -> target.warn(message, thrown);
            case ERROR -> target.error(message, thrown);
            case OFF -> {}
        }
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... parameters) {
        if (isLoggable(level)) {
            boolean plain = parameters == null || parameters.length == 0;
            log(level, bundle, plain ? format : MessageFormat.format(format, parameters), (Throwable) null);
        }
    }
}
