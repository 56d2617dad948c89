/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

/** The failure of an operation that certainly had no effect. It has no stack trace, because overload causes thousands of them. */
public final class RejectedOperationException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /** The cause of a rejection. */
    public enum Kind {
        OVERLOAD,
        STATE_LIMIT
    }

    private final Kind kind;

    RejectedOperationException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /** {@return why the operation was rejected} */
    public Kind kind() {
        return kind;
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
