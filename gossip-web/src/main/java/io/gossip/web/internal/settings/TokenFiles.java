/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.settings;

import static io.gossip.config.internal.source.CredentialVariable.ADMIN_READ_TOKEN;
import static io.gossip.config.internal.source.CredentialVariable.ADMIN_WRITE_TOKEN;

import io.gossip.common.internal.status.ReloadHealth;
import io.gossip.config.internal.source.CredentialVariable;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.security.CredentialEntries;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tokens of an HTTP server, from the variables of the process and the files that its settings name. Each file is reloaded by itself, so that an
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

    /**
     * Reads the variable of a role, and its file unless that is null. Blocks.
     *
     * @param setting names the file in messages
     * @throws IllegalArgumentException if either is unusable, or if they differ
     */
    @SuppressWarnings("UnusedException") // the cause adds nothing to the message
    public TokenFiles<R> add(Vertx vertx, CredentialVariable name, String setting, @Nullable String file, R role) {
        Environment environment = Environment.of(vertx);
        CredentialEntries variable =
                CredentialEntries.of(name, environment.settings().variables());
        if (variable != null) {
            sources.add(new Source<>(null, role, TokenFile.ofVariable(variable)));
        }
        if (file != null) {
            WatchedFile watched = new WatchedFile(Path.of(file), CredentialFile.Kind.TOKENS, environment::nanoTime);
            try {
                CredentialReloader<List<String>> reloader = new CredentialReloader<>(
                        setting,
                        List.of(watched),
                        (files, previous) -> TokenFile.parse(files.getFirst(), previous, variable),
                        Workers.IO,
                        LOG);
                sources.add(new Source<>(reloader, role, reloader.current()));
            } catch (IOException | IllegalArgumentException unusable) {
                throw new IllegalArgumentException(setting + ": " + unusable.getMessage());
            }
        }
        return this;
    }

    /** Adds the tokens of a cluster manager's admin server. */
    public TokenFiles<R> addAdminTokens(Vertx vertx, GossipNodeOptions manager, R reader, R writer) {
        return add(vertx, ADMIN_READ_TOKEN, ADMIN_READ_TOKEN.fileKey(), manager.getAdminReadTokenFile(), reader)
                .add(vertx, ADMIN_WRITE_TOKEN, ADMIN_WRITE_TOKEN.fileKey(), manager.getAdminWriteTokenFile(), writer);
    }

    /** {@return whether a variable or a file is set, even if all tokens of the file have been revoked} */
    public boolean areRequired() {
        return !sources.isEmpty();
    }

    /** {@return the tokens, each combined with its role, in the order of {@link #add}} */
    public <T> List<T> current(BiFunction<String, R, T> withRole) {
        return sources.stream()
                .flatMap(source -> source.tokens.stream().map(token -> withRole.apply(token, source.role)))
                .toList();
    }

    /** {@return only the tokens of the variable for a role} */
    public List<String> ofVariable(R role) {
        return sources.stream()
                .filter(source -> source.file == null && source.role.equals(role))
                .flatMap(source -> source.tokens.stream())
                .toList();
    }

    /** Checks the files until {@link #close}, and calls {@code apply} on the current context after each change. */
    public void watch(Vertx vertx, Supplier<Future<?>> apply) {
        Context context = vertx.getOrCreateContext();
        for (Source<R> source : sources) {
            if (source.file != null) {
                source.file.watch(
                        context,
                        (millis, task) -> TimerHandleFactory.setTimer(context, millis, task),
                        CredentialReloader.POLL_MILLIS,
                        tokens -> {
                            source.tokens = tokens;
                            return apply.get()
                                    .onSuccess(applied -> LOG.log(Level.INFO, server + " has reloaded its tokens"));
                        });
            }
        }
    }

    /** Stops the checks. Call it on the context of {@link #watch}. */
    public void close() {
        files().forEach(CredentialReloader::stop);
    }

    @Override
    public List<String> rejected() {
        return files().flatMap(file -> file.rejected().stream()).toList();
    }

    private Stream<CredentialReloader<List<String>>> files() {
        return sources.stream().flatMap(source -> Stream.ofNullable(source.file));
    }

    private static final class Source<R> {
        private final @Nullable CredentialReloader<List<String>> file; // null for a variable
        private final R role;
        private volatile List<String> tokens;

        Source(@Nullable CredentialReloader<List<String>> file, R role, List<String> tokens) {
            this.file = file;
            this.role = role;
            this.tokens = tokens;
        }
    }
}
