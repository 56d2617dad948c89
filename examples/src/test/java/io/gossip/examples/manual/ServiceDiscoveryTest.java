/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.eventbus.resolver.GossipAddressResolver;
import io.gossip.eventbus.resolver.ServiceAddress;
import io.gossip.examples.manual.ManualCluster.Setup;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Port;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.WebClient;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.httpproxy.HttpProxy;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The blocks of {@code guides/service-discovery.md}. */
@Tag("slow")
class ServiceDiscoveryTest {
    private static final ServiceName STOCK = ServiceName.create("shop", "Stock");

    private boolean isDatabaseUp = true;

    @ParameterizedTest
    @EnumSource
    void membersOfferAndCallServices(Setup setup) {
        ManualCluster.of(setup, "gateway", "provider")
                .deploy(
                        2,
                        app -> app.name().equals("gateway")
                                ? proxy(app.vertx(), services(app))
                                : app.vertx().deployVerticle(new ServiceRolloutTest.Orders()))
                .deploy(2, app -> app.name().equals("gateway") ? Future.succeededFuture() : serveStock(app))
                .check(cluster -> {
                    App gateway = cluster.app("gateway");
                    App provider = cluster.app("provider");
                    ServiceRegistry services = services(gateway);
                    assertThat(gateway.run(ServiceDiscoveryTest::call)).containsExactly("200");
                    assertThat(cluster.await(cluster.web()
                                            .post(8080, gateway.address(), "/orders")
                                            .send())
                                    .bodyAsString())
                            .contains("stored");
                    assertThat(gateway.call(vertx -> count(grpc(vertx, services)))
                                    .toString())
                            .isEqualTo("7");
                    assertThat(gateway.run(vertx -> find(services)))
                            .containsExactly("calling " + provider.address() + ":8080", "1 providers");

                    isDatabaseUp = false;
                    cluster.settle();
                    assertThat(services.providers("stock")).isEmpty();
                    isDatabaseUp = true;
                });
    }

    @ParameterizedTest
    @EnumSource
    void theResolverReachesARouterAndGivesUpOnALostProvider(Setup setup) {
        ManualCluster.of(setup, "caller", "storage")
                .deploy(2, app -> {
                    Router router = Router.router(app.vertx());
                    router.get("/keys").handler(request -> request.end());
                    return app.name().equals("caller")
                            ? Future.succeededFuture()
                            : app.serve(router).compose(listening -> register(services(app), app.address()));
                })
                .check(cluster -> {
                    App caller = cluster.app("caller");
                    assertThat(caller.call(vertx -> resolve(vertx, services(caller)))
                                    .statusCode())
                            .isEqualTo(200);

                    Fault loss = cluster.app("storage").process().host().block(Port.BUS);
                    Future<?> lost = caller.process().call(vertx -> resolve(vertx, services(caller)));
                    assertThat(cluster.simulation().runUntil(lost::failed, Duration.ofMillis(2_010)))
                            .isTrue();
                    loss.end();
                });
    }

    private static ServiceRegistry services(App app) {
        return ServiceRegistry.create(app.vertx());
    }

    private Future<?> serveStock(App app) {
        GrpcServer grpc = GrpcServer.server(app.vertx())
                .callHandler(
                        ServiceMethod.server(STOCK, "Count", GrpcMessageEncoder.IDENTITY, GrpcMessageDecoder.IDENTITY),
                        call -> call.last().onSuccess(item -> call.response().end(Buffer.buffer("7"))));
        return app.vertx()
                .createHttpServer()
                .requestHandler(grpc)
                .listen(9090)
                .compose(server -> offer(services(app), server));
    }

    private static Future<Buffer> count(GrpcClient stock) {
        return stock.request(
                        SocketAddress.inetSocketAddress(80, "stock"),
                        ServiceMethod.client(STOCK, "Count", GrpcMessageEncoder.IDENTITY, GrpcMessageDecoder.IDENTITY))
                .compose(call -> call.send(Buffer.buffer("tea")).compose(response -> response.last()));
    }

    private Future<Void> pingDatabase() {
        return isDatabaseUp ? Future.succeededFuture() : Future.failedFuture("the database is down");
    }

    private Future<?> offer(ServiceRegistry services, HttpServer server) {
        return services.offer(
                "stock", server, new OfferOptions().putMetadata("version", "2").setCheck(this::pingDatabase));
    }

    private static void call(Vertx vertx) {
        ServiceRegistry services = ServiceRegistry.create(vertx);
        WebClient orders = WebClient.wrap(services.httpClient("orders"));

        orders.post("/orders")
                .timeout(5_000)
                .sendJson(JsonObject.of("item", "tea"))
                .onComplete(response -> System.out.println(response.statusCode()), Throwable::printStackTrace);
    }

    private static Future<?> proxy(Vertx vertx, ServiceRegistry services) {
        HttpProxy proxy = HttpProxy.reverseProxy(services.httpClient("orders"))
                .origin(call -> call.client().request(new RequestOptions().setTimeout(5_000)));
        return vertx.createHttpServer().requestHandler(proxy).listen(8080);
    }

    private static GrpcClient grpc(Vertx vertx, ServiceRegistry services) {
        HttpClientOptions http2 = new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setHttp2ClearTextUpgrade(false)
                .setDefaultHost("stock");
        GrpcClient stock =
                GrpcClient.client(vertx, services.where("version", "2").httpClient("stock", http2));
        return stock;
    }

    private static void find(ServiceRegistry services) {
        services.next("orders").ifPresent(provider -> System.out.println("calling " + provider.host()));
        services.onProviders("orders", providers -> System.out.println(providers.size() + " providers"));
    }

    private static Future<?> register(ServiceRegistry services, String host) {
        return services.register("storage", 3, host + ":8080");
    }

    private static Future<HttpClientResponse> resolve(Vertx vertx, ServiceRegistry services) {
        HttpClient balanced = vertx.httpClientBuilder()
                .withAddressResolver(new GossipAddressResolver(services))
                .withLoadBalancer(GossipAddressResolver.passingOverFailed(Duration.ofSeconds(5)))
                .build();
        return balanced.request(new RequestOptions()
                        .setServer(new ServiceAddress("storage"))
                        .setURI("/keys")
                        .setTimeout(2_000))
                .compose(request -> {
                    SocketAddress server = request.connection().remoteAddress();
                    return request.authority(HostAndPort.create(server.host(), server.port()))
                            .send();
                });
    }
}
