/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.settings;

import io.gossip.common.internal.status.ReloadHealth;
import io.gossip.config.internal.file.FileContentChangeDetector;
import io.gossip.config.internal.text.ErrorMessageSecretRedactor;
import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The tokens of an HTTP server, from the files that its settings name. Each file is reloaded by itself, so that an
 * error in one never delays a revocation in the other.
 *
 * <p><b>Threads:</b> thread-safe.
 *
 * @param <R> the type of the tokens' roles
 */
public final class TokenFiles<R> implements ReloadHealth {
    private static final Logger LOG = VertxAwareLoggerFactory.of(TokenFiles.class);
    private static final long POLL_MILLIS = 1_000;

    private final String server;
    private final List<Source> sources = new CopyOnWriteArrayList<>();
    private volatile boolean isClosed;

    /** Creates an empty set for a server, whose name begins the log lines. */
    public TokenFiles(String server) {
        this.server = server;
    }

    /** Reads a file, unless it is null. Blocks, and throws an {@link IllegalArgumentException} that names the setting if it is unusable. */
    public TokenFiles<R> add(String setting, @Nullable String file, R role) {
        if (file != null) {
            sources.add(new Source(setting, Path.of(file), role));
        }
        return this;
    }

    /** Adds the files of a cluster manager's admin server. */
    public TokenFiles<R> addAdminFiles(GossipNodeOptions manager, R reader, R writer) {
        return add("admin-read-token-file", manager.getAdminReadTokenFile(), reader)
                .add("admin-write-token-file", manager.getAdminWriteTokenFile(), writer);
    }

    /** {@return whether a token file is set, even if all its tokens have been revoked} */
    public boolean areRequired() {
        return !sources.isEmpty();
    }

    /** {@return the tokens, each combined with its role} */
    public <T> List<T> current(BiFunction<String, R, T> withRole) {
        return sources.stream()
                .flatMap(source -> source.tokens.stream().map(token -> withRole.apply(token, source.role)))
                .toList();
    }

    /** Checks the files until {@link #close}, and calls {@code apply} on the current context after each change. */
    public void watch(Vertx vertx, Supplier<Future<?>> apply) {
        if (!areRequired()) {
            return;
        }
        vertx.setTimer(
                POLL_MILLIS,
                timer -> Workers.IO.call(vertx, this::reload).onComplete(reloaded -> {
                    if (isClosed) {
                        return;
                    }
                    watch(vertx, apply);
                    if (reloaded.failed()) {
                        LOG.log(Level.WARNING, server + " could not check its token files", reloaded.cause());
                    } else if (reloaded.result()) {
                        apply.get().onSuccess(applied -> LOG.log(Level.INFO, server + " has reloaded its tokens"));
                    }
                }));
    }

    public void close() {
        isClosed = true;
    }

    /** Reads the files that have changed and settled, and returns whether one of them was usable. */
    private synchronized boolean reload() {
        boolean hasReloaded = false;
        for (Source source : sources) {
            hasReloaded |= source.reload();
        }
        return hasReloaded;
    }

    @Override
    public List<String> rejected() {
        return sources.stream()
                .filter(source -> source.isRejected && !isClosed)
                .map(source -> source.setting)
                .toList();
    }

    private final class Source {
        private final String setting;
        private final Path file;
        private final R role;
        private final FileContentChangeDetector watch;
        private volatile List<String> tokens = List.of();
        private volatile boolean isRejected;

        Source(String setting, Path file, R role) {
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
                LOG.log(Level.WARNING, server + " keeps its previous tokens of " + unusable.getMessage());
            }
            return !isRejected;
        }

        private List<String> read() {
            List<String> errors = new ArrayList<>();
            try {
                List<String> found = TokenFile.read(file, errors::add);
                TokenFile.damage(tokens, found).ifPresent(errors::add);
                if (errors.isEmpty()) {
                    return found;
                }
            } catch (IOException unreadable) { // not kept as the cause, because the name may be a misplaced token
                errors.add(ErrorMessageSecretRedactor.ofFile(
                        file, "cannot read " + file + ": " + ErrorTextSanitizer.ofFile(unreadable)));
            }
            throw new IllegalArgumentException(setting + ": " + errors.get(0));
        }
    }
}
