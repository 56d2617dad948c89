/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.console;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Signals that a command failed. The user sees the message as one line, and the exit status is 1. */
public final class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<String> lines;
    private final boolean retryable;

    private CommandException(List<String> lines, boolean retryable, @Nullable Throwable cause) {
        super(
                lines.get(0)
                        + (lines.size() == 1
                                ? ""
                                : " (and " + (lines.size() - 1)
                                        + " more; 'gossip config' with the same options lists all errors)"),
                cause);
        this.lines = List.copyOf(lines);
        this.retryable = retryable;
    }

    public CommandException(String message) {
        this(List.of(message), false, null);
    }

    public CommandException(String message, Throwable cause) {
        this(List.of(message), false, cause);
    }

    /** Creates an exception for several configuration errors. Its message has the first one and the number of the others. */
    public CommandException(List<String> lines, Throwable cause) {
        this(lines, false, cause);
    }

    /** Creates an exception for a failure that may be temporary, such as a timeout or a member that is not ready. */
    public static CommandException retryable(String message, @Nullable Throwable cause) {
        return new CommandException(List.of(message), true, cause);
    }

    /** {@return all errors, one line each; never empty} */
    public List<String> lines() {
        return lines;
    }

    /** {@return whether the failure may be temporary, so that a streaming command can retry} */
    public boolean isRetryable() {
        return retryable;
    }
}
