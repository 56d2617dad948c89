/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.testkit.Waiting.failure;
import static io.gossip.testkit.Waiting.result;
import static io.gossip.web.WebFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.testkit.CapturedWarnings;
import io.gossip.testkit.CredentialFiles;
import io.gossip.testkit.FreePorts;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.environment.ProcessSettings;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the verticles with the options of the process, alone and beside a cluster manager. */
class ProcessOptionsIT {
    private static final String READER = "reader-0123456789";
    private static final String WRITER = "writer-0123456789";
    private static final String OTHER = "another-0123456789";

    private final Vertx vertx = Vertx.vertx();
    private final WebClient client = WebClient.create(vertx);
    private final List<Vertx> instances = new ArrayList<>(List.of(vertx));
    private final int port = FreePorts.next();
    private final Map<String, String> variables = new HashMap<>(Map.of("GOSSIP_LISTEN_ADDR", "127.0.0.1:" + port));

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        instances.forEach(instance -> result(instance.close()));
    }

    @Test
    void readsAFileThatItSharesWithTheNodeAndPrefersVariables() throws IOException {
        variables.put(
                "GOSSIP_CONFIG",
                write(
                        "shop.properties",
                        "\uFEFFgossip-interval=2s",
                        "listen-addr=localhost:1",
                        "max-connections=7",
                        "max-held-answers=8",
                        "set-kv-by-post-only=true",
                        "tls-cert=c",
                        "tls-key=k"));

        GossipWebOptions expected = new GossipWebOptions()
                .setPort(port)
                .setGossipIntervalMillis(2_000)
                .setMaxHeldAnswers(8)
                .setSetKeyByGet(false);
        expected.getSecurity()
                .setMaxConnections(7)
                .setTls(
                        directory.resolve("c").toString(),
                        directory.resolve("k").toString());
        assertThat(options().values()).isEqualTo(expected.values());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LISTEN_ADDR=0.0.0.0:PORT",
                "LISTEN_ADDR=8080",
                "MAX_CONNECTIONS=many",
                "CORS_ORIGIN=*",
                "READ_TOKEN_FILE=missing",
                "WRITE_TOKEN_FILE=pom.xml",
                "TLS_CERT=pom.xml",
                "TLS_KEY=pom.xml TLS_CERT=pom.xml"
            })
    void aBadSettingFailsTheStartNamesItsSourceAndLeavesThePortFree(String settings) throws IOException {
        List<String> names = new ArrayList<>();
        for (String setting : settings.replace("PORT", "" + port).split(" ", -1)) {
            String[] parts = ("GOSSIP_" + setting).split("=", 2);
            variables.put(parts[0], parts[1]);
            names.add(parts[0]);
        }

        Throwable refusal = failure(
                Future.succeededFuture().compose(now -> vertx.deployVerticle(new GossipWebVerticle(options()))));

        assertThat(refusal)
                .isInstanceOf(IllegalArgumentException.class)
                .message()
                .contains(names);
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
    }

    @Test
    void tokensFollowTheirFileAlsoAfterAReconfiguration() throws IOException {
        variables.put("GOSSIP_READ_TOKEN_FILE", write("readers", READER));
        GossipWebVerticle web = deploy(vertx, options());
        result(web.reconfigure(new GossipWebOptions()));
        assertThat(List.of(read(""), read(READER), put(READER))).containsExactly(401, 200, 403);

        write("readers", "short");
        await(
                "the file is reported",
                () -> send(HttpMethod.GET, "/health/ready", "").bodyAsString().contains("reload_rejected"));
        assertThat(read(READER)).isEqualTo(200);

        write("readers", "# revoked");
        await("the token is revoked", () -> read(READER) == 401);
        assertThat(read("")).isEqualTo(401);
    }

    @Test
    void settersOverrideTheAddressAndTheTokens() throws IOException {
        variables.putAll(Map.of("GOSSIP_LISTEN_ADDR", "0.0.0.0:1", "GOSSIP_READ_TOKEN_FILE", write("readers", READER)));
        GossipWebOptions options = options().setHost("127.0.0.1").setPort(port);
        options.getSecurity().setTokens(List.of(new AccessToken(OTHER, TokenRole.READ)));

        deploy(vertx, options);

        assertThat(List.of(read(READER), read(OTHER))).containsExactly(401, 200);
    }

    @Test
    void besideAManagerItUsesTheAdminTokens() throws IOException {
        deploy(clustered(), options());

        assertThat(List.of(read(""), read(READER), put(READER), put(WRITER))).containsExactly(401, 200, 403, 201);
    }

    @Test
    void aVerticleWithoutOptionsUsesTheAdminTokensToo() throws IOException {
        Vertx clustered = clustered();
        DeploymentOptions ownPort = new DeploymentOptions().setConfig(JsonObject.of("port", port));

        result(clustered.deployVerticle(new GossipVerticle()));
        result(clustered.deployVerticle(new GossipWebVerticle(), ownPort));

        assertThat(List.of(read(""), read(READER), put(READER), put(WRITER))).containsExactly(401, 200, 403, 201);
    }

    @Test
    void theJsonFormUsesTheAdminTokensToo() throws IOException {
        deploy(clustered(), new GossipWebOptions(options().toJson()));

        assertThat(List.of(read(""), read(READER), put(READER), put(WRITER))).containsExactly(401, 200, 403, 201);
    }

    @Test
    void besideAManagerItsOwnTokensGrantNoMoreThanTheAdminTokens() throws IOException {
        variables.put("GOSSIP_WRITE_TOKEN_FILE", write("writers", READER, OTHER));
        deploy(clustered(), options());
        assertThat(List.of(read(OTHER), read(WRITER), read(READER), put(READER)))
                .containsExactly(401, 401, 200, 403);

        write("admin-readers", "# revoked");

        await("the token is revoked", () -> read(READER) == 401);
    }

    @Test
    void theMemberOfTheProcessIsThatOfTheManager() throws IOException {
        Vertx clustered = clustered();
        GossipOptions options = GossipOptions.ofProcess().setJsonPublications(true);
        options.getNode().setClusterId("another");
        GossipVerticle member = new GossipVerticle(options);

        try (CapturedWarnings warnings = new CapturedWarnings(GossipVerticle.class.getName())) {
            result(clustered.deployVerticle(member));
            assertThat(warnings.lines()).singleElement().asString().contains("options clusterId, because");
        }

        assertThat(member.node()).isSameAs(GossipClusterManager.of(clustered).node());
        GossipOptions second = new GossipOptions().setAddressPrefix("second");
        second.getNode().setListenAddress(member.node().listenAddress().toString());
        assertThat(failure(clustered.deployVerticle(new GossipVerticle(second))))
                .isInstanceOf(BindException.class)
                .hasMessageContaining("GossipOptions.ofProcess()");
    }

    @Test
    void theDefaultPortGivesWayOnlyWithoutAnAddressAndAnIdentityAlsoThroughJson() {
        variables.clear();
        assertThat(options().hasAddress()).isFalse();
        assertThat(new GossipWebOptions(options().toJson()).hasAddress()).isFalse();

        variables.put("GOSSIP_NODE_ID", "one");
        assertThat(new GossipWebOptions(options().toJson()).hasAddress()).isTrue();

        variables.clear();
        variables.put("GOSSIP_LISTEN_ADDR", "127.0.0.1:10000");
        assertThat(new GossipWebOptions(options().toJson()).hasAddress()).isTrue();
    }

    private GossipWebOptions options() {
        return HttpSettings.read(new ProcessSettings(variables, Properties::new));
    }

    private Vertx clustered() throws IOException {
        GossipNodeOptions node = new GossipNodeOptions()
                .setListenAddress("127.0.0.1:0")
                .setAdminAddress("127.0.0.1:0")
                .setAdminReadTokenFile(write("admin-readers", READER))
                .setAdminWriteTokenFile(write("admin-writers", WRITER));
        Vertx clustered = result(Vertx.builder()
                .withClusterManager(new GossipClusterManager(node))
                .buildClustered());
        instances.add(clustered);
        return clustered;
    }

    private static GossipWebVerticle deploy(Vertx owner, GossipWebOptions options) {
        GossipOptions member = GossipOptions.ofProcess();
        member.getNode().setListenAddress("127.0.0.1:0");
        GossipWebVerticle web = new GossipWebVerticle(options);
        result(owner.deployVerticle(new GossipVerticle(member)).compose(id -> owner.deployVerticle(web)));
        return web;
    }

    private String write(String name, String... lines) throws IOException {
        return CredentialFiles.write(directory.resolve(name), String.join("\r\n", lines) + "\r\n")
                .toString();
    }

    private int read(String token) {
        return send(HttpMethod.GET, "/api/v1/members", token).statusCode();
    }

    private int put(String token) {
        return send(HttpMethod.PUT, "/api/v1/keys/color", token).statusCode();
    }

    private HttpResponse<Buffer> send(HttpMethod method, String uri, String token) {
        HttpRequest<Buffer> request =
                client.request(method, port, "127.0.0.1", uri).putHeader("Content-Type", "text/plain");
        return result((token.isEmpty() ? request : request.bearerTokenAuthentication(token)).send());
    }
}
