/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.common.internal.status.ReloadHealth;
import io.gossip.eventbus.internal.lifecycle.ExclusiveTcpPortClaim;
import io.gossip.transport.GossipNode;
import io.gossip.transport.HostPort;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.startup.SparePorts;
import io.gossip.transport.internal.vertx.UnsharedAddress;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.RequestBodyReader;
import io.gossip.web.internal.security.CertificateReloader;
import io.gossip.web.internal.security.FileDescriptorBudget;
import io.gossip.web.internal.security.HttpConnectionLimiter;
import io.gossip.web.internal.security.HttpExposure;
import io.gossip.web.internal.security.RequestHeadBudget;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.tracing.TracingPolicy;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP server, with its request size limits, its connection limit and optional TLS.
 *
 * <p><b>Threads:</b> confined to one context.
 */
final class WebHttpServer {
    // Fits the largest entry that a node accepts by default, even if every byte is percent-encoded.
    private static final int MAX_INITIAL_LINE_BYTES = 128 * 1024;
    private static final int MAX_HEADER_BYTES = 16 * 1024;
    private static final int MAX_FORM_FIELDS = 4_096;
    // Longer than the longest long poll. It also disconnects clients that stop reading in the middle of a body.
    private static final int IDLE_SECONDS = 90;

    private static final Logger LOG = VertxAwareLoggerFactory.of(WebHttpServer.class);

    private final Vertx vertx;
    private final GossipWebOptions options;
    private final BiConsumer<HttpServerRequest, Integer> onInvalidRequest;
    private final @Nullable CertificateReloader tls;
    private final HttpConnectionLimiter connections;
    private @Nullable ExclusiveTcpPortClaim claim;

    /** Creates a server that reports malformed requests and their response status to {@code onInvalidRequest}. */
    WebHttpServer(Vertx vertx, GossipWebOptions options, BiConsumer<HttpServerRequest, Integer> onInvalidRequest) {
        this.vertx = vertx;
        this.options = options;
        this.onInvalidRequest = onInvalidRequest;
        String certificate = options.getSecurity().getTlsCertificatePath();
        String key = options.getSecurity().getTlsKeyPath();
        connections = new HttpConnectionLimiter(
                options.getSecurity().getMaxConnections(), FileDescriptorBudget.connections());
        tls = certificate == null || key == null ? null : new CertificateReloader(vertx, certificate, key);
    }

    /** Returns the connection limit, whose handler must see every request. */
    HttpConnectionLimiter connections() {
        return connections;
    }

    /** Starts listening. On failure, the one-line message names the host and port, or the unusable TLS file. */
    Future<HttpServer> listen(Handler<HttpServerRequest> handler) {
        CertificateReloader reload = tls;
        if (reload == null) {
            return listen(limits(), handler);
        }
        return reload.loadInitial()
                .compose(pair ->
                        listen(limits().setSsl(true).setUseAlpn(false).setKeyCertOptions(pair.keyCert()), handler))
                .onSuccess(reload::watch);
    }

    /** Lets other servers of this Vert.x instance have the port. This method is idempotent. */
    void releasePort() {
        if (claim != null) {
            claim.release();
        }
    }

    /** Makes a rejected certificate a problem of the member. */
    void reportTo(GossipNode node) {
        if (tls != null) {
            ReloadHealth.attach(node, tls);
        }
    }

    /** Stops checking the TLS files. */
    void stopWatching() {
        if (tls != null) {
            tls.stop();
        }
    }

    /** Reloads the TLS files now, and returns whether they changed. */
    Future<Boolean> reloadTls() {
        return tls == null
                ? Future.failedFuture(
                        new IllegalStateException(
                                "cannot reload the TLS certificate, because TLS is not configured; set tls-cert and tls-key (WebSecurityOptions.setTls) and restart"))
                : Objects.requireNonNull(tls).reload();
    }

    /** Applies the options that can change at runtime. Fails without changes if the TLS files are unusable. */
    Future<Void> reconfigure(WebSecurityOptions wanted) {
        CertificateReloader reload = tls;
        String certificate = wanted.getTlsCertificatePath();
        String key = wanted.getTlsKeyPath();
        Future<?> files = reload == null || certificate == null || key == null
                ? Future.succeededFuture()
                : reload.change(certificate, key);
        return files.map(used -> {
            connections.limit(wanted.getMaxConnections());
            return null;
        });
    }

    private static HttpServerOptions limits() {
        return new HttpServerOptions(JsonObject.of("metricsName", "gossip")) // Vert.x 5.0 has no setter, and ignores it
                .setTracingPolicy(TracingPolicy.IGNORE)
                .setMaxInitialLineLength(MAX_INITIAL_LINE_BYTES)
                .setMaxHeaderSize(MAX_HEADER_BYTES)
                .setMaxFormAttributeSize(RequestBodyReader.MAX_BYTES) // Netty parses forms before the router does
                .setMaxFormFields(MAX_FORM_FIELDS)
                .setHttp2ClearTextEnabled(false) // HTTP/2 counts the path towards the header limit
                .setPerFrameWebSocketCompressionSupported(false) // no WebSockets are served; saves a handler
                .setPerMessageWebSocketCompressionSupported(false)
                .setIdleTimeout(IDLE_SECONDS)
                .setIdleTimeoutUnit(TimeUnit.SECONDS);
    }

    private Future<HttpServer> listen(HttpServerOptions serverOptions, Handler<HttpServerRequest> handler) {
        Future<HttpServer> bound = listen(serverOptions, handler, options.getPort());
        if (options.hasAddress()) {
            return bound;
        }
        for (int port : SparePorts.from(options.getPort()).skip(1).toArray()) {
            bound = bound.recover(inUse -> listen(serverOptions, handler, port)
                    .onSuccess(server -> LOG.log(
                            Level.INFO,
                            "The default HTTP port " + options.getPort() + " is in use, so this process has taken "
                                    + new HostPort(options.getHost(), port) + ". Pass that to commands as --url")));
        }
        return bound.recover(last -> Future.failedFuture(new IllegalStateException(
                "no HTTP port from " + options.getPort() + " on is available; the last failure: " + last.getMessage(),
                last)));
    }

    private Future<HttpServer> listen(HttpServerOptions serverOptions, Handler<HttpServerRequest> handler, int port) {
        HostPort address = new HostPort(options.getHost(), port);
        try {
            claim = ExclusiveTcpPortClaim.of(vertx, address, "the HTTP server of '" + options.getAddressPrefix() + "'");
        } catch (IllegalStateException claimed) {
            return Future.failedFuture(claimed);
        }
        RequestHeadBudget heads = new RequestHeadBudget(Environment.of(vertx).maxHeapBytes());
        HttpServer server = vertx.createHttpServer(serverOptions)
                .connectionHandler(connection -> {
                    heads.watch(connection);
                    connections.opened(connection);
                })
                .requestHandler(handler)
                .invalidRequestHandler(this::rejectInvalid);
        return UnsharedAddress.of(vertx, address.host(), port)
                .map(this::requireLoopbackIfTrusted)
                .compose(server::listen)
                .recover(failure -> {
                    releasePort();
                    return Future.failedFuture(cannotListen(address, failure));
                });
    }

    /** A server at {@code localhost} needs no token, so that name must not lead to another interface. */
    private SocketAddress requireLoopbackIfTrusted(SocketAddress resolved) {
        if (!HttpExposure.of(vertx, options.address()).isExposed()
                && HttpExposure.of(vertx, new HostPort(resolved.hostAddress(), resolved.port()))
                        .isExposed()) {
            throw new IllegalArgumentException(
                    "the name leads to " + resolved.hostAddress() + ", which is not a loopback address");
        }
        return resolved;
    }

    private static IllegalStateException cannotListen(HostPort address, Throwable failure) {
        String message = failure instanceof IOException // the native transports throw this too
                ? "cannot listen for HTTP at " + address
                        + ": the port is in use or needs privileges, or the host is not"
                        + " an address of this machine (" + failure.getMessage() + "); set another host or port"
                : "cannot listen for HTTP at " + address + ": " + failure.getMessage() + "; set another host or port";
        return new IllegalStateException(message, failure);
    }

    // Requests that the HTTP decoder rejects never reach the router.
    private void rejectInvalid(HttpServerRequest request) {
        HttpProblemException problem = problemFor(request.decoderResult().cause());
        onInvalidRequest.accept(request, problem.status());
        request.response().putHeader("Connection", "close");
        problem.respond(request, request.response());
    }

    private static HttpProblemException problemFor(@Nullable Throwable cause) {
        if (cause instanceof TooLongHttpLineException) {
            return new HttpProblemException(
                    414,
                    "the request line must not exceed " + MAX_INITIAL_LINE_BYTES
                            + " bytes; shorten the URL, or send a long value in the body");
        }
        if (cause instanceof TooLongHttpHeaderException) {
            return new HttpProblemException(
                    431,
                    "the headers must not exceed " + MAX_HEADER_BYTES
                            + " bytes; send fewer or shorter headers, such as cookies");
        }
        return new HttpProblemException(
                400,
                "the request is not valid HTTP; use HTTP/1.1, and check that the scheme (http or https) matches the TLS setting of this node");
    }
}
