/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import org.jspecify.annotations.Nullable;

/**
 * The failure of an operation on consistent data that was rejected because too many others were waiting, or that timed out
 * because this member was paused. The message says which. The operation was not
 * applied, so it is safe to retry after a delay. The exception has no stack trace.
 *
 * <p>A member has at most 512 operations or 2 million characters in flight, and queues the rest in order. The renewals
 * of its lease bypass that queue. An operation also fails in this way if the group works, but has not accepted it
 * within its timeout.
 *
 * <p>The queue holds 50,000 map and counter operations with 32 million characters together, and 20,000 lock requests
 * with 4 million.
 */
public final class OverloadedException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    OverloadedException(@Nullable String message) {
        super(message);
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
