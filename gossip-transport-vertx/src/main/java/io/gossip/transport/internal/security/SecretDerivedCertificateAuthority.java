/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HexFormat;
import javax.security.auth.x500.X500Principal;

/**
 * The certificate authority that is derived from a secret and a cluster id, so that every member with both can act as
 * it. Its certificates contain no member name, because any client that connects sees one. They never expire, because
 * clocks need not agree. Immutable.
 */
final class SecretDerivedCertificateAuthority {
    private static final String ED25519 = "Ed25519";
    private static final byte[] ALGORITHM = DerWriter.sequence(DerWriter.objectIdentifier("2b6570")); // RFC 8410
    private static final byte[] VERSION_3 = DerWriter.explicit(0, DerWriter.integer(BigInteger.TWO));
    private static final byte[] ALWAYS =
            DerWriter.sequence(DerWriter.utcTime("700101000000Z"), DerWriter.generalizedTime("99991231235959Z"));
    private static final X500Principal SUBJECT = new X500Principal("CN=gossip member");
    private static final int SERIAL_BYTES = 16;

    private final SharedSecret secret;
    private final String clusterId;
    private final X500Principal name;
    private final KeyPair keys;

    SecretDerivedCertificateAuthority(SharedSecret secret, String clusterId) {
        this.secret = secret;
        this.clusterId = clusterId;
        this.name = new X500Principal("CN=gossip secret " + secret.name());
        this.keys = Ed25519KeyPairFactory.fromPrivateBytes(derive(new byte[0], "gossip authority of "));
    }

    static KeyPair keyPair(SecureRandom random) {
        byte[] drawn = new byte[32];
        random.nextBytes(drawn);
        return Ed25519KeyPairFactory.fromPrivateBytes(drawn);
    }

    /**
     * {@return the serial number of the certificate for a key, in hexadecimal} It cannot be computed without the
     * secret.
     */
    String serial(PublicKey key) {
        return HexFormat.of().formatHex(derive(key.getEncoded(), "gossip certificate of "), 0, SERIAL_BYTES);
    }

    X509Certificate issue(PublicKey key) {
        byte[] content = DerWriter.sequence(
                VERSION_3,
                DerWriter.integer(new BigInteger(serial(key), 16)),
                ALGORITHM,
                name.getEncoded(),
                ALWAYS,
                SUBJECT.getEncoded(),
                key.getEncoded());
        try {
            Signature signature = Signature.getInstance(ED25519);
            signature.initSign(keys.getPrivate());
            signature.update(content);
            byte[] signed = DerWriter.sequence(content, ALGORITHM, DerWriter.bitString(signature.sign()));
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(signed));
        } catch (GeneralSecurityException e) {
            throw new AssertionError(
                    "cannot sign a certificate with Ed25519; check the JVM's security providers, or report this bug",
                    e);
        }
    }

    /** {@return whether a certificate names this authority as its issuer} The signature is not checked. */
    boolean isNamedBy(X509Certificate certificate) {
        // X500Principal.equals would load the tables of Unicode normalization.
        return Arrays.equals(certificate.getIssuerX500Principal().getEncoded(), name.getEncoded());
    }

    boolean hasSigned(X509Certificate certificate) {
        try {
            certificate.verify(keys.getPublic());
            return true;
        } catch (GeneralSecurityException forged) {
            return false;
        }
    }

    private byte[] derive(byte[] salt, String purpose) {
        return secret.key(salt, (purpose + clusterId).getBytes(StandardCharsets.UTF_8));
    }
}
