/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Key derivation with HKDF and SHA-256 (RFC 5869). */
final class Hkdf {
    private static final String HMAC = "HmacSHA256";
    private static final int HASH_BYTES = 32;

    private Hkdf() {}

    /** {@return the first 32 bytes of output for a purpose} An empty salt means no salt. */
    static byte[] derive(byte[] secret, byte[] salt, byte[] purpose) {
        byte[] extracted = mac(salt.length == 0 ? new byte[HASH_BYTES] : salt).doFinal(secret);
        byte[] firstBlock = Arrays.copyOf(purpose, purpose.length + 1);
        firstBlock[purpose.length] = 1;
        return mac(extracted).doFinal(firstBlock);
    }

    static Mac mac(byte[] key) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new AssertionError("this JVM does not provide " + HMAC + "; check its security providers", e);
        }
    }
}
