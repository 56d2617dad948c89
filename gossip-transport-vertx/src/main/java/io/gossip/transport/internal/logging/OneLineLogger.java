/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.logging;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import java.lang.System.Logger;
import java.text.MessageFormat;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.ResourceBundle;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A logger whose messages cannot forge lines of the log. Exceptions and names can hold the text of users or other members, so this
 * replaces line breaks and control characters in every message, and in the messages that a stack trace shows.
 */
final class OneLineLogger implements Logger {
    /** Stands for an exception whose message is not printable, or that has such a cause. */
    private static final class Copy extends Exception {
        private static final long serialVersionUID = 1;

        Copy(String description, @Nullable Throwable cause) {
            super(description, cause);
        }
    }

    private final Logger target;

    OneLineLogger(Logger target) {
        this.target = target;
    }

    @Override
    public String getName() {
        return target.getName();
    }

    @Override
    public boolean isLoggable(Level level) {
        return target.isLoggable(level);
    }

    @Override
    public void log(
            Level level, @Nullable ResourceBundle bundle, @Nullable String message, @Nullable Throwable thrown) {
        if (isLoggable(level)) {
            // A simulated cluster fails its test with a logged assertion, whose message often has several lines.
            Throwable shown = thrown == null || thrown instanceof AssertionError || isPrintable(thrown)
                    ? thrown
                    : copy(thrown, identitySet());
            target.log(level, bundle, ErrorTextSanitizer.printable(String.valueOf(message)), shown);
        }
    }

    @Override
    public void log(
            Level level, @Nullable ResourceBundle bundle, @Nullable String format, Object @Nullable ... parameters) {
        if (isLoggable(level)) {
            String text = String.valueOf(format);
            String message =
                    parameters == null || parameters.length == 0 ? text : MessageFormat.format(text, parameters);
            log(level, bundle, message, (Throwable) null);
        }
    }

    /** Some logging systems show {@code toString()}, and others {@code getMessage()}. */
    private static boolean isPrintable(Throwable thrown) {
        Set<Throwable> seen = identitySet();
        Deque<Throwable> open = new ArrayDeque<>();
        open.add(thrown);
        while (!open.isEmpty()) {
            Throwable next = open.remove();
            if (seen.add(next)) {
                String text = next + " " + next.getMessage();
                if (!ErrorTextSanitizer.printable(text).equals(text)) {
                    return false;
                }
                Throwable cause = next.getCause();
                if (cause != null) {
                    open.add(cause);
                }
                open.addAll(Arrays.asList(next.getSuppressed()));
            }
        }
        return true;
    }

    /** Causes can form a cycle, so each exception is copied once. */
    private static Throwable copy(Throwable thrown, Set<Throwable> seen) {
        seen.add(thrown);
        Throwable cause = thrown.getCause();
        Copy copy = new Copy(
                ErrorTextSanitizer.printable(thrown.toString()),
                cause == null || seen.contains(cause) ? null : copy(cause, seen));
        copy.setStackTrace(thrown.getStackTrace());
        for (Throwable suppressed : thrown.getSuppressed()) {
            if (!seen.contains(suppressed)) {
                copy.addSuppressed(copy(suppressed, seen));
            }
        }
        return copy;
    }

    private static Set<Throwable> identitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }
}
