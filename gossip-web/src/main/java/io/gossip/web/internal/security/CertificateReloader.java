/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.security.TlsKeyPair;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.net.ServerSSLOptions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reloads a server's TLS certificate when its files change, without closing the listener or any connection. It compares
 * contents rather than modification times, because mounted secrets are replaced by switching symbolic links, and clocks
 * differ.
 *
 * <p><b>Threads:</b> confined to one context; files are read on worker threads.
 */
public final class CertificateReloader {
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(CertificateReloader.class);
    private static final long PERIOD_MILLIS = 10_000;

    private final Vertx vertx;
    private String certificatePath;
    private String keyPath;
    private @Nullable TlsKeyPair current;
    private @Nullable HttpServer server;
    private String lastFailure = "";

    public CertificateReloader(Vertx vertx, String certificatePath, String keyPath) {
        this.vertx = vertx;
        this.certificatePath = certificatePath;
        this.keyPath = keyPath;
    }

    /** Loads the initial certificate and key. */
    public Future<TlsKeyPair> loadInitial() {
        return read().onSuccess(pair -> current = pair);
    }

    /** Checks the files periodically until the verticle stops. */
    public void watch(HttpServer bound) {
        server = bound;
        vertx.setPeriodic(PERIOD_MILLIS, tick -> reload());
    }

    /** Reloads the files and returns whether they changed. Fails without changes if they are unusable. */
    public Future<Boolean> reload() {
        return read().compose(pair -> install(pair, certificatePath)).onFailure(this::logFailure);
    }

    /**
     * Switches to other files. Fails with an {@link IllegalArgumentException}, without changes, if they are unusable.
     */
    public Future<Boolean> change(String newCertificatePath, String newKeyPath) {
        return read(newCertificatePath, newKeyPath)
                .recover(unusable -> Future.failedFuture(new IllegalArgumentException(unusable.getMessage(), unusable)))
                .compose(pair -> install(pair, newCertificatePath))
                .onSuccess(changed -> {
                    certificatePath = newCertificatePath;
                    keyPath = newKeyPath;
                });
    }

    private Future<Boolean> install(TlsKeyPair pair, String source) {
        if (pair.equals(current)) {
            lastFailure = "";
            return Future.succeededFuture(false);
        }
        return Objects.requireNonNull(
                        server, "a TLS certificate was reloaded before the server was bound; please report this bug")
                .updateSSLOptions(
                        new ServerSSLOptions().setKeyCertOptions(pair.keyCert()).setUseAlpn(false), true)
                .map(done -> {
                    current = pair;
                    lastFailure = "";
                    LOGGER.log(System.Logger.Level.INFO, "Reloaded the TLS certificate from " + source);
                    return true;
                });
    }

    private Future<TlsKeyPair> read() {
        return read(certificatePath, keyPath);
    }

    private Future<TlsKeyPair> read(String certificate, String key) {
        TlsKeyPair previous = current;
        return Workers.CERT.call(vertx, () -> TlsKeyPair.read(vertx, certificate, key, previous));
    }

    private void logFailure(Throwable failure) {
        String reason = String.valueOf(failure.getMessage());
        if (!reason.equals(lastFailure)) {
            lastFailure = reason;
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "TLS reload failed, keeping the current certificate. Correct the files, which are checked again every "
                            + PERIOD_MILLIS / 1_000 + " s: " + reason);
        }
    }
}
