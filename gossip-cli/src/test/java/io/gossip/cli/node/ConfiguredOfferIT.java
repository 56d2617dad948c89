/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import static io.gossip.testkit.Waiting.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cli.config.ConfigSources;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.gossip.web.GossipServer;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the program's member with the setting {@code offer} beside real servers. */
@Timeout(600)
final class ConfiguredOfferIT {
    private static final String BASE = "node-id: side\nlisten-addr: 127.0.0.1:0\nservice: none\n";

    @TempDir
    Path directory = Path.of("unset");

    private final Vertx vertx = Vertx.vertx();
    private final WebClient client = WebClient.create(vertx);
    private final InProcessMemberRunner process = new InProcessMemberRunner();
    private int httpPort;

    @AfterEach
    void stop() {
        result(process.stop());
        result(vertx.close());
    }

    @Test
    @Tag("smoke")
    void aReadyMemberHasCheckedItsOffersOnce() throws IOException {
        int silent = serve(request -> {});
        int absent = FreePorts.next();

        start("offer: {hung: http://:%d/, late: tcp://:%d}".formatted(silent, absent));

        assertThat(send(HttpMethod.GET, "/health/ready").statusCode()).isEqualTo(200);
        assertThat(offers())
                .satisfiesExactly(
                        hung -> assertThat(hung).startsWith("hung starting ").endsWith("timed out"),
                        late -> assertThat(late).startsWith("late starting "));

        result(vertx.createNetServer().connectHandler(socket -> {}).listen(absent, "127.0.0.1"));
        awaitOffer("late ready", "");
    }

    @Test
    void theReasonSaysHowTheCheckFails() throws IOException {
        AtomicInteger status = new AtomicInteger(204);
        int port = serve(request -> {
            switch (request.uri()) {
                case "/sick?full=1" ->
                    request.response().setStatusCode(status.get()).end();
                case "/moved" ->
                    request.response()
                            .setStatusCode(302)
                            .putHeader("Location", "/")
                            .end();
                case "/close" -> request.connection().close();
                case "/endless" -> request.response().setChunked(true).write("well");
                default -> request.response().end();
            }
        });
        start("""
                offer:
                  sick: http://:%1$d/sick?full=1
                  moved: http://:%1$d/moved
                  close: http://:%1$d/close
                  endless: http://:%1$d/endless
                  absent: http://:%2$d/
                """.formatted(port, FreePorts.next()));

        awaitOffer("moved starting", "status 302");
        awaitOffer("close starting", "closed");
        awaitOffer("absent starting", "refused");
        awaitOffer("endless ready", "");
        awaitOffer("sick ready", "");
        status.set(503);
        awaitOffer("sick failing", "status 503");
    }

    @Test
    void everyCheckHasItsOwnConnectionWhichEnds() throws IOException {
        Set<HttpConnection> connections = ConcurrentHashMap.newKeySet();
        List<String> hosts = new CopyOnWriteArrayList<>();
        AtomicInteger closed = new AtomicInteger();
        int port = serve(request -> {
            request.connection().closeHandler(ended -> closed.incrementAndGet());
            connections.add(request.connection());
            hosts.add(request.getHeader("Host") + " " + request.getHeader("User-Agent"));
            request.response().setChunked(true).write("well");
        });

        start("offer: {reports: http://:%d/}".formatted(port));

        Waiting.until(() -> closed.get() >= 2, () -> hosts);
        assertThat(connections).hasSizeGreaterThan(1);
        assertThat(hosts).containsOnly("reports gossip-check");
    }

    @Test
    void aServerMayAllowOnlyTheNameOrOnlyTheAddressAsItsHost() throws IOException {
        List<String> hosts = new CopyOnWriteArrayList<>();
        int port = serve(request -> {
            String host = request.authority().host();
            hosts.add(request.path() + " " + host);
            boolean isAllowed = host.equals(request.path().equals("/address") ? "127.0.0.1" : "name");
            request.response().setStatusCode(isAllowed ? 200 : 503).end();
        });

        start("offer: {name: http://:%1$d/name, address: http://:%1$d/address}".formatted(port));

        awaitOffer("name ready", "");
        awaitOffer("address ready", "");
        assertThat(hosts).doesNotContain("/name 127.0.0.1");
        hosts.clear();
        Waiting.until(() -> Collections.frequency(hosts, "/address 127.0.0.1") >= 2, () -> hosts);
        assertThat(hosts).doesNotContain("/address address");
    }

    @Test
    void aServerThatConnectsButIsSlowIsListedAsPaused() throws IOException {
        AtomicBoolean isSlow = new AtomicBoolean();
        int port = serve(request -> vertx.setTimer(
                isSlow.get() ? 5_000 : 1, due -> request.response().end()));
        start("offer: {reports: http://:%d/}".formatted(port));
        awaitOffer("reports ready", "");

        isSlow.set(true);

        awaitOffer("reports paused", "its server is busy");
        assertThat(providers()).contains(":" + port, "\"paused\":true");
        isSlow.set(false);
        awaitOffer("reports ready", "");
    }

    @Test
    void aCheckStopsReadingAnEndlessBody() throws IOException {
        List<Long> sent = new CopyOnWriteArrayList<>();
        int port = serve(request -> {
            HttpServerResponse response = request.response().setChunked(true);
            request.connection().closeHandler(ended -> sent.add(response.bytesWritten()));
            writeForever(response, Buffer.buffer(new byte[256 * 1024]));
        });

        start("offer: {reports: http://:%d/}".formatted(port));

        awaitOffer("reports ready", "");
        Waiting.until(() -> sent.size() >= 3, () -> sent);
        assertThat(sent).as("1 MiB and the buffers of two sockets").allMatch(bytes -> bytes < 16 * 1024 * 1024);
    }

    private void writeForever(HttpServerResponse response, Buffer part) {
        response.write(part).onSuccess(written -> vertx.runOnContext(next -> writeForever(response, part)));
    }

    /** Other systems have only one loopback address. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aServerOnAnotherInterfaceIsNotListed() throws IOException {
        start("gossip-addr: 127.0.0.2:0\noffer: {reports: http://:%d/}".formatted(serve()));

        awaitOffer("reports starting", "refused");
    }

    @Test
    void theHttpApiCannotChangeOrDeleteTheOffer() throws IOException {
        int port = serve();
        start("offer: {reports: http://:%d/+version=2}".formatted(port));
        awaitOffer("reports ready", "");
        String path = "/api/v1/services/reports/" + port;

        assertThat(send(HttpMethod.PUT, path + "?expires=1s").statusCode()).isEqualTo(409);
        assertThat(send(HttpMethod.DELETE, path).statusCode()).isEqualTo(409);
        assertThat(providers()).contains(":" + port, "\"version\":\"2\"");
    }

    @Test
    void aReloadStartsTheNewOfferBeforeItEndsTheOldOne() throws IOException {
        int first = serve();
        int second = serve();
        start("offer: {reports: tcp://:%d+version=1}".formatted(first));
        awaitOffer("reports ready", "");
        List<Integer> counts = new CopyOnWriteArrayList<>();
        ServiceRegistry.create(process.vertx()).onProviders("reports", providers -> counts.add(providers.size()));
        Waiting.until(() -> !counts.isEmpty(), () -> counts);

        assertThat(reload("offer: {reports: tcp://:%d+version=2}".formatted(first))
                        .bodyAsString())
                .contains("\"applied\":[\"offer\"]");
        assertThat(providers()).contains("\"version\":\"2\"");
        reload("offer: {reports: tcp://:%d}".formatted(second));

        assertThat(providers()).contains(":" + second).doesNotContain(":" + first);
        assertThat(counts).contains(2).doesNotContain(0);

        reload("# end");
        assertThat(offers()).isEmpty();
    }

    @Test
    void aReloadPreservesADrain() throws IOException {
        int second = serve();
        start("offer: {reports: http://:%d/}".formatted(serve()));
        assertThat(send(HttpMethod.POST, "/api/v1/drain?node_id=side&service=reports")
                        .statusCode())
                .isEqualTo(200);

        reload("offer: {reports: http://:%d/}".formatted(second));

        assertThat(offers()).singleElement().asString().startsWith("reports drained");
        send(HttpMethod.POST, "/api/v1/resume?node_id=side&service=reports");
        assertThat(providers()).contains(":" + second);
    }

    @Test
    void aBadReloadChangesNothing() throws IOException {
        GossipServer member = start("offer: {reports: tcp://:%d}".formatted(serve()));
        awaitOffer("reports ready", "");
        JsonObject large = JsonObject.of("metadata", JsonObject.of("note", "x".repeat(12_000)));
        result(request(HttpMethod.PUT, "/api/v1/services/job/1?expires=10m").sendJsonObject(large));
        List<String> offers = offers();
        String providers = providers();
        JsonObject options = member.options().toJson();
        String change = "fanout: 5\noffer:\n  reports: tcp://:%d\n".formatted(serve());

        for (List<String> bad : List.of(
                List.of("  other: tcp://db:1", "remove 'db'"),
                List.of("read-token-file: none", "no such file"),
                List.of("  other: tcp://:1+note=" + "x".repeat(5_000), "the limit is 16384"))) {
            HttpResponse<Buffer> rejected = reload(change + bad.get(0));

            assertThat(rejected.statusCode()).as(rejected.bodyAsString()).isEqualTo(422);
            assertThat(rejected.bodyAsString()).contains(bad.get(1));
            assertThat(offers()).isEqualTo(offers);
            assertThat(providers()).isEqualTo(providers);
            assertThat(member.options().toJson()).isEqualTo(options);
        }
    }

    @ParameterizedTest
    @CsvSource({"65507, 12000, the limit is 16384", "1400, 0, max-datagram"})
    void aReloadWithoutRoomForOneOfferNeverListsTheOthers(int datagramBytes, int leasedBytes, String cause)
            throws IOException {
        String kept = "max-datagram: %d\noffer:\n  reports: tcp://:%d\n".formatted(datagramBytes, serve());
        GossipServer member = start(kept);
        awaitOffer("reports ready", "");
        JsonObject lease = JsonObject.of("metadata", JsonObject.of("note", "x".repeat(leasedBytes)));
        result(request(HttpMethod.PUT, "/api/v1/services/job/1?expires=10m").sendJsonObject(lease));

        HttpResponse<Buffer> rejected = reload(
                kept + "  fits: tcp://:%1$d\n  large: tcp://:%1$d+note=%2$s".formatted(serve(), "x".repeat(5_000)));

        assertThat(rejected.statusCode()).as(rejected.bodyAsString()).isEqualTo(422);
        assertThat(rejected.bodyAsString()).contains(cause);
        // An offer that was listed for a moment would have left a tombstone.
        assertThat(result(member.node().withState(access -> access.node(access.self())))
                        .orElseThrow()
                        .entries())
                .extracting(KeyMutation::key)
                .anyMatch(key -> key.startsWith(OfferKey.PREFIX + "reports/"))
                .noneMatch(key -> key.startsWith(OfferKey.PREFIX + "fits/"));
    }

    private int serve() {
        return serve(request -> request.response().end());
    }

    private int serve(Handler<HttpServerRequest> handler) {
        return result(vertx.createHttpServer().requestHandler(handler).listen(0, "127.0.0.1"))
                .actualPort();
    }

    private GossipServer start(String settings) throws IOException {
        Future<GossipServer> started = ConfigReloadingMember.of(
                        ConfigSources.ofFile(write(settings)), TimeUnit.HOURS.toMillis(1)) // reload only on request
                .start(process);
        httpPort = result(started).httpPort();
        return started.result();
    }

    private HttpResponse<Buffer> reload(String settings) throws IOException {
        write(settings);
        return send(HttpMethod.POST, "/api/v1/reload");
    }

    private Path write(String settings) throws IOException {
        return Files.writeString(directory.resolve("gossip.yaml"), BASE + settings + "\n");
    }

    private void awaitOffer(String nameAndState, String endOfReason) {
        Waiting.until(
                () -> offers().stream()
                        .anyMatch(offer -> offer.startsWith(nameAndState) && offer.endsWith(endOfReason)),
                this::offers);
    }

    /** {@return the name, state and reason of each offer} */
    private List<String> offers() {
        return send(HttpMethod.GET, "/api/v1/offers").bodyAsJsonObject().getJsonArray("offers").stream()
                .map(JsonObject.class::cast)
                .map(offer -> String.join(
                        " ", offer.getString("service"), offer.getString("state"), offer.getString("reason", "")))
                .toList();
    }

    private String providers() {
        return send(HttpMethod.GET, "/api/v1/services/reports").bodyAsString();
    }

    private HttpResponse<Buffer> send(HttpMethod method, String path) {
        return result(request(method, path).send());
    }

    private HttpRequest<Buffer> request(HttpMethod method, String path) {
        return client.request(method, httpPort, "127.0.0.1", path);
    }
}
