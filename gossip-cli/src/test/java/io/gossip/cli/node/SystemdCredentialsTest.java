/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SystemdCredentialsTest {
    @TempDir
    Path directory = Path.of("unset");

    @Test
    void warnsAboutATokenThatNoSettingNames() throws IOException {
        Path token = Files.createFile(directory.resolve("write-token"));

        assertThat(warnings(directory)).singleElement().asString().contains(token + " is not used");
    }

    @Test
    void warnsThatAReloadDoesNotRenewACredential() throws IOException {
        Path token = Files.createFile(directory.resolve("writers"));

        assertThat(warnings(directory, token)).singleElement().asString().contains(token.toString(), "restart");
    }

    @Test
    void ignoresOtherCredentialsAndOtherFiles() throws IOException {
        Files.createFile(directory.resolve("tls-key"));
        Path token = Path.of("/etc/gossip/write-token");

        assertThat(warnings(directory, token)).isEmpty();
        assertThat(warnings(directory.resolve("missing"), token)).isEmpty();
        assertThat(SystemdCredentials.warnings(Map.of(), List.of(token))).isEmpty();
    }

    private static List<String> warnings(Path credentials, Path... watched) {
        return SystemdCredentials.warnings(Map.of("CREDENTIALS_DIRECTORY", credentials.toString()), List.of(watched));
    }
}
