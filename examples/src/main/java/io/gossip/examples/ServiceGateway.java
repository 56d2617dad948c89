/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.transport.ShutdownHook;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.httpproxy.HttpProxy;
import io.vertx.httpproxy.ProxyContext;

/**
 * A gateway that forwards HTTP requests to the providers of one service, with vertx-http-proxy.
 *
 * <p>It refuses tunnels, such as WebSockets, and HTTP/1.0. The proxy relays those without back-pressure, so one user who does not
 * read could fill the heap. If you need them, let nginx call the providers, as the guide to services in other languages shows.
 */
public final class ServiceGateway extends VerticleBase {
    /** The limit for finding a provider, and again for its response to begin once it has the whole request. */
    private static final long TIMEOUT_MILLIS = 5_000;

    /** Ends an upload or a response that has stalled. A stream that stays open must send something within this time. */
    private static final int IDLE_SECONDS = 60;

    private final String service;
    private final String host;
    private final int port;

    /** Creates a gateway to a service. It listens on a port of the host, which must be the member's advertised one. */
    public ServiceGateway(String service, String host, int port) {
        this.service = service;
        this.host = host;
        this.port = port;
    }

    /** Forwards to the service that the argument names, until the process is stopped. The port is 8080, or the property {@code port}. */
    public static void main(String[] args) {
        if (args.length != 1) {
            System.err.println("usage: ServiceGateway SERVICE");
            System.exit(2);
        }
        Vertx vertx = Vertx.vertx();
        ShutdownHook.install(vertx);
        try {
            GossipVerticle member = new GossipVerticle();
            vertx.deployVerticle(member).await();
            String host = member.node().self().gossipAddress().host();
            int port = Integer.getInteger("port", 8080);
            vertx.deployVerticle(new ServiceGateway(args[0], host, port)).await();
            System.out.println("forwarding port " + port + " of " + host + " to " + args[0]);
        } catch (Exception failure) {
            System.err.println(failure.getMessage());
            System.exit(1);
        }
    }

    @Override
    public Future<?> start() {
        ServiceRegistry services = ServiceRegistry.create(vertx);
        HttpProxy proxy =
                HttpProxy.reverseProxy(services.balancedClient(service)).origin(ServiceGateway::connect);
        // Nobody needs to call the gateway by name. The offer lets its requests finish when it stops.
        return vertx.createHttpServer(new HttpServerOptions().setIdleTimeout(IDLE_SECONDS))
                .requestHandler(request -> forward(request, proxy))
                .listen(port, host)
                .compose(server -> services.offer("gateway", server));
    }

    private static void forward(HttpServerRequest request, HttpProxy proxy) {
        if (request.version() == HttpVersion.HTTP_1_0) {
            request.response().setStatusCode(505).end("This gateway needs HTTP/1.1 or later.\n");
        } else if (request.canUpgradeToWebSocket() || request.method().equals(HttpMethod.CONNECT)) {
            request.response().setStatusCode(501).end("This gateway relays no WebSockets or other tunnels.\n");
        } else if (request.authority() == null) {
            request.response().setStatusCode(400).end("The request has no valid Host header.\n");
        } else {
            proxy.handle(request);
        }
    }

    private static Future<HttpClientRequest> connect(ProxyContext call) {
        HttpServerRequest incoming = call.request().proxiedRequest();
        // Providers build redirects and links from the host, so they need the one that the user knows.
        call.request().setAuthority(incoming.authority());
        // The proxy does not relay "100 Continue", so the gateway sends its own.
        boolean awaitsContinue = incoming.headers().contains(HttpHeaders.EXPECT, HttpHeaders.CONTINUE, true);
        call.request().headers().remove(HttpHeaders.EXPECT);
        Future<Void> uploaded = incoming.end();
        return call.client()
                .request(new RequestOptions().setConnectTimeout(TIMEOUT_MILLIS))
                .map(request -> {
                    // The proxy reports a failure through the response. Vert.x would also log each broken upload as an
                    // error.
                    request.exceptionHandler(failure -> {});
                    if (awaitsContinue) {
                        incoming.response().writeContinue();
                    }
                    // A timeout that began now would end every long upload.
                    uploaded.onSuccess(now -> {
                        if (!request.response().isComplete()) {
                            request.idleTimeout(TIMEOUT_MILLIS);
                        }
                    });
                    return request;
                });
    }
}
