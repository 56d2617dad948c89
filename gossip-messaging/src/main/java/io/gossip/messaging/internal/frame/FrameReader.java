/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.frame;

import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/**
 * Splits the byte stream of a connection into frames, regardless of how the network segmented it. It buffers a partial
 * frame until the rest arrives, and allocates nothing for bytes that were only announced.
 *
 * <p>Not thread-safe.
 */
public final class FrameReader {
    private final DecodedPeerIdCache peers = new DecodedPeerIdCache();
    private @Nullable Buffer unread; // unread from position on
    private int position;
    private boolean appendable; // whether this reader owns the buffer and may append to it
    private @Nullable Buffer following; // follows the unread bytes, from followingPosition on
    private int followingPosition;

    /** Creates an empty reader. */
    public FrameReader() {}

    /** Adds received bytes. The buffer is not copied and must not be modified afterwards. */
    public void add(Buffer bytes) {
        Buffer previous = unread;
        if (previous == null) {
            unread = bytes;
            position = 0;
            appendable = false;
            return;
        }
        if (following != null) {
            previous = append(previous, following, followingPosition, following.length());
            following = null;
        }
        // Copy only the bytes that complete a partial frame. The frames after it are read in place.
        long missing = missingBytes(previous);
        if (missing > 0 && missing < bytes.length()) {
            following = bytes;
            followingPosition = (int) missing;
        }
        unread = append(previous, bytes, 0, following == null ? bytes.length() : followingPosition);
    }

    /** Returns how many bytes the first unread frame lacks; 0 or less if it is complete or its length is unknown. */
    private long missingBytes(Buffer bytes) {
        int available = bytes.length() - position - FrameCodec.LENGTH_BYTES;
        return available < 0 ? 0 : bytes.getUnsignedInt(position) - available;
    }

    private Buffer append(Buffer previous, Buffer bytes, int from, int end) {
        Buffer target = previous;
        if (!appendable || position > 0) {
            int left = previous.length() - position;
            target = Buffer.buffer(left + end - from).appendBuffer(previous, position, left);
            position = 0;
            appendable = true;
        }
        return target.appendBuffer(bytes, from, end - from);
    }

    /**
     * Reads the next frame.
     *
     * @param maxBytes the maximum size of the frame, without its length prefix
     * @return the frame, or null if it is incomplete
     * @throws FrameException if the frame is too long or malformed; the reader must not be used afterwards
     */
    public @Nullable Frame next(int maxBytes) throws FrameException {
        Buffer bytes = unread;
        if (bytes == null || bytes.length() - position < FrameCodec.LENGTH_BYTES) {
            return null;
        }
        long length = bytes.getUnsignedInt(position);
        if (length == 0 || length > maxBytes) {
            throw new FrameException("the frame announces " + length + " bytes, but 1 to " + maxBytes + " are allowed");
        }
        int from = position + FrameCodec.LENGTH_BYTES;
        if (bytes.length() - from < length) {
            return null;
        }
        position = from + (int) length;
        if (position == bytes.length()) {
            unread = following;
            position = followingPosition;
            appendable = false;
            following = null;
        }
        return FrameCodec.decode(new FrameFieldReader(bytes, from, from + (int) length, peers));
    }
}
