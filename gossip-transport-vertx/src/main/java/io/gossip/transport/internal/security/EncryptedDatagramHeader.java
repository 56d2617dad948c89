/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import java.nio.ByteBuffer;
import javax.crypto.spec.GCMParameterSpec;

/**
 * The header of an encrypted datagram. It is authenticated, but not encrypted.
 *
 * @param kind the type of the content: a message or a greeting
 * @param secret the number that identifies the secret
 * @param session the random id that the sender chose at its start
 * @param counter the number of datagrams that the session has encrypted, including this one
 */
record EncryptedDatagramHeader(byte kind, int secret, Random128 session, long counter) {
    static final int BYTES = 2 + 1 + Integer.BYTES + Random128.BYTES + Long.BYTES;
    static final int TAG_BYTES = 16;

    /** The first two bytes of an encrypted datagram, which no plaintext datagram starts with. */
    private static final short MAGIC = 0x5ea1;

    private static final int NONCE_BYTES = 12;

    static boolean hasMagic(byte[] datagram) {
        return datagram.length > 1 && ByteBuffer.wrap(datagram).getShort() == MAGIC;
    }

    static EncryptedDatagramHeader read(byte[] datagram) {
        ByteBuffer bytes = ByteBuffer.wrap(datagram, Short.BYTES, BYTES - Short.BYTES);
        return new EncryptedDatagramHeader(
                bytes.get(), bytes.getInt(), Random128.read(bytes), Long.reverseBytes(bytes.getLong()));
    }

    void writeTo(byte[] datagram) {
        session.writeTo(ByteBuffer.wrap(datagram).putShort(MAGIC).put(kind).putInt(secret))
                .putLong(Long.reverseBytes(counter));
    }

    /** Returns the nonce. It is unique per key, because a key belongs to one session. */
    GCMParameterSpec nonce() {
        byte[] nonce = ByteBuffer.allocate(NONCE_BYTES)
                .putInt(0)
                .putLong(Long.reverseBytes(counter))
                .array();
        return new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce);
    }
}
