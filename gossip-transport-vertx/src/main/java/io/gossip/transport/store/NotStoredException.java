/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.store;

import org.jspecify.annotations.Nullable;

/** Signals that a change is in effect and is being gossiped, but could not be stored, so a restart might undo it. */
public final class NotStoredException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message one line that gives the reason
     * @param cause the store's exception; null if the store did not respond
     */
    public NotStoredException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
