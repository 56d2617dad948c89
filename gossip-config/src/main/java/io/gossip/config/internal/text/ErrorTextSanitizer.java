/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

import io.gossip.core.internal.text.Utf8;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.regex.Pattern;

/** Formats exceptions and untrusted text for logs and error messages. */
public final class ErrorTextSanitizer {
    /**
     * Line breaks could forge log lines. Escape sequences and text direction marks could change what a terminal shows.
     */
    private static final String CONTROLS = "\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}";

    private static final Pattern UNPRINTABLE = Pattern.compile("[" + CONTROLS + "]+");
    private static final Pattern GAP = Pattern.compile("[\\s" + CONTROLS + "]+");

    private static final int MAX_LENGTH = 500;
    private static final int MAX_REPLY_LENGTH = 4_000;

    private ErrorTextSanitizer() {}

    /** Returns the exception's message as one line, or its class name if it has no message. */
    public static String oneLine(Throwable failure) {
        String message = failure.getMessage();
        return message == null || message.isBlank() ? failure.getClass().getSimpleName() : oneLine(message);
    }

    /**
     * Returns why a file cannot be read, without the file name. For some failures, the JDK's message is only that name.
     */
    public static String ofFile(Exception unreadable) {
        if (unreadable instanceof NoSuchFileException) {
            return "no such file";
        }
        return unreadable instanceof AccessDeniedException ? "permission denied" : oneLine(unreadable);
    }

    /**
     * Returns the error message for a client, cut to about 4,000 characters so that it never repeats a huge input. It keeps the
     * beginning, which has the cause, and the end, which has the remedy.
     */
    public static String forReply(String message) {
        if (message.length() <= MAX_REPLY_LENGTH) {
            return message;
        }
        int end = message.length() - MAX_REPLY_LENGTH / 2;
        return Utf8.shortened(message, MAX_REPLY_LENGTH / 2)
                + message.substring(Character.isLowSurrogate(message.charAt(end)) ? end + 1 : end);
    }

    /** Returns the text as one printable line, truncated to about 500 characters. */
    public static String oneLine(String text) {
        String start = text.length() > MAX_LENGTH ? Utf8.start(text, MAX_LENGTH) + " ..." : text;
        return GAP.matcher(start).replaceAll(" ").strip();
    }

    /** Returns the whole text, with a space for each run of line breaks and control characters. */
    public static String printable(String text) {
        return UNPRINTABLE.matcher(text).replaceAll(" ");
    }
}
