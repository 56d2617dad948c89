/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the operator commands against a member with a self-signed certificate. */
@Timeout(600)
final class OperatorTlsIT {
    @TempDir
    Path directory = Path.of("unset");

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        LocalNode.await(vertx.close());
    }

    @Test
    void trustsGivenCertificate() throws IOException, InterruptedException, GeneralSecurityException {
        SelfSignedPem pem = SelfSignedPem.selfSigned(directory, "node");
        Path certificate = pem.certificate();
        Path key = pem.key();
        LocalNode node = new LocalNode(vertx, "one");
        node.web.getSecurity().setTls(certificate.toString(), key.toString());
        node.start();
        String url = "https://127.0.0.1:" + node.port();

        CommandResult trusted =
                CommandResult.of("members", "--timeout", "60s", "--url", url, "--tls-trust", certificate.toString());
        assertThat(trusted.out()).as(trusted.err()).contains("one  ");
        assertThat(CommandResult.of(
                                "doctor",
                                "--timeout=60s",
                                "--probe-timeout=60s",
                                "--url",
                                url,
                                "--tls-trust",
                                certificate.toString())
                        .status())
                .isZero();
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Path marked = Files.writeString(
                    directory.resolve(charset.name()), "\uFEFF" + Files.readString(certificate), charset);
            assertThat(CommandResult.of("members", "--timeout", "60s", "--url", url, "--tls-trust", marked.toString())
                            .status())
                    .as("saved by another editor")
                    .isZero();
        }
        assertFails(CommandResult.of("members", "--timeout", "60s", "--url", url), "is not trusted", "--tls-trust");
        assertFails(CommandResult.of("members", "--timeout", "60s", "--url", "127.0.0.1:" + node.port()), "https://");
        assertFails(
                CommandResult.of("members", "--timeout", "60s", "--url", url, "--tls-trust", key.toString()),
                "--tls-trust",
                "key.pem");
        assertFails(
                CommandResult.of("members", "--timeout", "60s", "--url", url, "--tls-trust", "/no/such"),
                "cannot read the TLS certificates from /no/such");
    }

    private static void assertFails(CommandResult run, String... words) {
        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err()).hasLineCount(1).contains(words);
    }
}
