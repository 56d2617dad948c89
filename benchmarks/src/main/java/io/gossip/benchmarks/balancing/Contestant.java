/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.balancing;

import io.gossip.eventbus.ServiceRegistry;
import io.gossip.eventbus.resolver.GossipAddressResolver;
import io.gossip.eventbus.resolver.ServiceAddress;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.endpoint.LoadBalancer;

/** One column of the table: a way to reach the providers. */
enum Contestant {
    BALANCED("balancedClient", Kind.BALANCED, false),
    BALANCED_H2("balancedClient, HTTP/2", Kind.BALANCED, true),
    VERTX("Vert.x", Kind.LEAST_REQUESTS, false),
    VERTX_H2("Vert.x, HTTP/2", Kind.LEAST_REQUESTS, true),
    HAPROXY("HAProxy", Kind.PROXY, false),
    HAPROXY_TUNED("HAProxy, tuned", Kind.PROXY, false),
    NGINX("nginx", Kind.PROXY, false);

    private enum Kind {
        BALANCED,
        LEAST_REQUESTS,
        PROXY
    }

    final String title;
    private final Kind kind;
    private final boolean usesHttp2;

    Contestant(String title, Kind kind, boolean usesHttp2) {
        this.title = title;
        this.kind = kind;
        this.usesHttp2 = usesHttp2;
    }

    boolean isBalanced() {
        return kind == Kind.BALANCED;
    }

    boolean isProxy() {
        return kind == Kind.PROXY;
    }

    boolean isControl() {
        return isProxy() || kind == Kind.LEAST_REQUESTS;
    }

    HttpClient createClient(Vertx vertx, HttpClientOptions common) {
        HttpClientOptions options = new HttpClientOptions(common);
        if (usesHttp2) {
            options.setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false);
        }
        ServiceRegistry services = ServiceRegistry.create(vertx);
        return switch (kind) {
            case BALANCED -> services.balancedClient(Provider.SERVICE, options);
            case LEAST_REQUESTS ->
                vertx.httpClientBuilder()
                        .with(options)
                        .with(new PoolOptions().setHttp1MaxSize(256).setHttp2MaxSize(3))
                        .withAddressResolver(new GossipAddressResolver(services))
                        .withLoadBalancer(LoadBalancer.LEAST_REQUESTS)
                        .build();
            case PROXY ->
                vertx.createHttpClient(
                        options.setDefaultHost(Proxy.HOST).setDefaultPort(Proxy.port(this)),
                        new PoolOptions().setHttp1MaxSize(2_000));
        };
    }

    Future<HttpClientRequest> request(HttpClient client, RequestOptions options) {
        if (kind != Kind.LEAST_REQUESTS) {
            return client.request(options);
        }
        // An address resolver sets no authority.
        return client.request(options.setServer(new ServiceAddress(Provider.SERVICE)))
                .map(request -> {
                    SocketAddress server = request.connection().remoteAddress();
                    return request.authority(HostAndPort.create(server.host(), server.port()));
                });
    }
}
