/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Warns about tokens that systemd passes with {@code LoadCredential=}.
 *
 * <p>Both ways in which that fails are silent. A credential is a copy from the start of the service, so a revoked token
 * stays valid. And systemd before 251 drops a variable that contains {@code %d}, so the member requires no token.
 */
final class SystemdCredentials {
    private SystemdCredentials() {}

    /**
     * Returns a warning for each credential that has "token" in its name or should be reloaded. Blocks.
     *
     * @param watched the files that the member reloads
     */
    static List<String> warnings(Map<String, String> environment, List<Path> watched) {
        String directory = environment.getOrDefault("CREDENTIALS_DIRECTORY", "");
        if (directory.isEmpty()) {
            return List.of();
        }
        return Stream.of(Objects.requireNonNullElse(new File(directory).listFiles(), new File[0]))
                .sorted()
                .filter(file ->
                        watched.contains(file.toPath()) || file.getName().contains("token"))
                .map(file -> watched.contains(file.toPath())
                        ? file + " is a systemd credential, which is copied when the service starts. To apply a change,"
                                + " such as a revoked token, restart the service"
                        : "The systemd credential " + file + " is not used, because neither read-token-file nor"
                                + " write-token-file names it. Set one of them to this path, without %d, which systemd"
                                + " before 251 does not support")
                .toList();
    }
}
