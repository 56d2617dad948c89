/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

/** A task of a simulated member has blocked, which stops the whole simulation. The stack trace is that of the task. */
public final class BlockedTaskException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    BlockedTaskException(String activity, StackTraceElement[] stack) {
        super("A task of a simulated member " + activity + ". All members share one thread, so no task may block."
                + " Use a timer or a future where the stack trace points, or test this code with real processes");
        setStackTrace(stack);
    }
}
