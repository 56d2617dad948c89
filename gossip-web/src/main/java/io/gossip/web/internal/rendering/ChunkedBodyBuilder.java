/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.vertx.core.buffer.Buffer;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Builds a {@link SharedResponseChunks}. Existing large chunks are appended by reference, so a body that consists of large
 * fragments does not copy them.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class ChunkedBodyBuilder extends OutputStream {
    // Kept small, because one turn of the event loop may fill the write queues of all clients.
    public static final int CHUNK_BYTES = 16 * 1024;
    private static final int MIN_SHARED_CHUNK_BYTES =
            4 * 1024; // below this size, copying is cheaper than a separate chunk
    private static final int INITIAL_CAPACITY = 256;

    private final List<Buffer> chunks = new ArrayList<>();
    private byte[] current = new byte[INITIAL_CAPACITY];
    private int used;

    @Override
    public void write(int value) {
        if (used == current.length) {
            ensureCapacity();
        }
        current[used++] = (byte) value;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        int from = offset;
        int left = length;
        while (left > 0) {
            if (used == current.length) {
                ensureCapacity();
            }
            int part = Math.min(left, current.length - used);
            System.arraycopy(bytes, from, current, used, part);
            used += part;
            from += part;
            left -= part;
        }
    }

    public void append(byte[] bytes) {
        write(bytes, 0, bytes.length);
    }

    /** Appends ASCII text. */
    public void append(String ascii) {
        append(ascii.getBytes(StandardCharsets.US_ASCII));
    }

    /** Appends a JSON array of the already encoded elements whose indexes are accepted by {@code included}. */
    public void appendArray(List<byte[]> elements, IntPredicate included) {
        String separator = "[";
        for (int i = 0; i < elements.size(); i++) {
            if (included.test(i)) {
                append(separator);
                append(elements.get(i));
                separator = ",";
            }
        }
        append(separator.equals("[") ? "[]" : "]");
    }

    public void append(SharedResponseChunks other) {
        other.buffers().forEach(this::append);
    }

    private void append(Buffer chunk) {
        if (chunk.length() < MIN_SHARED_CHUNK_BYTES) {
            append(chunk.getBytes());
        } else {
            finishChunk();
            chunks.add(chunk);
        }
    }

    /** Appends results of {@link Utf8JsonWriter#elements}, without the comma before the first element. */
    public void appendElements(List<SharedResponseChunks> parts) {
        boolean first = true;
        for (SharedResponseChunks part : parts) {
            for (Buffer chunk : part.buffers()) {
                append(first ? chunk.slice(1, chunk.length()) : chunk);
                first = false;
            }
        }
    }

    /** Returns the body. The builder must not be used afterwards. */
    public SharedResponseChunks finish() {
        finishChunk();
        return new SharedResponseChunks(chunks);
    }

    /** Like {@link #finish()}, but avoids a short last chunk, which each body that includes this part would copy. */
    SharedResponseChunks finishPart() {
        if (used < MIN_SHARED_CHUNK_BYTES && !chunks.isEmpty()) {
            byte[] tail = Arrays.copyOf(current, used);
            Buffer last = chunks.removeLast();
            int half = last.length() / 2;
            chunks.add(Buffer.buffer(last.getBytes(0, half)));
            used = 0;
            append(last.getBytes(half, last.length()));
            append(tail);
        }
        return finish();
    }

    private void ensureCapacity() {
        if (current.length < CHUNK_BYTES) {
            current = Arrays.copyOf(current, Math.min(CHUNK_BYTES, 2 * current.length));
        } else {
            finishChunk();
        }
    }

    private void finishChunk() {
        if (used > 0) {
            chunks.add(Buffer.buffer(used).appendBytes(current, 0, used));
            used = 0;
        }
    }
}
