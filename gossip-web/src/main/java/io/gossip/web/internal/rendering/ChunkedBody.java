/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.vertx.core.buffer.Buffer;
import java.util.List;

/**
 * Bytes in pieces, shared by all who write them out.
 *
 * @param buffers at most {@value ChunkedBodyBuilder#CHUNK} bytes each; never changed
 * @param length bytes of all together
 */
public record ChunkedBody(List<Buffer> buffers, long length) {
    public ChunkedBody {
        buffers = List.copyOf(buffers);
    }

    public ChunkedBody(List<Buffer> buffers) {
        this(buffers, buffers.stream().mapToLong(Buffer::length).sum());
    }
}
