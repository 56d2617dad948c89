/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

/** A task of a member or the body has blocked, which stops the whole simulation. The stack trace is that of the blocked code. */
public final class BlockedTaskException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    BlockedTaskException(String message, StackTraceElement[] stack) {
        super(message);
        setStackTrace(stack);
    }
}
