/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.kernel;

import java.util.zip.CRC32C;

/** A running hash of what happens in a simulation. Two runs with the same hash have done the same things at the same times. */
public final class Trace {
    private final CRC32C checksum = new CRC32C();
    private long hash;

    public void add(long value) {
        hash = Long.rotateLeft((hash ^ value) * 0x9E3779B97F4A7C15L, 29) + 1;
    }

    public void add(byte[] bytes) {
        checksum.reset();
        checksum.update(bytes);
        add(checksum.getValue());
    }

    public long hash() {
        return hash;
    }
}
