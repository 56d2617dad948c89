/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.orders;

import static io.gossip.testkit.Waiting.failure;
import static io.gossip.testkit.Waiting.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.testkit.CredentialFiles;
import io.gossip.testkit.FreePorts;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.PlainDatagrams;
import io.gossip.web.AccessToken;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.gossip.web.TokenRole;
import io.vertx.config.ConfigRetriever;
import io.vertx.config.ConfigRetrieverOptions;
import io.vertx.config.ConfigStoreOptions;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.WebClient;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Configures the verticles through the object {@code gossip}. Only the loopback is ever bound: the other address is reserved for
 * documentation, so a server that passes its checks there fails at its bind.
 */
class DeploymentConfigIT {
    private static final String NETWORK = "192.0.2.1:0";
    private static final String TOKEN = "reader-0123456789";

    private final Vertx vertx = Vertx.vertx();
    private final WebClient client = WebClient.create(vertx);
    private final List<String> properties = new ArrayList<>();

    @TempDir
    Path directory;

    @BeforeEach
    void writeCredentials() throws IOException {
        CredentialFiles.write(directory.resolve("tokens"), TOKEN + "\n");
        CredentialFiles.write(directory.resolve("secrets"), "a".repeat(32) + "\n");
        CredentialFiles.write(directory.resolve("other"), "b".repeat(32) + "\n");
    }

    @AfterEach
    void close() {
        properties.forEach(System::clearProperty);
        result(vertx.close());
    }

    @ParameterizedTest
    @CsvSource({
        "json, false, false",
        "yaml, false, false",
        "properties, false, false",
        "properties, true, false",
        "properties, true, true"
    })
    void everyFormatOfVertxConfigGivesTheSameMember(String format, boolean isHierarchical, boolean isRaw)
            throws IOException {
        List<String> seeds = List.of("127.0.0.1:" + FreePorts.next(), "127.0.0.1:" + FreePorts.next());
        String template = switch (format) {
            case "json" -> """
                {"port": 1, "node": "orders-1", "gossip": {"seed": ["%s", "%s"], "read-token-file": "%s", "node-id": "007",
                 "gossip-addr": "127.0.0.1:0", "listen-addr": "127.0.0.1:0", "gossip-interval": "250ms", "fanout": 4, "zone": null,
                 "phi-threshold": 9.5, "life-line": false, "max-state-bytes": 1e8, "ready-timeout": "7s", "protocol": 2}}
                """;
            case "yaml" -> """
                port: 1
                node: orders-1
                gossip:
                  seed: ["%s", "%s"]
                  read-token-file: %s
                  node-id: "007"
                  gossip-addr: 127.0.0.1:0
                  listen-addr: 127.0.0.1:0
                  gossip-interval: 250ms
                  fanout: 4
                  zone:
                  phi-threshold: 9.5
                  life-line: off
                  max-state-bytes: 1e+08
                  ready-timeout: 7s
                  protocol: v2
                  start-hold: off
                """;
            default -> """
                port=1
                node=orders-1
                gossip.seed=%s, %s
                gossip.read-token-file=%s
                gossip.node-id="007"
                gossip.gossip-addr=127.0.0.1:0
                gossip.listen-addr=127.0.0.1:0
                gossip.gossip-interval=250ms\s
                gossip.fanout=4
                gossip.phi-threshold=9.5
                gossip.life-line=false
                gossip.max-state-bytes=100000000
                gossip.ready-timeout=7s
                gossip.protocol=2
                """;
        };
        Path file = Files.writeString(
                directory.resolve("application"), template.formatted(seeds.get(0), seeds.get(1), path("tokens")));
        JsonObject config = retrieve(new ConfigStoreOptions()
                .setType("file")
                .setFormat(format)
                .setConfig(JsonObject.of("path", file.toString(), "hierarchical", isHierarchical, "raw-data", isRaw)));
        GossipVerticle member = new GossipVerticle();
        GossipWebVerticle web = new GossipWebVerticle();

        result(deploy(web, config).compose(id -> deploy(member, config)));

        GossipNodeOptions node = member.options().getNode();
        assertThat(node.getSeedNodes()).isEqualTo(seeds);
        assertThat(node.getNodeId()).isEqualTo("007");
        assertThat(node.getFanout()).isEqualTo(4);
        assertThat(node.getPhiThreshold()).isEqualTo(9.5);
        assertThat(node.isLifeLine()).isFalse();
        assertThat(node.getMaxStateBytes()).isEqualTo(100_000_000);
        assertThat(member.options().getReadyTimeoutMillis()).isEqualTo(7_000);
        assertThat(web.options().getGossipIntervalMillis()).isEqualTo(250);
        assertGuarded(web);
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void copiesOfTheSystemPropertiesChangeNothing(boolean isHierarchical) throws IOException {
        setProperty(
                "config",
                Files.writeString(directory.resolve("gossip.properties"), "gossip-addr=127.0.0.1:0")
                        .toString());
        setProperty("node-id", "7");
        JsonObject config = retrieve(new ConfigStoreOptions()
                .setType("sys")
                .setConfig(JsonObject.of("hierarchical", isHierarchical, "cache", false)));
        GossipVerticle member = new GossipVerticle();

        result(deploy(member, config));

        assertThat(member.node().self().nodeId()).isEqualTo("7");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"gossip": {"sead": "a:1"}}                     | did you mean 'seed'
            {"gossip": {"secret": "never-in-an-error"}}     | 'secret'
            {"gossip": {"data-dir": "data"}}                | only the gossip program
            {"gossip": {"cluster-id": 7}}                   | put the text in quotes
            {"gossip": {"gossip-interval": 500}}            | gossip.gossip-interval in the deployment configuration
            {"gossip": {"ready-timeout": "soon"}}           | gossip.ready-timeout in the deployment configuration
            {"gossip": {"tls-cert": ""}}                    | got nothing
            {"gossip": {"secret-file": ["a", "b"]}}         | got a list
            {"gossip": {"seed": ["a:1", null]}}             | got nothing
            {"gossip": {"seed": "${SEED}"}}                 | is not expanded
            {"gossip": {"node": {"clusterId": "shop"}}}     | unknown key 'node.clusterId'
            {"gossip": "shop"}                              | must be an object
            {"seed": "a:1"}                                 | belong in an object 'gossip'
            """)
    void aMistakeFailsBothVerticles(String config, String error) {
        for (Deployable verticle : List.of(new GossipVerticle(), new GossipWebVerticle())) {
            assertThat(failure(deploy(verticle, new JsonObject(config))))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(error)
                    .hasMessageNotContaining("never-in-an-error");
        }
    }

    @Test
    void settersOverrideTheObjectWhichOverridesTheProcess() {
        setProperty("zone", "of-process");
        setProperty("cluster-id", "of-process");
        GossipOptions options = GossipOptions.ofProcess().setReadyTimeoutMillis(1);
        options.getNode().setNodeId("of-code");
        GossipWebOptions http = GossipWebOptions.ofProcess().setMaxHeldAnswers(1);
        http.getSecurity().setMaxConnections(100);
        JsonObject config = gossip(
                "gossip-addr",
                "127.0.0.1:0",
                "listen-addr",
                "127.0.0.1:0",
                "node-id",
                "of-object",
                "cluster-id",
                "of-object",
                "ready-timeout",
                "2s",
                "max-held-answers",
                2,
                "max-connections",
                200,
                "read-token-file",
                path("tokens"));
        GossipVerticle member = new GossipVerticle(options);
        GossipWebVerticle web = new GossipWebVerticle(http);

        result(deploy(web, config).compose(id -> deploy(member, config)));

        GossipNodeOptions node = member.options().getNode();
        assertThat(List.of(node.getNodeId(), node.getClusterId(), node.getZone()))
                .containsExactly("of-code", "of-object", "of-process");
        assertThat(member.options().getReadyTimeoutMillis()).isOne();
        assertThat(web.options().getMaxHeldAnswers()).isOne();
        assertThat(web.options().getSecurity().getMaxConnections()).isEqualTo(100);
        result(web.reconfigure(new GossipWebOptions()));
        assertGuarded(web);
    }

    @Test
    void optionsThatAnApplicationHasReadFromItsOwnObjectStillApply() {
        JsonObject config = gossip("node", JsonObject.of("listenAddress", "127.0.0.1:0", "nodeId", "own"));
        GossipVerticle member = new GossipVerticle(new GossipOptions(config.getJsonObject("gossip")));

        result(deploy(member, config));

        assertThat(member.node().self().nodeId()).isEqualTo("own");
    }

    @Test
    void theObjectCanProtectBothServersAndKeepTheProtectionsOfTheProcess() {
        JsonObject config = gossip(
                "gossip-addr",
                NETWORK,
                "listen-addr",
                NETWORK,
                "secret-file",
                path("secrets"),
                "read-token-file",
                path("tokens"));
        assertReachesItsBind(new GossipVerticle(), config);
        assertReachesItsBind(new GossipWebVerticle(), config);

        setProperty("secret-file", path("secrets"));
        setProperty("read-token-file", path("tokens"));
        setProperty("plain", "send");
        assertReachesItsBind(new GossipVerticle(), config);
        assertReachesItsBind(new GossipWebVerticle(), config);

        config.getJsonObject("gossip").putNull("secret-file").putNull("read-token-file");
        assertReachesItsBind(new GossipVerticle(), config);
        assertReachesItsBind(new GossipWebVerticle(), config);
    }

    @Test
    void theObjectCannotDropAProtectionOfTheProcess() {
        setProperty("secret-file", path("secrets"));
        setProperty("read-token-file", path("tokens"));
        setProperty("health-needs-token", "true");
        setProperty("allowed-host", "shop.example");

        assertRefused(new GossipVerticle(), "secret-file", path("other"), "gossip.secret-file");
        assertRefused(new GossipVerticle(), "plain", "send", "gossip.secret-file");
        assertRefused(new GossipWebVerticle(), "read-token-file", path("other"), "gossip.read-token-file");
        assertRefused(new GossipWebVerticle(), "health-needs-token", false, "gossip.health-needs-token");
        assertRefused(new GossipWebVerticle(), "allowed-host", new JsonArray(), "gossip.allowed-host");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void codeCannotDropAProtectionOfTheObject(boolean isOfProcess) {
        GossipOptions open = isOfProcess ? GossipOptions.ofProcess() : new GossipOptions();
        open.getNode().setListenAddress(NETWORK).setPlain(PlainDatagrams.SEND);
        GossipOptions otherSecret = isOfProcess ? GossipOptions.ofProcess() : new GossipOptions();
        otherSecret.getNode().setListenAddress(NETWORK).setSecretFile(path("other"));
        GossipWebOptions otherToken =
                (isOfProcess ? GossipWebOptions.ofProcess() : new GossipWebOptions()).setHost("192.0.2.1");
        otherToken.getSecurity().setTokens(List.of(new AccessToken("in-code-0123456789", TokenRole.READ)));

        String secret = "gossip.secret-file in the deployment configuration";
        assertRefused(new GossipVerticle(open), "secret-file", path("secrets"), secret);
        assertRefused(new GossipVerticle(otherSecret), "secret-file", path("secrets"), secret);
        assertRefused(
                new GossipWebVerticle(otherToken),
                "read-token-file",
                path("tokens"),
                "gossip.read-token-file in the deployment configuration");
    }

    @Test
    void optionsFromCodeCannotIgnoreAnInvalidProtectionOfTheObject() {
        GossipOptions open = new GossipOptions();
        open.getNode().setListenAddress(NETWORK).setPlain(PlainDatagrams.SEND);
        GossipWebOptions withoutTls = new GossipWebOptions().setHost("192.0.2.1");
        withoutTls.getSecurity().setTokens(List.of(new AccessToken("in-code-0123456789", TokenRole.READ)));

        for (Object invalid : List.of("${FILE}", JsonArray.of(path("secrets")), JsonObject.of("path", "a"))) {
            assertThat(failure(deploy(new GossipVerticle(open), gossip("secret-file", invalid))))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("secret-file");
            assertThat(failure(deploy(new GossipWebVerticle(withoutTls), gossip("tls-cert", invalid))))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("tls-cert");
        }
        assertReachesItsBind(new GossipVerticle(open), gossip("fanout", "many", "colour", "red"));
    }

    private void assertRefused(Deployable verticle, String key, Object value, String protection) {
        assertThat(failure(deploy(verticle, gossip("gossip-addr", NETWORK, "listen-addr", NETWORK, key, value))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("options from code or JSON", protection);
    }

    private void assertReachesItsBind(Deployable verticle, JsonObject config) {
        assertThat(failure(deploy(verticle, config))).hasStackTraceContaining(BindException.class.getName());
    }

    private void assertGuarded(GossipWebVerticle web) {
        assertThat(List.of("wrong", TOKEN))
                .map(token -> result(client.get(web.actualPort(), "127.0.0.1", "/api/v1/members")
                                .bearerTokenAuthentication(token)
                                .send())
                        .statusCode())
                .containsExactly(401, 200);
    }

    private JsonObject retrieve(ConfigStoreOptions store) {
        return result(ConfigRetriever.create(
                        vertx, new ConfigRetrieverOptions().setScanPeriod(0).addStore(store))
                .getConfig());
    }

    private Future<String> deploy(Deployable verticle, JsonObject config) {
        return vertx.deployVerticle(verticle, new DeploymentOptions().setConfig(config));
    }

    private static JsonObject gossip(Object... keysAndValues) {
        JsonObject settings = new JsonObject();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            settings.put((String) keysAndValues[i], keysAndValues[i + 1]);
        }
        return JsonObject.of("gossip", settings);
    }

    private void setProperty(String key, String value) {
        properties.add("gossip." + key);
        System.setProperty("gossip." + key, value);
    }

    private String path(String name) {
        return directory.resolve(name).toString().replace('\\', '/');
    }
}
