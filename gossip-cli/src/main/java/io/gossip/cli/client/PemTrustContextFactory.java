/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.client;

import io.gossip.cli.console.CommandException;
import io.gossip.transport.internal.security.CredentialFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Builds a TLS context that trusts the certificates in a PEM file instead of the JVM's trust store. */
final class PemTrustContextFactory {
    private static final String ADVICE = "Pass a PEM file with the member's certificate or that of its issuer";

    private PemTrustContextFactory() {}

    /**
     * Loads the certificates of a file.
     *
     * @param source the option or environment variable that names the file, for error messages
     * @throws CommandException if the file cannot be read or contains no certificate
     */
    static SSLContext in(Path file, String source) {
        try {
            String text = CredentialFile.readOnce(file, CredentialFile.Kind.CERTIFICATES)
                    .text();
            Collection<? extends Certificate> certificates = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
            if (certificates.isEmpty()) {
                throw new CommandException(source + ": " + file + " contains no certificate. " + ADVICE);
            }
            return trusting(certificates);
        } catch (IOException unreadable) {
            throw new CommandException(source + ": " + unreadable.getMessage(), unreadable);
        } catch (GeneralSecurityException malformed) {
            throw new CommandException(
                    source + ": " + file + " is not a PEM certificate file: " + malformed.getMessage() + ". " + ADVICE);
        }
    }

    private static SSLContext trusting(Collection<? extends Certificate> certificates)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        int number = 0;
        for (Certificate certificate : certificates) {
            store.setCertificateEntry("trusted-" + number++, certificate);
        }
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        return context;
    }
}
