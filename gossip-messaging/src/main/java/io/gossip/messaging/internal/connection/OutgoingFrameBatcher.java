/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.frame.FrameCodec;
import io.gossip.messaging.internal.vertx.VertxBufferSocketInternals;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects frames for a single socket write, because a system call and waking the reader cost more than copying 10 kB.
 * Small buffers are copied together, and large ones are passed on without a copy.
 *
 * <p>Confined to one event loop.
 */
final class OutgoingFrameBatcher {
    private static final int MAX_COPIED_BYTES = 4 << 10;
    private static final int MIN_TAIL_BYTES = 128;

    private final List<Buffer> pieces = new ArrayList<>();
    private int piecesBytes;
    private @Nullable Buffer tail; // follows the pieces, and is still being appended to
    private int lastTailBytes;

    int bytes() {
        return piecesBytes + (tail == null ? 0 : tail.length());
    }

    // A frame that fails to encode must not leave a fragment in the batch. Data and ack frames are encoded in place,
    // because their peer ids were validated earlier.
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

    /** Adds encoded bytes, which must not be modified afterwards. */
    void add(Buffer bytes) {
        if (bytes.length() <= MAX_COPIED_BYTES) {
            tail().appendBuffer(bytes);
        } else {
            endTail();
            addPiece(bytes);
        }
    }

    /** Returns all added bytes and empties the batch. */
    Buffer take() {
        endTail();
        Buffer all = pieces.size() == 1 ? pieces.get(0) : VertxBufferSocketInternals.concatenate(pieces);
        pieces.clear();
        piecesBytes = 0;
        return all;
    }

    private Buffer tail() {
        if (tail == null) {
            tail = Buffer.buffer(Math.max(MIN_TAIL_BYTES, lastTailBytes)); // batches tend to have similar sizes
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
