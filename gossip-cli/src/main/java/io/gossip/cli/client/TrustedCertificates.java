/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.client;

import io.gossip.cli.console.Failures;
import io.gossip.cli.console.RunException;
import io.gossip.config.internal.file.BomText;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Certificates in a PEM file, to be trusted instead of those that the JVM trusts. */
final class TrustedCertificates {
    private TrustedCertificates() {}

    /**
     * Reads a file.
     *
     * @throws RunException if it cannot be read or holds no certificate
     */
    static SSLContext in(Path file) {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            Collection<? extends Certificate> certificates =
                    CertificateFactory.getInstance("X.509").generateCertificates(unmarked(in));
            if (certificates.isEmpty()) {
                throw new RunException("--tls-trust: there is no certificate in " + file);
            }
            return trusting(certificates);
        } catch (IOException unreadable) {
            throw new RunException("--tls-trust: cannot read " + file + ": " + Failures.reason(unreadable), unreadable);
        } catch (GeneralSecurityException malformed) {
            throw new RunException(
                    "--tls-trust: " + file + " does not hold certificates in PEM: " + malformed.getMessage());
        }
    }

    /** The platform does not see a certificate behind a byte order mark. */
    private static InputStream unmarked(InputStream in) throws IOException {
        Charset charset = BomText.charset(in);
        return charset.equals(StandardCharsets.UTF_8)
                ? in
                : new ByteArrayInputStream(new String(in.readAllBytes(), charset).getBytes(StandardCharsets.UTF_8));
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
