/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.console;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Formats failures as one-line messages. */
public final class FailureMessageFormatter {
    private static final int MAX_LINE = 2_000;

    private FailureMessageFormatter() {}

    /** {@return the reason for a failure: its message, or the exception's type if it has no message} */
    public static String reason(Throwable failure) {
        if (failure instanceof NoSuchFileException) {
            return "no such file";
        }
        if (failure instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (failure instanceof InvalidPathException) {
            return "the file name is not valid in this locale. Use a UTF-8 locale, such as LC_ALL=C.UTF-8";
        }
        String message = failure.getMessage();
        return message == null || message.isBlank() ? failure.getClass().getSimpleName() : oneLine(message);
    }

    /** {@return the message for a file that cannot be created or written} */
    public static String cannotWrite(Path file, IOException failure) {
        return "cannot write " + file + ": "
                + (failure instanceof NoSuchFileException
                        ? "its directory does not exist. Create it, or choose another path"
                        : reason(failure));
    }

    /** {@return the text as one line, with its middle omitted if it is very long} */
    public static String brief(@Nullable String text) {
        String line = oneLine(text);
        return line.length() <= MAX_LINE
                ? line
                : line.substring(0, MAX_LINE / 2) + " ... " + line.substring(line.length() - MAX_LINE / 4);
    }

    /** {@return the text with each run of control characters and line breaks replaced by one space} */
    public static String oneLine(@Nullable String text) {
        return String.valueOf(text)
                .replaceAll("[\\p{Cntrl}\\u2028\\u2029]+", " ")
                .strip();
    }
}
