/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.config.internal.text.ErrorMessageSecretRedactor;
import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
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

    /**
     * Reads both files and checks that they match, which may not be the case while they are being replaced. Blocks.
     *
     * @param vertx the Vert.x instance whose parsers are used
     * @param certificatePath the PEM file with the certificate chain
     * @param keyPath the PEM file with the unencrypted RSA or EC private key
     * @throws IllegalStateException if a file cannot be used; the message names it and the reason
     */
    public static TlsKeyPair read(Vertx vertx, String certificatePath, String keyPath) {
        TlsKeyPair pair = new TlsKeyPair(contents("certificate", certificatePath), contents("key", keyPath));
        try {
            pair.check(vertx);
        } catch (Exception unusable) { // the parsers of the platform throw many types
            throw new IllegalStateException(
                    "cannot use the TLS certificate " + certificatePath + " with the key " + keyPath
                            + ": " + unusable.getMessage()
                            + ". Give a PEM certificate and its own unencrypted RSA or EC private key",
                    unusable);
        }
        return pair;
    }

    /**
     * Reads both files again, and also rejects a certificate chain that was truncated. Blocks.
     *
     * @param vertx the Vert.x instance whose parsers are used
     * @param certificatePath the PEM file with the certificate chain
     * @param keyPath the PEM file with the unencrypted RSA or EC private key
     * @param previous the previous content of the files; null if unknown
     * @throws IllegalStateException if a file cannot be used; the message names it and the reason
     */
    public static TlsKeyPair read(Vertx vertx, String certificatePath, String keyPath, @Nullable TlsKeyPair previous) {
        TlsKeyPair pair = read(vertx, certificatePath, keyPath);
        if (previous != null && pair.isTruncationOf(previous)) {
            throw new IllegalStateException("the TLS certificate " + certificatePath
                    + " looks truncated: it is a prefix of its previous content. Write the complete"
                    + " file again, or restart the node if the shorter chain is intended");
        }
        return pair;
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

    @SuppressWarnings("UnusedException")
    private static Buffer contents(String what, String path) {
        try {
            return Buffer.buffer(Files.readAllBytes(Path.of(path)));
        } catch (IOException unreadable) {
            // The cause is omitted, because its message repeats the file name, which may be the key itself.
            throw new IllegalStateException(ErrorMessageSecretRedactor.ofFile(
                    Path.of(path),
                    "cannot read the TLS " + what + " file " + path + ": " + ErrorTextSanitizer.ofFile(unreadable)
                            + ". Check the path and the file's permissions"));
        }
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
