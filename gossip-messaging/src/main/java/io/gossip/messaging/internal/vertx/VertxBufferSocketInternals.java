/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.vertx;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import java.util.List;

/** Operations on buffers that the public API of Vert.x does not offer. */
public final class VertxBufferSocketInternals {

    private VertxBufferSocketInternals() {}

    /** Concatenates buffers without copying them. They must not be modified afterwards. */
    public static Buffer concatenate(List<Buffer> buffers) {
        return BufferInternal.buffer(Unpooled.wrappedBuffer(buffers.stream()
                .map(buffer -> ((BufferInternal) buffer).getByteBuf())
                .toArray(ByteBuf[]::new)));
    }
}
