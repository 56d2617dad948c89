/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.encoding.GossipWireFormat;
import io.gossip.core.wire.DecodeError;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * Reads numbers, strings and identities sequentially from a datagram or from the content of a stream, with bounds
 * checks.
 */
final class BoundsCheckedWireReader {
    private final IntUnaryOperator datagramOffset;
    private byte[] bytes = new byte[0];
    private int position;
    private int limit;

    /**
     * Creates an empty cursor.
     *
     * @param datagramOffset maps a position to its offset in the datagram, for error reports
     */
    BoundsCheckedWireReader(IntUnaryOperator datagramOffset) {
        this.datagramOffset = datagramOffset;
    }

    void reset(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.position = from;
        this.limit = to;
    }

    byte[] bytes() {
        return bytes;
    }

    int position() {
        return position;
    }

    int remaining() {
        return limit - position;
    }

    void skip(int count) {
        position += count;
    }

    int u8(String field) throws MalformedDatagramException {
        require(1, field);
        return bytes[position++] & 0xff;
    }

    int u16(String field) throws MalformedDatagramException {
        require(Short.BYTES, field);
        int value = GossipWireFormat.u16(bytes, position);
        position += Short.BYTES;
        return value;
    }

    char[] u16s(int count, String field) throws MalformedDatagramException {
        require(count * Short.BYTES, field);
        char[] values = new char[count];
        for (int i = 0; i < count; i++) {
            values[i] = (char) GossipWireFormat.u16(bytes, position + i * Short.BYTES);
        }
        position += count * Short.BYTES;
        return values;
    }

    int i32(String field) throws MalformedDatagramException {
        require(Integer.BYTES, field);
        int value = GossipWireFormat.i32(bytes, position);
        position += Integer.BYTES;
        return value;
    }

    long varint(String field) throws MalformedDatagramException {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            int next = u8(field);
            if (shift == Long.SIZE - 1 && next > 1) {
                throw malformed(DecodeError.BAD_DIGEST, position - 1, field + " has more than 64 bits");
            }
            value |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return value;
            }
        }
    }

    long u64(String field) throws MalformedDatagramException {
        require(Long.BYTES, field);
        long value = GossipWireFormat.u64(bytes, position);
        position += Long.BYTES;
        return value;
    }

    String string(String field) throws MalformedDatagramException {
        int length = u16(field);
        require(length, field);
        String text = new String(bytes, position, length, StandardCharsets.UTF_8);
        // Malformed input decodes to U+FFFD. Only a genuine U+FFFD encodes back to the same bytes.
        if (text.indexOf('\ufffd') >= 0 && !encodesToSameBytes(text, length)) {
            throw malformed(DecodeError.BAD_UTF8, position, field + " is not well-formed UTF-8");
        }
        position += length;
        return text;
    }

    /** Reads an identity. Returns the table's instance if the table recognizes it, and otherwise a new one. */
    NodeIdentity identity(IdentityTable known) throws MalformedDatagramException {
        int length = known.findNext(bytes, position, limit);
        if (length > 0) {
            position += length;
            return known.found();
        }
        int end = identityEnd();
        if (end > 0) {
            NodeIdentity found = known.find(bytes, position, end);
            if (found != null) {
                position = end;
                return found;
            }
        }
        String nodeId = string("node id");
        long generation = u64("generation");
        return new NodeIdentity(nodeId, generation, address());
    }

    private GossipAddress address() throws MalformedDatagramException {
        int family = u8("address family");
        int ipBytes = switch (family) {
            case 4 -> 4;
            case 6 -> 16;
            default ->
                throw malformed(
                        DecodeError.BAD_ADDRESS_FAMILY, position - 1, "address family must be 4 or 6, was " + family);
        };
        require(ipBytes, "IP address");
        byte[] ip = Arrays.copyOfRange(bytes, position, position + ipBytes);
        position += ipBytes;
        return GossipAddress.of(ip, u16("port"));
    }

    /** Returns the end of the identity at the cursor, or -1 if it is truncated or has an invalid address family. */
    private int identityEnd() {
        if (remaining() < Short.BYTES) return -1;
        int family = position + Short.BYTES + GossipWireFormat.u16(bytes, position) + Long.BYTES;
        if (family >= limit) return -1;
        int addressBytes = switch (bytes[family]) {
            case 4 -> 7;
            case 6 -> 19;
            default -> -1;
        };
        return addressBytes < 0 || addressBytes > limit - family ? -1 : family + addressBytes;
    }

    private boolean encodesToSameBytes(String text, int length) {
        byte[] written = text.getBytes(StandardCharsets.UTF_8);
        return Arrays.equals(written, 0, written.length, bytes, position, position + length);
    }

    private void require(int count, String field) throws MalformedDatagramException {
        if (count > limit - position) {
            throw malformed(DecodeError.TRUNCATED, position, "ends inside " + field);
        }
    }

    MalformedDatagramException malformed(DecodeError error, int at, String reason) {
        return new MalformedDatagramException(error, datagramOffset.applyAsInt(at), reason);
    }
}
