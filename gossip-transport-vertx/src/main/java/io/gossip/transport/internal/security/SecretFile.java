/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.config.internal.file.CredentialReloadCorruptionCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The content of a secret file, or of {@code GOSSIP_SECRET}. The first encrypts, and all decrypt.
 *
 * @param secrets at least one secret
 * @param warning a problem with the content that its owner should fix
 */
public record SecretFile(List<SharedSecret> secrets, Optional<String> warning) {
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
        return of(CredentialFile.read(file, CredentialFile.Kind.SECRETS), null);
    }

    /**
     * Parses a file, and throws as {@link #read} does.
     *
     * @param previous the secrets in use, whose prefixes and joins are rejected; null at the start
     */
    public static SecretFile of(CredentialFile file, @Nullable SecretFile previous) throws IOException {
        SecretFile content = of(CredentialEntries.of(file));
        if (previous != null) {
            content.rejectDamage(file, previous);
        }
        return content;
    }

    /** Returns these secrets of a file, and throws an {@link IllegalArgumentException} if the variable is set to others. */
    public SecretFile beside(@Nullable CredentialEntries variable, Path file) {
        if (variable != null && !of(variable).secrets.equals(secrets)) {
            throw variable.differsFrom(file);
        }
        return this;
    }

    /** Parses the secrets, and throws an {@link IllegalArgumentException} that does not quote them if they are invalid. */
    public static SecretFile of(CredentialEntries entries) {
        List<SharedSecret> secrets = entries.parse(SharedSecret::of);
        if (secrets.isEmpty()) {
            throw new IllegalArgumentException(
                    "there is no secret in " + entries.source()
                            + "; copy the secrets of another member or, for a new cluster, create one with 'gossip secret new'");
        }
        if (secrets.size() > MAX_SECRETS) {
            throw new IllegalArgumentException(entries.source() + " has " + secrets.size() + " secrets, but at most "
                    + MAX_SECRETS + " are allowed; remove those that are no longer used");
        }
        return new SecretFile(
                secrets.stream().distinct().toList(),
                secrets.stream().anyMatch(SecretFile::mayBeJoined)
                        ? Optional.of("a line of " + entries.source()
                                + " is as long as two secrets from 'gossip secret new'."
                                + " If it holds two, put each on its own line")
                        : Optional.empty());
    }

    private void rejectDamage(CredentialFile file, SecretFile previous) {
        // A member that was started with a joined line must accept the corrected file, even if that keeps only the
        // first half.
        List<String> before = previous.secrets.stream()
                .filter(secret -> !(file.endsWithNewline() && mayBeJoined(secret)))
                .map(SharedSecret::text)
                .toList();
        CredentialReloadCorruptionCheck corruption = new CredentialReloadCorruptionCheck(
                before, secrets.stream().map(SharedSecret::text).toList(), SharedSecret.MIN_LENGTH);
        if (corruption.joinsTwoLines()) {
            throw new IllegalArgumentException("two secrets in " + file.path()
                    + " are on one line, probably because it had no final newline. Put each on its own line");
        }
        if (corruption.truncatesALine()) {
            throw new IllegalArgumentException("a secret in " + file.path()
                    + " looks truncated: it is a prefix of a previous secret. Write the complete file again");
        }
    }

    /**
     * Returns whether the line looks like two generated secrets. It is still valid, because one secret of 64 random
     * bytes looks the same.
     */
    private static boolean mayBeJoined(SharedSecret secret) {
        return secret.text().matches("[0-9a-f]{128}");
    }
}
