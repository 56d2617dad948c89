/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.admin;

import static io.gossip.testkit.Waiting.failure;
import static io.gossip.testkit.Waiting.result;
import static io.gossip.web.WebFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.ClusterMetrics;
import io.gossip.cluster.GossipClusterManager;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.testkit.CapturedWarnings;
import io.gossip.testkit.CredentialFiles;
import io.gossip.testkit.FreePorts;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.HostPort;
import io.gossip.web.internal.settings.TokenFiles;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.internal.VertxInternal;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the admin server as a cluster manager starts it. */
class AdminServerIT {
    private static final String READER = "reader-0123456789";
    private static final String WRITER = "writer-0123456789";

    private final Vertx outside = Vertx.vertx();
    private final WebClient client = WebClient.create(outside);
    private final List<Vertx> clustered = new ArrayList<>();

    private record Member(Vertx vertx, GossipNode node) {
        Optional<String> announced() {
            return result(node.withState(access -> access.getVersioned(access.self(), ReservedKeys.HTTP)
                    .filter(value -> !value.isDeleted())
                    .map(value -> value.value())));
        }

        int port() {
            await("the address is announced", () -> announced().isPresent());
            String address = announced().orElseThrow();
            return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        }
    }

    @AfterEach
    void close() {
        result(Future.join(clustered.stream().map(Vertx::close).toList()));
        result(outside.close());
    }

    private static GossipNodeOptions options(String nodeId) {
        return new GossipNodeOptions()
                .setNodeId(nodeId)
                .setListenAddress("127.0.0.1:0")
                .setAdminAddress("127.0.0.1:0")
                .setGossipIntervalMillis(100)
                .setPhiThreshold(1_000);
    }

    private static Future<Vertx> build(GossipClusterManager manager) {
        return Vertx.builder().withClusterManager(manager).buildClustered();
    }

    private static Throwable failureOf(GossipNodeOptions options) {
        return failure(build(new GossipClusterManager(options)));
    }

    private Member start(GossipNodeOptions options) {
        GossipClusterManager manager = new GossipClusterManager(options);
        Vertx vertx = result(build(manager));
        clustered.add(vertx);
        return new Member(vertx, Objects.requireNonNull(manager.node()));
    }

    private HttpResponse<Buffer> send(HttpMethod method, int port, String uri, String token) {
        HttpRequest<Buffer> request = client.request(method, port, "127.0.0.1", uri);
        return result((token.isEmpty() ? request : request.bearerTokenAuthentication(token)).send());
    }

    private HttpResponse<Buffer> get(int port, String uri) {
        return send(HttpMethod.GET, port, uri, "");
    }

    private int status(int port, String uri, String token) {
        return send(HttpMethod.GET, port, uri, token).statusCode();
    }

    private static void assertFree(int port) throws IOException {
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
    }

    @Test
    void namesTheRoleOfAMemberWithoutConsistentData() {
        int port = start(options("a")).port();

        await("it has a role", () -> get(port, "/api/v1/members").bodyAsString().contains("\"role\":\"data\""));
    }

    @Test
    void drainsTheOffersOfTheApplicationButNotForAWebPage() {
        Member member = start(options("a"));
        int port = member.port();
        result(member.vertx().deployVerticle(new GossipVerticle(new GossipOptions().setUseManagerNode(true))));
        ServiceRegistry services = ServiceRegistry.create(member.vertx());
        result(services.offer("orders", 8080));

        for (String uri : List.of("/api/v1/drain?node_id=a", "/api/v1/resume?node_id=a")) {
            HttpRequest<Buffer> request = client.post(port, "127.0.0.1", uri);
            assertThat(result(request.copy()
                                    .putHeader("Origin", "http://other.example")
                                    .send())
                            .statusCode())
                    .isEqualTo(403);
            assertThat(result(request.copy()
                                    .putHeader("Host", "other.example:" + port)
                                    .send())
                            .statusCode())
                    .isEqualTo(403);
        }
        assertThat(services.providers("orders")).hasSize(1);

        assertThat(send(HttpMethod.POST, port, "/api/v1/drain?node_id=a", "").statusCode())
                .isEqualTo(200);
        await("it is unlisted", () -> services.providers("orders").isEmpty());
        assertThat(send(HttpMethod.POST, port, "/api/v1/resume?node_id=a", "").statusCode())
                .isEqualTo(200);
        await("it is listed", () -> !services.providers("orders").isEmpty());
    }

    @Test
    void isOffByDefault() {
        Member member = start(options("a").setAdminAddress(null));

        assertThat(member.announced()).isEmpty();
    }

    @Test
    void servesTheDashboardTheApiHealthAndMetricsAndLeadsToTheOtherMembers() throws IOException {
        Member first = start(options("a"));
        Member second =
                start(options("b").addSeedNode(first.node().listenAddress().toString()));
        int port = first.port();
        String other = "127.0.0.1:" + second.port();

        assertThat(List.of("/dashboard", "/health/live", "/health/ready", "/health/group", "/api/v1/maps"))
                .allSatisfy(uri -> assertThat(status(port, uri, "")).isEqualTo(200));
        assertThat(get(port, "/metrics").bodyAsString())
                .contains("\ngossip_manager_up{", "\ngossip_rounds_total{", "\ngossip_http_requests_total{");
        await(
                "the other address is known",
                () -> get(port, "/api/v1/members/b").bodyAsString().contains(other));
        assertThat(status(port, "/api/v1/diff?node_id=b", "")).isEqualTo(200);
        assertThat(status(port, "/set_kv?key=a&value=b", "")).isEqualTo(405);

        result(first.vertx().close());
        assertFree(port);
    }

    @Test
    void servesReadsButIsNotReadyBeforeTheEventBusListens() {
        int port = FreePorts.next();
        Promise<Void> joined = Promise.promise();
        Promise<Void> proceed = Promise.promise();
        Future<Vertx> built = build(new GossipClusterManager(options("a").setAdminAddress("127.0.0.1:" + port)) {
            @Override
            public void join(Completable<Void> promise) {
                super.join(joined);
                proceed.future().onComplete(promise);
            }
        });
        try {
            result(joined.future());

            assertThat(status(port, "/health/live", "")).isEqualTo(200);
            await("it serves reads", () -> status(port, "/api/v1/members", "") == 200);
            assertThat(status(port, "/health/ready", "")).isEqualTo(503);
            assertThat(get(port, "/health/ready").bodyAsString()).contains("still starting");
        } finally {
            proceed.complete();
            clustered.add(result(built));
        }
        await("it is ready", () -> status(port, "/health/ready", "") == 200);
    }

    @Test
    void aHeldMemberSaysWhyAndServesTheWholeApi() throws IOException {
        int port = FreePorts.next();
        GossipClusterManager manager = new GossipClusterManager(options("a")
                .setAdminAddress("127.0.0.1:" + port)
                .setSeedSource(vertx -> Future.failedFuture("the registry is down")));
        Future<Vertx> built = build(manager);
        await("the node runs", () -> manager.node() != null);
        try {
            await(
                    "it is held",
                    () -> get(port, "/api/v1/findings").bodyAsString().contains("start_held"));

            assertThat(status(port, "/health/ready", "")).isEqualTo(503);
            assertThat(List.of("/health/ready", "/api/v1/findings"))
                    .allSatisfy(
                            uri -> assertThat(get(port, uri).bodyAsString()).contains("seed source", "start-hold=off"));
            assertThat(List.of("/health/live", "/dashboard", "/metrics", "/api/v1/members", "/api/v1/bus"))
                    .allSatisfy(uri -> assertThat(status(port, uri, "")).isEqualTo(200));
            assertThat(built.isComplete()).isFalse();
        } finally {
            result(Objects.requireNonNull(manager.node()).close());
        }
        assertThat(failure(built)).isInstanceOf(IllegalStateException.class);
        assertFree(port);
    }

    @Test
    void theFirstMemberIsReadyAlthoughNoSeedNodeResponds() {
        Member member = start(options("a").addSeedNode("127.0.0.1:" + FreePorts.next()));

        assertThat(status(member.port(), "/health/ready", "")).isEqualTo(200);
    }

    @Test
    void theApplicationCanDeployAndUndeployAGossipVerticleOfItsOwn() {
        Member member = start(options("a"));
        int port = member.port();

        String own = result(member.vertx().deployVerticle(new GossipVerticle(new GossipOptions(), member.node())));
        result(member.vertx().undeploy(own));

        assertThat(member.announced()).isPresent();
        assertThat(status(port, "/api/v1/members", "")).isEqualTo(200);
    }

    @Test
    void aTakenPortFailsTheStart() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
            String address = "127.0.0.1:" + taken.getLocalPort();

            assertThat(failureOf(options("a").setAdminAddress(address)))
                    .hasMessageContainingAll("admin-addr", address, "in use");
        }
    }

    @Test
    void aFailedJoinReleasesThePort(@TempDir Path directory) throws IOException {
        int port = FreePorts.next();
        GossipNodeOptions options = options("a")
                .setAdminAddress("127.0.0.1:" + port)
                .setSecretFile(directory.resolve("missing").toString());

        assertThat(failureOf(options)).hasMessageContaining("missing");
        assertFree(port);
    }

    @Test
    void needsATokenFileOffTheLoopback() {
        assertThat(List.of("0.0.0.0:0", "[::]:0", "192.0.2.7:7380", "app.localhost:0"))
                .allSatisfy(address -> assertThat(failureOf(options("a").setAdminAddress(address)))
                        .hasMessageContainingAll(address, "admin-read-token-file"));
    }

    @Test
    void anUnusableTokenFileFailsTheStartWithoutShowingAToken(@TempDir Path directory) throws IOException {
        Path empty = Files.writeString(directory.resolve("empty"), "\n");
        Path invalid = Files.writeString(directory.resolve("invalid"), READER + "\nsesame\n");

        assertThat(failureOf(options("a").setAdminReadTokenFile(empty.toString())))
                .hasMessageContainingAll("admin-read-token-file", "no token");
        assertThat(failureOf(options("a").setAdminWriteTokenFile(invalid.toString())))
                .hasMessageContainingAll("admin-write-token-file", "invalid:2")
                .hasMessageNotContaining("sesame");
        String token = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822c";
        assertThat(failureOf(options("a").setAdminReadTokenFile(token)))
                .hasMessageContaining("no such file")
                .hasMessageNotContaining(token)
                .hasNoCause();
    }

    @Test
    void tokensProtectEverythingButHealthAndFollowTheirFiles(@TempDir Path directory) throws IOException {
        Path readers = CredentialFiles.write(directory.resolve("readers"), READER + "\n");
        Path writers = CredentialFiles.write(directory.resolve("writers"), WRITER + "\n");
        int port = start(options("a").setAdminReadTokenFile(readers.toString()).setAdminWriteTokenFile("" + writers))
                .port();

        assertThat(List.of("/health/live", "/health/ready", "/health/group"))
                .allSatisfy(uri -> assertThat(status(port, uri, "")).isEqualTo(200));
        assertThat(List.of(
                        "/",
                        "/members",
                        "/metrics",
                        "/api/v1/members",
                        "/api/v1/problems",
                        "/api/v1/findings",
                        "/api/v1/consistent",
                        "/api/v1/consistent/locks",
                        "/api/v1/consistent/maps",
                        "/api/v1/consistent/counters"))
                .allSatisfy(uri -> {
                    assertThat(status(port, uri, "")).isEqualTo(401);
                    assertThat(status(port, uri, READER)).isEqualTo(200);
                });
        assertThat(send(HttpMethod.DELETE, port, "/api/v1/keys/absent", READER).statusCode())
                .isEqualTo(403);
        assertThat(send(HttpMethod.DELETE, port, "/api/v1/keys/absent", WRITER).statusCode())
                .isEqualTo(404);

        try (CapturedWarnings warnings = new CapturedWarnings(TokenFiles.class.getName())) {
            CredentialFiles.write(readers, "");
            warnings.await("Cannot reload admin-read-token-file");
        }
        assertThat(status(port, "/metrics", "")).isEqualTo(401);
        assertThat(status(port, "/metrics", READER)).isEqualTo(200);

        CredentialFiles.write(readers, "another-0123456789\n");
        await("the old token is revoked", () -> status(port, "/metrics", READER) == 401);
        assertThat(status(port, "/metrics", "another-0123456789")).isEqualTo(200);
    }

    @Test
    void aFileWithOnlyCommentsRevokesItsTokensAndStopsAStart(@TempDir Path directory) throws IOException {
        Path readers = CredentialFiles.write(directory.resolve("readers"), "\uFEFF# Prometheus\r\n" + READER + "\r\n");
        Path writers = CredentialFiles.write(directory.resolve("writers"), WRITER + "\n");
        int port = start(options("a").setAdminReadTokenFile("" + readers).setAdminWriteTokenFile("" + writers))
                .port();
        BooleanSupplier isReported = () ->
                send(HttpMethod.GET, port, "/health/ready", "").bodyAsString().contains("reload_rejected");

        CredentialFiles.write(readers, "short\n");
        CredentialFiles.write(writers, " # " + WRITER + "\n");
        await("the unusable file does not hold up the other", () -> status(port, "/metrics", WRITER) == 401);
        await("it is reported", isReported);
        assertThat(status(port, "/metrics", READER)).isEqualTo(200);

        CredentialFiles.write(readers, "#" + READER + "\n");
        await("the last token is revoked", () -> status(port, "/metrics", READER) == 401);
        await("the problem ends", () -> !isReported.getAsBoolean());
        assertThat(status(port, "/metrics", "")).isEqualTo(401);
        assertThat(failureOf(options("b").setAdminReadTokenFile("" + readers))).hasMessageContaining("no token");

        CredentialFiles.write(readers, READER + "\n");
        await("it is valid again", () -> status(port, "/metrics", READER) == 200);
    }

    @Test
    void worksWhileEveryThreadOfTheApplicationIsBlocked(@TempDir Path directory) throws IOException {
        Path readers = CredentialFiles.write(directory.resolve("readers"), READER + "\n");
        Member member = start(options("a").setAdminReadTokenFile(readers.toString()));
        Member other = start(options("b"));
        int port = member.port();
        MeterRegistry registry = new SimpleMeterRegistry();
        ClusterMetrics.register(member.vertx(), registry);
        CompletableFuture<Void> released = new CompletableFuture<>();
        try {
            blockAllThreads(member.vertx(), released);

            for (String uri : List.of("/health/live", "/health/ready", "/metrics", "/api/v1/members", "/api/v1/bus")) {
                assertThat(status(port, uri, READER)).as(uri).isEqualTo(200);
            }

            String seed = "localhost:" + other.node().listenAddress().port();
            member.node().reconfigure(member.node().options().addSeedNode(seed));
            await("the seed name is looked up", () -> status(port, "/api/v1/diff?node_id=b", READER) == 200);

            result(other.vertx().sharedData().getAsyncMap("carts").compose(map -> map.put("key", "value")));
            await(
                    "the meters are sampled",
                    () -> registry.getMeters().stream()
                            .anyMatch(meter -> "carts".equals(meter.getId().getTag("map"))));

            CredentialFiles.write(readers, "another-0123456789\n");
            await("the old token is revoked", () -> status(port, "/metrics", READER) == 401);
        } finally {
            released.complete(null);
        }
    }

    private static void blockAllThreads(Vertx vertx, CompletableFuture<Void> released) {
        VertxInternal internal = (VertxInternal) vertx;
        List<Executor> threads = new ArrayList<>();
        internal.nettyEventLoopGroup().forEach(threads::add);
        threads.addAll(Collections.nCopies(
                VertxOptions.DEFAULT_WORKER_POOL_SIZE, internal.workerPool().executor()));
        threads.addAll(Collections.nCopies(
                VertxOptions.DEFAULT_INTERNAL_BLOCKING_POOL_SIZE,
                internal.internalWorkerPool().executor()));
        AtomicInteger blocked = new AtomicInteger();
        threads.forEach(thread -> thread.execute(() -> {
            blocked.incrementAndGet();
            released.join();
        }));
        await("all threads are blocked", () -> blocked.get() == threads.size());
    }

    @Test
    void closingVertxAtOnceEndsTheServerAndItsThreads() throws IOException {
        int port = FreePorts.next();
        Set<Thread> before = Thread.getAllStackTraces().keySet();

        result(start(options("a").setAdminAddress("127.0.0.1:" + port)).vertx().close());

        assertFree(port);
        await(
                "the threads have ended",
                () -> Thread.getAllStackTraces().keySet().stream()
                        .allMatch(thread ->
                                before.contains(thread) || !thread.getName().startsWith("gossip-")));
    }

    @Test
    void announcesAnAddressOnAnotherInterfaceAsItIsUnlessBehindNat() {
        GossipNodeOptions node = new GossipNodeOptions().setListenAddress("192.0.2.1:7280");

        assertThat(announced("198.51.100.1:7380", node)).contains("198.51.100.1:7380");
        assertThat(announced("0.0.0.0:7380", node)).isEmpty();
        assertThat(announced("127.0.0.1:7380", node)).isEmpty();
        assertThat(announced("192.0.2.1:7380", node.setAdvertiseAddress("203.0.113.1:7280")))
                .isEmpty();
        assertThat(announced("198.51.100.1:7380", node.setListenAddress("0.0.0.0:7280")))
                .contains("198.51.100.1:7380");
        assertThat(announced("admin.test:7380", node)).contains("admin.test:7380");
    }

    /** Returns the address that overrides the choice of the web verticle. */
    private static Optional<String> announced(String address, GossipNodeOptions node) {
        return Optional.ofNullable(AdminVerticle.webOptions(HostPort.parse("address", address), node)
                .getAdvertiseAddress());
    }
}
