/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import io.gossip.common.internal.status.ReloadHealth;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.security.CredentialFile;
import io.gossip.transport.internal.security.CredentialReloader;
import io.gossip.transport.internal.security.TlsKeyPair;
import io.gossip.transport.internal.security.WatchedFile;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.net.ServerSSLOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reloads a server's TLS certificate when its files change, without closing the listener or any connection.
 *
 * <p><b>Threads:</b> confined to one context, except for {@link #rejected}; files are read on worker threads.
 */
public final class CertificateReloader implements ReloadHealth {
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(CertificateReloader.class);

    private final Vertx vertx;
    private List<String> paths;
    private volatile @Nullable CredentialReloader<TlsKeyPair> files;
    private @Nullable TlsKeyPair installed;
    private @Nullable HttpServer server;
    private boolean isStopped;

    public CertificateReloader(Vertx vertx, String certificatePath, String keyPath) {
        this.vertx = vertx;
        this.paths = List.of(certificatePath, keyPath);
    }

    /** Loads the initial certificate and key. */
    public Future<TlsKeyPair> loadInitial() {
        return open(paths).map(opened -> {
            files = opened;
            installed = opened.current();
            return opened.current();
        });
    }

    /** Checks the files periodically until {@link #stop}. */
    public void watch(HttpServer bound) {
        server = bound;
        Context context = vertx.getOrCreateContext();
        Objects.requireNonNull(files)
                .watch(
                        context,
                        (millis, task) -> TimerHandleFactory.setTimer(context, millis, task),
                        CredentialReloader.POLL_MILLIS,
                        this::install);
    }

    public void stop() {
        isStopped = true;
        if (files != null) {
            files.stop();
        }
    }

    @Override
    public List<String> rejected() {
        CredentialReloader<TlsKeyPair> watched = files;
        return watched == null ? List.of() : watched.rejected();
    }

    /** Reloads the files and returns whether they changed. Fails without changes if they are unusable. */
    public Future<Boolean> reload() {
        TlsKeyPair before = installed;
        return Objects.requireNonNull(files)
                .reload(vertx.getOrCreateContext(), this::install)
                .map(reloaded -> !Objects.equals(before, installed));
    }

    /**
     * Switches to other files. Fails with an {@link IllegalArgumentException}, without changes, if they are unusable.
     */
    public Future<Void> change(String certificatePath, String keyPath) {
        List<String> wanted = List.of(certificatePath, keyPath);
        Future<?> changed = wanted.equals(paths)
                ? reload()
                : open(wanted).compose(opened -> install(opened.current()).onSuccess(done -> follow(wanted, opened)));
        return changed.<Void>mapEmpty()
                .recover(
                        unusable -> Future.failedFuture(new IllegalArgumentException(unusable.getMessage(), unusable)));
    }

    private void follow(List<String> wanted, CredentialReloader<TlsKeyPair> opened) {
        if (!isStopped) {
            Objects.requireNonNull(files).stop();
            paths = wanted;
            files = opened;
            watch(Objects.requireNonNull(server));
        }
    }

    private Future<CredentialReloader<TlsKeyPair>> open(List<String> names) {
        LongSupplier clock = Environment.of(vertx)::nanoTime;
        return Workers.CERT.call(
                vertx,
                () -> new CredentialReloader<>(
                        "tls-cert or tls-key",
                        List.of(
                                new WatchedFile(Path.of(names.getFirst()), CredentialFile.Kind.CERTIFICATES, clock),
                                new WatchedFile(Path.of(names.getLast()), CredentialFile.Kind.TLS_KEY, clock)),
                        (read, previous) -> TlsKeyPair.of(vertx, read.getFirst(), read.getLast(), previous),
                        Workers.CERT,
                        LOGGER));
    }

    private Future<?> install(TlsKeyPair pair) {
        if (pair.equals(installed)) {
            return Future.succeededFuture();
        }
        return Objects.requireNonNull(
                        server, "a TLS certificate was reloaded before the server was bound; please report this bug")
                .updateSSLOptions(
                        new ServerSSLOptions().setKeyCertOptions(pair.keyCert()).setUseAlpn(false), true)
                .onSuccess(done -> {
                    installed = pair;
                    LOGGER.log(System.Logger.Level.INFO, "Reloaded the TLS certificate");
                });
    }
}
