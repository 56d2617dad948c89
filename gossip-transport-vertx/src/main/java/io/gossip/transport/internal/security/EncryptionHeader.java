/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import java.nio.ByteBuffer;
import javax.crypto.spec.GCMParameterSpec;

/**
 * What stands before sealed bytes. Everybody can read it, and nobody can change it.
 *
 * @param kind what the bytes are
 * @param secret number of the secret that they are sealed with
 * @param start drawn by the sender when it started
 * @param counter of all that it has sealed since
 */
record EncryptionHeader(byte kind, int secret, Random128 start, long counter) {
    static final int BYTES = 2 + 1 + Integer.BYTES + Random128.BYTES + Long.BYTES;
    static final int TAG_BYTES = 16;

    /** The second half of what {@link #isAt} looks for is no version byte of a plain datagram. */
    private static final short SEALED = 0x5ea1;

    private static final int NONCE_BYTES = 12;

    static boolean isAt(byte[] datagram) {
        return datagram.length > 1 && ByteBuffer.wrap(datagram).getShort() == SEALED;
    }

    static EncryptionHeader read(byte[] datagram) {
        ByteBuffer bytes = ByteBuffer.wrap(datagram, Short.BYTES, BYTES - Short.BYTES);
        return new EncryptionHeader(
                bytes.get(), bytes.getInt(), Random128.read(bytes), Long.reverseBytes(bytes.getLong()));
    }

    void writeTo(byte[] datagram) {
        start.writeTo(ByteBuffer.wrap(datagram).putShort(SEALED).put(kind).putInt(secret))
                .putLong(Long.reverseBytes(counter));
    }

    /** Never the same twice for one key: that is of one start. */
    GCMParameterSpec nonce() {
        byte[] nonce = ByteBuffer.allocate(NONCE_BYTES)
                .putInt(0)
                .putLong(Long.reverseBytes(counter))
                .array();
        return new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce);
    }
}
