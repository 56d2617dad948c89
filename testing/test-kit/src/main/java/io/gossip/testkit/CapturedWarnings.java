/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the warnings of a {@code java.util.logging} logger and its descendants until it is closed. Thread-safe. */
public final class CapturedWarnings implements AutoCloseable {
    private final Logger logger;
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord line) {
            if (line.getLevel().equals(Level.WARNING)) {
                lines.add(line.getMessage());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    /** Starts to collect the warnings of the named logger. */
    public CapturedWarnings(String loggerName) {
        logger = Logger.getLogger(loggerName);
        logger.addHandler(handler);
    }

    /** Returns the warnings so far, in order. */
    public List<String> lines() {
        return List.copyOf(lines);
    }

    /** Waits for a warning that contains the text, and returns the first one. */
    public String await(String text) {
        Waiting.until(
                () -> lines.stream().anyMatch(line -> line.contains(text)),
                () -> "no warning contains '" + text + "': " + lines);
        return lines.stream().filter(line -> line.contains(text)).findFirst().orElseThrow();
    }

    @Override
    public void close() {
        logger.removeHandler(handler);
    }
}
