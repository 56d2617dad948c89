/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import static io.gossip.cli.config.CommandLines.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.cli.console.CommandException;
import io.gossip.web.AccessToken;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.TokenRole;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WebOptionsTranslatorTest {
    @TempDir
    Path directory = Path.of("unset");

    @Test
    void usesTheLibraryDefaults() {
        MemberLibraryOptions settings = settings();

        assertThat(settings.web().toJson()).isEqualTo(new GossipWebOptions().toJson());
        assertThat(settings.gossip().getReadyTimeoutMillis()).isZero();
    }

    @Test
    void translatesEveryHttpFlag() throws IOException {
        Path readers = Files.writeString(directory.resolve("readers"), "0123456789abcdef\n\n0123456789ABCDEF\n");
        Path writers = Files.writeString(directory.resolve("writers"), "fedcba9876543210");

        Path certificate = Files.createFile(directory.resolve("tls.crt"));
        Path key = Files.createFile(directory.resolve("tls.key"));

        MemberLibraryOptions settings = settings(
                "--ready-timeout",
                "30s",
                "--http-advertise-addr",
                "node-1:8443",
                "--read-token-file",
                readers.toString(),
                "--write-token-file",
                writers.toString(),
                "--health-needs-token",
                "--set-kv-by-post-only",
                "--allowed-host",
                "a.example,b.example",
                "--cors-origin",
                "https://ui.example",
                "--tls-cert",
                certificate.toString(),
                "--tls-key",
                key.toString(),
                "--max-connections",
                "7");

        assertThat(settings.gossip().getReadyTimeoutMillis()).isEqualTo(30_000);
        GossipWebOptions web = settings.web();
        assertThat(web.getAdvertiseAddress()).isEqualTo("node-1:8443");
        assertThat(web.getSecurity().getTokens())
                .containsExactly(
                        new AccessToken("0123456789abcdef", TokenRole.READ),
                        new AccessToken("0123456789ABCDEF", TokenRole.READ),
                        new AccessToken("fedcba9876543210", TokenRole.WRITE));
        assertThat(web.getSecurity().isHealthNeedsToken()).isTrue();
        assertThat(web.isSetKeyByGet()).isFalse();
        assertThat(web.getSecurity().getAllowedHosts()).containsExactly("a.example", "b.example");
        assertThat(web.getSecurity().getCorsOrigins()).containsExactly("https://ui.example");
        assertThat(web.getSecurity().getTlsCertificatePath()).isEqualTo(certificate.toString());
        assertThat(web.getSecurity().getMaxConnections()).isEqualTo(7);
    }

    @Test
    void readsTokenFilesWithAByteOrderMark() throws IOException {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Path file = Files.writeString(directory.resolve("tokens"), "\uFEFF0123456789abcdef \r\n", charset);

            assertThat(settings("--read-token-file", file.toString())
                            .web()
                            .getSecurity()
                            .getTokens())
                    .containsExactly(new AccessToken("0123456789abcdef", TokenRole.READ));
        }
    }

    @Test
    void reportsInvalidHttpSettings() throws IOException {
        Path bad = Files.writeString(directory.resolve("bad"), "short-secret");
        Path empty = Files.writeString(directory.resolve("empty"), "\n");

        assertThatThrownBy(() -> settings("--read-token-file", bad.toString()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("--read-token-file: " + bad + ":1: a token must have at least 16")
                .hasMessageNotContaining("short-secret");
        assertThatThrownBy(() -> settings("--write-token-file", empty.toString()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("contains no token");
        assertThatThrownBy(() ->
                        settings("--read-token-file", directory.resolve("none").toString()))
                .isInstanceOf(CommandException.class)
                .hasMessageStartingWith("--read-token-file: cannot read ")
                .hasMessageContaining(": no such file");
        assertThatThrownBy(() -> settings("--tls-cert", bad.toString())).hasMessageContaining("--tls-key");
        assertThatThrownBy(() -> settings("--cors-origin", "*")).hasMessageStartingWith("--cors-origin: ");
        assertThatThrownBy(() -> settings("--http-advertise-addr", "0.0.0.0:80"))
                .hasMessageContaining("wildcard");
    }
}
