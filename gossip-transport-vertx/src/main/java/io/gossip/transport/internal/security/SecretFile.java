/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.config.internal.file.CredentialReloadCorruptionCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The content of a secret file, which holds one secret per line. The first encrypts, and all decrypt. Blank lines and
 * lines that start with {@code #} are ignored.
 *
 * @param secrets at least one secret
 * @param endsWithNewline whether the last line ends with a newline, as most editors and commands write it
 * @param warning a problem with the file that its owner should fix
 */
public record SecretFile(List<SharedSecret> secrets, boolean endsWithNewline, Optional<String> warning) {
    private static final int MAX_SECRETS = 16;

    public SecretFile {
        secrets = List.copyOf(secrets);
    }

    /**
     * Reads and parses a file. Blocks.
     *
     * @throws IOException if the file cannot be read; the message names it
     * @throws IllegalArgumentException if the content is invalid or the file is world-writable; the message names the
     *     file and never quotes its content
     */
    public static SecretFile read(Path file) throws IOException {
        PermissionCheckedFile content = PermissionCheckedFile.read(file, "the secrets");
        String text = content.text();
        List<SharedSecret> secrets =
                secrets(file, text.lines().map(String::strip).toList());
        List<String> warnings = new ArrayList<>(content.warning().stream().toList());
        if (secrets.stream().anyMatch(SecretFile::mayBeJoined)) {
            warnings.add("a line of " + file + " is as long as two secrets from 'gossip secret new'."
                    + " If it holds two, put each on its own line");
        }
        return new SecretFile(
                secrets,
                text.endsWith("\n"),
                warnings.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", warnings)));
    }

    /**
     * Reads a file again, and also rejects lines that were truncated or joined. Blocks.
     *
     * @param previous the previous content of the file
     * @throws IOException if the file cannot be read
     * @throws IllegalArgumentException if the content is invalid or the file is world-writable
     */
    public static SecretFile read(Path file, SecretFile previous) throws IOException {
        SecretFile content = read(file);
        // A member that was started with a joined line must accept the corrected file, even if that keeps only the
        // first half.
        List<String> before = previous.secrets.stream()
                .filter(secret -> !(content.endsWithNewline && mayBeJoined(secret)))
                .map(SharedSecret::text)
                .toList();
        CredentialReloadCorruptionCheck corruption = new CredentialReloadCorruptionCheck(
                before, content.secrets.stream().map(SharedSecret::text).toList(), SharedSecret.MIN_LENGTH);
        if (corruption.joinsTwoLines()) {
            throw new IllegalArgumentException("two secrets in " + file
                    + " are on one line, probably because it had no final newline. Put each on its own line");
        }
        if (corruption.truncatesALine()) {
            throw new IllegalArgumentException("a secret in " + file
                    + " looks truncated: it is a prefix of a previous secret. Write the complete file again");
        }
        String last = content.secrets.getLast().text();
        boolean lastIsComplete = content.endsWithNewline || before.stream().anyMatch(old -> old.endsWith(last));
        if (previous.endsWithNewline && !lastIsComplete && Collections.disjoint(content.secrets, previous.secrets)) {
            throw new IllegalArgumentException(file
                    + " looks truncated: it has none of the previous secrets, and has lost its final newline."
                    + " Write the complete file again, and end it with a newline");
        }
        return content;
    }

    /**
     * Returns whether the line looks like two generated secrets. It is still valid, because one secret of 64 random
     * bytes looks the same.
     */
    private static boolean mayBeJoined(SharedSecret secret) {
        return secret.text().matches("[0-9a-f]{128}");
    }

    private static List<SharedSecret> secrets(Path file, List<String> lines) {
        List<SharedSecret> secrets = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
                try {
                    secrets.add(SharedSecret.of(lines.get(i)));
                } catch (IllegalArgumentException none) {
                    throw new IllegalArgumentException(file + ":" + (i + 1) + ": " + none.getMessage(), none);
                }
            }
        }
        if (secrets.isEmpty()) {
            throw new IllegalArgumentException(
                    "there is no secret in " + file + "; copy the secret file of another member or, for a new"
                            + " cluster, create one with 'gossip secret new'");
        }
        if (secrets.size() > MAX_SECRETS) {
            throw new IllegalArgumentException(file + " has " + secrets.size() + " secrets, but at most " + MAX_SECRETS
                    + " are allowed; remove those that are no longer used");
        }
        return secrets.stream().distinct().toList();
    }
}
