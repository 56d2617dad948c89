/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.messaging.frame.FrameCodec;

/**
 * What is taken, kept and waited for at most: the options that are looked at with each message, as plain numbers.
 *
 * @param maxPayloadBytes the largest payload
 * @param maxUnconfirmedMessages for one peer
 * @param maxUnconfirmedBytes for one peer
 * @param dropsOldest whether a message that is too many takes the place of the oldest
 * @param maxIncomingMessages that wait for their reader
 * @param maxIncomingBytes that wait for their reader
 * @param maxConnections taken at a time
 * @param maxReconnectMillis the longest wait between two attempts to connect
 * @param silenceMillis after which a connection counts as broken
 */
public record Limits(
        int maxPayloadBytes,
        int maxUnconfirmedMessages,
        long maxUnconfirmedBytes,
        boolean dropsOldest,
        int maxIncomingMessages,
        long maxIncomingBytes,
        int maxConnections,
        long maxReconnectMillis,
        long silenceMillis) {
    /** The longest frame that a peer may send, without its length. */
    int maxFrameBytes() {
        return maxPayloadBytes + FrameCodec.MAX_OVERHEAD;
    }
}
