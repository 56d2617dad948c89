/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.console;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Signals that a command failed. The user sees the message as one line, and the exit status is 1.
 *
 * <p>The message consists of the {@linkplain #problem() problem} and, optionally, {@linkplain #advice() advice}. They are
 * kept apart so that a caller can replace advice that does not fit its situation.
 */
public final class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<String> lines;
    private final String problem;
    private final @Nullable String advice;
    private final boolean retryable;

    private CommandException(String problem, @Nullable String advice, boolean retryable, @Nullable Throwable cause) {
        super(advice == null ? problem : problem + ". " + advice, cause);
        this.lines = List.of(String.valueOf(super.getMessage()));
        this.problem = problem;
        this.advice = advice;
        this.retryable = retryable;
    }

    public CommandException(String message) {
        this(message, null, false, null);
    }

    public CommandException(String message, Throwable cause) {
        this(message, null, false, cause);
    }

    /** Creates an exception for several configuration errors. Its message has the first one and the number of the others. */
    public CommandException(List<String> lines, Throwable cause) {
        super(
                lines.get(0)
                        + (lines.size() == 1
                                ? ""
                                : " (and " + (lines.size() - 1)
                                        + " more; 'gossip config' with the same options lists all errors)"),
                cause);
        this.lines = List.copyOf(lines);
        this.problem = lines.get(0);
        this.advice = null;
        this.retryable = false;
    }

    /** Creates an exception that says what failed and what to do. Neither text ends with a period. */
    public static CommandException withAdvice(String problem, String advice) {
        return new CommandException(problem, advice, false, null);
    }

    /** Creates an exception for a failure that may be temporary, such as a timeout or a member that is not ready. */
    public static CommandException retryable(String problem, @Nullable String advice, @Nullable Throwable cause) {
        return new CommandException(problem, advice, true, cause);
    }

    /** {@return what failed and why, without the separate advice} */
    public String problem() {
        return problem;
    }

    /** {@return what the user should do, if it was given separately} */
    public Optional<String> advice() {
        return Optional.ofNullable(advice);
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
