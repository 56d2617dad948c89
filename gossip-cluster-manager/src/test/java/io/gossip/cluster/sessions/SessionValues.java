/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.SplittableRandom;

/**
 * Derives keys and incompressible values from a random seed, so that any process can verify every byte of a value that another
 * process wrote. A value starts with its version and its length.
 */
record SessionValues(long seed) {
    /** The version of a session that has no value. Real versions start at 1. */
    static final int ABSENT = 0;

    /** The version of a value that nobody wrote for this session. */
    static final int CORRUPT = -1;

    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    /** Returns 32 hexadecimal digits, like a session id of vertx-web. */
    String key(int session) {
        return HexFormat.of().formatHex(randomBytes(session, ABSENT, 16));
    }

    Buffer value(int session, int version, int bytes) {
        byte[] value = randomBytes(session, version, bytes);
        ByteBuffer.wrap(value).putInt(version).putInt(bytes);
        return Buffer.buffer(value);
    }

    /** Returns the version of a value, or {@link #CORRUPT} if any byte differs from what was written. */
    int versionOf(int session, Buffer value) {
        if (value.length() < HEADER_BYTES) {
            return CORRUPT;
        }
        int version = value.getInt(0);
        return value.equals(value(session, version, value.length())) ? version : CORRUPT;
    }

    private byte[] randomBytes(int session, int version, int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(seed + ((long) session << Integer.SIZE) + version).nextBytes(bytes);
        return bytes;
    }
}
