/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.settings;

import io.gossip.config.internal.file.CredentialReloadCorruptionCheck;
import io.gossip.transport.internal.security.CredentialEntries;
import io.gossip.transport.internal.security.CredentialFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The format of all token files and variables. A file with only comments revokes its tokens, but an empty file is an
 * error, because a failed write leaves one.
 */
public final class TokenFile {
    private static final int MIN_LENGTH = 16; // shorter tokens can be guessed
    private static final Pattern FORMAT = Pattern.compile("[A-Za-z0-9._~+/-]+=*");

    private TokenFile() {}

    /**
     * Parses a file.
     *
     * @param previous the tokens in use, whose prefixes and joins are rejected; null at the start, which needs a token
     * @param variable the variable for the same tokens, if it is set; the file must not differ from it
     * @throws IOException if the file could not be read; the message names it
     * @throws IllegalArgumentException if the content is invalid or the file is world-writable; the message never quotes a token
     */
    public static List<String> parse(
            CredentialFile file, @Nullable List<String> previous, @Nullable CredentialEntries variable)
            throws IOException {
        CredentialEntries entries = CredentialEntries.of(file);
        List<String> tokens = entries.parse(TokenFile::checked);
        if (previous == null ? tokens.isEmpty() : entries.isBlank()) {
            throw new IllegalArgumentException(noToken(entries.source()));
        }
        if (previous != null) {
            damage(previous, tokens).ifPresent(reason -> {
                throw new IllegalArgumentException(reason);
            });
        }
        if (variable != null && !Set.copyOf(ofVariable(variable)).equals(Set.copyOf(tokens))) {
            throw variable.differsFrom(file.path());
        }
        return tokens;
    }

    /** Parses a variable, and throws an {@link IllegalArgumentException} that does not quote it unless it has valid tokens. */
    public static List<String> ofVariable(CredentialEntries variable) {
        List<String> tokens = variable.parse(TokenFile::checked);
        if (tokens.isEmpty()) {
            throw new IllegalArgumentException(noToken(variable.source()));
        }
        return tokens;
    }

    private static String checked(String token) {
        checkFormat(token);
        return token;
    }

    /** Throws an {@link IllegalArgumentException}, which does not quote the token, if that is malformed. */
    public static void checkFormat(String token) {
        if (token.length() < MIN_LENGTH || !FORMAT.matcher(token).matches()) {
            throw new IllegalArgumentException("a token must have at least " + MIN_LENGTH
                    + " characters, and may contain only letters, digits, -._~+/ and a trailing =; this one "
                    + (token.length() < MIN_LENGTH ? "is too short" : "contains another character"));
        }
    }

    /** {@return the error for a file without tokens, with which no member may start} */
    public static String noToken(String file) {
        return file + " contains no token; write one token per line";
    }

    /** {@return the reason why the new content of a file looks like an accident, or empty if it does not} */
    public static Optional<String> damage(List<String> before, List<String> after) {
        CredentialReloadCorruptionCheck change = new CredentialReloadCorruptionCheck(before, after, MIN_LENGTH);
        if (change.joinsTwoLines()) {
            return Optional.of(
                    "two tokens are on one line, probably because the file had no final newline. Put each on its own line");
        }
        if (change.truncatesALine()) {
            return Optional.of(
                    "a token is a prefix of a previous token, so the file looks truncated. Write the complete file again");
        }
        return Optional.empty();
    }
}
