/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.vertx.core.buffer.Buffer;
import java.util.List;

/**
 * A response body in chunks, which all clients share.
 *
 * @param buffers the chunks, which are never modified and have at most {@value ChunkedBodyBuilder#CHUNK_BYTES} bytes
 *     each
 * @param length the total size in bytes
 */
public record SharedResponseChunks(List<Buffer> buffers, long length) {
    public SharedResponseChunks {
        buffers = List.copyOf(buffers);
    }

    public SharedResponseChunks(List<Buffer> buffers) {
        this(buffers, lengthOf(buffers));
    }

    private static long lengthOf(List<Buffer> buffers) {
        long sum = 0;
        for (Buffer buffer : buffers) {
            sum += buffer.length();
        }
        return sum;
    }
}
