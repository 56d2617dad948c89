/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;

/** A random 128-bit value, used as a session id or a challenge. It is held in two longs for fast comparison. */
record Random128(long first, long last) {
    static final int BYTES = 2 * Long.BYTES;
    static final Random128 NONE = new Random128(0, 0);

    static Random128 of(RandomGenerator random) {
        return new Random128(random.nextLong(), random.nextLong());
    }

    static Random128 read(ByteBuffer from) {
        return new Random128(from.getLong(), from.getLong());
    }

    ByteBuffer writeTo(ByteBuffer target) {
        return target.putLong(first).putLong(last);
    }

    byte[] bytes() {
        return writeTo(ByteBuffer.allocate(BYTES)).array();
    }
}
