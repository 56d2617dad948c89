/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

/** Signals that a message was not acknowledged, or that a request got no reply. It has no stack trace. */
public final class DeliveryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The cause of a failed delivery. */
    public enum Reason {
        /** No live member with that node id accepts messages. Nothing was sent. */
        NO_SUCH_PEER,
        /**
         * The queue of unacknowledged messages for the peer is full. Nothing was sent, so it is safe to retry later.
         */
        QUEUE_FULL,
        /** A newer message replaced this one in a full queue. The message may have been delivered. */
        DROPPED,
        /**
         * The payload exceeds the limit of the sender, the receiver or a proxy. Nothing was sent, unless the limit was
         * lowered while the message was unacknowledged.
         */
        TOO_LARGE,
        /**
         * The peer left, restarted or stayed dead for too long before it acknowledged the message. The message may have
         * been delivered.
         */
        PEER_GONE,
        /** No reply arrived before the timeout. The request may have been delivered. */
        NO_REPLY,
        /** The node was closed, or replaced by a later join, before the peer acknowledged or replied. The message may have been delivered. */
        CLOSED
    }

    /** The cause of the failure. */
    private final Reason reason;

    DeliveryException(Reason reason, String message) {
        super(message, null, false, false); // an expected outcome, so a stack trace would not help
        this.reason = reason;
    }

    /** {@return the cause of the failure} */
    public Reason reason() {
        return reason;
    }
}
