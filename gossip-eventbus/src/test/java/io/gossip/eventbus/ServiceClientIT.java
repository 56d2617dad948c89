/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.eventbus.resolver.ServiceAddress;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Programs;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNodeOptions;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PfxOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.CachingWebClient;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientSession;
import io.vertx.ext.web.client.spi.CacheStore;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.httpproxy.HttpProxy;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls a real {@code Router} through each library that takes an {@code HttpClient}. It also runs on the oldest supported Vert.x. */
class ServiceClientIT {
    private static final String LOOPBACK = "127.0.0.1";
    private static final String NAME = "orders.test";
    private static final String PASSWORD = "password";
    private static final long TIMEOUT = 60_000;

    private static PfxOptions certificate;

    private final InMemoryCluster cluster = new InMemoryCluster();
    private final Vertx vertx = cluster.vertx;
    private final ServiceRegistry services = ServiceRegistry.create(vertx, "a");
    private final List<HttpClient> clients = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void createCertificate(@TempDir Path directory) throws IOException {
        Path store = directory.resolve("store.p12");
        List<String> command = new ArrayList<>();
        Collections.addAll(
                command,
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        Collections.addAll(command, "-J-XX:TieredStopAtLevel=1", "-genkeypair", "-keyalg", "EC", "-dname", "CN=test");
        Collections.addAll(command, "-ext", "san=ip:" + LOOPBACK + ",ip:::1,dns:" + NAME);
        Collections.addAll(command, "-keystore", store.toString(), "-storepass", PASSWORD);
        Programs.run(command);
        certificate = new PfxOptions()
                .setValue(Buffer.buffer(Files.readAllBytes(store)))
                .setPassword(PASSWORD);
    }

    @BeforeEach
    void startMember() {
        cluster.deploy(InMemoryCluster.options("a", InMemoryCluster.SEED_PORT));
    }

    @AfterEach
    void close() {
        clients.forEach(HttpClient::close);
        cluster.close();
    }

    static Stream<Arguments> combinations() {
        return Stream.of(HttpVersion.HTTP_1_1, HttpVersion.HTTP_2)
                .flatMap(version -> IntStream.range(0, 4)
                        .mapToObj(bits -> Arguments.of(version, (bits & 1) != 0, (bits & 2) != 0)));
    }

    @ParameterizedTest
    @MethodSource("combinations")
    void everyLibraryReachesARouterBesideAProviderThatRefuses(HttpVersion version, boolean tls, boolean named) {
        int port = serve(tls);
        offer(port, new OfferOptions());
        offer(FreePorts.next(), new OfferOptions());
        HttpClientOptions options = trusting().setProtocolVersion(version).setSsl(tls);
        HttpClient client = client("orders", named ? options.setDefaultHost(NAME) : options);
        WebClient web = WebClient.wrap(client);
        String expected = version + " " + (!named && !tls ? "orders" : (named ? NAME : LOOPBACK) + ":" + port);

        assertThat(get(client, request("/"))).isEqualTo(expected);
        assertThat(get(client, request("/moved").setFollowRedirects(true))).isEqualTo(expected);
        assertThat(body(() -> web.post("/").timeout(TIMEOUT).sendJson(JsonObject.of("id", 1))))
                .isEqualTo(expected);
        assertThat(body(() -> web.get("/moved").timeout(TIMEOUT).send())).isEqualTo(expected);

        HttpServer gateway = Waiting.result(vertx.createHttpServer()
                .requestHandler(HttpProxy.reverseProxy(client)
                        .origin(call -> call.client().request(request("/"))))
                .listen(0, LOOPBACK));
        assertThat(get(
                        keep(vertx.createHttpClient()),
                        request("/").setHost(LOOPBACK).setPort(gateway.actualPort())))
                .startsWith(version + " ");

        if (version == HttpVersion.HTTP_2) {
            GrpcClient grpc = GrpcClient.client(vertx, client);
            // A generated stub always passes an address.
            SocketAddress stubAddress = SocketAddress.inetSocketAddress(80, NAME);
            String reply = onContext(() -> (named ? grpc.request(stubAddress, Echo.say()) : grpc.request(Echo.say()))
                    .compose(call -> Echo.send(call, "hello")));
            assertThat(reply).isEqualTo("hello");
        }
    }

    @ParameterizedTest
    @CsvSource({"HTTP_1_1, false", "HTTP_1_1, true", "HTTP_2, false", "HTTP_2, true"})
    void reachesARouterAtAnIpv6Address(HttpVersion version, boolean tls) throws IOException {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getAllByName("::1")[0]) != null, "no IPv6 loopback");
        int port = serve(tls, "::1");
        offer(port, new OfferOptions().setHost("::1").setTls(tls));
        HttpClient client = client("orders", trusting().setProtocolVersion(version));
        String expected = version + (tls ? " [::1]:" + port : " orders");

        assertThat(get(client, request("/"))).isEqualTo(expected);
        assertThat(body(() ->
                        WebClient.wrap(client).get("/moved").timeout(TIMEOUT).send()))
                .isEqualTo(expected);
    }

    @Test
    void anOfferThatIsMarkedAsTlsIsNeverCalledInPlaintext() {
        int port = serve(true);
        offer(port, new OfferOptions().setTls(true));
        WebClient web = WebClient.wrap(client("orders", trusting()));

        assertThat(body(() -> web.get("/").timeout(TIMEOUT).send())).endsWith(":" + port);
    }

    @Test
    void rejectsACertificateForAnotherName() {
        offer(serve(true), new OfferOptions());
        HttpClient client =
                keep(services.balancedClient("orders", trusting().setSsl(true).setDefaultHost("other.test")));

        // On a slow machine, a request can time out before the first handshake has ended.
        Waiting.until(
                () -> Waiting.failure(client.request(request("/").setTimeout(500)))
                                .getCause()
                        instanceof SSLHandshakeException,
                () -> "no handshake has failed");
        Waiting.until(
                () -> String.valueOf(Waiting.failure(client.request(request("/").setTimeout(500))))
                        .contains("matching other.test"),
                () -> "no failure says what is wrong with the certificate");
    }

    @Test
    void selectsByMetadataAndShard() {
        int old = serve(false);
        int current = serve(false);
        offer(old, new OfferOptions().putMetadata("version", "1").setShard(7));
        offer(current, new OfferOptions().putMetadata("version", "2"));
        HttpClient byVersion = keep(services.where("version", "2").balancedClient("orders"));
        HttpClient byShard = keep(services.shard(7).balancedClient("orders"));

        for (int i = 0; i < 2; i++) {
            assertThat(get(byVersion, request("/port"))).isEqualTo("" + current);
            assertThat(get(byShard, request("/port"))).isEqualTo("" + old);
        }
    }

    @Test
    void callsARegisteredServiceThroughTheRegistryOfAView() {
        int port = serve(false);
        ServiceRegistry registry = ServiceRegistry.create(cluster.view("a"), cluster.service("a"));
        Waiting.result(registry.register("storage", 0, LOOPBACK + ":" + port));

        assertThat(get(keep(registry.balancedClient("storage")), request("/port")))
                .isEqualTo("" + port);
    }

    @Test
    void keepsTheHostThatARequestNames() {
        int provider = serve(false);
        int other = serve(false);
        offer(provider, new OfferOptions());
        HttpClient client = client("orders", new HttpClientOptions());
        WebClient web = WebClient.wrap(client);

        assertThat(body(() -> web.get(other, "localhost", "/").send())).endsWith("localhost:" + other);
        assertThat(body(() -> web.get("/").virtualHost(NAME).timeout(TIMEOUT).send()))
                .endsWith(NAME + ":" + provider);
        assertThat(Waiting.failure(client.request(request("/").setServer(new ServiceAddress("stock")))))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aSharedClientIsNotMistakenForAPlainOne() {
        int port = serve(false);
        offer(port, new OfferOptions());
        HttpClientOptions shared = new HttpClientOptions().setShared(true).setDefaultPort(serve(false));
        keep(vertx.createHttpClient(shared));
        WebClient web = WebClient.wrap(client("orders", shared));

        assertThat(body(() -> web.get("/port").timeout(TIMEOUT).send())).isEqualTo("" + port);
    }

    @Test
    void aBadRequestFailsAloneAndAtOnce() {
        int port = serve(false);
        offer(port, new OfferOptions());
        HttpClient client = client("orders", new HttpClientOptions());

        for (int i = 0; i < 6; i++) {
            assertThat(Waiting.failure(client.request(request("/").setURI(null))))
                    .isInstanceOf(NullPointerException.class);
        }
        assertThat(get(client, request("/port"))).isEqualTo("" + port);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "http://orders"})
    void rejectsWhatCannotBeTheNameOfAService(String name) {
        assertThatIllegalArgumentException().isThrownBy(() -> services.balancedClient(name));
    }

    @Test
    void aSharedCacheKeepsServicesApart() {
        int orders = serve(false);
        int stock = serve(false);
        offer(orders, new OfferOptions());
        Waiting.result(services.offer("stock", stock));
        CacheStore store = CacheStore.localStore();
        WebClient first = CachingWebClient.create(WebClient.wrap(client("orders", trusting())), store);
        WebClient second = CachingWebClient.create(WebClient.wrap(client("stock", trusting())), store);

        for (int i = 0; i < 2; i++) {
            assertThat(body(() -> first.get("/port").timeout(TIMEOUT).send())).isEqualTo("" + orders);
            assertThat(body(() -> second.get("/port").timeout(TIMEOUT).send())).isEqualTo("" + stock);
        }
    }

    @Test
    void aSessionKeepsItsCookiesAcrossProviders() {
        offer(serve(false), new OfferOptions());
        offer(serve(false), new OfferOptions());
        WebClient session = WebClientSession.create(WebClient.wrap(keep(services.balancedClient("orders"))));
        body(() -> session.post("/login").timeout(TIMEOUT).send());

        assertThat(body(() -> session.get("/cookie").timeout(TIMEOUT).send())).isEqualTo("session=1");
    }

    @Test
    void aForwardProxyGetsTheAddressOfTheProvider() {
        int provider = FreePorts.next();
        offer(provider, new OfferOptions());
        ProxyOptions proxy = new ProxyOptions().setHost(LOOPBACK).setPort(serve(false));
        HttpClient client = client("orders", new HttpClientOptions().setProxyOptions(proxy));

        assertThat(get(client, request("/"))).endsWith(LOOPBACK + ":" + provider);
    }

    @Test
    void aRequestOfAStalledCallerLeavesAProviderThatDoesNotConnect() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            int healthy = serve(false);
            offer(healthy, new OfferOptions());
            offer(silent.getLocalPort(), new OfferOptions());
            HttpClient client = client(
                    "orders",
                    new HttpClientOptions()
                            .setProtocolVersion(HttpVersion.HTTP_2)
                            .setHttp2ClearTextUpgrade(false));
            RequestOptions patient = request("/port").setTimeout(TimeUnit.DAYS.toMillis(1));

            List<Buffer> bodies = onContext(() -> Future.all(Stream.generate(() -> {
                                Future<HttpClientRequest> request = client.request(patient);
                                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
                                return request.compose(each -> each.send().compose(HttpClientResponse::body));
                            })
                            .limit(4)
                            .toList())
                    .map(all -> all.<Buffer>list()));

            assertThat(bodies).containsOnly(Buffer.buffer("" + healthy));
        }
    }

    @Test
    void closesAnIdleConnectionBeforeVertxWould() {
        offer(serve(false), new OfferOptions());
        HttpClient client = keep(services.balancedClient("orders"));
        Promise<Void> closed = Promise.promise();
        onContext(() -> client.request(request("/")).compose(request -> {
            request.connection().closeHandler(closed::complete);
            return request.send();
        }));

        Waiting.result(closed.future().timeout(HttpClientOptions.DEFAULT_KEEP_ALIVE_TIMEOUT - 1, TimeUnit.SECONDS));
    }

    @Test
    void brokenConnectionsDoNotStayInTheHeap() {
        HttpServer hung = Waiting.result(
                vertx.createHttpServer().requestHandler(request -> {}).listen(0, LOOPBACK));
        offer(hung.actualPort(), new OfferOptions());
        HttpClient client = client("orders", new HttpClientOptions());
        List<WeakReference<HttpConnection>> connections = new CopyOnWriteArrayList<>();

        // A wait of this length counts against the provider.
        Waiting.until(
                () -> {
                    Waiting.failure(Waiting.onContext(
                            vertx,
                            () -> client.request(request("/").setIdleTimeout(1_500))
                                    .compose(request -> sendAndRemember(request, connections))));
                    return connections.size() == 2;
                },
                () -> "no request was sent");

        awaitCollected(connections);
    }

    @Test
    void aThousandReplacedProvidersLeaveNoConnectionAndNoMeter() {
        MeterRegistry meters = new SimpleMeterRegistry();
        Waiting.result(vertx.deployVerticle(new GossipVerticle(new GossipOptions()
                        .setAddressPrefix("metered")
                        .setNode(new GossipNodeOptions().setListenAddress(LOOPBACK + ":0")))
                .meterRegistry(meters)));
        ServiceRegistry metered = ServiceRegistry.create(vertx, "metered");
        HttpClient client = keep(metered.balancedClient("orders"));
        int before = meters.getMeters().size();
        List<WeakReference<HttpConnection>> connections = new CopyOnWriteArrayList<>();

        for (int round = 0; round < 20; round++) {
            String deployment = Waiting.result(vertx.deployVerticle(context ->
                    Future.all(Stream.generate(() -> vertx.createHttpServer()
                                    .requestHandler(
                                            request -> request.response().end())
                                    .listen(0, LOOPBACK)
                                    .compose(server -> metered.offer("orders", server)))
                            .limit(50)
                            .toList())));
            onContext(() -> Future.all(Stream.generate(() ->
                            client.request(request("/")).compose(request -> sendAndRemember(request, connections)))
                    .limit(50)
                    .toList()));
            Waiting.result(vertx.undeploy(deployment));
        }

        assertThat(meters.get("gossip.client.calls")
                        .tag("outcome", "success")
                        .functionCounter()
                        .count())
                .isEqualTo(1_000);
        // The meters of the offers end with the next sample.
        Waiting.until(() -> meters.getMeters().size() == before, meters.getMeters()::toString);
        awaitCollected(connections);
    }

    private static Future<Void> sendAndRemember(
            HttpClientRequest request, List<WeakReference<HttpConnection>> connections) {
        connections.add(new WeakReference<>(request.connection()));
        return request.send().compose(HttpClientResponse::end);
    }

    private static void awaitCollected(List<WeakReference<HttpConnection>> connections) {
        Waiting.until(
                () -> {
                    System.gc();
                    return connections.stream().allMatch(connection -> connection.refersTo(null));
                },
                () -> connections.stream()
                                .filter(connection -> !connection.refersTo(null))
                                .count() + " connections stay");
    }

    @ParameterizedTest
    @CsvSource({"EVENT_LOOP", "WORKER"})
    void verticlesShareAClientAndStayOnTheirContexts(ThreadingModel model) {
        offer(serve(false), new OfferOptions());
        HttpClient client = client("orders", new HttpClientOptions());
        AtomicInteger onOwnContext = new AtomicInteger();

        Waiting.result(vertx.deployVerticle(
                () -> context -> Future.all(Stream.generate(() -> client.request(request("/"))
                                .compose(request -> {
                                    onOwnContext.addAndGet(context.equals(Vertx.currentContext()) ? 1 : 0);
                                    return request.send();
                                }))
                        .limit(100)
                        .toList()),
                new DeploymentOptions().setInstances(4).setThreadingModel(model)));

        assertThat(onOwnContext).hasValue(400);
    }

    @Test
    void isClosedWithItsVerticle() {
        String deployment = Waiting.result(
                vertx.deployVerticle(context -> Future.succeededFuture(client("orders", new HttpClientOptions()))));
        Future<HttpClientRequest> waiting = clients.get(0).request(request("/").setTimeout(Long.MAX_VALUE));

        Waiting.result(vertx.undeploy(deployment));

        assertThat(Waiting.failure(waiting))
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining("closed");
    }

    @Test
    void aShutdownLetsTheCallOfAWebClientFinish() {
        HttpClient client = client("orders", new HttpClientOptions());
        HttpServer server = Waiting.result(vertx.createHttpServer()
                .requestHandler(request -> {
                    client.shutdown(1, TimeUnit.HOURS);
                    request.response().end("done");
                })
                .listen(0, LOOPBACK));
        offer(server.actualPort(), new OfferOptions());
        WebClient web = WebClient.wrap(client);

        assertThat(body(() -> web.get("/").send())).isEqualTo("done");
        assertThat(Waiting.failure(web.get("/").send()))
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining("closed");
    }

    /** Starts a server that responds with the protocol and the authority of the request, and returns its port. */
    private int serve(boolean tls) {
        return serve(tls, LOOPBACK);
    }

    private int serve(boolean tls, String host) {
        Router router = Router.router(vertx);
        Echo.mount(vertx, router, Future::succeededFuture);
        router.route("/moved").handler(call -> call.redirect("/"));
        router.route("/")
                .handler(call ->
                        call.end(call.request().version() + " " + call.request().authority()));
        router.route("/login")
                .handler(call -> call.response()
                        .putHeader("Set-Cookie", "session=1; Path=/")
                        .end());
        router.route("/cookie").handler(call -> call.end("" + call.request().getHeader("Cookie")));
        router.route("/port")
                .handler(call -> call.response()
                        .putHeader("Cache-Control", "public, max-age=600")
                        .end("" + call.request().localAddress().port()));
        HttpServerOptions options = new HttpServerOptions();
        if (tls) {
            options.setSsl(true).setUseAlpn(true).setKeyCertOptions(certificate);
        }
        return Waiting.result(
                        vertx.createHttpServer(options).requestHandler(router).listen(0, host))
                .actualPort();
    }

    private void offer(int port, OfferOptions options) {
        Waiting.result(services.offer("orders", port, options));
    }

    private static HttpClientOptions trusting() {
        return new HttpClientOptions().setUseAlpn(true).setTrustOptions(certificate);
    }

    private HttpClient client(String name, HttpClientOptions options) {
        return keep(services.balancedClient(name, options));
    }

    private HttpClient keep(HttpClient client) {
        clients.add(client);
        return client;
    }

    private static RequestOptions request(String path) {
        return new RequestOptions().setURI(path).setTimeout(TIMEOUT);
    }

    private String get(HttpClient client, RequestOptions options) {
        return onContext(() -> client.request(options)
                        .compose(request -> request.send().compose(HttpClientResponse::body)))
                .toString();
    }

    private String body(Supplier<Future<HttpResponse<Buffer>>> request) {
        return onContext(request).bodyAsString();
    }

    private <T> T onContext(Supplier<Future<T>> task) {
        return Waiting.result(Waiting.onContext(vertx, task));
    }
}
