/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.signature;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;

/**
 * A public key whose signatures are accepted.
 *
 * @param publicKey the 32 bytes of an Ed25519 public key, as lowercase hexadecimal digits
 * @param nodeId the only node id that the key may sign for, or empty for any
 */
public record TrustedSigner(String publicKey, Optional<String> nodeId) {
    /** The prefix of every Ed25519 public key in X.509 encoding. */
    private static final String X509_HEAD = "302a300506032b6570032100";

    private static final String EXPECTED = "must be an Ed25519 public key, 32 bytes in hexadecimal or base64,"
            + " as 'gossip identity show FILE' prints it";

    /**
     * Validates the signer. The exception does not quote the key, because it could be a private key given by mistake.
     *
     * @throws IllegalArgumentException if the key is not an Ed25519 public key, or the node id is an empty string
     */
    public TrustedSigner {
        if (!publicKey.matches("[0-9a-f]{64}")) {
            throw new IllegalArgumentException(EXPECTED);
        }
        if (nodeId.filter(String::isEmpty).isPresent()) {
            throw new IllegalArgumentException(
                    "must have a node id after the @; write KEY@NODE-ID, or only KEY to trust it for any node id");
        }
        try {
            verifier(publicKey);
        } catch (GeneralSecurityException noKey) {
            throw new IllegalArgumentException(
                    EXPECTED + "; this value has the right length but is not a valid public key, so copy it again",
                    noKey);
        }
    }

    /**
     * Parses {@code KEY} or {@code KEY@NODE-ID}. The key is hexadecimal, base64, or the middle line of a PEM public
     * key.
     *
     * @throws IllegalArgumentException if the text has none of these forms
     */
    public static TrustedSigner parse(String text) {
        String[] parts = text.strip().split("@", 2);
        String digits = parts[0].matches("[A-Za-z0-9+/]{43}=?|MCow[A-Za-z0-9+/]{55}=?")
                ? digits(Base64.getDecoder().decode(parts[0]))
                : parts[0].toLowerCase(Locale.ROOT);
        return new TrustedSigner(digits, parts.length == 2 ? Optional.of(parts[1]) : Optional.empty());
    }

    /**
     * {@return a signer that may sign for any node id}
     *
     * @throws IllegalArgumentException if the key is not an Ed25519 key
     */
    public static TrustedSigner of(PublicKey key) {
        return new TrustedSigner(digits(key.getEncoded()), Optional.empty());
    }

    private static String digits(byte[] key) {
        return HexFormat.of().formatHex(key).replaceFirst("^" + X509_HEAD, "");
    }

    /** {@return whether {@code signature} is this signer's valid 64-byte signature of the message} */
    public boolean signed(byte[] message, byte[] signature) {
        try {
            Signature verifier = verifier(publicKey);
            verifier.update(message);
            return verifier.verify(signature);
        } catch (GeneralSecurityException malformed) {
            return false;
        }
    }

    private static Signature verifier(String publicKey) throws GeneralSecurityException {
        var encoded = new X509EncodedKeySpec(HexFormat.of().parseHex(X509_HEAD + publicKey));
        Signature verifier = Signature.getInstance("Ed25519");
        verifier.initVerify(KeyFactory.getInstance("Ed25519").generatePublic(encoded));
        return verifier;
    }
}
