/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.signedstate;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** The value of a signature entry in both formats: the public key followed by the signature, in base64. */
record SignatureValue(String text) {
    private static final int KEY_BYTES = 32;
    private static final int BYTES = KEY_BYTES + 64;
    private static final Pattern WELL_FORMED = Pattern.compile("[A-Za-z0-9+/]{128}");

    static SignatureValue of(KeyPair key, byte[] message) {
        try {
            Signature signer = Signature.getInstance("Ed25519");
            signer.initSign(key.getPrivate());
            signer.update(message);
            byte[] x509 = key.getPublic().getEncoded();
            ByteBuffer both = ByteBuffer.allocate(BYTES)
                    .put(x509, x509.length - KEY_BYTES, KEY_BYTES)
                    .put(signer.sign());
            return new SignatureValue(Base64.getEncoder().encodeToString(both.array()));
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "cannot sign with the identity key (" + e.getMessage()
                            + "); use an Ed25519 key pair, such as one from 'gossip identity new FILE'",
                    e);
        }
    }

    /** Returns whether the value is well formed. The other methods require that it is. */
    boolean isWellFormed() {
        return WELL_FORMED.matcher(text).matches();
    }

    String publicKey() {
        return HexFormat.of().formatHex(Base64.getDecoder().decode(text), 0, KEY_BYTES);
    }

    byte[] signature() {
        return Arrays.copyOfRange(Base64.getDecoder().decode(text), KEY_BYTES, BYTES);
    }
}
