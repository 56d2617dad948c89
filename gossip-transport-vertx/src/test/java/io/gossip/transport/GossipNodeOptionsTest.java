/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.Profile;
import io.gossip.core.engine.ProtocolChoice;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.transport.internal.driver.EngineConfigFactory;
import io.gossip.transport.internal.option.NodeSettings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class GossipNodeOptionsTest {
    /** A non-default value for each option. */
    private static final JsonObject UNUSUAL = new JsonObject()
            .put("nodeId", "n-1")
            .put("generation", 7L)
            .put("clusterId", "other")
            .put("secretFile", "secrets")
            .put("plain", "accept")
            .put("identityKey", "identity.pem")
            .put("trustedSigners", JsonArray.of("bc44cbbd6d2e5db0db5d7b7852e7deb8338c208e345489cb88394ac4bb7a91d5"))
            .put("signatureForm", "compatible")
            .put("listenAddress", "[::1]:11000")
            .put("advertiseAddress", "example.org:12000")
            .put("seedNodes", new JsonArray().add("1.2.3.4:1").add("seed.example.org:2"))
            .put("gossipIntervalMillis", 50L)
            .put("protocolVersion", "v1")
            .put("profile", "jvm")
            .put("detector", "reference")
            .put("phiThreshold", 4.5)
            .put("samplingWindow", 10)
            .put("maxIntervalMillis", 11L)
            .put("initialIntervalMillis", 12L)
            .put("deadNodeGraceMillis", 13L)
            .put("tombstoneGraceMillis", 14L)
            .put("fanout", 5)
            .put("pushPauseMillis", 6L)
            .put("maxMembers", 16)
            .put("deadNodeMemory", 17)
            .put("maxEntryBytes", 18)
            .put("maxStreamBytes", 70_000)
            .put("maxStateBytes", 2_000_000L)
            .put("maxMapBytes", 3_000_000L)
            .put("maxBusQueueBytes", 5_000_000L)
            .put("maxDatagramBytes", 1_400)
            .put("replyLimitBytes", 0L)
            .put("receiveBufferBytes", 100_000)
            .put("plainSocket", true)
            .put("lifeLine", false)
            .put("silenceTimeoutMillis", 9_000L)
            .put("pauseTimeoutMillis", 26_000L)
            .put("peerPort", 24)
            .put("nodeLeftDelayMillis", 27_000L)
            .put("keepMessages", true)
            .put("busPort", 25)
            .put("localDiscovery", false)
            .put("adminAddress", "127.0.0.1:7380")
            .put("adminReadTokenFile", "readers")
            .put("adminWriteTokenFile", "writers")
            .put("expectedMembers", 21)
            .put("zone", "eu-west-1a")
            .put("lockLeaseMillis", 22_000L)
            .put("singletonMaxBlockedTimeMillis", 24_000L)
            .put("bootstrapTimeoutMillis", 90_000L)
            .put("startHold", "seeds")
            .put("lenientSessions", true)
            .put("exitHandover", true)
            .put("keepVote", true)
            .put("bootstrapWaitMillis", 31_000L)
            .put("operationTimeoutMillis", 32_000L)
            .put("existingGroup", true)
            .put("liteMember", true)
            .put("quorumRecovery", "available")
            .put("quorumRecoveryTimeoutMillis", 23_000L)
            .put("maxConsistentBytes", 4_000_000L)
            .put("consistentDataDir", "data")
            .put("backupDownload", true)
            .put("solicitedAnswersOnly", true)
            .put("randomSeed", -3L)
            .put("seedRefreshMillis", 19L);

    static Set<String> names() {
        return GossipNodeOptions.jsonNames();
    }

    @ParameterizedTest
    @MethodSource("names")
    void readsBackWhatItWrote(String name) {
        JsonObject one = new JsonObject().put(name, UNUSUAL.getValue(name));
        GossipNodeOptions options = new GossipNodeOptions(one);
        assertThat(options).isNotEqualTo(new GossipNodeOptions());
        assertThat(options.toJson().getValue(name)).isEqualTo(UNUSUAL.getValue(name));
        assertThat(new GossipNodeOptions(options)).isEqualTo(options).hasSameHashCodeAs(options);
        assertThat(new GossipNodeOptions(new JsonObject(options.toJson().encode())))
                .isEqualTo(options);
    }

    @ParameterizedTest
    @MethodSource("names")
    void rejectsValueOfWrongTypeAndNamesTheOption(String name) {
        assertThatThrownBy(() -> new GossipNodeOptions(new JsonObject().put(name, new JsonObject())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(name + " must be ");
    }

    @ParameterizedTest
    @MethodSource("names")
    void treatsNullAsDefault(String name) {
        assertThat(new GossipNodeOptions(new JsonObject().putNull(name))).isEqualTo(new GossipNodeOptions());
    }

    @Test
    void otherSeedNodesExcludesOwnAddresses() {
        GossipNodeOptions options = new GossipNodeOptions()
                .setListenAddress("0.0.0.0:1")
                .setAdvertiseAddress("a:1")
                .setSeedNodes(List.of("a:1", "b:1", "0.0.0.0:1"));

        assertThat(options.otherSeedNodes()).containsExactly("b:1");
        assertThat(new GossipNodeOptions().otherSeedNodes()).isEmpty();
    }

    @Test
    void hasAJsonNameForEverySetterThatCanHaveOne() {
        Set<String> setters = new TreeSet<>();
        for (Method method : GossipNodeOptions.class.getMethods()) {
            if (method.getName().startsWith("set") && !Modifier.isStatic(method.getModifiers())) {
                setters.add(method.getName().substring(3, 4).toLowerCase(Locale.ROOT)
                        + method.getName().substring(4)
                        + (method.getParameterTypes()[0] == Duration.class ? "Millis" : ""));
            }
        }
        setters.remove("livenessPredicate");
        setters.remove("seedSource");
        assertThat(setters).isEqualTo(new TreeSet<>(GossipNodeOptions.jsonNames()));
        assertThat(UNUSUAL.fieldNames()).isEqualTo(GossipNodeOptions.jsonNames());
    }

    @Test
    void hasTheDefaultsOfTheEngine() {
        GossipNodeOptions options = new GossipNodeOptions();
        GossipConfig engine = GossipConfig.builder(
                        new NodeIdentity("n", 1, GossipAddress.parse("127.0.0.1:1")), options.getClusterId())
                .build();
        assertThat(options.getGossipIntervalMillis())
                .isEqualTo(engine.gossipInterval().toMillis());
        assertThat(options.getFanout()).isEqualTo(engine.fanout());
        assertThat(options.getPushPauseMillis())
                .as("eager push is on for a node, but off for a bare engine")
                .isPositive();
        assertThat(options.getPhiThreshold()).isEqualTo(engine.detector().phiThreshold());
        assertThat(options.getSamplingWindow()).isEqualTo(engine.detector().samplingWindow());
        assertThat(options.getMaxIntervalMillis())
                .isEqualTo(engine.detector().maxInterval().toMillis());
        assertThat(options.getInitialIntervalMillis())
                .isEqualTo(engine.detector().initialInterval().toMillis());
        assertThat(options.getDeadNodeGraceMillis())
                .isEqualTo(engine.deadNodeGrace().toMillis());
        assertThat(options.getTombstoneGraceMillis())
                .isEqualTo(engine.tombstoneGrace().toMillis());
        assertThat(options.getMaxMembers()).isEqualTo(engine.maxMembers());
        assertThat(options.getDeadNodeMemory()).isEqualTo(engine.deadNodeMemory());
        assertThat(options.getMaxEntryBytes()).isEqualTo(engine.maxEntryBytes());
        assertThat(GossipNodeOptions.DEFAULT_MAX_STREAM_BYTES).isEqualTo(engine.maxStreamBytes());
        assertThat(GossipNodeOptions.DEFAULT_MAX_STATE_BYTES).isEqualTo(engine.maxStateBytes());
        assertThat(options.getMaxDatagramBytes()).isEqualTo(engine.maxDatagramBytes());
        assertThat(options.getReplyLimitBytes()).isEqualTo(engine.replyLimitBytes());
        assertThat(options.isSolicitedAnswersOnly()).isEqualTo(engine.solicitedAnswersOnly());
        assertThat(options.getProtocolVersion())
                .isEqualTo(ProtocolChoice.AUTO); // a bare engine announces no protocol versions
        assertThat(options.getProfile()).isEqualTo(engine.profile());
        assertThat(options.getClusterId()).isEqualTo("default-cluster");
        assertThat(options.getListenAddress()).isEqualTo("127.0.0.1:10000");
        assertThat(options.getSeedRefreshMillis()).isEqualTo(15_000);
    }

    @ParameterizedTest
    @CsvSource({
        "1048576, 65535, 1048576",
        "67108864, 2097152, 16777216",
        "536870912, 16777216, 134217728",
        "17179869184, 16777216, 1073741824"
    })
    void lowersDefaultLimitsOnSmallHeap(long heapBytes, int streamBytes, long stateBytes) {
        assertThat(EngineConfigFactory.maxStreamBytes(heapBytes)).isEqualTo(streamBytes);
        assertThat(NodeSettings.of(new GossipNodeOptions()).maxStateBytes(heapBytes))
                .isEqualTo(stateBytes);
    }

    /** Prints the default receive buffer size. Runs in a JVM with its own heap size. */
    static final class PrintReceiveBuffer {
        private PrintReceiveBuffer() {}

        public static void main(String[] none) {
            System.out.println(new GossipNodeOptions().getReceiveBufferBytes());
        }
    }

    @Test
    void keepsDefaultReceiveBufferOnSmallHeap() throws Exception {
        Process smallHeap = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        PrintReceiveBuffer.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String printed = new String(smallHeap.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(printed.strip()).isEqualTo("1048576");
    }

    @ParameterizedTest
    @CsvSource({
        "gosipIntervalMillis, gossipIntervalMillis",
        "seeds, seedNodes",
        "seed, seedNodes",
        "gossip-addr, listenAddress",
        "FANOUT, fanout",
        "cluster_id, clusterId"
    })
    void namesTheUnknownOptionAndTheNearestOne(String unknown, String nearest) {
        assertThatThrownBy(() -> new GossipNodeOptions(new JsonObject().put(unknown, 1)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("unknown option '" + unknown + "', did you mean '" + nearest + "'? If not, remove it");
    }

    @Test
    void unsetLimitsFollowTheHeapSize() {
        GossipNodeOptions unset = new GossipNodeOptions();

        assertThat(unset.toJson().fieldNames()).doesNotContain("maxStreamBytes", "maxStateBytes");
        assertThat(EngineConfigFactory.maxStreamBytes(unset, 64L << 20)).isEqualTo(2 << 20);
        assertThat(NodeSettings.of(unset).maxStateBytes(64L << 20)).isEqualTo(16L << 20);
        GossipNodeOptions set =
                new GossipNodeOptions().setMaxStreamBytes(70_000).setMaxStateBytes(2_000_000L);
        assertThat(EngineConfigFactory.maxStreamBytes(set, 64L << 20)).isEqualTo(70_000);
        assertThat(NodeSettings.of(set).maxStateBytes(64L << 20)).isEqualTo(2_000_000);
        assertThat(set.setMaxStreamBytes(null).setMaxStateBytes(null)).isEqualTo(unset);
    }

    @Test
    void writesOnlyTheAddressesThatWereSet() {
        GossipNodeOptions options = new GossipNodeOptions().setListenAddress("10.0.0.1:7");

        assertThat(options.getAdvertiseAddress()).isEqualTo("10.0.0.1:7");
        assertThat(options.toJson().fieldNames())
                .contains("listenAddress")
                .doesNotContain("advertiseAddress", "seedNodes");
        assertThat(new GossipNodeOptions(options).setListenAddress("10.0.0.2:7").getAdvertiseAddress())
                .isEqualTo("10.0.0.2:7");
    }

    @Test
    void readsGenerationsAsUnsignedNumbers() {
        BigInteger largest = BigInteger.ONE.shiftLeft(64).subtract(BigInteger.ONE);
        GossipNodeOptions options = new GossipNodeOptions(new JsonObject("{\"generation\":" + largest + "}"));
        assertThat(options.getGeneration()).isEqualTo(-1L);
        assertThat(options.toJson().encode()).contains("\"generation\":" + largest);
        for (String wrong : List.of("-1", largest.add(BigInteger.ONE).toString(), "1.5")) {
            assertThatThrownBy(() -> new GossipNodeOptions(new JsonObject("{\"generation\":" + wrong + "}")))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void namesBoundsAndValue() {
        GossipNodeOptions options = new GossipNodeOptions();
        assertThatThrownBy(() -> options.setFanout(0)).hasMessage("fanout must be between 1 and 64, was 0");
        assertThatThrownBy(() -> options.setPhiThreshold(Double.NaN)).hasMessageContaining("NaN");
        assertThatThrownBy(() -> options.setNodeId("a\tb")).hasMessageContaining("control character");
        assertThat(new GossipNodeOptions().setNodeId("a b").getNodeId()).isEqualTo("a b");
        assertThatThrownBy(() -> options.setClusterId("x".repeat(1_025))).hasMessageContaining("1024");
        assertThatThrownBy(() -> new GossipNodeOptions(new JsonObject().put("fanout", 1L << 40)))
                .hasMessageContaining("fanout");
        assertThatThrownBy(() -> new GossipNodeOptions(new JsonObject().put("profile", "rust")))
                .hasMessage("profile must be one of [interop, jvm], was 'rust'");
        assertThat(options).isEqualTo(new GossipNodeOptions());
    }

    @Test
    void readsHostsByAddressAndByName() {
        assertThat(HostPort.parse("x", "example.org:80")).isEqualTo(new HostPort("example.org", 80));
        assertThat(HostPort.parse("x", "[::1]:80").literal()).contains(GossipAddress.parse("[::1]:80"));
        assertThat(HostPort.parse("x", "[0:0::1]:80")).hasToString("[::1]:80");
        assertThat(HostPort.parse("x", "localhost:0").literal()).isEmpty();
        for (String wrong : Arrays.asList(
                "",
                ":80",
                "host",
                "host:",
                "host:65536",
                "host:-1",
                "::1:80",
                "1.2.3:80",
                "300.1.1.1:80",
                "a b:80",
                "http://host:80",
                "[::1]",
                "[host]:80",
                "-x:80")) {
            assertThatThrownBy(() -> HostPort.parse("seedNodes", wrong))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("seedNodes must be HOST:PORT")
                    .hasMessageEndingWith("was '" + wrong + "'");
        }
    }

    @Test
    void setsEnumsByTheirConstants() {
        GossipNodeOptions options =
                new GossipNodeOptions().setProtocolVersion(ProtocolVersion.V1).setProfile(Profile.JVM);
        assertThat(options.toJson().getString("protocolVersion")).isEqualTo("v1");
        assertThat(options.toJson().getString("profile")).isEqualTo("jvm");
    }

    @Test
    void rejectsSeedNodeWithPortZero() {
        assertThatThrownBy(() -> new GossipNodeOptions().addSeedNode("host:0"))
                .hasMessage("seedNodes must have a port above 0, was 'host:0'");
    }
}
