/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.messaging.frame.Frame;
import io.gossip.messaging.frame.FrameCodec;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Frames that go to a socket with one write: a call of the system, and waking the reader, cost more than 10 kB do. Short pieces are
 * copied together; long ones stay where they are until the socket takes them.
 *
 * <p>Confined to one event loop.
 */
final class Batch {
    private static final int MOST_COPIED_BYTES = 4 << 10;
    private static final int LEAST_ROOM_BYTES = 128;

    private final List<Buffer> pieces = new ArrayList<>();
    private int piecesBytes;
    private @Nullable Buffer tail; // behind the pieces, and still growing
    private int lastTailBytes;

    int bytes() {
        return piecesBytes + (tail == null ? 0 : tail.length());
    }

    // A frame that cannot be written must not leave its beginning among the others: names of peers were checked before.
    void add(Frame frame) {
        if (frame instanceof Frame.Data data) {
            FrameCodec.appendHead(data, tail());
            add(data.payload());
        } else if (frame instanceof Frame.Ack) {
            FrameCodec.append(frame, tail());
        } else {
            add(FrameCodec.encode(frame));
        }
    }

    /** The bytes must not change any more. */
    void add(Buffer bytes) {
        if (bytes.length() <= MOST_COPIED_BYTES) {
            tail().appendBuffer(bytes);
        } else {
            endTail();
            addPiece(bytes);
        }
    }

    /** All that was added; the batch is empty then. */
    Buffer take() {
        endTail();
        Buffer all = pieces.size() == 1
                ? pieces.get(0)
                : BufferInternal.buffer(Unpooled.wrappedBuffer(pieces.stream()
                        .map(piece -> ((BufferInternal) piece).getByteBuf())
                        .toArray(ByteBuf[]::new)));
        pieces.clear();
        piecesBytes = 0;
        return all;
    }

    private Buffer tail() {
        if (tail == null) {
            tail = Buffer.buffer(Math.max(LEAST_ROOM_BYTES, lastTailBytes)); // the next one is often as long
        }
        return tail;
    }

    private void endTail() {
        if (tail != null) {
            lastTailBytes = tail.length();
            addPiece(tail);
            tail = null;
        }
    }

    private void addPiece(Buffer piece) {
        pieces.add(piece);
        piecesBytes += piece.length();
    }
}
