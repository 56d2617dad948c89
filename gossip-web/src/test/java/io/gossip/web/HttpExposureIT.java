/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.testkit.Waiting.failure;
import static io.gossip.testkit.Waiting.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.core.identity.GossipAddress;
import io.gossip.eventbus.GossipOptions;
import io.gossip.testkit.FreePorts;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.HostPort;
import io.gossip.transport.InMemoryNetwork;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.Transport;
import io.gossip.transport.internal.environment.ProcessSettings;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.WebClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts an HTTP server in every way, at every kind of address. Where the machine lacks an address, a server that the rule admits
 * must get as far as binding it. The tests of the program have its part of the table.
 */
class HttpExposureIT {
    private static final String TOKEN = "reader-0123456789";
    private static final String NAMES = "127.0.0.1 localhost shop.example shop.localhost";
    private static final List<String> LOOPBACK = List.of("127.0.0.1", "::1", "localhost");
    private static final List<String> BEYOND =
            List.of("0.0.0.0", "::", "192.0.2.7", "2001:db8::7", "shop.example", "shop.localhost");

    private final Properties properties = (Properties) System.getProperties().clone();
    private final Vertx vertx = Vertx.vertx(withHosts(NAMES));
    private final WebClient client = WebClient.create(vertx);
    private final List<Vertx> instances = new CopyOnWriteArrayList<>(List.of(vertx));
    private final int port = FreePorts.next();
    private String tokenFile = "";

    enum Way {
        VERTICLE,
        DEPLOYMENT_CONFIG,
        NO_OPTIONS,
        PARTIAL_CONFIG,
        OF_PROCESS,
        SERVER,
        SERVER_AT_ITS_GOSSIP_ADDRESS,
        ADMIN_SERVER
    }

    @BeforeEach
    void writeTokens(@TempDir Path directory) throws IOException {
        tokenFile = Files.writeString(directory.resolve("tokens"), TOKEN + "\n").toString();
    }

    @AfterEach
    void close() {
        System.setProperties(properties);
        instances.forEach(instance -> result(instance.close()));
    }

    static Stream<Arguments> onTheLoopback() {
        return table(LOOPBACK);
    }

    static Stream<Arguments> beyondTheLoopback() {
        return table(BEYOND);
    }

    private static Stream<Arguments> table(List<String> hosts) {
        List<Arguments> rows = new ArrayList<>();
        for (Way way : Way.values()) {
            hosts.stream()
                    // A member resolves its gossip address through the machine, which knows none of these names.
                    .filter(host -> way != Way.SERVER_AT_ITS_GOSSIP_ADDRESS || !host.startsWith("shop."))
                    .forEach(host -> rows.add(Arguments.of(way, host)));
        }
        return rows.stream();
    }

    @ParameterizedTest
    @MethodSource("onTheLoopback")
    void needsNoTokenOnTheLoopback(Way way, String host) {
        if (startsIfBindable(way, host, false)) {
            assertThat(status(host, "/openapi.json", "")).isEqualTo(200);
            assertThat(status(host, "/api/v1/members", "")).isIn(200, 503); // 503 without a member
        }
    }

    @ParameterizedTest
    @MethodSource("beyondTheLoopback")
    void doesNotStartBeyondTheLoopbackWithoutTokens(Way way, String host) {
        assertThat(failure(start(way, host, false)))
                .hasMessageContainingAll(
                        new HostPort(host, port).toString(),
                        "no token",
                        way == Way.ADMIN_SERVER ? "GOSSIP_ADMIN_READ_TOKEN_FILE" : "GOSSIP_READ_TOKEN_FILE",
                        "127.0.0.1:" + port);
        assertThat(vertx.deploymentIDs()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("beyondTheLoopback")
    void startsBeyondTheLoopbackWithTokensAndKeepsTheHealthChecksOpen(Way way, String host) {
        if (startsIfBindable(way, host, true)) {
            assertThat(status(host, "/api/v1/members", "")).isEqualTo(401);
            assertThat(status(host, "/metrics", "")).isEqualTo(401);
            assertThat(status(host, "/api/v1/members", TOKEN)).isIn(200, 503);
            assertThat(status(host, "/health/live", "")).isIn(200, 503);
        }
    }

    @Test
    @Tag("smoke")
    void removingTheLastTokenBeyondTheLoopbackLocksEverybodyOut() {
        GossipWebVerticle web = new GossipWebVerticle(options("shop.example", true));
        result(vertx.deployVerticle(web));

        assertThat(result(web.reconfigure(options("127.0.0.1", false))).needRestart())
                .containsExactly("host");

        assertThat(status("127.0.0.1", "/api/v1/members", "")).isEqualTo(401);
        assertThat(status("127.0.0.1", "/api/v1/members", TOKEN)).isEqualTo(401);
    }

    @Test
    void aReconfigurationDoesNotMoveAnOpenServer() {
        GossipWebVerticle web = new GossipWebVerticle(options("127.0.0.1", false));
        result(vertx.deployVerticle(web));

        assertThat(result(web.reconfigure(options("0.0.0.0", false))).needRestart())
                .containsExactly("host");

        assertThat(web.options().getHost()).isEqualTo("127.0.0.1");
    }

    @Test
    void doesNotTrustALocalhostThatLeadsElsewhere() {
        Vertx misled = Vertx.vertx(withHosts("192.0.2.7 localhost"));
        instances.add(misled);

        assertThat(failure(misled.deployVerticle(new GossipWebVerticle(options("localhost", false)))))
                .hasMessageContaining("192.0.2.7, which is not a loopback address");
    }

    @ParameterizedTest
    @CsvSource({
        "VERTICLE, tls-cert",
        "VERTICLE, read-token-file",
        "DEPLOYMENT_CONFIG, write-token-file",
        "SERVER, tls-cert",
        "ADMIN_SERVER, admin-read-token-file",
        "ADMIN_SERVER, admin-write-token-file"
    })
    void optionsFromCodeCannotDropASettingOfTheProcessBeyondTheLoopback(Way way, String key) {
        System.setProperty("gossip." + key, "of-the-operator");

        assertThat(failure(start(way, "0.0.0.0", true))).hasMessageContaining("drop gossip." + key);
        result(start(way, "127.0.0.1", true));
    }

    @ParameterizedTest
    @CsvSource({"ADMIN_SERVER, tls-cert", "VERTICLE, admin-read-token-file", "VERTICLE, max-connections"})
    void otherSettingsOfTheProcessDoNotFailTheStart(Way way, String key) {
        System.setProperty("gossip." + key, "of-the-operator");

        result(start(way, "shop.example", true));
    }

    @Test
    void theAdminServerStartsWithTheTokenFileOfTheProcess() {
        System.setProperty("gossip.admin-read-token-file", tokenFile);

        result(start(Way.ADMIN_SERVER, "shop.example", true));
    }

    @ParameterizedTest
    @CsvSource({"ADMIN_SERVER, admin-read-token-file", "OF_PROCESS, read-token-file"})
    void anotherSpellingOfATokenFileDoesNotDropIt(Way way, String key) {
        System.setProperty(
                "gossip." + key, Path.of(tokenFile).resolveSibling("./tokens").toString());

        result(start(way, "shop.example", true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"read-token-file", "write-token-file", "tls-cert"})
    void theOptionsOfAnotherProcessCannotDropASettingOfThisOne(String key) {
        System.setProperty("gossip." + key, "of-the-operator");

        assertThat(failure(start(Way.OF_PROCESS, "shop.example", true))).hasMessageContaining("drop gossip." + key);
    }

    @ParameterizedTest
    @EnumSource(names = {"VERTICLE", "DEPLOYMENT_CONFIG", "OF_PROCESS", "SERVER", "ADMIN_SERVER"})
    void anUnreadableSettingsFileFailsTheStartBeyondTheLoopback(Way way) {
        System.setProperty("gossip.config", tokenFile + ".json");

        assertThat(failure(start(way, "shop.example", true))).hasMessageContainingAll("cannot read", "tokens.json");
        result(start(way, "127.0.0.1", true));
    }

    @Test
    void aPartialConfigurationCannotDropASettingOfTheProcessBeyondTheLoopback() {
        System.setProperty("gossip.health-needs-token", "true");
        JsonObject config = JsonObject.of("security", JsonObject.of("healthNeedsToken", false));

        assertThat(failure(withSettings("shop.example:" + port, true, config)))
                .hasMessageContaining("drop gossip.health-needs-token");
    }

    @Test
    void anInvalidProtectionFailsTheStartBeyondTheLoopback() {
        System.setProperty("gossip.health-needs-token", "certainly");

        assertThat(failure(start(Way.VERTICLE, "shop.example", true)))
                .hasMessageContaining("gossip.health-needs-token");
    }

    private boolean startsIfBindable(Way way, String host, boolean hasTokens) {
        Future<?> started = start(way, host, hasTokens);
        if (isBindable(host)) {
            result(started);
            return true;
        }
        assertThat(failure(started)).hasMessageContaining("cannot listen for HTTP at " + new HostPort(host, port));
        return false;
    }

    private static boolean isBindable(String host) {
        try (ServerSocket probe =
                new ServerSocket(0, 1, InetAddress.getByName(NAMES.contains(" " + host) ? "127.0.0.1" : host))) {
            return probe.isBound();
        } catch (IOException lacking) {
            return false;
        }
    }

    private Future<?> start(Way way, String host, boolean hasTokens) {
        String address = new HostPort(host, port).toString();
        GossipWebOptions web = options(host, hasTokens);
        return switch (way) {
            case VERTICLE -> vertx.deployVerticle(new GossipWebVerticle(web));
            case DEPLOYMENT_CONFIG ->
                vertx.deployVerticle(
                        GossipWebVerticle.class.getName(), new DeploymentOptions().setConfig(web.toJson()));
            case NO_OPTIONS -> withSettings(address, hasTokens, new JsonObject());
            case PARTIAL_CONFIG ->
                withSettings(
                        "127.0.0.1:" + port,
                        hasTokens,
                        JsonObject.of("host", host, "security", JsonObject.of("tokenRequired", false)));
            case OF_PROCESS -> vertx.deployVerticle(new GossipWebVerticle(ofProcess(address, hasTokens)));
            case SERVER -> server("127.0.0.1:7280", web);
            case SERVER_AT_ITS_GOSSIP_ADDRESS -> server(address, new GossipWebOptions().setSecurity(web.getSecurity()));
            case ADMIN_SERVER -> adminServer(address, hasTokens);
        };
    }

    private GossipWebOptions options(String host, boolean hasTokens) {
        GossipWebOptions options = new GossipWebOptions().setHost(host).setPort(port);
        options.getSecurity().setTokens(hasTokens ? List.of(new AccessToken(TOKEN, TokenRole.READ)) : List.of());
        return options;
    }

    private GossipWebOptions ofProcess(String address, boolean hasTokens) {
        Map<String, String> variables = new HashMap<>(Map.of("GOSSIP_LISTEN_ADDR", address));
        if (hasTokens) {
            variables.put("GOSSIP_READ_TOKEN_FILE", tokenFile);
        }
        return HttpSettings.read(new ProcessSettings(variables, Properties::new));
    }

    private Future<?> withSettings(String address, boolean hasTokens, JsonObject config) {
        System.setProperty("gossip.listen-addr", address);
        if (hasTokens) {
            System.setProperty("gossip.read-token-file", tokenFile);
        }
        return vertx.deployVerticle(new GossipWebVerticle(), new DeploymentOptions().setConfig(config));
    }

    private Future<?> server(String gossipAddress, GossipWebOptions web) {
        GossipOptions gossip = new GossipOptions();
        gossip.getNode().setListenAddress(gossipAddress).setPlain(PlainDatagrams.SEND);
        // Gossip stays in memory, where a wildcard is not an address.
        Transport memory = new InMemoryNetwork(new Random(1)).transport();
        Transport atOneAddress = (owner, wanted) -> memory.open(owner, GossipAddress.parse("127.0.0.1:7280"));
        return GossipServer.start(vertx, new GossipServerOptions(gossip, web), atOneAddress);
    }

    private Future<?> adminServer(String address, boolean hasTokens) {
        GossipNodeOptions node = new GossipNodeOptions()
                .setListenAddress("127.0.0.1:0")
                .setAdminAddress(address)
                .setAdminReadTokenFile(hasTokens ? tokenFile : null);
        return Vertx.builder()
                .with(withHosts(NAMES))
                .withClusterManager(new GossipClusterManager(node))
                .buildClustered()
                .andThen(built -> {
                    if (built.succeeded()) {
                        instances.add(built.result());
                    }
                });
    }

    private static VertxOptions withHosts(String line) {
        return new VertxOptions()
                .setAddressResolverOptions(new AddressResolverOptions().setHostsValue(Buffer.buffer(line + "\n")));
    }

    private int status(String host, String path, String token) {
        String target = host.equals("0.0.0.0") || host.equals("::") ? "127.0.0.1" : host;
        HttpRequest<Buffer> request = client.getAbs("http://" + new HostPort(target, port) + path);
        return result((token.isEmpty() ? request : request.bearerTokenAuthentication(token)).send())
                .statusCode();
    }
}
