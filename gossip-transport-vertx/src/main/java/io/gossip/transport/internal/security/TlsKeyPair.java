/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/**
 * A TLS certificate and its private key, as read from their files.
 *
 * @param certificate the certificate chain in PEM
 * @param key the private key in PEM
 */
public record TlsKeyPair(Buffer certificate, Buffer key) {
    private static final String[] KEY_TYPES = {"RSA", "EC"};
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----([^-]*)-----END CERTIFICATE-----");

    /**
     * Parses both files and checks that they match, which may not be the case while they are being replaced. Blocks.
     *
     * @param vertx the Vert.x instance whose parsers are used
     * @param certificate the PEM file with the certificate chain
     * @param key the PEM file with the unencrypted RSA or EC private key
     * @param previous the pair in use, whose chain must not have been truncated; null at the start
     * @throws IllegalStateException if a file cannot be used; the message names it and the reason
     */
    public static TlsKeyPair of(
            Vertx vertx, CredentialFile certificate, CredentialFile key, @Nullable TlsKeyPair previous) {
        TlsKeyPair pair =
                new TlsKeyPair(Buffer.buffer(withoutRepetitions(text(certificate))), Buffer.buffer(text(key)));
        try {
            pair.check(vertx);
        } catch (Exception unusable) { // the parsers of the platform throw many types
            throw new IllegalStateException(
                    "cannot use the TLS certificate " + certificate.path() + " with the key " + key.path()
                            + ": " + unusable.getMessage()
                            + ". Give a PEM certificate and its own unencrypted RSA or EC private key",
                    unusable);
        }
        if (previous != null && pair.isTruncationOf(previous)) {
            throw new IllegalStateException("the TLS certificate " + certificate.path()
                    + " looks truncated: it is a prefix of its previous content. Write the complete"
                    + " file again, or restart the node if the shorter chain is intended");
        }
        return pair;
    }

    /** {@return the PEM text of a file} Throws an {@link IllegalStateException} if the file is unreadable or unprotected. */
    public static String text(CredentialFile file) {
        try {
            return file.text();
        } catch (IOException | IllegalArgumentException unusable) {
            throw new IllegalStateException(unusable.getMessage(), unusable);
        }
    }

    /** A chain repeats its authority if that was appended to a full chain. The JDK would take that for a loop. */
    private static String withoutRepetitions(String chain) {
        Set<String> seen = new HashSet<>();
        return CERTIFICATE
                .matcher(chain)
                .replaceAll(block -> seen.add(block.group(1).replaceAll("\\s", "")) ? "$0" : "");
    }

    private boolean isTruncationOf(TlsKeyPair previous) {
        String chain = certificate.toString().strip();
        String whole = previous.certificate.toString().strip();
        return whole.length() > chain.length() && whole.startsWith(chain);
    }

    /** {@return this pair as Vert.x options} */
    public PemKeyCertOptions keyCert() {
        return new PemKeyCertOptions().setCertValue(certificate).setKeyValue(key);
    }

    /** {@return a description without the key} */
    @Override
    public String toString() {
        return "TlsKeyPair";
    }

    // The platform accepts any key with any certificate, and every handshake would then fail.
    private void check(Vertx vertx) throws Exception {
        for (KeyManager manager : keyCert().getKeyManagerFactory(vertx).getKeyManagers()) {
            if (manager instanceof X509KeyManager keys) {
                for (String type : KEY_TYPES) {
                    String[] aliases = keys.getServerAliases(type, null);
                    if (aliases != null && aliases.length > 0) {
                        check(
                                type,
                                keys.getPrivateKey(aliases[0]),
                                keys.getCertificateChain(aliases[0])[0].getPublicKey());
                        return;
                    }
                }
            }
        }
        throw new GeneralSecurityException("the certificate is not for an RSA or EC key");
    }

    private static void check(String type, PrivateKey privateKey, PublicKey publicKey) throws GeneralSecurityException {
        String algorithm = "SHA256with" + (type.equals("EC") ? "ECDSA" : type);
        byte[] text = {1, 2, 3};
        Signature signer = Signature.getInstance(algorithm);
        signer.initSign(privateKey);
        signer.update(text);
        Signature verifier = Signature.getInstance(algorithm);
        verifier.initVerify(publicKey);
        verifier.update(text);
        if (!verifier.verify(signer.sign())) {
            throw new GeneralSecurityException("the private key does not match the certificate");
        }
    }
}
