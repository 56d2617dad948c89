/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.config.internal.file.CredentialChange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * What a file of secrets says: one a line, the first seals, all open. Blank lines, and lines that begin with {@code #}, say nothing.
 *
 * @param secrets at least one
 * @param endsItsLine whether there is a line end behind the last one, as most editors and commands write it
 * @param warning what its owner should change about the file
 */
public record SecretFile(List<SharedSecret> secrets, boolean endsItsLine, Optional<String> warning) {
    private static final int MOST = 16;

    public SecretFile {
        secrets = List.copyOf(secrets);
    }

    /**
     * Reads a file. Blocks.
     *
     * @throws IOException if it cannot be read; the message names it
     * @throws IllegalArgumentException if its content will not do, or others may change it; the message names it, and quotes nothing
     */
    public static SecretFile read(Path file) throws IOException {
        PrivateFile content = PrivateFile.read(file, "the secrets");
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
     * Reads a file again, and rejects lines that were truncated or joined. Blocks.
     *
     * @param former what was in it before
     * @throws IOException as above
     * @throws IllegalArgumentException as above
     */
    public static SecretFile read(Path file, SecretFile former) throws IOException {
        SecretFile content = read(file);
        // A member that was started with a joined line must accept the corrected file, even if that keeps only the
        // first half.
        List<String> before = former.secrets.stream()
                .filter(secret -> !(content.endsItsLine && mayBeJoined(secret)))
                .map(SharedSecret::text)
                .toList();
        CredentialChange change = new CredentialChange(
                before, content.secrets.stream().map(SharedSecret::text).toList(), SharedSecret.MIN_LENGTH);
        if (change.joinsTwoLines()) {
            throw new IllegalArgumentException("two secrets in " + file
                    + " are on one line, probably because it had no final newline. Put each on its own line");
        }
        if (change.truncatesALine()) {
            throw new IllegalArgumentException(
                    "a secret in " + file + " is only the beginning of what it was, was the file cut?");
        }
        String last = content.secrets.get(content.secrets.size() - 1).text();
        boolean lastIsComplete = content.endsItsLine || before.stream().anyMatch(old -> old.endsWith(last));
        if (former.endsItsLine && !lastIsComplete && Collections.disjoint(content.secrets, former.secrets)) {
            throw new IllegalArgumentException("no secret in " + file
                    + " was there before, and its last line does not end, as it did before, was the file cut?");
        }
        return content;
    }

    /** Such a line is valid, because a secret of 64 random bytes looks the same. */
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
            throw new IllegalArgumentException("there is no secret in " + file);
        }
        if (secrets.size() > MOST) {
            throw new IllegalArgumentException(
                    "there must be at most " + MOST + " secrets in " + file + ", there are " + secrets.size());
        }
        return secrets.stream().distinct().toList();
    }
}
