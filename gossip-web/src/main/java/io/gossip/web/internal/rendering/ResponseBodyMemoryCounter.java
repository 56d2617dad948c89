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

    boolean contains(SharedResponseChunks body) {
        return bodyReferences.containsKey(body);
    }

    /** Returns the number of distinct bodies. */
    int bodies() {
        return bodyReferences.size();
    }

    /** Returns the length of the largest body, or 0. */
    long largest() {
        return bodyReferences.keySet().stream()
                .mapToLong(SharedResponseChunks::length)
                .max()
                .orElse(0);
    }

    /** Returns the bytes that all bodies would use together with another one. */
    long totalWith(SharedResponseChunks body) {
        long sum = total;
        for (Buffer chunk : body.buffers()) {
            sum += chunkReferences.containsKey(chunk) ? 0 : chunk.length();
        }
        return sum;
    }
}
