/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.sessions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.cluster.internal.maps.store.SessionFormat;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.function.Consumer;

/**
 * The attributes of a loaded session that are still in their stored bytes, so that a request pays only for those that it uses. Each
 * is handed to the reader at most once.
 *
 * <p>An attribute waits only if reading it cannot fail, because a session that cannot be deserialized counts as absent. So objects
 * are read with their session, where the application's class loader is known too.
 *
 * <p><b>Threads:</b> guarded by its session.
 */
final class UnreadAttributes {
    private final byte[] bytes;
    private final int[] bounds;
    private final Consumer<ByteBuffer> reader;
    private final BitSet unread;

    /** Reads the attributes that cannot wait. {@code bounds} are those of {@link SessionFormat#bounds}. */
    UnreadAttributes(byte[] bytes, int[] bounds, Consumer<ByteBuffer> reader) {
        this.bytes = bytes;
        this.bounds = bounds;
        this.reader = reader;
        int count = bounds.length - 1;
        unread = new BitSet(count);
        unread.set(0, count);
        ByteBuffer session = ByteBuffer.wrap(bytes);
        for (int i = 0; i < count; i++) {
            if (!AttributeCodec.isPlain(session, bounds[i], bounds[i + 1])) {
                read(i);
            }
        }
    }

    boolean isEmpty() {
        return unread.isEmpty();
    }

    void read(String name) {
        byte[] utf8 = name.getBytes(UTF_8);
        for (int low = 0, high = bounds.length - 1; low < high; ) {
            int middle = (low + high) >>> 1;
            int order = SessionFormat.compareName(bytes, bounds[middle], utf8, 0, utf8.length);
            if (order == 0) {
                read(middle);
                return;
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
    }

    void readAll() {
        for (int i = unread.nextSetBit(0); i >= 0; i = unread.nextSetBit(i + 1)) {
            read(i);
        }
    }

    private void read(int index) {
        if (unread.get(index)) {
            reader.accept(ByteBuffer.wrap(bytes).slice(bounds[index], bounds[index + 1] - bounds[index]));
            unread.clear(index);
        }
    }
}
