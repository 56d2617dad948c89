/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.eventbus.resolver.GossipAddressResolver;
import io.gossip.eventbus.resolver.ServiceAddress;
import io.gossip.examples.ServiceGateway;
import io.gossip.examples.manual.ManualCluster.Setup;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Port;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.streams.Pipe;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.ext.healthchecks.Status;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import io.vertx.grpc.server.GrpcServer;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The blocks and recipes of {@code guides/service-discovery.md}, and the example in the Javadoc of the resolver. */
@Tag("slow")
class ServiceDiscoveryTest {
    private static final ServiceName STOCK = ServiceName.create("shop", "Stock");

    private boolean isUp = true;

    @ParameterizedTest
    @EnumSource
    void membersOfferAndCallServices(Setup setup) {
        ManualCluster.of(setup, "gateway", "provider")
                .deploy(
                        2,
                        app -> app.vertx()
                                .deployVerticle(
                                        app.name().equals("gateway")
                                                ? new ServiceGateway("orders", app.address(), 8080)
                                                : new ServiceRolloutTest.Orders()))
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
                    assertThat(gateway.call(vertx -> ask(grpc(vertx, services), "Count"))
                                    .toString())
                            .isEqualTo("7");
                    Future<?> hung = gateway.process().call(vertx -> ask(grpc(vertx, services), "Hang"));
                    assertThat(cluster.simulation().runUntil(hung::failed, Duration.ofSeconds(2)))
                            .isTrue();
                    WebClient orders = WebClient.wrap(services.preferZone().balancedClient("orders"));
                    assertThat(gateway.call(vertx -> askAll(services, "orders", orders))
                                    .<String>list())
                            .hasSize(1)
                            .doesNotContain("gone");
                    orders.close();
                    assertThat(gateway.run(vertx -> find(services)))
                            .containsExactly("calling " + provider.address() + ":8080", "1 providers");

                    isUp = false;
                    cluster.settle();
                    assertThat(services.providers("stock")).isEmpty();
                    isUp = true;
                });
    }

    @Test
    void aServerIsAProviderOnceItHasWarmedUp() {
        ManualCluster.of(Setup.VERTICLES, "caller", "provider")
                .deploy(
                        1,
                        app -> app.name().equals("caller")
                                ? Future.succeededFuture()
                                : app.vertx()
                                        .createHttpServer()
                                        .requestHandler(
                                                request -> request.response().end())
                                        .listen(8080)
                                        .compose(server -> offerWhenLoaded(
                                                services(app),
                                                server,
                                                app.vertx().timer(20_000))))
                .check(cluster -> {
                    cluster.restart("provider");
                    assertThat(services(cluster.app("caller")).providers("catalog"))
                            .isEmpty();
                    cluster.simulation().sleep(Duration.ofSeconds(20));
                    assertThat(services(cluster.app("caller")).providers("catalog"))
                            .hasSize(1);
                });
    }

    @Test
    void aSafeCallIsRepeatedOnlyIfItsConnectionBroke() {
        Deque<Handler<HttpServerRequest>> script = new ArrayDeque<>();
        Handler<HttpServerRequest> close = request -> request.connection().close();
        Handler<HttpServerRequest> respond = request -> request.response().end("tea");
        ManualCluster.of(Setup.VERTICLES, "caller", "provider")
                .deploy(
                        1,
                        app -> app.name().equals("caller")
                                ? Future.succeededFuture()
                                : app.vertx()
                                        .createHttpServer()
                                        .requestHandler(
                                                request -> script.remove().handle(request))
                                        .listen(8080)
                                        .compose(server -> services(app).offer("orders", server)))
                .check(cluster -> {
                    App caller = cluster.app("caller");
                    WebClient orders = WebClient.wrap(services(caller).balancedClient("orders"));
                    Function<List<Handler<HttpServerRequest>>, String> outcome = steps -> {
                        script.clear();
                        script.addAll(steps);
                        return caller.call(vertx -> lookUp(vertx, orders)
                                .map(response -> String.valueOf(response.statusCode()))
                                .otherwise("failed"));
                    };
                    assertThat(outcome.apply(List.of(close, respond))).isEqualTo("200");
                    assertThat(outcome.apply(List.of(close, close, respond))).isEqualTo("failed");
                    assertThat(outcome.apply(List.of(request -> {}, respond))).isEqualTo("failed");
                    assertThat(outcome.apply(List.of(
                                    request -> request.response()
                                            .setStatusCode(503)
                                            .end(),
                                    respond)))
                            .isEqualTo("503");
                });
    }

    @Test
    void aServerBehindAPortMappingFinishesItsRequests() {
        ManualCluster members = ManualCluster.of(Setup.VERTICLES, "caller", "router", "provider");
        members.deploy(1, app -> switch (app.name()) {
                    case "router" ->
                        mapPort(app.vertx(), members.app("provider").address());
                    case "provider" ->
                        app.vertx()
                                .deployVerticle(new Mapped(members.app("router").address()));
                    default -> Future.succeededFuture();
                })
                .check(cluster -> {
                    App caller = cluster.app("caller");
                    WebClient orders = WebClient.wrap(services(caller).balancedClient("orders"));
                    Future<HttpResponse<Buffer>> slow = caller.process()
                            .call(vertx -> orders.post("/orders").send());
                    cluster.simulation().sleep(Duration.ofMillis(500));
                    cluster.restart("provider");
                    assertThat(cluster.await(slow).bodyAsString()).isEqualTo("stored");
                    orders.close();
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
        grpc.callHandler(
                ServiceMethod.server(STOCK, "Hang", GrpcMessageEncoder.IDENTITY, GrpcMessageDecoder.IDENTITY),
                call -> {});
        HealthChecks healthChecks = HealthChecks.create(app.vertx())
                .register("disk", result -> result.complete(isUp ? Status.OK() : Status.KO()));
        return app.vertx()
                .createHttpServer()
                .requestHandler(grpc)
                .listen(9090)
                .compose(server -> offer(services(app), server, healthChecks));
    }

    private static Future<Buffer> ask(GrpcClient stock, String method) {
        return stock.request(
                        SocketAddress.inetSocketAddress(80, "stock"),
                        ServiceMethod.client(STOCK, method, GrpcMessageEncoder.IDENTITY, GrpcMessageDecoder.IDENTITY))
                .compose(call ->
                        call.idleTimeout(1_000).send(Buffer.buffer("tea")).compose(response -> response.last()));
    }

    private static Future<?> offer(ServiceRegistry services, HttpServer server, HealthChecks healthChecks) {
        return services.offer(
                "stock", server, new OfferOptions().putMetadata("version", "2").setCheck(healthChecks::checkStatus));
    }

    private static Future<?> offerWhenLoaded(ServiceRegistry services, HttpServer server, Future<?> loading) {
        return services.offer(
                "catalog", server, new OfferOptions().setCheck(() -> Future.succeededFuture(loading.succeeded())));
    }

    private static Future<HttpResponse<Buffer>> lookUp(Vertx vertx, WebClient orders) {
        HttpRequest<Buffer> lookup = orders.get("/orders/7").timeout(5_000);
        return lookup.send().recover(failure -> {
            boolean isBroken = failure instanceof HttpClosedException
                    || (failure instanceof IOException && !(failure instanceof ConnectException));
            return isBroken ? vertx.timer(50).compose(due -> lookup.send()) : Future.failedFuture(failure);
        });
    }

    /** A server on port 8080 that callers reach only at port 30080 of another host. */
    private static final class Mapped extends VerticleBase {
        private final String publicHost;
        private @Nullable HttpServer server;

        Mapped(String publicHost) {
            this.publicHost = publicHost;
        }

        @Override
        public Future<?> start() {
            ServiceRegistry services = ServiceRegistry.create(vertx);
            server = vertx.createHttpServer()
                    .requestHandler(request -> vertx.timer(3_000)
                            .onSuccess(due -> request.response().end("stored")));
            return server.listen(8080)
                    .compose(listening -> services.offer("orders", 30080, new OfferOptions().setHost(publicHost)));
        }

        @Override
        public Future<?> stop() {
            return Objects.requireNonNull(server).shutdown();
        }
    }

    private static Future<?> mapPort(Vertx vertx, String target) {
        NetClient client = vertx.createNetClient();
        return vertx.createNetServer()
                .connectHandler(outer -> {
                    Pipe<Buffer> requests = outer.pipe();
                    client.connect(8080, target).onSuccess(inner -> {
                        requests.to(inner);
                        inner.pipeTo(outer);
                    });
                })
                .listen(30080);
    }

    private static void call(Vertx vertx) {
        ServiceRegistry services = ServiceRegistry.create(vertx);
        WebClient orders = WebClient.wrap(services.balancedClient("orders"));

        orders.post("/orders")
                .timeout(5_000)
                .sendJson(JsonObject.of("item", "tea"))
                .onComplete(response -> System.out.println(response.statusCode()), Throwable::printStackTrace);
    }

    private static Future<CompositeFuture> askAll(ServiceRegistry services, String service, WebClient client) {
        List<Future<String>> answers = services.providers(service).stream()
                .map(provider -> client.request(
                                new RequestOptions().setServer(provider).setURI("/count"))
                        .timeout(5_000)
                        .send()
                        .map(response -> response.bodyAsString())
                        .recover(failure -> failure instanceof ConnectException
                                        && !services.providers(service).contains(provider)
                                ? Future.succeededFuture("gone")
                                : Future.failedFuture(failure)))
                .toList();
        return Future.all(answers);
    }

    private static GrpcClient grpc(Vertx vertx, ServiceRegistry services) {
        HttpClientOptions http2 = new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setHttp2ClearTextUpgrade(false)
                .setDefaultHost("stock");
        GrpcClient stock =
                GrpcClient.client(vertx, services.where("version", "2").balancedClient("stock", http2));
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
