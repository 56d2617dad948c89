/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.messaging.internal.frame.FrameCodec;

/**
 * An immutable copy of the options that are read for every message, as primitive values.
 *
 * @param maxPayloadBytes the maximum payload size
 * @param maxUnconfirmedMessages the maximum number of unacknowledged messages per peer
 * @param maxUnconfirmedBytes the maximum size of the unacknowledged messages per peer
 * @param dropsOldest whether a new message replaces the oldest one in a full queue
 * @param maxIncomingMessages the maximum number of messages that wait for the application
 * @param maxIncomingBytes the maximum size of the messages that wait for the application
 * @param maxConnections the maximum number of concurrent incoming connections
 * @param maxReconnectMillis the maximum backoff between connection attempts
 * @param silenceMillis the time without traffic after which a connection is considered broken
 */
public record MessagingLimitsSnapshot(
        int maxPayloadBytes,
        int maxUnconfirmedMessages,
        long maxUnconfirmedBytes,
        boolean dropsOldest,
        int maxIncomingMessages,
        long maxIncomingBytes,
        int maxConnections,
        long maxReconnectMillis,
        long silenceMillis) {
    /** Returns the maximum size of a received frame, without its length prefix. */
    int maxFrameBytes() {
        return maxPayloadBytes + FrameCodec.MAX_OVERHEAD;
    }
}
