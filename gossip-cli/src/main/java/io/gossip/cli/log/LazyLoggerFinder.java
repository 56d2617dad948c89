/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.log;

import java.lang.System.Logger;
import java.util.ResourceBundle;
import org.slf4j.jdk.platform.logging.SLF4JSystemLoggerFinder;

/**
 * Passes {@link System.Logger} to SLF4J. The JDK's HTTP client and {@code System.exit} ask whether debug messages are wanted, and
 * this class answers that without starting Logback.
 */
public final class LazyLoggerFinder extends System.LoggerFinder {
    private final SLF4JSystemLoggerFinder slf4j = new SLF4JSystemLoggerFinder();

    /** Called by the JDK. */
    public LazyLoggerFinder() {}

    @Override
    public Logger getLogger(String name, Module module) {
        // The program is on the class path, so a named module is one of the JDK.
        return module.isNamed() && System.getenv(LogSettings.VARIABLE) == null
                ? new Lazy(name, module)
                : slf4j.getLogger(name, module);
    }

    private final class Lazy implements Logger {
        private final String name;
        private final Module module;

        Lazy(String name, Module module) {
            this.name = name;
            this.module = module;
        }

        @Override
        public String getName() {
            return name;
        }

        @Override
        public boolean isLoggable(Level level) {
            return (level.getSeverity() >= Level.INFO.getSeverity() || LogConfigurator.hasStarted())
                    && slf4j.getLogger(name, module).isLoggable(level);
        }

        @Override
        public void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {
            if (isLoggable(level)) {
                slf4j.getLogger(name, module).log(level, bundle, message, thrown);
            }
        }

        @Override
        public void log(Level level, ResourceBundle bundle, String format, Object... parameters) {
            if (isLoggable(level)) {
                slf4j.getLogger(name, module).log(level, bundle, format, parameters);
            }
        }
    }
}
