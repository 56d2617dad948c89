/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.frame;

import io.gossip.messaging.frame.PeerId;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** A bounds-checked reader for the fields of one frame. */
final class FrameFieldReader {
    private final Buffer bytes;
    private final int end;
    private final DecodedPeerIdCache peers;
    private int position;

    /** Creates a cursor over the bytes from {@code from}, inclusive, to {@code end}, exclusive. */
    FrameFieldReader(Buffer bytes, int from, int end, DecodedPeerIdCache peers) {
        this.bytes = bytes;
        this.position = from;
        this.end = end;
        this.peers = peers;
    }

    int readByte() throws FrameException {
        return bytes.getUnsignedByte(advance(1));
    }

    int readUnsignedShort() throws FrameException {
        return bytes.getUnsignedShort(advance(Short.BYTES));
    }

    int readInt() throws FrameException {
        return bytes.getInt(advance(Integer.BYTES));
    }

    long readLong() throws FrameException {
        return bytes.getLong(advance(Long.BYTES));
    }

    String readText(int maxBytes) throws FrameException {
        int length = readLength(maxBytes);
        int from = advance(length);
        return text(bytes.getBytes(from, from + length));
    }

    PeerId readPeer() throws FrameException {
        int length = readLength(FrameCodec.MAX_NODE_ID_BYTES);
        int from = advance(length);
        long generation = readLong();
        long run = readLong();
        PeerId known = peers.find(bytes, from, length, generation, run);
        if (known != null) {
            return known;
        }
        byte[] nodeId = bytes.getBytes(from, from + length);
        PeerId peer = new PeerId(text(nodeId), generation, run);
        peers.put(nodeId, peer);
        return peer;
    }

    // A small part of a large buffer is copied, so that retaining it does not retain the whole buffer.
    Buffer readRest() {
        int from = position;
        position = end;
        return 2 * (end - from) >= bytes.length() ? bytes.slice(from, end) : bytes.getBuffer(from, end);
    }

    void expect(int count) throws FrameException {
        if (end - position < count) {
            throw new FrameException("the frame ends in the middle of a field");
        }
    }

    void expectEnd() throws FrameException {
        if (position != end) {
            throw new FrameException("the frame has " + (end - position) + " bytes too many");
        }
    }

    private int readLength(int maxBytes) throws FrameException {
        int length = readUnsignedShort();
        if (length > maxBytes) {
            throw new FrameException("a text field has " + length + " bytes, at most " + maxBytes + " are allowed");
        }
        return length;
    }

    private static String text(byte[] utf8) throws FrameException {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(utf8))
                    .toString();
        } catch (CharacterCodingException malformed) {
            throw new FrameException("a text field is not valid UTF-8");
        }
    }

    private int advance(int count) throws FrameException {
        expect(count);
        int from = position;
        position += count;
        return from;
    }
}
