/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.settings;

import io.gossip.common.internal.status.ReloadHealth;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.security.CredentialFile;
import io.gossip.transport.internal.security.CredentialReloader;
import io.gossip.transport.internal.security.WatchedFile;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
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

    private final String server;
    private final List<Source<R>> sources = new CopyOnWriteArrayList<>();

    /** Creates an empty set for a server, whose name begins the log lines. */
    public TokenFiles(String server) {
        this.server = server;
    }

    /** Reads a file, unless it is null. Blocks, and throws an {@link IllegalArgumentException} that names the setting if it is unusable. */
    @SuppressWarnings("UnusedException") // the cause adds nothing to the message
    public TokenFiles<R> add(Vertx vertx, String setting, @Nullable String file, R role) {
        if (file == null) {
            return this;
        }
        WatchedFile watched = new WatchedFile(Path.of(file), CredentialFile.Kind.TOKENS, Environment.of(vertx)::nanoTime);
        try {
            sources.add(new Source<>(
                    new CredentialReloader<>(
                            setting,
                            List.of(watched),
                            (files, previous) -> TokenFile.parse(files.getFirst(), previous),
                            Workers.IO,
                            LOG),
                    role));
        } catch (IOException | IllegalArgumentException unusable) {
            throw new IllegalArgumentException(setting + ": " + unusable.getMessage());
        }
        return this;
    }

    /** Adds the files of a cluster manager's admin server. */
    public TokenFiles<R> addAdminFiles(Vertx vertx, GossipNodeOptions manager, R reader, R writer) {
        return add(vertx, "admin-read-token-file", manager.getAdminReadTokenFile(), reader)
                .add(vertx, "admin-write-token-file", manager.getAdminWriteTokenFile(), writer);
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
        Context context = vertx.getOrCreateContext();
        for (Source<R> source : sources) {
            source.file.watch(
                    context,
                    (millis, task) -> TimerHandleFactory.setTimer(context, millis, task),
                    CredentialReloader.POLL_MILLIS,
                    tokens -> {
                        source.tokens = tokens;
                        return apply.get().onSuccess(applied -> LOG.log(Level.INFO, server + " has reloaded its tokens"));
                    });
        }
    }

    /** Stops the checks. Call it on the context of {@link #watch}. */
    public void close() {
        sources.forEach(source -> source.file.stop());
    }

    @Override
    public List<String> rejected() {
        return sources.stream()
                .flatMap(source -> source.file.rejected().stream())
                .toList();
    }

    private static final class Source<R> {
        private final CredentialReloader<List<String>> file;
        private final R role;
        private volatile List<String> tokens;

        Source(CredentialReloader<List<String>> file, R role) {
            this.file = file;
            this.role = role;
            tokens = file.current();
        }
    }
}
