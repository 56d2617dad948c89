/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.encoding;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** The constants of the wire format, and accessors for its little-endian numbers in byte arrays. */
public final class GossipWireFormat {
    public static final int MAGIC = 0xb053;
    public static final int HEADER_BYTES = 4;

    /** The largest UDP payload over IPv4: 65,535 bytes minus the IP and UDP headers. */
    public static final int MAX_DATAGRAM_BYTES = 65_507;

    /** The content length of every block of a stream except the last. */
    public static final int BLOCK_BYTES = 16_384;

    /** The maximum content length of one block that a reader accepts. */
    public static final int MAX_BLOCK_BYTES = 65_535;

    public static final int BLOCK_HEADER_BYTES = 3;
    public static final int END_OF_STREAM = 0;

    public static final int NODE_OP = 0;
    public static final int KEY_VALUE_OP = 1;
    public static final int MAX_VERSION_OP = 2;

    /** The length of a node operation without its identity: tag, last GC version and from version. */
    public static final int NODE_OP_FIXED_BYTES = 1 + 2 * Long.BYTES;

    /** The length of a key-value operation without its key and value: tag, two lengths, version and status. */
    public static final int KEY_VALUE_OP_FIXED_BYTES = 1 + 2 * Short.BYTES + Long.BYTES + 1;

    public static final int MAX_VERSION_OP_BYTES = 1 + Long.BYTES;

    /** The length of the heartbeat, last GC version and max version of a digest entry. */
    public static final int DIGEST_NUMBERS_BYTES = 3 * Long.BYTES;

    /** The length of the shortest digest entry, which has an empty node id and an IPv4 address. */
    public static final int MIN_DIGEST_ENTRY_BYTES = 17 + DIGEST_NUMBERS_BYTES;

    public static final int MAX_STRING_BYTES = 0xffff;

    private static final VarHandle SHORTS =
            MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private GossipWireFormat() {}

    public static int u16(byte[] bytes, int at) {
        return (short) SHORTS.get(bytes, at) & 0xffff;
    }

    public static int i32(byte[] bytes, int at) {
        return (int) INTS.get(bytes, at);
    }

    public static long u64(byte[] bytes, int at) {
        return (long) LONGS.get(bytes, at);
    }

    public static void putU16(byte[] bytes, int at, int value) {
        SHORTS.set(bytes, at, (short) value);
    }

    public static void putU64(byte[] bytes, int at, long value) {
        LONGS.set(bytes, at, value);
    }
}
