/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.config.internal.text.ErrorText;
import io.gossip.config.internal.text.Redaction;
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
 * A certificate and its key as they are in their files.
 *
 * @param certificate PEM
 * @param key PEM
 */
public record TlsKeyPair(Buffer certificate, Buffer key) {
    private static final String[] KEY_TYPES = {"RSA", "EC"};

    /**
     * Reads both files, and checks that they belong together: while they are replaced, they may not. Blocks.
     *
     * @param vertx whose parsers are used
     * @param certificatePath PEM file with the certificate and those that vouch for it
     * @param keyPath PEM file with the private key: RSA or EC, not encrypted
     * @throws IllegalStateException saying which file cannot be used, and why
     */
    public static TlsKeyPair read(Vertx vertx, String certificatePath, String keyPath) {
        TlsKeyPair pair = new TlsKeyPair(contents("certificate", certificatePath), contents("key", keyPath));
        try {
            pair.check(vertx);
        } catch (Exception unusable) { // whatever the parsers of the platform throw
            throw new IllegalStateException(
                    "cannot use the TLS certificate " + certificatePath + " with the key " + keyPath
                            + " (RSA or EC, not encrypted): " + unusable.getMessage(),
                    unusable);
        }
        return pair;
    }

    /**
     * Reads both files anew, and finds a chain that was cut while it was written, too. Blocks.
     *
     * @param vertx whose parsers are used
     * @param certificatePath as above
     * @param keyPath as above
     * @param former what was in the files before; null if that is not known
     * @throws IllegalStateException saying which file cannot be used, and why
     */
    public static TlsKeyPair read(Vertx vertx, String certificatePath, String keyPath, @Nullable TlsKeyPair former) {
        TlsKeyPair pair = read(vertx, certificatePath, keyPath);
        if (former != null && pair.isCutFrom(former)) {
            throw new IllegalStateException("the TLS certificate " + certificatePath
                    + " is only the beginning of what it was, was it cut? If not, start the node anew");
        }
        return pair;
    }

    private boolean isCutFrom(TlsKeyPair former) {
        String chain = certificate.toString().strip();
        String whole = former.certificate.toString().strip();
        return whole.length() > chain.length() && whole.startsWith(chain);
    }

    /** {@return the same as Vert.x takes it} */
    public PemKeyCertOptions keyCert() {
        return new PemKeyCertOptions().setCertValue(certificate).setKeyValue(key);
    }

    @SuppressWarnings("UnusedException")
    private static Buffer contents(String what, String path) {
        try {
            return Buffer.buffer(Files.readAllBytes(Path.of(path)));
        } catch (IOException unreadable) {
            // Without the cause, whose message repeats the name: it may be the key itself.
            throw new IllegalStateException(Redaction.ofFile(
                    Path.of(path),
                    "cannot read the TLS " + what + " file " + path + ": " + ErrorText.ofFile(unreadable)));
        }
    }

    // The platform would take any key for any certificate, and every handshake would fail.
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
        throw new GeneralSecurityException("it holds no certificate for an RSA or EC key");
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
            throw new GeneralSecurityException("the key is not that of the certificate");
        }
    }
}
