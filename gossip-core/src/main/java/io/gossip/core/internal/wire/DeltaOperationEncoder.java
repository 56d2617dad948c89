/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.encoding.GossipWireFormat;
import io.gossip.core.internal.text.Utf8;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Encodes the operations of a delta into a growing buffer, which becomes the content of its block stream. */
final class DeltaOperationEncoder {
    private static final int MAX_RETAINED_BYTES = 256 * 1024;

    private byte[] bytes = new byte[1024];
    private int length;

    void clear() {
        if (bytes.length > MAX_RETAINED_BYTES) {
            bytes = new byte[1024];
        }
        length = 0;
    }

    /** Removes the first {@code count} bytes, after they have been written to a block. */
    void dropFirst(int count) {
        System.arraycopy(bytes, count, bytes, 0, length - count);
        length -= count;
    }

    void write(Delta delta) {
        clear();
        List<NodeDelta> nodeDeltas = delta.nodeDeltas();
        for (int i = 0; i < nodeDeltas.size(); i++) {
            write(nodeDeltas.get(i));
        }
    }

    byte[] bytes() {
        return bytes;
    }

    int length() {
        return length;
    }

    private void write(NodeDelta delta) {
        node(delta.identity(), delta.lastGcVersion(), delta.fromVersionExcluded());
        List<KeyMutation> mutations = delta.mutations();
        long reached = 0;
        for (int i = 0; i < mutations.size(); i++) {
            KeyMutation mutation = mutations.get(i);
            keyValue(mutation, Utf8.length(mutation.key()), Utf8.length(mutation.value()));
            reached = mutation.version();
        }
        if (Long.compareUnsigned(delta.maxVersion(), reached) > 0) {
            maxVersion(delta.maxVersion());
        }
    }

    void node(NodeIdentity identity, long lastGcVersion, long fromVersionExcluded) {
        ensureCapacity(GossipWireFormat.NODE_OP_FIXED_BYTES + identity.wireLength());
        bytes[length++] = GossipWireFormat.NODE_OP;
        identity.writeTo(bytes, length);
        length += identity.wireLength();
        u64(lastGcVersion);
        u64(fromVersionExcluded);
    }

    void keyValue(KeyMutation mutation, int keyBytes, int valueBytes) {
        ensureCapacity((long) GossipWireFormat.KEY_VALUE_OP_FIXED_BYTES + keyBytes + valueBytes);
        bytes[length++] = GossipWireFormat.KEY_VALUE_OP;
        length = string("key", mutation.key(), keyBytes, bytes, length);
        length = string("value", mutation.value(), valueBytes, bytes, length);
        u64(mutation.version());
        bytes[length++] = code(mutation.status());
    }

    void maxVersion(long version) {
        ensureCapacity(GossipWireFormat.MAX_VERSION_OP_BYTES);
        bytes[length++] = GossipWireFormat.MAX_VERSION_OP;
        u64(version);
    }

    private void u64(long value) {
        GossipWireFormat.putU64(bytes, length, value);
        length += Long.BYTES;
    }

    private static byte code(EntryStatus status) {
        return switch (status) {
            case SET -> 0;
            case TOMBSTONE -> 1;
            case DELETE_AFTER_TTL -> 2;
        };
    }

    private void ensureCapacity(long needed) {
        if (needed > bytes.length - length) {
            long capacity = Math.max(2L * bytes.length, length + needed);
            if (capacity > Integer.MAX_VALUE / 2) {
                throw new IllegalArgumentException("cannot encode a delta of at least " + (length + needed)
                        + " bytes, because its buffer would reach 1 GiB; split it over several messages");
            }
            bytes = Arrays.copyOf(bytes, (int) capacity);
        }
    }

    /**
     * Writes a string field: a length of two bytes, followed by UTF-8.
     *
     * @param field the name of the field, for error messages
     * @param utf8Bytes the {@link Utf8#length} of the text
     * @return the end of the field
     * @throws IllegalArgumentException if the text is longer than 65,535 bytes or contains an unpaired surrogate
     */
    @SuppressWarnings("deprecation") // getBytes drops the high byte of each char: exact for ASCII, and saves a copy
    static int string(String field, String text, int utf8Bytes, byte[] target, int at) {
        if (utf8Bytes > GossipWireFormat.MAX_STRING_BYTES) {
            throw new IllegalArgumentException(
                    "a " + field + " must be at most 65535 bytes of UTF-8, was " + utf8Bytes + "; shorten it");
        }
        GossipWireFormat.putU16(target, at, utf8Bytes);
        int from = at + Short.BYTES;
        if (utf8Bytes == text.length()) {
            text.getBytes(0, utf8Bytes, target, from);
        } else if (Utf8.isWellFormed(text)) {
            System.arraycopy(text.getBytes(StandardCharsets.UTF_8), 0, target, from, utf8Bytes);
        } else {
            throw new IllegalArgumentException(
                    "a " + field + " must be valid Unicode text, but contains an unpaired surrogate;"
                            + " remove it, and encode binary data as Base64");
        }
        return from + utf8Bytes;
    }
}
