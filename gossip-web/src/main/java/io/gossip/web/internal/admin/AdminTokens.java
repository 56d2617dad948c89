/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.admin;

import io.gossip.config.internal.file.FileContentChangeDetector;
import io.gossip.config.internal.text.ErrorMessageSecretRedactor;
import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.web.AccessToken;
import io.gossip.web.TokenRole;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tokens of the admin server, from the files that its settings name.
 *
 * <p><b>Threads:</b> thread-safe. The constructor and {@link #reload} block.
 */
final class AdminTokens {
    private final List<Source> sources = new ArrayList<>();
    private final FileContentChangeDetector watch;
    private volatile List<AccessToken> current = List.of();

    private record Source(String setting, Path file, TokenRole role) {}

    /** Reads the files, and throws an {@link IllegalArgumentException} that names the setting if one is unusable. */
    AdminTokens(GossipNodeOptions options) {
        Stream.ofNullable(options.getAdminReadTokenFile())
                .forEach(file -> sources.add(new Source("admin-read-token-file", Path.of(file), TokenRole.READ)));
        Stream.ofNullable(options.getAdminWriteTokenFile())
                .forEach(file -> sources.add(new Source("admin-write-token-file", Path.of(file), TokenRole.WRITE)));
        watch = new FileContentChangeDetector(files()); // first, so that it sees a change during the read
        current = readAll();
    }

    /** {@return the tokens, which are empty only if no file is set} */
    List<AccessToken> current() {
        return current;
    }

    /**
     * Reads the files again if they have changed and settled.
     *
     * @return whether it has read them
     * @throws IllegalArgumentException once for each unusable content; the tokens then stay as they were
     */
    synchronized boolean reload() {
        if (!watch.hasChanged(files())) {
            return false;
        }
        current = readAll();
        return true;
    }

    private List<Path> files() {
        return sources.stream().map(Source::file).toList();
    }

    private List<AccessToken> readAll() {
        return sources.stream().flatMap(source -> read(source).stream()).toList();
    }

    private List<AccessToken> read(Source source) {
        Path file = source.file();
        List<String> errors = new ArrayList<>();
        try {
            List<AccessToken> tokens = TokenFile.read(file, source.role(), errors::add);
            TokenFile.damage(texts(current, source.role()), texts(tokens, source.role()))
                    .ifPresent(errors::add);
            if (errors.isEmpty()) {
                return tokens;
            }
        } catch (IOException unreadable) { // not kept as the cause, because the name may be a misplaced token
            errors.add(ErrorMessageSecretRedactor.ofFile(
                    file, "cannot read " + file + ": " + ErrorTextSanitizer.ofFile(unreadable)));
        }
        throw new IllegalArgumentException(source.setting() + ": " + errors.get(0));
    }

    private static List<String> texts(List<AccessToken> tokens, TokenRole role) {
        return tokens.stream()
                .filter(token -> token.role() == role)
                .map(AccessToken::token)
                .toList();
    }
}
