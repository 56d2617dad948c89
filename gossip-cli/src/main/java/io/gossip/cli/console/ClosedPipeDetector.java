/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.console;

import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the reader of standard output has closed the pipe, socket or terminal.
 *
 * <p>The {@code poll} system call reports this without a write. Java offers it only for its own channels, so this class
 * calls the JDK's internal method by reflection. The manifest of the program's jar opens that package. If the method is
 * unavailable, and on macOS and Windows, the next write detects the closed reader.
 */
final class ClosedPipeDetector {
    private static final @Nullable Method POLL = poll();
    private static final long NO_TIMEOUT = -1;

    private ClosedPipeDetector() {}

    /** Blocks until the reader has closed. Returns false immediately if polling is not supported. */
    static boolean awaitReaderClosed() {
        try {
            while (pollEvents(NO_TIMEOUT) == 0) {
                // A signal interrupted the call.
            }
            return true;
        } catch (UnsupportedOperationException unknown) {
            return false;
        }
    }

    /** {@return whether a write failed because the reader has closed} */
    static boolean isReaderClosed(IOException failure) {
        // Polling reports nothing on macOS, and fails on Windows. The message alone may be translated.
        if (String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT).contains("pipe")) {
            return true;
        }
        try {
            return pollEvents(0) != 0;
        } catch (UnsupportedOperationException unknown) {
            return false;
        }
    }

    /** Polls with an empty event mask, so that only an error or a hang-up is reported. */
    private static int pollEvents(long timeoutMillis) {
        if (POLL == null) {
            throw new UnsupportedOperationException();
        }
        try {
            return (int) POLL.invoke(null, FileDescriptor.out, 0, timeoutMillis);
        } catch (IllegalAccessException | InvocationTargetException unsupported) {
            throw new UnsupportedOperationException(unsupported);
        }
    }

    private static @Nullable Method poll() {
        try {
            Method poll = Class.forName("sun.nio.ch.Net")
                    .getDeclaredMethod("poll", FileDescriptor.class, int.class, long.class);
            poll.setAccessible(true);
            return poll;
        } catch (ReflectiveOperationException | RuntimeException unsupported) {
            return null;
        }
    }
}
