/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;

/** 16 bytes that nobody else has, as two numbers: quick to compare. */
record RandomNumber(long first, long last) {
    static final int BYTES = 2 * Long.BYTES;
    static final RandomNumber NONE = new RandomNumber(0, 0);

    static RandomNumber of(RandomGenerator random) {
        return new RandomNumber(random.nextLong(), random.nextLong());
    }

    static RandomNumber read(ByteBuffer from) {
        return new RandomNumber(from.getLong(), from.getLong());
    }

    ByteBuffer writeTo(ByteBuffer target) {
        return target.putLong(first).putLong(last);
    }

    byte[] bytes() {
        return writeTo(ByteBuffer.allocate(BYTES)).array();
    }
}
