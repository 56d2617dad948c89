/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.admin;

import io.gossip.common.internal.status.ReloadHealth;
import io.gossip.config.internal.file.FileContentChangeDetector;
import io.gossip.config.internal.text.ErrorMessageSecretRedactor;
import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.web.AccessToken;
import io.gossip.web.TokenRole;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tokens of the admin server, from the files that its settings name. Each file is reloaded by itself, so that an
 * error in one never delays a revocation in the other.
 *
 * <p><b>Threads:</b> thread-safe. The constructor and {@link #reload} block.
 */
final class AdminTokens implements ReloadHealth {
    private static final Logger LOG = VertxAwareLoggerFactory.of(AdminTokens.class);

    private final List<Source> sources = new ArrayList<>();

    /** Reads the files, and throws an {@link IllegalArgumentException} that names the setting if one is unusable. */
    AdminTokens(GossipNodeOptions options) {
        Stream.ofNullable(options.getAdminReadTokenFile())
                .forEach(file -> sources.add(new Source("admin-read-token-file", Path.of(file), TokenRole.READ)));
        Stream.ofNullable(options.getAdminWriteTokenFile())
                .forEach(file -> sources.add(new Source("admin-write-token-file", Path.of(file), TokenRole.WRITE)));
    }

    /** {@return whether a token file is set, even if all its tokens have been revoked} */
    boolean areRequired() {
        return !sources.isEmpty();
    }

    List<AccessToken> current() {
        return sources.stream().flatMap(source -> source.tokens.stream()).toList();
    }

    /** Reads the files that have changed and settled, and returns whether one of them was usable. */
    synchronized boolean reload() {
        boolean hasReloaded = false;
        for (Source source : sources) {
            hasReloaded |= source.reload();
        }
        return hasReloaded;
    }

    @Override
    public List<String> rejected() {
        return sources.stream()
                .filter(source -> source.isRejected)
                .map(source -> source.setting)
                .toList();
    }

    private static final class Source {
        private final String setting;
        private final Path file;
        private final TokenRole role;
        private final FileContentChangeDetector watch;
        private volatile List<AccessToken> tokens = List.of();
        private volatile boolean isRejected;

        Source(String setting, Path file, TokenRole role) {
            this.setting = setting;
            this.file = file;
            this.role = role;
            watch = new FileContentChangeDetector(List.of(file)); // first, so that it sees a change during the read
            tokens = read();
            if (tokens.isEmpty()) {
                throw new IllegalArgumentException(setting + ": " + TokenFile.noToken(file));
            }
        }

        boolean reload() {
            if (!watch.hasChanged(List.of(file))) {
                return false;
            }
            try {
                tokens = read();
                isRejected = false;
            } catch (IllegalArgumentException unusable) {
                isRejected = true;
                LOG.log(Level.WARNING, "The admin server keeps its previous tokens of " + unusable.getMessage());
            }
            return !isRejected;
        }

        private List<AccessToken> read() {
            List<String> errors = new ArrayList<>();
            try {
                List<AccessToken> found = TokenFile.read(file, role, errors::add);
                TokenFile.damage(texts(tokens), texts(found)).ifPresent(errors::add);
                if (errors.isEmpty()) {
                    return found;
                }
            } catch (IOException unreadable) { // not kept as the cause, because the name may be a misplaced token
                errors.add(ErrorMessageSecretRedactor.ofFile(
                        file, "cannot read " + file + ": " + ErrorTextSanitizer.ofFile(unreadable)));
            }
            throw new IllegalArgumentException(setting + ": " + errors.get(0));
        }

        private static List<String> texts(List<AccessToken> tokens) {
            return tokens.stream().map(AccessToken::token).toList();
        }
    }
}
