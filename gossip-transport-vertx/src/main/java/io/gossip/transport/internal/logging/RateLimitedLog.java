/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.logging;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Logs at most one line per subject and period, and reports how many lines were suppressed. Not thread-safe. The
 * subjects are never removed, so there must be few of them, such as the constants of an enum.
 */
public final class RateLimitedLog {
    private static final class Subject {
        private long lastNanos;
        private long suppressed;
    }

    private final Logger logger;
    private final LongSupplier nanoTime;
    private final long periodNanos;
    private final Map<Object, Subject> subjects = new HashMap<>();

    public RateLimitedLog(Logger logger, LongSupplier nanoTime, long periodNanos) {
        this.logger = logger;
        this.nanoTime = nanoTime;
        this.periodNanos = periodNanos;
    }

    public void log(Level level, Object subject, Supplier<String> line) {
        log(level, subject, line, null);
    }

    public void log(Level level, Object subject, Supplier<String> line, @Nullable Throwable failure) {
        long now = nanoTime.getAsLong();
        Subject known = subjects.get(subject);
        if (known != null && now - known.lastNanos < periodNanos) {
            known.suppressed++;
            return;
        }
        long suppressed = known == null ? 0 : known.suppressed;
        Subject current = new Subject();
        current.lastNanos = now;
        subjects.put(subject, current);
        String text = suppressed == 0
                ? line.get()
                : line.get() + " (and " + suppressed + " more like it since the last line)";
        if (failure == null) {
            logger.log(level, text);
        } else {
            logger.log(level, text, failure);
        }
    }
}
