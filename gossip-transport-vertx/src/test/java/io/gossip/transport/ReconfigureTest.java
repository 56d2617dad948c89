/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.testkit.Waiting;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which options a running node applies, which need a restart, and that a change is atomic. */
class ReconfigureTest {
    private static final String LIVE = """
            {"seedNodes":["10.7.0.99:1"],"seedRefreshMillis":5000,"protocolVersion":"v1","gossipIntervalMillis":30,
             "detector":"reference","phiThreshold":9.5,"samplingWindow":77,"maxIntervalMillis":700,
             "initialIntervalMillis":150,"deadNodeGraceMillis":100000,"tombstoneGraceMillis":200000,"fanout":4,"pushPauseMillis":0,
             "maxMembers":50,"deadNodeMemory":60,"maxEntryBytes":500,"maxStreamBytes":70000,"maxStateBytes":2000000,
             "replyLimitBytes":3000,"plain":"accept"}
            """;
    private static final String NEEDS_RESTART = """
            {"nodeId":"other","generation":7,"listenAddress":"10.7.0.1:9","advertiseAddress":"10.7.0.1:9",
             "clusterId":"other","profile":"jvm","maxDatagramBytes":1400,"receiveBufferBytes":300000,
             "plainSocket":true,"lifeLine":false,"expectedMembers":3,"solicitedAnswersOnly":true,"randomSeed":1,
             "secretFile":"another","identityKey":"key","signatureForm":"compatible","maxMapBytes":3000000,
             "peerPort":9,"silenceTimeoutMillis":9000,"busPort":9,"maxBusQueueBytes":5000000,"localDiscovery":false,
             "adminAddress":"10.7.0.1:9","adminReadTokenFile":"read","adminWriteTokenFile":"write","startHold":"off",
             "liteMember":true,"pauseTimeoutMillis":9000,"nodeLeftDelayMillis":9000,"keepMessages":true,
             "lenientSessions":true,
             "exitHandover":true,"keepVote":true,"bootstrapWaitMillis":9000,"operationTimeoutMillis":9000,
             "zone":"a","lockLeaseMillis":9000,"bootstrapTimeoutMillis":90000,"quorumRecovery":"available",
             "consistentDataDir":"data","existingGroup":true,"backupDownload":true,
             "quorumRecoveryTimeoutMillis":9000,"singletonMaxBlockedTimeMillis":9000,"maxConsistentBytes":3000000,
             "trustedSigners":["bc44cbbd6d2e5db0db5d7b7852e7deb8338c208e345489cb88394ac4bb7a91d5"]}
            """;

    private final InMemoryNetwork network = new InMemoryNetwork(TestRandom.create());
    private final NodeFixture fixture = new NodeFixture(network.transport(), GossipAddress.parse("10.7.0.1:0"));

    @TempDir
    Path directory = Path.of("unset");

    private GossipNode startEncrypted() throws IOException {
        Path secrets = Files.writeString(directory.resolve("secrets"), "0123456789abcdef0123456789abcdef");
        return fixture.start(fixture.options("n").setSecretFile(secrets.toString()));
    }

    @AfterEach
    void closeAll() {
        fixture.close();
    }

    @Test
    void everyOptionIsEitherLiveOrNeedsARestart() {
        Set<String> tested = new LinkedHashSet<>(new JsonObject(LIVE).fieldNames());
        tested.addAll(new JsonObject(NEEDS_RESTART).fieldNames());
        assertThat(tested).containsExactlyInAnyOrderElementsOf(GossipNodeOptions.jsonNames());
    }

    @Test
    void appliesAndReportsEachLiveOption() throws IOException {
        GossipNode node = startEncrypted();
        for (String name : new JsonObject(LIVE).fieldNames()) {
            Object value = new GossipNodeOptions(new JsonObject(LIVE)).toJson().getValue(name);
            GossipNodeOptions wanted =
                    new GossipNodeOptions(node.options().toJson().put(name, value));
            Reconfiguration outcome = Waiting.result(node.reconfigure(wanted));
            assertThat(outcome).as(name).isEqualTo(new Reconfiguration(List.of(name), List.of()));
            assertThat(node.options().toJson().getValue(name)).as(name).isEqualTo(value);
            assertThat(Waiting.result(node.reconfigure(wanted))).as(name).isEqualTo(Reconfiguration.NOTHING);
        }
        assertThat(Waiting.result(node.liveNodes())).containsExactly(node.self());
    }

    @Test
    void reportsAndKeepsOptionsThatNeedRestart() {
        GossipNode node = fixture.start("n");
        JsonObject before = node.options().toJson();
        for (String name : new JsonObject(NEEDS_RESTART).fieldNames()) {
            Object value = new JsonObject(NEEDS_RESTART).getValue(name);
            GossipNodeOptions wanted = new GossipNodeOptions(before.copy().put(name, value));
            Reconfiguration outcome = Waiting.result(node.reconfigure(wanted));
            assertThat(outcome).as(name).isEqualTo(new Reconfiguration(List.of(), List.of(name)));
        }
        assertThat(node.options().toJson()).isEqualTo(before);
        assertThat(node.clusterId()).isEqualTo(before.getString("clusterId"));
    }

    @Test
    void rejectsAPolicyThatEncryptsWithoutSecretFile() {
        GossipNode node = fixture.start("n");
        for (PlainDatagrams plain : List.of(PlainDatagrams.REFUSE, PlainDatagrams.ACCEPT)) {
            assertThat(Waiting.failure(node.reconfigure(node.options().setPlain(plain))))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("plain needs a secretFile");
            assertThat(Waiting.failure(fixture.tryStart(fixture.options("m").setPlain(plain))))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    /** Removing both settings before the restart must not disconnect the member from those that send plaintext. */
    @Test
    void keepsPlaintextPolicyUntilRestartTogglesEncryption() throws IOException {
        GossipNode encrypted = startEncrypted();
        Waiting.result(encrypted.reconfigure(encrypted.options().setPlain(PlainDatagrams.SEND)));
        GossipNode open = fixture.start("open");

        Reconfiguration restart = new Reconfiguration(List.of(), List.of("secretFile", "plain"));
        GossipNodeOptions without = encrypted.options().setSecretFile(null).setPlain(null);
        assertThat(Waiting.result(encrypted.reconfigure(without))).isEqualTo(restart);
        assertThat(encrypted.options().getPlain()).isEqualTo(PlainDatagrams.SEND);

        GossipNodeOptions with = open.options().setSecretFile("secrets").setPlain(PlainDatagrams.SEND);
        assertThat(Waiting.result(open.reconfigure(with))).isEqualTo(restart);
        assertThat(Waiting.result(open.reconfigure(open.options()))).isEqualTo(Reconfiguration.NOTHING);
    }

    @Test
    void previewReportsTheOutcomeWithoutApplyingIt() {
        GossipNode node = fixture.start("n");
        GossipNodeOptions wanted = node.options().setFanout(9).setClusterId("other");
        assertThat(node.preview(wanted, Map.of("k", "v")))
                .isEqualTo(new Reconfiguration(List.of("fanout"), List.of("clusterId")));
        assertThat(node.options().getFanout()).isEqualTo(GossipNodeOptions.DEFAULT_FANOUT);
    }

    @Test
    void unsetNodeIdAndGenerationKeepTheirValues() {
        GossipNode node = fixture.start("n");
        GossipNodeOptions wanted = node.options().setNodeId(null).setGeneration(null);
        assertThat(Waiting.result(node.reconfigure(wanted))).isEqualTo(Reconfiguration.NOTHING);
        assertThat(node.options().getNodeId()).isEqualTo("n");
    }

    @Test
    void limitsThatAreNoLongerSetFollowTheHeapAgain() {
        GossipNode node = fixture.start(fixture.options("n").setMaxStateBytes(2_000_000L));
        assertThat(Waiting.result(node.reconfigure(node.options().setMaxStateBytes(null)))
                        .applied())
                .containsExactly("maxStateBytes");
        assertThat(node.options().getMaxStateBytes()).isNull();
    }

    @Test
    void invalidOptionsChangeNothing() {
        GossipNode node = fixture.start("n");
        GossipNodeOptions wanted = node.options().setFanout(9).setAdvertiseAddress("0.0.0.0:1");
        assertThat(Waiting.failure(node.reconfigure(wanted)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("advertiseAddress");
        assertThat(node.options().getFanout()).isEqualTo(GossipNodeOptions.DEFAULT_FANOUT);
    }

    @Test
    void aClosedNodeIsNotReconfigured() {
        GossipNode node = fixture.start("n");
        Waiting.result(node.close());
        assertThat(Waiting.failure(node.reconfigure(node.options().setFanout(9))))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void newSeedNodesAreGossipedWithAtOnce() {
        GossipNode a = fixture.start("a");
        GossipNode b = fixture.start("b");
        Waiting.result(b.reconfigure(b.options().addSeedNode(a.listenAddress().toString())));
        fixture.untilAllSeeAll(a, b);
        assertThat(Waiting.result(b.snapshot()).seedAddresses()).containsExactly(a.listenAddress());
        Waiting.result(b.reconfigure(b.options().setSeedNodes(List.of())));
        assertThat(Waiting.result(b.snapshot()).seedAddresses()).isEmpty();
        fixture.untilSees(b, a.self(), MemberState.LIVE);
    }

    @ParameterizedTest
    @CsvSource({"3600000, 20", "20, 40"})
    void roundsGoOnAtTheNewInterval(long before, long after) {
        GossipNode node = fixture.start(fixture.options("n").setGossipIntervalMillis(before));
        Waiting.until(fixture.vertx, () -> node.stats().map(stats -> stats.rounds() >= 1));
        Waiting.result(node.reconfigure(node.options().setGossipIntervalMillis(after)));
        long rounds = Waiting.result(node.stats()).rounds();
        Waiting.until(fixture.vertx, () -> node.stats().map(stats -> stats.rounds() >= rounds + 5));
    }

    @Test
    void namesInTheJsonFormAreThoseOfTheOutcome() {
        Reconfiguration outcome = new Reconfiguration(List.of("fanout"), List.of("clusterId"))
                .under("node")
                .and(new Reconfiguration(List.of("service"), List.of()));
        assertThat(new JsonArray(outcome.applied()))
                .isEqualTo(new JsonArray().add("node.fanout").add("service"));
        assertThat(outcome.needRestart()).containsExactly("node.clusterId");
    }
}
