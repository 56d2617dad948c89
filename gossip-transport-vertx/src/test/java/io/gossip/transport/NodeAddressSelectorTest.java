/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.testkit.Waiting;
import io.gossip.transport.internal.address.AddressSelectionRules;
import io.gossip.transport.internal.address.AddressSelectionRules.Seed;
import io.gossip.transport.internal.address.NodeAddressSelector;
import io.gossip.transport.internal.discovery.HostResolver;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.node.NodeStarter;
import io.gossip.transport.internal.persistence.GroupCommitStoreWriter;
import io.gossip.transport.internal.security.IdentityKeyFile;
import io.gossip.transport.internal.startup.ClusterManagerAddressHints;
import io.gossip.transport.internal.startup.NodeStartupInfo;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.gossip.transport.store.MemberStore;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.BindException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts nodes on an in-memory network with fake routes and names, so that no real interface is touched. */
class NodeAddressSelectorTest {
    private static final ClusterManagerAddressHints MANAGER = new ClusterManagerAddressHints(true, null);
    private static final Map<String, List<String>> NAMES = Map.of(
            "members", List.of("10.1.0.8", "10.1.0.9"),
            "with-me", List.of("10.1.0.8", "172.17.0.1"),
            "me", List.of("10.1.0.7"),
            "local", List.of("127.0.1.1"));

    private final Map<String, List<String>> names = new ConcurrentHashMap<>(NAMES);
    private final Vertx vertx = Vertx.vertx();
    private final Transport memory = new InMemoryNetwork(TestRandom.create()).transport();
    private FakeNetworkRoutes routes = new FakeNetworkRoutes()
            .with("172.17.0.1", "172.17.")
            .with("10.1.0.7", "10.1.")
            .with("192.168.0.7", "192.168.")
            .with("fd00::7", "fd00:")
            .withDefault("192.168.0.7");

    @AfterEach
    void close() {
        Waiting.result(vertx.close());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # seeds                   | listen address | refused at
            10.1.0.8:7280             |                | 10.1.0.7
            members:7280              |                | 10.1.0.7
            unknown:7280              |                | 192.168.0.7
            me:7280 me:7281           |                | 10.1.0.7
            [fd00::8]:7280            |                | fd00::7
                                      | me:7280        | 10.1.0.7
                                      | local:7280     |
            127.0.0.1:7280 local:7280 |                |
            [::1]:7280                |                |
            """)
    void needsASecretWhereSeedsOrNamesLeadBeyondTheLoopback(
            @Nullable String seeds, @Nullable String listen, @Nullable String refused) {
        GossipNodeOptions options = seeded(seeds).setPlain(null);
        Future<GossipNode> started = start(listen == null ? options : options.setListenAddress(listen), MANAGER);

        if (refused == null) {
            assertThat(Waiting.result(started).options().getSecretFile()).isNull();
        } else {
            assertThat(Waiting.failure(started))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("at " + refused + ", without a secret");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # seeds                       | cluster host | chosen
                                          |              | 127.0.0.1:10000
                                          | 10.1.0.7     | 127.0.0.1:10000
            127.0.0.1:7280 local:7280     | 10.1.0.7     | 127.0.0.1:10000
            localhost:7280                |              | 127.0.0.1:10000
            [::1]:7280                    |              | [::1]:10000
            10.1.0.8:7280                 |              | 10.1.0.7:7280
            members:7281                  |              | 10.1.0.7:7281
            local:1 members:7280          |              | 10.1.0.7:7280
            unknown:1 members:7280        |              | 10.1.0.7:7280
            [fd00::8]:7280                |              | [fd00::7]:7280
            198.51.100.1:7280             |              | 192.168.0.7:7280
            unknown:7280                  |              | 192.168.0.7:7280
            with-me:7280                  |              | 172.17.0.1:7280
            10.1.0.8:7280 10.1.0.7:7281   |              | 10.1.0.7:7281
            members:7280                  | 192.168.0.7  | 192.168.0.7:7280
            172.17.0.2:1 members:7280     |              | 172.17.0.1:1
            10.1.0.1:1 192.0.2.1:2 192.0.2.2:2 |         | 10.1.0.7:1
            192.0.2.1:2 192.0.2.2:2 10.1.0.1:1 |         | 10.1.0.7:1
            192.168.0.8:1 172.17.0.2:2    |              | 192.168.0.7:1
            192.0.2.1:1 [fd00::8]:2       |              | 192.168.0.7:1
            172.17.0.2:1 10.1.0.8:7280    |              | 172.17.0.1:1
            [fd00::8]:7280 members:7280   |              | [fd00::7]:7280
            unknown:7280                  | me           | 10.1.0.7:7280
            """)
    void choosesItsAddressFromTheSeeds(@Nullable String seeds, @Nullable String clusterHost, String chosen) {
        GossipNode node = Waiting.result(start(seeded(seeds), new ClusterManagerAddressHints(true, clusterHost)));

        assertThat(node.listenAddress()).hasToString(chosen);
        assertThat(node.self().gossipAddress()).hasToString(chosen);
        assertThat(node.options().getListenAddress())
                .as("the address that HTTP follows")
                .isEqualTo(GossipNodeOptions.DEFAULT_LISTEN_ADDRESS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # seeds        | cluster host | advertised
                           |              | 192.168.0.7:9
            local:7280     |              | 192.168.0.7:9
            unknown:7280   |              | 192.168.0.7:9
            members:7280   |              | 10.1.0.7:9
            members:7280   | 0.0.0.0      | 10.1.0.7:9
            members:7280   | 172.17.0.1   | 172.17.0.1:9
            """)
    void aWildcardFindsItsAdvertisedAddress(@Nullable String seeds, @Nullable String clusterHost, String advertised) {
        GossipNode node = Waiting.result(
                start(seeded(seeds).setListenAddress("0.0.0.0:9"), new ClusterManagerAddressHints(true, clusterHost)));

        assertThat(node.listenAddress()).hasToString("0.0.0.0:9");
        assertThat(node.self().gossipAddress()).hasToString(advertised);
    }

    @Test
    void explicitSettingsWin() {
        ClusterManagerAddressHints elsewhere = new ClusterManagerAddressHints(true, "172.17.0.1");
        assertThat(started(seeded("members:7280").setListenAddress("192.168.0.7:1"), elsewhere))
                .isEqualTo("192.168.0.7:1 192.168.0.7:1");
        assertThat(started(seeded("members:7280").setAdvertiseAddress("192.168.0.7:2"), MANAGER))
                .isEqualTo("192.168.0.7:2 192.168.0.7:2");
        assertThat(started(seeded("members:7280").setAdvertiseAddress("203.0.113.5:0"), MANAGER))
                .isEqualTo("10.1.0.7:7280 203.0.113.5:7280");
    }

    @Test
    void anUnsetAddressSurvivesJsonAndReconfiguration() {
        GossipNodeOptions options = new GossipNodeOptions(seeded("members:7280").toJson());
        GossipNode node = Waiting.result(start(options, ClusterManagerAddressHints.NONE));

        assertThat(node.listenAddress()).hasToString("10.1.0.7:7280");
        assertThat(node.preview(seeded("members:7280").setLifeLine(false), Map.of()))
                .isEqualTo(Reconfiguration.NOTHING);
    }

    @Test
    void usesTheOnlyAddressIfThereIsNoDefaultRoute() {
        routes = new FakeNetworkRoutes().with("10.1.0.7", "10.1.").with("fe80::1", "fe80:");

        assertThat(started(seeded("unknown:7280"), MANAGER)).isEqualTo("10.1.0.7:7280 10.1.0.7:7280");
    }

    @Test
    void failsIfNoAddressCanBeChosen() {
        routes = new FakeNetworkRoutes();
        assertThat(Waiting.failure(start(seeded("unknown:7280"), MANAGER))).isInstanceOf(NoRouteToHostException.class);

        routes.with("172.17.0.1", "172.17.").with("192.168.0.7", "192.168.");
        assertThat(Waiting.failure(start(seeded("unknown:7280"), MANAGER)))
                .isInstanceOf(NoRouteToHostException.class)
                .hasMessageContainingAll("172.17.0.1", "192.168.0.7", "GOSSIP_GOSSIP_ADDR");
        assertThat(Waiting.failure(start(seeded("members:7280"), MANAGER)))
                .isInstanceOf(NoRouteToHostException.class)
                .hasMessageContaining("members:7280");
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:10000, 10.1.0.8:7280",
        "127.0.0.1:1, members:7280",
        "127.0.0.1:1, 127.0.0.1:1 10.1.0.8:7280",
        "10.1.0.7:1, [fd00::8]:7280"
    })
    void failsIfItsAddressReachesNoSeed(String listen, String seeds) {
        assertThat(Waiting.failure(start(seeded(seeds).setListenAddress(listen), MANAGER)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(listen);
    }

    @ParameterizedTest
    @CsvSource({"10.1.0.7:7280", "unknown:7280", "127.0.0.1:2 10.1.0.8:7280", "127.0.0.1:1"})
    void startsOnTheLoopbackIfASeedMayBeReachable(String seeds) {
        assertThat(started(seeded(seeds).setListenAddress("127.0.0.1:1"), MANAGER))
                .isEqualTo("127.0.0.1:1 127.0.0.1:1");
    }

    @Test
    void failsIfTheClusterHostIsOnTheLoopbackAndTheSeedsAreNot() {
        assertThat(Waiting.failure(start(seeded("members:7280"), new ClusterManagerAddressHints(true, "127.0.0.1"))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("-cluster-host");
    }

    @Test
    void clusterManagersWithoutSettingsShareARangeOfPortsThatAreNoSeeds() {
        List<GossipNode> nodes = IntStream.range(0, 10)
                .mapToObj(i -> Waiting.result(start(seeded(null), MANAGER)))
                .toList();

        assertThat(nodes)
                .map(GossipNode::listenAddress)
                .isEqualTo(startupInfo(nodes.get(0)).localRange());
        assertThat(nodes.get(9).listenAddress()).hasToString("127.0.0.1:10009");
        assertThat(nodes.get(9).options().hasSeeds()).isFalse();
        assertThat(Waiting.result(nodes.get(9).snapshot()).seedAddresses()).isEmpty();
        assertThat(Waiting.failure(start(seeded(null), MANAGER))).isInstanceOf(BindException.class);
    }

    @Test
    void withoutLocalDiscoveryThereIsOnlyTheDefaultPort() {
        GossipNode first = Waiting.result(start(seeded(null).setLocalDiscovery(false), MANAGER));

        assertThat(startupInfo(first).localRange()).isEmpty();
        assertThat(Waiting.failure(start(seeded(null).setLocalDiscovery(false), MANAGER)))
                .isInstanceOf(BindException.class);
        assertThat(Waiting.failure(start(seeded(null).setLocalDiscovery(false), ClusterManagerAddressHints.NONE)))
                .isInstanceOf(BindException.class);
    }

    @ParameterizedTest
    @CsvSource({"7280, 19580", "53226, 65526", "53227, 40927"})
    void theSeedsPortGivesWayToTenDistantOnes(int seedPort, int firstSpare) {
        String seed = "members:" + seedPort;
        assertThat(Waiting.result(start(seeded(seed), MANAGER)).listenAddress().port())
                .isEqualTo(seedPort);
        assertThat(IntStream.range(0, 10).mapToObj(i -> Waiting.result(start(seeded(seed), MANAGER))))
                .map(node -> node.self().gossipAddress().port())
                .isEqualTo(IntStream.range(firstSpare, firstSpare + 10).boxed().toList());
        assertThat(Waiting.failure(start(seeded(seed), MANAGER)))
                .isInstanceOf(BindException.class)
                .hasMessageContainingAll("10.1.0.7:" + seedPort, "10.1.0.7:" + (firstSpare + 9));
    }

    @ParameterizedTest
    @CsvSource({"members:7280", "127.0.0.1:7280"})
    void aMemberWithAnIdentityOfItsOwnTakesNoSparePort(String seed, @TempDir Path directory) throws IOException {
        Path key = directory.resolve("key.pem");
        IdentityKeyFile.create(key);
        Waiting.result(start(seeded(seed), MANAGER));

        assertThat(Waiting.failure(start(seeded(seed).setNodeId("one"), ClusterManagerAddressHints.NONE)))
                .isInstanceOf(BindException.class)
                .hasMessageContaining("node-id");
        assertThat(Waiting.failure(start(seeded(seed).setIdentityKey(key.toString()), ClusterManagerAddressHints.NONE)))
                .isInstanceOf(BindException.class)
                .hasMessageContaining("identity-key");
        assertThat(Waiting.failure(start(seeded(seed), ClusterManagerAddressHints.NONE, new BlockingStore())))
                .isInstanceOf(BindException.class)
                .hasMessageContaining("data directory");
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1:10000", "10.1.0.7:7280"})
    void aMemberThatIsItsOnlySeedHasNoSeeds(String seed) {
        assertThat(Waiting.result(start(seeded(seed), MANAGER)).options().hasSeeds())
                .isFalse();
    }

    @Test
    void aMemberThatMovedToTheNextPortHasTheFirstAsItsSeed() {
        Waiting.result(start(seeded("127.0.0.1:10000"), MANAGER));
        GossipNode second = Waiting.result(start(seeded("127.0.0.1:10000"), MANAGER));

        assertThat(second.options().hasSeeds()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"localhost:7280, 127.0.0.1:10000", "127.0.0.1:7280, 127.0.0.1:10000", "[::1]:7280, [::1]:10000"})
    void clusterManagersWithALoopbackSeedProbeTheRangeThatTheyUse(String seed, String firstAddress) {
        GossipNode first = Waiting.result(start(seeded(seed), MANAGER));
        GossipNode second = Waiting.result(start(seeded(seed), MANAGER));

        assertThat(first.listenAddress()).hasToString(firstAddress);
        assertThat(startupInfo(first).localRange()).contains(second.listenAddress());
        assertThat(startupInfo(second).localRange()).contains(first.listenAddress());
    }

    @Test
    void aClusterManagerOnTheDefaultPortJoinsThroughALoopbackSeed() {
        GossipNode seed = Waiting.result(start(seeded(null).setListenAddress("127.0.0.1:7280"), MANAGER));
        GossipNode member = Waiting.result(start(seeded("127.0.0.1:7280"), MANAGER));

        assertThat(member.listenAddress()).hasToString("127.0.0.1:10000");
        Waiting.until(vertx, () -> seed.liveNodes().map(live -> live.contains(member.self())));
    }

    @Test
    void aRemoteSeedOrTheOptOutDisablesLocalDiscovery() {
        GossipNode remote = Waiting.result(start(seeded("members:7280"), MANAGER));
        GossipNode optedOut = Waiting.result(start(seeded("localhost:7280").setLocalDiscovery(false), MANAGER));

        assertThat(startupInfo(remote).localRange()).isEmpty();
        assertThat(startupInfo(optedOut).localRange()).isEmpty();
    }

    @Test
    void anAdvertisedAddressAloneDoesNotOpenTheNetwork() {
        assertThat(started(seeded(null).setAdvertiseAddress("10.1.0.7:7280"), MANAGER))
                .isEqualTo("127.0.0.1:10000 10.1.0.7:7280");
    }

    @ParameterizedTest
    @CsvSource({"local:7280, 1", "localhost:7280, 0", "127.0.1.1:7280, 0", "me:7280, 0", "unknown:7280, 0"})
    void warnsIfASeedNameResolvesOnlyToTheLoopback(String seed, int expected) {
        assertThat(warningsWith("/etc/hosts", warnings -> Waiting.result(start(seeded(seed), MANAGER))))
                .hasSize(expected)
                .allSatisfy(line -> assertThat(line).contains(seed, "gossip-addr"));
    }

    @Test
    @Tag("slow")
    void awaitsASlowLookupIfTheRoutesAreAmbiguous() {
        routes = new FakeNetworkRoutes().with("10.1.0.7", "10.1.").with("192.168.0.7", "192.168.");
        assertThat(Waiting.failure(start(seeded("unknown:7280"), MANAGER))).hasMessageContaining("192.168.0.7");

        assertThat(Waiting.result(start(seeded("slow:7280"), MANAGER)).listenAddress())
                .hasToString("10.1.0.7:7280");
    }

    @Test
    void warnsIfASeedNameLaterContradictsItsChoice() {
        List<String> logged = warningsWith("has chosen", warnings -> {
            Waiting.result(start(seeded("late:7280").setSeedRefreshMillis(10), MANAGER));
            names.put("late", List.of("10.1.0.8"));
            Waiting.until(vertx, () -> Future.succeededFuture(!warnings.isEmpty()));
        });

        assertThat(logged).singleElement().asString().contains("192.168.0.7:7280", "10.1.0.8:7280 from 10.1.0.7");
    }

    @ParameterizedTest
    @CsvSource({"192.168.0.8:1", "10.1.0.8:1 198.51.100.1:1", "[fd00::8]:1"})
    void oneSeedOnItsRouteConfirmsAChoiceAndTheOtherVersionSaysNothing(String addresses) {
        List<GossipAddress> found =
                Stream.of(addresses.split(" ", -1)).map(GossipAddress::parse).toList();

        assertThat(new AddressSelectionRules(List.of(new Seed("late:1", 1, found)), null, routes, false)
                        .contradiction(GossipAddress.parse("192.168.0.7:1")))
                .isEmpty();
    }

    @Test
    void joinsIfTheSeedNameLaterHasOnlyTheOtherIpVersion() {
        GossipNode first = Waiting.result(start(seeded("late:7280").setSeedRefreshMillis(10), MANAGER));
        names.put("late", List.of("fd00::7"));
        GossipNode second = Waiting.result(start(seeded("late:7280"), MANAGER));

        assertThat(first.listenAddress()).hasToString("192.168.0.7:7280");
        assertThat(second.listenAddress()).hasToString("[fd00::7]:7280");
        Waiting.until(vertx, () -> first.liveNodes().map(live -> live.contains(second.self())));
        Waiting.until(vertx, () -> second.liveNodes().map(live -> live.contains(first.self())));
    }

    @ParameterizedTest
    @CsvSource({"false, 192.168.0.7:1", "true, [fd00::7]:1"})
    void usesThePreferredIpVersionWhileNoSeedResolves(boolean prefersIpv6, String chosen) throws Exception {
        routes.withDefault("fd00::7");

        assertThat(new AddressSelectionRules(List.of(new Seed("late:1", 1, List.of())), null, routes, prefersIpv6)
                        .listen(null)
                        .orElseThrow()
                        .addresses())
                .containsExactly(GossipAddress.parse(chosen));
    }

    private static List<String> warningsWith(String text, Consumer<List<String>> action) {
        List<String> warnings = new CopyOnWriteArrayList<>();
        Handler recorder = new StreamHandler() {
            @Override
            public synchronized void publish(LogRecord record) {
                if (record.getLevel().equals(Level.WARNING)
                        && record.getMessage().contains(text)) {
                    warnings.add(record.getMessage());
                }
            }
        };
        Logger logger = Logger.getLogger(GossipNode.class.getName());
        Level before = logger.getLevel();
        logger.setLevel(Level.WARNING);
        logger.addHandler(recorder);
        try {
            action.accept(warnings);
        } finally {
            logger.removeHandler(recorder);
            logger.setLevel(before);
        }
        return warnings;
    }

    @Test
    void choosesItsAddressFromASeedSourceAndJoinsThroughIt() {
        GossipNode first =
                Waiting.result(start(seeded(null).setListenAddress("10.1.0.8:7280"), ClusterManagerAddressHints.NONE));
        GossipNode second = Waiting.result(
                start(seeded(null).setSeedSource(v -> Future.succeededFuture(List.of("members:7280"))), MANAGER));

        assertThat(second.listenAddress()).hasToString("10.1.0.7:7280");
        Waiting.until(vertx, () -> first.liveNodes().map(live -> live.contains(second.self())));
    }

    @Test
    void aSeedSourceCountsAsSeedsWhileItThrows() {
        AtomicReference<SeedSource> source = new AtomicReference<>(v -> {
            throw new IllegalStateException("the registry is down");
        });
        GossipNode node = Waiting.result(start(
                seeded(null)
                        .setSeedRefreshMillis(10)
                        .setSeedSource(v -> Objects.requireNonNull(source.get()).seeds(v)),
                MANAGER));

        assertThat(node.options().hasSeeds()).isTrue();
        assertThat(node.listenAddress()).hasToString("192.168.0.7:10000");
        source.set(v -> Future.succeededFuture(List.of("10.1.0.8:1")));
        Waiting.until(
                vertx, () -> node.snapshot().map(now -> !now.seedAddresses().isEmpty()));
    }

    @Test
    void describesItsStartInOneLine() {
        GossipNode node = Waiting.result(start(seeded("members:7280").setNodeId("a"), MANAGER));

        assertThat(startupInfo(node).logLine("10.1.0.7:7290", 3))
                .isEqualTo("Member a of cluster 'default-cluster' started: gossip 10.1.0.7:7280/udp (the route to seed"
                        + " 10.1.0.8:7280), no peer port, event bus 10.1.0.7:7290/tcp, seeds members:7280, encryption off,"
                        + " members 3");
    }

    private static NodeStartupInfo startupInfo(GossipNode node) {
        return NodeInternals.of(node).startup();
    }

    /** Disables liveness connections, because the peer port would be a real socket. */
    private static GossipNodeOptions seeded(@Nullable String seeds) {
        return new GossipNodeOptions()
                .setLifeLine(false)
                .setPlain(PlainDatagrams.SEND)
                .setSeedNodes(seeds == null ? List.of() : List.of(seeds.split(" ", -1)));
    }

    private String started(GossipNodeOptions options, ClusterManagerAddressHints addressHints) {
        GossipNode node = Waiting.result(start(options, addressHints));
        return node.listenAddress() + " " + node.self().gossipAddress();
    }

    private Future<GossipNode> start(GossipNodeOptions options, ClusterManagerAddressHints addressHints) {
        return start(options, addressHints, null);
    }

    private Future<GossipNode> start(
            GossipNodeOptions options, ClusterManagerAddressHints addressHints, @Nullable MemberStore store) {
        HostResolver quick = host -> names.containsKey(host)
                ? Future.succeededFuture(names.getOrDefault(host, List.of()).stream()
                        .map(ip -> FakeNetworkRoutes.ip(ip).getAddress())
                        .toList())
                : Future.failedFuture(new UnknownHostException(host));
        HostResolver resolver = host ->
                host.equals("slow") ? vertx.timer(5_500).compose(due -> quick.resolve("members")) : quick.resolve(host);
        NodeEventLoopContext context = NodeEventLoopContext.create(vertx, System::nanoTime);
        NodeStarter start = new NodeStarter(
                context,
                options,
                self -> Map.of(),
                new MachineTransport(memory),
                store,
                InstantSource.system(),
                new NodeAddressSelector.Network(resolver, routes),
                addressHints,
                GroupCommitStoreWriter.Limits.forHeap(Long.MAX_VALUE));
        return context.call(start::run).map(GossipNode::new);
    }

    /** Makes the in-memory network pass for that of a machine, which has wildcard addresses. */
    private record MachineTransport(Transport memory) implements Transport {
        @Override
        public boolean hasTcp() {
            return true;
        }

        @Override
        public Future<GossipSocket> open(Vertx vertx, GossipAddress address) {
            if (!address.isWildcard()) {
                return memory.open(vertx, address);
            }
            return memory.open(vertx, GossipAddress.parse("10.9.9.9:" + address.port()))
                    .map(socket -> (GossipSocket) Proxy.newProxyInstance(
                            GossipSocket.class.getClassLoader(),
                            new Class<?>[] {GossipSocket.class},
                            (proxy, method, arguments) -> method.getName().equals("localAddress")
                                    ? address
                                    : method.invoke(socket, arguments)));
        }
    }
}
