/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.gossip.cli.Main;
import io.gossip.cluster.GossipClusterManager;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.messaging.ChannelMetrics;
import io.gossip.messaging.MessageNode;
import io.gossip.messaging.MessageNodeOptions;
import io.gossip.messaging.MessageProxy;
import io.gossip.messaging.MessagingOptions;
import io.gossip.testkit.ChildProcess;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.HostPort;
import io.gossip.transport.InMemoryNetwork;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.Transport;
import io.gossip.transport.UdpTransport;
import io.gossip.web.GossipServer;
import io.gossip.web.GossipServerOptions;
import io.gossip.web.GossipWebOptions;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts members in every way, at every kind of address. Only the loopback is ever bound: the network addresses are reserved for
 * documentation, so a member that passes the rule there fails at its bind. That needs neither root, IPv6 nor a network.
 */
class SecretRuleIT {
    private static final String REFUSAL = "would listen beyond the loopback";
    private static final String LOOPBACK = "127.0.0.1:0";
    private static final String NETWORK = "192.0.2.1:0";
    private static final List<String> EXPOSED =
            List.of("0.0.0.0:0", "[::]:0", NETWORK, "[2001:db8::1]:0", "[::ffff:192.0.2.1]:0");

    /** A way to start a member. The last three keep gossip on the loopback, and take the address for another server. */
    enum Way {
        NODE,
        CUSTOM_TRANSPORT,
        VERTICLE,
        VERTICLE_FROM_JSON,
        SERVER,
        CLUSTER_MANAGER,
        MESSAGE_NODE,
        EVENT_BUS,
        MESSAGE_SERVER,
        MESSAGE_PROXY
    }

    private final Vertx vertx = Vertx.vertx(withNames());
    private final AtomicInteger opened = new AtomicInteger();
    private final Transport counting = (owner, address) -> {
        opened.incrementAndGet();
        return new UdpTransport().open(owner, address);
    };
    private Path directory = Path.of("");
    private String secret = "";

    @BeforeEach
    void writeSecrets(@TempDir Path temporary) throws IOException {
        directory = temporary;
        secret = Files.writeString(directory.resolve("secrets"), "a".repeat(32) + "\n")
                .toString();
        Files.writeString(directory.resolve("other"), "b".repeat(32) + "\n");
    }

    @AfterEach
    void close() {
        Stream.of("secret-file", "plain", "config").forEach(key -> System.clearProperty("gossip." + key));
        Waiting.result(vertx.close());
    }

    private static VertxOptions withNames() {
        return new VertxOptions()
                .setAddressResolverOptions(
                        new AddressResolverOptions().setHostsValue(Buffer.buffer("192.0.2.1 shop.test\n")));
    }

    static Stream<Arguments> exposed() {
        return Stream.concat(
                Stream.of(Way.values()).flatMap(way -> EXPOSED.stream().map(address -> arguments(way, address))),
                Stream.of(Way.EVENT_BUS, Way.MESSAGE_SERVER).map(way -> arguments(way, "shop.test:0")));
    }

    @ParameterizedTest
    @MethodSource("exposed")
    void refusesToListenBeyondTheLoopbackWithoutASecret(Way way, String address) {
        assertThat(Waiting.failure(start(way, address, new GossipNodeOptions())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(REFUSAL, "gossip secret new", "GOSSIP_SECRET_FILE=", "plain=send");
        assertThat(opened).hasValue(0);
    }

    @ParameterizedTest
    @EnumSource
    void needsNothingOnTheLoopback(Way way) {
        assertThat(outcome(start(way, LOOPBACK, new GossipNodeOptions()))).isEqualTo("started");
    }

    /** A machine without IPv6 fails at the bind. */
    @ParameterizedTest
    @EnumSource
    void doesNotRefuseTheLoopbackOfIpv6(Way way) {
        assertThat(outcome(start(way, "[::1]:0", new GossipNodeOptions()))).doesNotContain(REFUSAL);
    }

    @ParameterizedTest
    @EnumSource
    void reachesItsBindWithASecretOrAsAnOpenCluster(Way way) {
        assertThat(outcome(start(way, NETWORK, new GossipNodeOptions().setSecretFile(secret))))
                .isEqualTo("cannot bind");
        assertThat(outcome(start(way, NETWORK, new GossipNodeOptions().setPlain(PlainDatagrams.SEND))))
                .isEqualTo("cannot bind");
    }

    @Test
    void membersInMemoryNeedNoSecret() {
        System.setProperty("gossip.secret-file", secret);
        InMemoryNetwork network = new InMemoryNetwork(new SplittableRandom(1));
        GossipOptions options = new GossipOptions().setNode(new GossipNodeOptions().setListenAddress(NETWORK));
        MessageNodeOptions messaging =
                new MessageNodeOptions(options, new MessagingOptions().setListenAddress("192.0.2.1:7000"));

        assertThat(outcome(GossipNode.start(vertx, options.getNode(), Map.of(), network.transport())))
                .isEqualTo("started");
        assertThat(outcome(GossipServer.start(vertx, server(options), network.transport())
                        .compose(GossipServer::close)))
                .isEqualTo("started");
        assertThat(outcome(
                        MessageNode.start(vertx, messaging, network.transportWithStreams(), null, ChannelMetrics.NONE)))
                .isEqualTo("started");
    }

    @ParameterizedTest
    @EnumSource
    void optionsInCodeCannotDropTheSecretOfTheProcess(Way way) {
        System.setProperty("gossip.secret-file", secret);

        assertThat(outcome(start(way, NETWORK, new GossipNodeOptions().setPlain(PlainDatagrams.SEND))))
                .contains(REFUSAL, "gossip.secret-file");
        assertThat(outcome(start(way, LOOPBACK, new GossipNodeOptions()))).isEqualTo("started");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # process: secret | plain | code: secret | plain  | outcome
            secrets           |       |              |        | do not use the secret of gossip.secret-file
            secrets           | send  |              | SEND   | do not use the secret of gossip.secret-file
            secrets           |       | other        |        | do not use the secret of gossip.secret-file
            secrets           |       | secrets      | SEND   | weaken gossip.secret-file
            secrets           |       | secrets      | ACCEPT | weaken gossip.secret-file
            secrets           | accept| secrets      | SEND   | weaken gossip.plain
                              | refuse| secrets      | SEND   | weaken gossip.plain
            secrets           |       | ./secrets    |        | cannot bind
            secrets           | send  | secrets      | SEND   | cannot bind
            secrets           | send  | secrets      | REFUSE | cannot bind
                              | send  | secrets      |        | cannot bind
                              |       | secrets      | SEND   | cannot bind
            """)
    void optionsInCodeMayOnlyBeStricterThanTheProcess(
            @Nullable String namedFile,
            @Nullable String namedPlain,
            @Nullable String file,
            @Nullable PlainDatagrams plain,
            String expected) {
        if (namedFile != null) {
            System.setProperty(
                    "gossip.secret-file", directory.resolve(namedFile).toString());
        }
        if (namedPlain != null) {
            System.setProperty("gossip.plain", namedPlain);
        }
        GossipNodeOptions options = new GossipNodeOptions()
                .setSecretFile(file == null ? null : directory.resolve(file).toString())
                .setPlain(plain);

        assertThat(outcome(start(Way.NODE, NETWORK, options))).contains(expected);
    }

    @Test
    void aRunningMemberStaysAsStrictAsItsProcessWasAtTheStart() throws IOException {
        Path file = Files.writeString(
                directory.resolve("gossip.json"),
                JsonObject.of("secret-file", secret).encode());
        System.setProperty("gossip.config", file.toString());
        GossipNode node = Waiting.result(GossipNode.start(
                vertx, GossipNodeOptions.ofProcess().setListenAddress(NETWORK), Map.of(), wrappedInMemory()));
        GossipNodeOptions open = node.options().setPlain(PlainDatagrams.ACCEPT);

        assertThat(Waiting.failure(node.reconfigure(open))).hasMessageContainingAll("weaken", "secret-file");
        assertThat(node.options().getPlain()).isEqualTo(PlainDatagrams.REFUSE);

        Files.writeString(
                file, JsonObject.of("secret-file", secret, "plain", "accept").encode());
        assertThat(Waiting.failure(node.reconfigure(open))).hasMessageContainingAll("weaken", "restart");
    }

    @Test
    void changesOfThePolicyApplyInTheOrderOfTheirCalls() {
        System.setProperty("gossip.plain", "accept");
        GossipNodeOptions closed = new GossipNodeOptions().setSecretFile(secret).setListenAddress(NETWORK);
        GossipNode node = Waiting.result(GossipNode.start(vertx, closed, Map.of(), wrappedInMemory()));
        GossipNodeOptions refuse = node.options();
        GossipNodeOptions accept = node.options().setPlain(PlainDatagrams.ACCEPT);

        // On the node's own event loop, no other task can run between the two calls.
        Waiting.result(node.withState(state -> Future.all(node.reconfigure(accept), node.reconfigure(refuse)))
                .compose(both -> both));

        assertThat(node.options().getPlain()).isEqualTo(PlainDatagrams.REFUSE);
        assertThat(Waiting.result(node.reconfigure(accept)).applied()).containsExactly("plain");
    }

    @ParameterizedTest
    @EnumSource
    void anUnreadableSettingsFileFailsTheStartBeyondTheLoopback(Way way) {
        System.setProperty("gossip.config", directory.resolve("missing.json").toString());

        assertThat(outcome(start(way, NETWORK, new GossipNodeOptions().setPlain(PlainDatagrams.SEND))))
                .contains("cannot read", "missing.json");
        assertThat(outcome(start(way, LOOPBACK, new GossipNodeOptions()))).isEqualTo("started");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0:0", "[::]:0", NETWORK, "[2001:db8::1]:0"})
    void theProgramExitsWithAUsageError(String address) throws Exception {
        assertThat(runProgram(2, "--gossip-addr", address))
                .contains(REFUSAL, "gossip secret new > secrets", "GOSSIP_SECRET_FILE=secrets", "GOSSIP_PLAIN=send");
    }

    @Test
    void theProgramReachesItsBindWithASecretOrAsAnOpenCluster() throws Exception {
        assertThat(runProgram(1, "--gossip-addr", NETWORK, "--secret-file", secret))
                .contains("cannot listen on UDP");
        assertThat(runProgram(1, "--gossip-addr", NETWORK, "--plain", "send")).contains("cannot listen on UDP");
    }

    private String runProgram(int status, String... options) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("node", "--listen-addr", LOOPBACK));
        words.addAll(List.of(options));
        Path output = directory.resolve("output");
        List<String> jvm = List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"));
        Process process = new ProcessBuilder(ChildProcess.java(jvm, Main.class, words))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(Waiting.TIMEOUT_SECONDS, TimeUnit.SECONDS))
                    .isTrue();
            assertThat(process.exitValue()).as(Files.readString(output)).isEqualTo(status);
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }

    private Future<?> start(Way way, String address, GossipNodeOptions node) {
        node.setListenAddress(way.compareTo(Way.EVENT_BUS) < 0 ? address : LOOPBACK);
        GossipOptions gossip = new GossipOptions().setNode(node);
        MessageNodeOptions messaging = new MessageNodeOptions(
                gossip, new MessagingOptions().setListenAddress(way == Way.MESSAGE_NODE ? LOOPBACK : address));
        return switch (way) {
            case NODE -> GossipNode.start(vertx, node);
            case CUSTOM_TRANSPORT -> GossipNode.start(vertx, node, Map.of(), counting);
            case VERTICLE -> vertx.deployVerticle(new GossipVerticle(gossip));
            case VERTICLE_FROM_JSON ->
                vertx.deployVerticle(new GossipVerticle(), new DeploymentOptions().setConfig(gossip.toJson()));
            case SERVER -> GossipServer.start(vertx, server(gossip), counting);
            case CLUSTER_MANAGER -> startClustered(node, new EventBusOptions());
            case MESSAGE_NODE, MESSAGE_SERVER -> MessageNode.start(vertx, messaging);
            case EVENT_BUS ->
                startClustered(
                        node,
                        new EventBusOptions()
                                .setHost(HostPort.parse("address", address).host()));
            case MESSAGE_PROXY -> MessageProxy.start(vertx, messaging);
        };
    }

    /** The wrapper makes it a custom transport, to which the rule applies, and it still binds nothing. */
    private static Transport wrappedInMemory() {
        Transport memory = new InMemoryNetwork(new SplittableRandom(1)).transport();
        return (owner, address) -> memory.open(owner, address);
    }

    private static GossipServerOptions server(GossipOptions gossip) {
        return new GossipServerOptions(
                gossip, new GossipWebOptions().setHost("127.0.0.1").setPort(0));
    }

    private static Future<Void> startClustered(GossipNodeOptions node, EventBusOptions bus) {
        return Vertx.builder()
                .with(withNames().setEventBusOptions(bus))
                .withClusterManager(new GossipClusterManager(node))
                .buildClustered()
                .compose(Vertx::close);
    }

    private static String outcome(Future<?> start) {
        return Waiting.result(
                start.map("started").otherwise(failure -> isBindFailure(failure) ? "cannot bind" : failure.toString()));
    }

    private static boolean isBindFailure(@Nullable Throwable failure) {
        return failure != null && (failure instanceof BindException || isBindFailure(failure.getCause()));
    }
}
