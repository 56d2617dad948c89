/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.vertx.core.buffer.Buffer;
import java.util.IdentityHashMap;

/**
 * Counts the memory that response bodies use together. Documents of consecutive states share unchanged chunks, which
 * count once. The chunks of a body are visited only for its first and its last client.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
final class ResponseBodyMemoryCounter {
    private final IdentityHashMap<SharedResponseChunks, Integer> bodyReferences = new IdentityHashMap<>();
    private final IdentityHashMap<Buffer, Integer> chunkReferences = new IdentityHashMap<>();
    private long total;

    void add(SharedResponseChunks body) {
        if (bodyReferences.merge(body, 1, Integer::sum) > 1) {
            return;
        }
        for (Buffer chunk : body.buffers()) {
            if (chunkReferences.merge(chunk, 1, Integer::sum) == 1) {
                total += chunk.length();
            }
        }
    }

    /** Reverses one call of {@link #add}. */
    void remove(SharedResponseChunks body) {
        if (bodyReferences.merge(body, -1, Integer::sum) > 0) {
            return;
        }
        bodyReferences.remove(body);
        for (Buffer chunk : body.buffers()) {
            if (chunkReferences.merge(chunk, -1, Integer::sum) == 0) {
                chunkReferences.remove(chunk);
                total -= chunk.length();
            }
        }
    }

    long total() {
        return total;
    }
}
