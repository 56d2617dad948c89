/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

import io.gossip.core.identity.Utf8;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.regex.Pattern;

/** How failures and the words of strangers read in logs and messages. */
public final class ErrorText {
    /** Line breaks would forge log lines, escape sequences and text direction marks what a terminal shows of them. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\s\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+");

    private static final int MAX_LENGTH = 500;

    private ErrorText() {}

    /** The message without line breaks; the name of the class where there is none. */
    public static String oneLine(Throwable failure) {
        String message = failure.getMessage();
        return message == null || message.isBlank() ? failure.getClass().getSimpleName() : oneLine(message);
    }

    /** Why a file cannot be read, for whoever names it himself: of some failures the JDK tells nothing but the name. */
    public static String ofFile(Exception unreadable) {
        if (unreadable instanceof NoSuchFileException) {
            return "no such file";
        }
        return unreadable instanceof AccessDeniedException ? "permission denied" : oneLine(unreadable);
    }

    /** The text as one printable line of moderate length. */
    public static String oneLine(String text) {
        String start = text.length() > MAX_LENGTH ? Utf8.start(text, MAX_LENGTH) + " ..." : text;
        return UNPRINTABLE.matcher(start).replaceAll(" ").strip();
    }
}
