/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.vertx.core.buffer.Buffer;

/** The ping of the event bus's wire protocol. A member answers it with one byte, after it has dispatched all earlier frames. */
final class Pings {
    /** A frame begins with its length, the protocol version and the id of its codec. */
    private static final int CODEC_OFFSET = 5;

    private static final byte VERSION = 2;
    private static final byte CODEC = 1;
    private static final String ADDRESS = "__vertx_ping";

    private Pings() {}

    static boolean isPing(Buffer frame) {
        return frame.getByte(CODEC_OFFSET) == CODEC;
    }

    /** {@return a new ping} There may be none to copy, because Vert.x sends its first one only after the ping interval. */
    static Buffer ping() {
        Buffer frame = Buffer.buffer()
                .appendInt(0)
                .appendByte(VERSION)
                .appendByte(CODEC)
                .appendByte((byte) 0) // sent, not published
                .appendInt(ADDRESS.length())
                .appendString(ADDRESS)
                .appendInt(0) // no reply address
                .appendInt(0) // no sender
                .appendInt(Integer.BYTES); // no headers: their length includes itself
        return frame.setInt(0, frame.length() - Integer.BYTES);
    }

    static Buffer pong() {
        return Buffer.buffer(new byte[] {1});
    }
}
