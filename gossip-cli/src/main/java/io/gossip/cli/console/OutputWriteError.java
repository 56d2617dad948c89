/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.console;

import java.io.IOError;
import java.io.IOException;

/**
 * Signals that standard output can no longer be written, which ends the command. It is an {@link Error} so that
 * handlers for file and connection failures do not catch it.
 */
public final class OutputWriteError extends IOError {
    private static final long serialVersionUID = 1L;

    private final String reason;
    private final boolean readerClosed;

    OutputWriteError(IOException cause, boolean readerClosed) {
        super(cause);
        this.reason = "cannot write to standard output: " + cause.getMessage();
        this.readerClosed = readerClosed;
    }

    /**
     * {@return whether the reader, such as {@code head}, has closed the pipe; false for a real failure, such as a full
     * disk}
     */
    public boolean isReaderClosed() {
        return readerClosed;
    }

    /** {@return a one-line error message} */
    public String reason() {
        return reason;
    }
}
