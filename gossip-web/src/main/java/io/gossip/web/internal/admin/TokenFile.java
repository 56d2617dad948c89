/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.admin;

import io.gossip.config.internal.file.CredentialReloadCorruptionCheck;
import io.gossip.config.internal.file.SmallFileReader;
import io.gossip.web.AccessToken;
import io.gossip.web.TokenRole;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The format of the token files of the admin server and of {@code gossip node}: one bearer token per line. Blank lines and
 * lines that start with {@code #} are ignored. A file with only comments revokes its tokens, but an empty file is an error,
 * because a failed write leaves one.
 */
public final class TokenFile {
    private static final int MIN_TOKEN_LENGTH = 16;

    private TokenFile() {}

    /**
     * Reads a file. Blocks.
     *
     * @param errors receives the errors in the content, which never quote a token; if there are any, the result must not be used
     * @throws IOException if the file cannot be read; the caller has to add the file name
     */
    public static List<AccessToken> read(Path file, TokenRole role, Consumer<String> errors) throws IOException {
        List<String> lines = SmallFileReader.text(file).lines().toList();
        if (lines.stream().allMatch(String::isBlank)) {
            errors.accept(noToken(file));
        }
        List<AccessToken> tokens = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (isToken(lines.get(i))) {
                    tokens.add(new AccessToken(lines.get(i).strip(), role));
                }
            } catch (IllegalArgumentException malformed) {
                errors.accept(file + ":" + (i + 1) + ": " + malformed.getMessage());
            }
        }
        return tokens;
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
        CredentialReloadCorruptionCheck change = new CredentialReloadCorruptionCheck(before, after, MIN_TOKEN_LENGTH);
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
