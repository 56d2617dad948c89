/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

/**
 * Thrown when a local write is rejected. The message names the key and, for a limit, the actual and the allowed size.
 */
public final class RefusedWriteException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** The reason why a write was rejected. */
    public enum Reason {
        /** The key or value contains an unpaired surrogate, and cannot be encoded in UTF-8. */
        NOT_TEXT,
        /** The key and value together exceed the configured maximum, or might not fit into a datagram. */
        TOO_LARGE,
        /** The key would stop Rust members. The profile {@code jvm} allows it. */
        HARMS_PEERS,
        /** The key starts with {@code gossip:} or holds the node's signature, and only the library may write it. */
        RESERVED,
        /** The write would grow the cluster state beyond {@link GossipConfig#maxStateBytes()}. Deleting keys frees capacity. */
        STATE_FULL
    }

    /** The reason for the rejection. */
    private final Reason reason;

    RefusedWriteException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** {@return the reason why the write was rejected} */
    public Reason reason() {
        return reason;
    }
}
