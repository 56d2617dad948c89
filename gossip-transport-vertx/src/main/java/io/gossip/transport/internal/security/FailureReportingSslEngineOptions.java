/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * The default TLS engine of Vert.x, which also reports failed handshakes with the address of the peer. The exception
 * handler of a Vert.x server receives the same failures, but without the address. A peer that only disconnects,
 * cancels the handshake or stays silent, such as a port check, is not reported.
 */
@SuppressWarnings("FutureReturnValueIgnored") // addListener returns its own future
public final class FailureReportingSslEngineOptions extends JdkSSLEngineOptions {
    private final BiConsumer<String, String> listener;

    /** Creates options that pass the peer's address and the cause to the listener, on the connection's event loop. */
    public FailureReportingSslEngineOptions(BiConsumer<String, String> listener) {
        this.listener = listener;
    }

    @Override
    public JdkSSLEngineOptions copy() {
        return new FailureReportingSslEngineOptions(listener).setUseWorkerThread(getUseWorkerThread());
    }

    @Override
    public SslContextFactory sslContextFactory() {
        // The same arguments as in the superclass: the provider of the JDK, and no OpenSSL session cache.
        return new DefaultSslContextFactory(SslProvider.JDK, false) {
            @Override
            public SslContext create() throws SSLException {
                return reporting(super.create());
            }
        };
    }

    private SslContext reporting(SslContext context) {
        return new DelegatingSslContext(context) {
            @Override
            protected void initEngine(SSLEngine engine) {}

            @Override
            protected void initHandler(SslHandler handler) {
                handler.handshakeFuture().addListener(done -> {
                    if (done.cause() instanceof SSLException failure) {
                        report(handler.engine(), failure);
                    }
                });
            }
        };
    }

    private void report(SSLEngine engine, SSLException failure) {
        if (TlsAuthorizationGate.isAbandoned(failure)) {
            return;
        }
        // The message of NotSslRecordException would quote all received bytes.
        listener.accept(
                engine.getPeerHost() + ":" + engine.getPeerPort(),
                failure instanceof NotSslRecordException
                        ? "the peer does not use TLS"
                        : "the TLS handshake failed (" + ErrorTextSanitizer.oneLine(failure) + ")");
    }
}
