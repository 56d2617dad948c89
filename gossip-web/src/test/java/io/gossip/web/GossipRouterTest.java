/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.WebFixture.await;
import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.OPTIONS;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.InMemoryNetwork;
import io.gossip.web.internal.dashboard.ETaggedStaticResponse;
import io.gossip.web.internal.routing.RequestBodyReader;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import io.vertx.ext.web.handler.BasicAuthHandler;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.CorsHandler;
import io.vertx.ext.web.handler.SimpleAuthenticationHandler;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A real member behind the router and the handlers of an application. */
@Tag("slow")
class GossipRouterTest {
    private static final String READER = "reader-0123456789";
    private static final String WRITER = "writer-0123456789";
    private static final String AUTH = "Authorization";
    private static final String AS_READER = "Bearer " + READER;
    private static final String AS_WRITER = "Bearer " + WRITER;
    private static final String MEMBERS = "/gossip/api/v1/members";
    private static final String EVENTS = "/gossip/api/v1/events";
    private static final String KEY = "/gossip/api/v1/keys/color";
    private static final String PARTNER = "https://partner.example";

    private final Vertx vertx = Vertx.vertx();
    private final Router application = Router.router(vertx);
    private final GossipRouter mount =
            GossipRouter.builder(vertx).allowedHosts("shop.example").readers(WebAccess.anyone());
    private WebClient client = WebClient.create(vertx);
    private String member = "";
    private int port;

    @BeforeEach
    void startMember() {
        GossipOptions options = new GossipOptions()
                .setNode(new GossipNodeOptions().setNodeId("shop-1").setListenAddress("127.0.0.1:7001"));
        member = await(
                vertx.deployVerticle(new GossipVerticle(options, new InMemoryNetwork(new Random(1)).transport())));
    }

    @AfterEach
    void close() {
        await(vertx.close());
    }

    @Test
    void needsHostsReadersAndAuthenticatedWriters() {
        assertThatIllegalStateException().isThrownBy(GossipRouter.builder(vertx).allowedHosts("localhost")::build);
        assertThatIllegalStateException().isThrownBy(GossipRouter.builder(vertx).readers(WebAccess.anyone())::build);
        assertThatIllegalArgumentException().isThrownBy(() -> mount.writers(WebAccess.anyone()));
        assertThatIllegalArgumentException().isThrownBy(() -> mount.allowedHosts("*"));
        assertThatIllegalArgumentException().isThrownBy(WebAccess::tokens);
        assertThatIllegalArgumentException().isThrownBy(() -> WebAccess.tokens("short"));
    }

    @Test
    void servesOnlyItsPathAndItsHosts() {
        serve();
        application.route().handler(context -> context.end("shop"));

        assertThat(text(MEMBERS)).contains("shop-1");
        assertThat(text("/gossip/")).contains("shop-1").doesNotContain("gossip:http");
        assertThat(text("/api/v1/members")).isEqualTo("shop");
        assertThat(status(GET, MEMBERS, "Host", "shop.example")).isEqualTo(200);
        assertThat(status(GET, MEMBERS, "Host", "other.example")).isEqualTo(403);
        assertThat(List.of("/gossip/nothing", "/gossip/metrics", "/gossip/api/v1/diff", "/x/.." + MEMBERS))
                .allSatisfy(path -> assertThat(status(GET, path)).isEqualTo(404));
    }

    @Test
    void isReadOnlyByDefault() {
        serve();

        List<Operation> writes = operations(new JsonObject(ETaggedStaticResponse.load("openapi.json"))).stream()
                .filter(operation ->
                        !operation.method().equals(GET) || operation.path().matches(".*(set_kv|update_).*"))
                .toList();

        assertThat(writes)
                .hasSizeGreaterThan(10)
                .allSatisfy(write ->
                        assertThat(status(write.method(), write.path())).isEqualTo(405));
        assertThat(operations(new JsonObject(text("/gossip/openapi.json"))))
                .isNotEmpty()
                .doesNotContainAnyElementsOf(writes);
        assertThat(text("/gossip/openapi.json")).doesNotContain("deleteOwnKey");
    }

    @Test
    void everyRouteWithDataNeedsAToken() {
        mount.readers(WebAccess.tokens(READER)).writers(WebAccess.tokens(WRITER));
        serve();

        assertThat(operations(new JsonObject(text("/gossip/openapi.json"))))
                .filteredOn(operation -> !operation.method().equals(OPTIONS)
                        && !operation.path().matches("/gossip/(dashboard|docs|openapi).*"))
                .hasSizeGreaterThan(40)
                .allSatisfy(operation ->
                        assertThat(status(operation.method(), operation.path())).isEqualTo(401));
        assertThat(status(GET, MEMBERS, AUTH, AS_READER + "0")).isEqualTo(401);
        assertThat(status(GET, MEMBERS, AUTH, AS_READER)).isEqualTo(200);
        assertThat(status(GET, MEMBERS, AUTH, AS_WRITER)).isEqualTo(200);
        assertThat(put(KEY, "blue", AUTH, AS_READER)).isEqualTo(403);
        assertThat(put(KEY, "blue", AUTH, AS_WRITER)).isEqualTo(201);
    }

    @Test
    void neverWritesByGet() {
        mount.writers(WebAccess.tokens(WRITER));
        serve();

        assertThat(status(GET, "/gossip/set_kv?key=k&value=v", AUTH, AS_WRITER)).isEqualTo(405);
        assertThat(status(GET, "/gossip/update_service?service_type=storage", AUTH, AS_WRITER))
                .isEqualTo(405);
        assertThat(status(POST, "/gossip/set_kv?key=k&value=v")).isEqualTo(401);
        assertThat(status(POST, "/gossip/set_kv?key=k&value=v", AUTH, AS_WRITER))
                .isEqualTo(200);
    }

    @Test
    void admitsTheUsersOfTheApplication() {
        requireLogin();
        mount.readers(WebAccess.users(user -> "bob".equals(user.subject())))
                .writers(WebAccess.users(user -> "ada".equals(user.subject())));
        serve();

        assertThat(get(MEMBERS).getHeader("WWW-Authenticate")).startsWith("Basic");
        assertThat(get(MEMBERS).statusCode()).isEqualTo(401);
        assertThat(text(MEMBERS)).doesNotContain("about:blank");
        assertThat(status(GET, MEMBERS, AUTH, login("eve"))).isEqualTo(403);
        assertThat(status(GET, MEMBERS, AUTH, login("bob"))).isEqualTo(200);
        assertThat(status(GET, MEMBERS, AUTH, login("ada"))).isEqualTo(200);
        assertThat(put(KEY, "blue", AUTH, login("bob"))).isEqualTo(403);
        assertThat(put(KEY, "blue", AUTH, login("ada"))).isEqualTo(201);
    }

    @Test
    void admitsNoUserWithoutAnAuthenticationHandler() {
        mount.readers(WebAccess.users(user -> true)).writers(WebAccess.users(user -> true));
        serve();

        assertThat(status(GET, MEMBERS)).isEqualTo(403);
        assertThat(put(KEY, "blue")).isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource({"true, HTTP_1_1", "false, HTTP_1_1", "true, HTTP_2", "false, HTTP_2"})
    void readsBodiesWithAndWithoutABodyHandler(boolean hasBodyHandler, HttpVersion version) {
        client = WebClient.create(
                vertx, new WebClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false));
        if (hasBodyHandler) {
            application.route().handler(BodyHandler.create(false));
        }
        mount.writers(WebAccess.tokens(WRITER));
        serve();

        assertThat(put(KEY + "/../a%20b", "blue", AUTH, AS_WRITER, "Origin", "http://127.0.0.1:" + port))
                .isEqualTo(201);
        assertThat(put(
                        "/gossip/set_kv",
                        "key=size&value=a%26b",
                        AUTH,
                        AS_WRITER,
                        "Content-Type",
                        "application/x-www-form-urlencoded"))
                .isEqualTo(200);
        await("both keys are listed", () -> text("/gossip/api/v1/keys").matches(".*color/\\.\\./a b.*blue.*a&b.*"));
        String padded = "\"small\"" + " ".repeat(RequestBodyReader.MAX_BYTES);
        assertThat(put(KEY, padded, AUTH, AS_WRITER, "Content-Type", "application/json"))
                .isEqualTo(413);
    }

    @Test
    void theOriginsOfACorsHandlerMayReadButNotWrite() {
        application
                .route()
                .handler(CorsHandler.create()
                        .addOrigins(List.of(PARTNER, "http://shop.example"))
                        .allowCredentials(true));
        application.route().handler(BodyHandler.create(false));
        mount.writers(WebAccess.tokens(WRITER));
        serve();

        for (String path : List.of(MEMBERS, "/gossip/openapi.json")) {
            HttpResponse<Buffer> read = get(path, "Origin", PARTNER);
            assertThat(read.statusCode()).isEqualTo(200);
            assertThat(read.headers().getAll("Access-Control-Allow-Origin")).containsExactly(PARTNER);
            assertThat(read.headers().getAll("Vary")).containsExactly("origin", "Accept");
            assertThat(read.getHeader("Cache-Control")).isEqualTo("private, no-cache");
        }
        assertThat(status(OPTIONS, KEY, "Origin", PARTNER, "Access-Control-Request-Method", "PUT"))
                .isEqualTo(204);
        assertThat(put(KEY, "red", AUTH, AS_WRITER, "Origin", PARTNER)).isEqualTo(403);
        assertThat(put(KEY, "blue", AUTH, AS_WRITER, "Origin", "http://shop.example", "Host", "shop.example"))
                .isEqualTo(201);
    }

    @Test
    void forwardingHeadersDoNotLetAnotherOriginWriteAsTheUser() {
        String other = "http://shop.example:9000";
        application.route().handler(CorsHandler.create().addOrigin(other).allowCredentials(true));
        requireLogin();
        mount.writers(WebAccess.users(user -> true));
        serve();
        String ada = login("ada");

        assertThat(put(KEY, "red", AUTH, ada, "Origin", other, "X-Forwarded-Host", "shop.example:9000"))
                .isEqualTo(403);
        assertThat(put(KEY, "red", AUTH, ada, "Origin", other, "Host", "shop.example", "X-Forwarded-Port", "9000"))
                .isEqualTo(403);
        assertThat(put(KEY, "red", AUTH, ada, "Origin", other, "Sec-Fetch-Site", "same-site"))
                .isEqualTo(403);
        assertThat(put(KEY, "blue", AUTH, ada, "Origin", other, "Sec-Fetch-Site", "same-origin"))
                .isEqualTo(201);
    }

    @Test
    void combinesUsersWhoReadWithTokensThatWrite() {
        mount.readers(WebAccess.users(user -> true)).writers(WebAccess.tokens(WRITER));
        serve();

        assertThat(status(GET, MEMBERS)).isEqualTo(403);
        assertThat(status(GET, MEMBERS, AUTH, AS_WRITER)).isEqualTo(200);
        assertThat(put(KEY, "blue")).isEqualTo(401);
    }

    @Test
    void writesNothingIfAHandlerOfTheApplicationLosesTheFirstChunk() {
        application.put().handler(context -> context.request().handler(lost -> context.next()));
        mount.writers(WebAccess.tokens(WRITER));
        serve();

        assertThat(put(KEY, "x".repeat(20_000), AUTH, AS_WRITER)).isEqualTo(500);
        assertThat(status(GET, KEY)).isEqualTo(404);
    }

    @Test
    void rejectsARequestIfTheAccessConditionThrows() {
        application
                .route()
                .handler(SimpleAuthenticationHandler.create()
                        .authenticate(context -> Future.succeededFuture(User.fromName("ada"))));
        mount.readers(WebAccess.users(user -> {
            throw new IllegalStateException("no team");
        }));
        serve();

        assertThat(status(GET, MEMBERS)).isEqualTo(500);
        assertThat(text(MEMBERS)).contains("access condition").doesNotContain("no team");
    }

    @Test
    void keepsItsErrorsFromTheFailureHandlerOfTheApplication() {
        application
                .route()
                .failureHandler(context -> context.response().setStatusCode(500).end("sorry"));
        mount.writers(WebAccess.tokens(WRITER));
        serve();

        assertThat(put(KEY, "blue")).isEqualTo(401);
        assertThat(status(GET, MEMBERS + "?unknown=1")).isEqualTo(400);
        assertThat(status(GET, KEY)).isEqualTo(404);
        assertThat(put(KEY, "blue", AUTH, AS_WRITER, "If-Match", "*")).isEqualTo(412);
    }

    @ParameterizedTest
    @CsvSource({
        "/*, /*, ''",
        "/*, /gossip*, /gossip",
        "/admin/*, /gossip/*, /admin/gossip",
        "/:shop/*, /gossip/*, /a/gossip"
    })
    void leadsBrowsersToTheDashboardUnderAnyPath(String outer, String inner, String path) {
        Router nested = Router.router(vertx);
        nested.route(inner).subRouter(mount.build());
        application.route(outer).subRouter(nested);
        listen();

        assertThat(text(path + "/api/v1/members")).contains("shop-1");
        for (String start : List.of(path + "/", path + "/dashboard/")) {
            assertThat(redirectOf(start)).isEqualTo(path + "/dashboard");
        }
    }

    @Test
    void leadsBrowsersToTheDashboardWithoutATrailingSlash() {
        serve();

        assertThat(redirectOf("/gossip")).isEqualTo("/gossip/dashboard");
    }

    @Test
    void followsTheMemberThroughARedeployment() {
        await(vertx.undeploy(member));
        serve();
        assertThat(status(GET, MEMBERS)).isEqualTo(503);

        startMember();

        await("the member is served", () -> status(GET, MEMBERS) == 200);
    }

    @ParameterizedTest
    @EnumSource(names = {"EVENT_LOOP", "WORKER"})
    void streamsToServersOnOtherThreadsUntilItsVerticleIsUndeployed(ThreadingModel model) {
        application.route().blockingHandler(RoutingContext::next);
        mount.maxEventStreams(1);
        String owner = await(vertx.deployVerticle(
                context -> Future.succeededFuture(application.route("/gossip/*").subRouter(mount.build())),
                new DeploymentOptions().setThreadingModel(model)));
        listen();
        EventReader first = EventReader.open(vertx, port, EVENTS, Map.of());
        assertThat(status(HttpMethod.HEAD, EVENTS)).isEqualTo(503);
        first.close();
        await("the stream is released", () -> status(HttpMethod.HEAD, EVENTS) == 200);
        EventReader events = EventReader.open(vertx, port, EVENTS, Map.of());

        for (int i = 1; i <= 50; i++) {
            await(GossipService.create(vertx, "gossip").set("key-" + i, "x".repeat(10_000)));
        }
        await("the last event arrives", () -> events.text().contains("key-50"));
        assertThat(text("/gossip/api/v1/keys")).hasSizeGreaterThan(500_000);
        await(vertx.undeploy(owner));

        await("the stream ends", events::ended);
        assertThat(status(GET, MEMBERS)).isEqualTo(503);
    }

    private record Operation(HttpMethod method, String path) {}

    private static List<Operation> operations(JsonObject openApi) {
        JsonObject paths = openApi.getJsonObject("paths");
        List<Operation> all = new ArrayList<>();
        for (String path : paths.fieldNames()) {
            for (String method : paths.getJsonObject(path).fieldNames()) {
                all.add(new Operation(
                        HttpMethod.valueOf(method.toUpperCase(Locale.ROOT)), "/gossip" + path.replaceAll("[{}]", "")));
            }
        }
        return all;
    }

    private void serve() {
        await(vertx.deployVerticle(context -> {
            application.route("/gossip/*").subRouter(mount.build());
            return server().onSuccess(server -> port = server.actualPort());
        }));
    }

    private void listen() {
        port = await(server()).actualPort();
    }

    private Future<HttpServer> server() {
        return vertx.createHttpServer().requestHandler(application).listen(0, "127.0.0.1");
    }

    private void requireLogin() {
        application
                .route()
                .handler(BasicAuthHandler.create(credentials ->
                        vertx.timer(1).map(User.fromName(credentials.toJson().getString("username")))));
    }

    private static String login(String user) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":secret").getBytes(StandardCharsets.UTF_8));
    }

    private String redirectOf(String path) {
        return URI.create(path)
                .resolve(get(path, "Accept", "text/html").getHeader("Location"))
                .toString();
    }

    private String text(String uri) {
        return get(uri).bodyAsString();
    }

    private HttpResponse<Buffer> get(String uri, String... headers) {
        return await(request(GET, uri, headers).send());
    }

    private int status(HttpMethod method, String uri, String... headers) {
        return await(request(method, uri, headers).send()).statusCode();
    }

    private int put(String uri, String body, String... headers) {
        return await(request(PUT, uri, headers).sendBuffer(Buffer.buffer(body))).statusCode();
    }

    private HttpRequest<Buffer> request(HttpMethod method, String uri, String... headers) {
        HttpRequest<Buffer> request =
                client.request(method, port, "127.0.0.1", uri).followRedirects(false);
        for (int i = 0; i < headers.length; i += 2) {
            request.putHeader(headers[i], headers[i + 1]);
        }
        return request;
    }
}
