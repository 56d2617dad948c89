/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.NamedParameterSpec;

/** Creates Ed25519 key pairs from given private bytes. */
final class Ed25519KeyPairFactory {
    private Ed25519KeyPairFactory() {}

    /** {@return the key pair whose private key is these 32 bytes} */
    static KeyPair fromPrivateBytes(byte[] privateBytes) {
        // The JDK computes a public key only while it generates a pair, so the generator is given these bytes as its
        // randomness.
        SecureRandom given = new SecureRandom() {
            private static final long serialVersionUID = 1L;

            @Override
            public void nextBytes(byte[] bytes) {
                System.arraycopy(privateBytes, 0, bytes, 0, bytes.length);
            }
        };
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519", "SunEC");
            generator.initialize(NamedParameterSpec.ED25519, given);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(
                    "This Java runtime lacks Ed25519, which secret-file and identity-key need. Use a JDK with the"
                            + " security provider SunEC",
                    e);
        }
    }
}
