/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.settings;

import io.gossip.config.internal.file.CredentialReloadCorruptionCheck;
import io.gossip.config.internal.file.SmallFileReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The format of all token files: one bearer token per line. Blank lines and
 * lines that start with {@code #} are ignored. A file with only comments revokes its tokens, but an empty file is an error,
 * because a failed write leaves one.
 */
public final class TokenFile {
    private static final int MIN_LENGTH = 16; // shorter tokens can be guessed
    private static final Pattern FORMAT = Pattern.compile("[A-Za-z0-9._~+/-]+=*");

    private TokenFile() {}

    /**
     * Reads a file. Blocks.
     *
     * @param errors receives the errors in the content, which never quote a token; if there are any, the result must not be used
     * @throws IOException if the file cannot be read; the caller has to add the file name
     */
    public static List<String> read(Path file, Consumer<String> errors) throws IOException {
        List<String> lines = SmallFileReader.text(file).lines().toList();
        if (lines.stream().allMatch(String::isBlank)) {
            errors.accept(noToken(file));
        }
        List<String> tokens = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (isToken(lines.get(i))) {
                    String token = lines.get(i).strip();
                    checkFormat(token);
                    tokens.add(token);
                }
            } catch (IllegalArgumentException malformed) {
                errors.accept(file + ":" + (i + 1) + ": " + malformed.getMessage());
            }
        }
        return tokens;
    }

    /** Throws an {@link IllegalArgumentException}, which does not quote the token, if that is malformed. */
    public static void checkFormat(String token) {
        if (token.length() < MIN_LENGTH || !FORMAT.matcher(token).matches()) {
            throw new IllegalArgumentException("a token must have at least " + MIN_LENGTH
                    + " characters, and may contain only letters, digits, -._~+/ and a trailing =; this one "
                    + (token.length() < MIN_LENGTH ? "is too short" : "contains another character"));
        }
    }

    /** {@return whether a line is neither blank nor a comment} */
    public static boolean isToken(String line) {
        return !line.isBlank() && !line.strip().startsWith("#");
    }

    /** {@return the error for a file without tokens, with which no member may start} */
    public static String noToken(Path file) {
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
