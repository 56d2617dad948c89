/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.frame;

/** Signals that a connection carried a malformed frame. No more frames can be read from that connection. */
public final class FrameException extends Exception {
    private static final long serialVersionUID = 1L;

    /** The description of the problem. */
    private final String reason;

    FrameException(String reason) {
        // Caused by remote input, so a stack trace would be wasted.
        super(
                "Invalid messaging frame: " + reason + ". Close the connection, and check that the sender is a"
                        + " message node or proxy with a compatible version and matching TLS settings.",
                null,
                false,
                false);
        this.reason = reason;
    }

    /** {@return a one-line description of the problem} */
    public String reason() {
        return reason;
    }
}
