/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import static io.gossip.cli.config.CommandLines.settings;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cli.CommandResult;
import io.gossip.cli.CommandTreeBuilder;
import io.gossip.cli.console.CommandStreams;
import io.gossip.core.detection.DetectorRule;
import io.gossip.core.engine.Profile;
import io.gossip.core.engine.ProtocolChoice;
import io.gossip.eventbus.ServiceOffer;
import io.gossip.transport.GossipNodeOptions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class ConfigFlagsTest {
    @Test
    void hasTheDefaultsOfTheProgram() {
        MemberLibraryOptions settings = settings();

        assertThat(settings.web().getHost()).isEqualTo("127.0.0.1");
        assertThat(settings.web().getPort()).isEqualTo(10_000);
        assertThat(settings.gossip().getService()).isEqualTo(new ServiceOffer("api_gateway", 0, null));
        assertThat(settings.gossip().getInitialKeyValues()).isEmpty();
        assertThat(settings.dataDir()).isNull();
    }

    @Test
    void hasTheDefaultsOfTheNodeButNoLocalDiscovery() {
        assertThat(node())
                .isEqualTo(new GossipNodeOptions().setSeedNodes(List.of()).setLocalDiscovery(false));
    }

    @Test
    void aBooleanFlagWithoutAValueMeansTrueWhateverItsDefault() {
        MemberLibraryOptions settings = settings("--life-line", "--compare-members", "--plain-socket");

        assertThat(settings.gossip().getNode().isLifeLine()).isTrue();
        assertThat(settings.gossip().getNode().isPlainSocket()).isTrue();
        assertThat(settings.web().isCompareMembers()).isTrue();
        assertThat(node("--life-line=false").isLifeLine()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "--listen-addr, --gossip-addr, --advertise-addr, --node-id, --cluster-id, --interval-ms",
        "--listen_addr, --gossip_addr, --advertise_addr, --node_id, --cluster_id, --interval_ms"
    })
    void readsBothSpellings(
            String listen, String gossip, String advertise, String id, String cluster, String interval) {
        MemberLibraryOptions settings = settings(
                listen,
                "localhost:1",
                gossip,
                "[::1]:2",
                advertise,
                "10.0.0.3:3",
                id,
                "n",
                cluster,
                "c",
                interval,
                "7");

        GossipNodeOptions node = settings.gossip().getNode();
        assertThat(settings.web().getHost()).isEqualTo("localhost");
        assertThat(settings.web().getPort()).isEqualTo(1);
        assertThat(node.getListenAddress()).isEqualTo("[::1]:2");
        assertThat(node.getAdvertiseAddress()).isEqualTo("10.0.0.3:3");
        assertThat(node.getNodeId()).isEqualTo("n");
        assertThat(node.getClusterId()).isEqualTo("c");
        assertThat(node.getGossipIntervalMillis()).isEqualTo(7);
    }

    @Test
    void readsTheOptionsOfTheMember() {
        MemberLibraryOptions settings = settings(
                "--generation=18446744073709551615",
                "--seed=a.example:1",
                "--seed",
                "127.0.0.1:2",
                "--gossip-interval=100ms",
                "--protocol=v1",
                "--profile=jvm",
                "--service=searcher",
                "--shard=3",
                "--set=b=1",
                "--set",
                "@a=x=y",
                "--set=c=");

        GossipNodeOptions node = settings.gossip().getNode();
        assertThat(node.getGeneration()).isEqualTo(-1L);
        assertThat(node.getSeedNodes()).containsExactly("a.example:1", "127.0.0.1:2");
        assertThat(node.getGossipIntervalMillis()).isEqualTo(100);
        assertThat(node.getProtocolVersion()).isEqualTo(ProtocolChoice.V1);
        assertThat(node.getProfile()).isEqualTo(Profile.JVM);
        assertThat(settings.gossip().getService()).isEqualTo(new ServiceOffer("searcher", 3, null));
        assertThat(settings.gossip().getInitialKeyValues())
                .containsExactly(Map.entry("b", "1"), Map.entry("@a", "x=y"), Map.entry("c", ""));
    }

    @Test
    void readsTheTuningOptions() {
        GossipNodeOptions node = node(
                "--detector=reference",
                "--phi-threshold=7.5",
                "--sampling-window=10",
                "--max-interval=PT20S",
                "--initial-interval=1s",
                "--dead-node-grace-period=1h",
                "--tombstone-grace-period=2m",
                "--fanout=4",
                "--max-members=5",
                "--dead-node-memory=6",
                "--max-entry-bytes=1KiB",
                "--max-stream-bytes=1MiB",
                "--max-state-bytes=3GiB",
                "--max-map-bytes=5GiB",
                "--max-datagram=1232",
                "--reply-limit=0",
                "--receive-buffer=2MiB",
                "--plain-socket",
                "--solicited-answers-only",
                "--seed-refresh=5s");

        assertThat(node)
                .isEqualTo(new GossipNodeOptions()
                        .setSeedNodes(List.of())
                        .setLocalDiscovery(false)
                        .setDetector(DetectorRule.REFERENCE)
                        .setPhiThreshold(7.5)
                        .setSamplingWindow(10)
                        .setMaxIntervalMillis(20_000)
                        .setInitialIntervalMillis(1_000)
                        .setDeadNodeGraceMillis(3_600_000)
                        .setTombstoneGraceMillis(120_000)
                        .setFanout(4)
                        .setMaxMembers(5)
                        .setDeadNodeMemory(6)
                        .setMaxEntryBytes(1_024)
                        .setMaxStreamBytes(1 << 20)
                        .setMaxStateBytes(3L << 30)
                        .setMaxMapBytes(5L << 30)
                        .setMaxDatagramBytes(1_232)
                        .setReplyLimitBytes(0)
                        .setReceiveBufferBytes(2 << 20)
                        .setPlainSocket(true)
                        .setSolicitedAnswersOnly(true)
                        .setSeedRefreshMillis(5_000));
    }

    @Test
    void readsTheSameOptionsWithoutACommand() {
        CommandLine root = CommandTreeBuilder.create(CommandStreams.ofProcess());
        root.parseArgs("--listen_addr", "127.0.0.1:1", "--fanout", "9");
        MemberLibraryOptions settings = ValidatedNodeConfig.of(
                        CommandLines.flagsOf(root).sources(Map.of()).read())
                .member();
        assertThat(settings.web().getPort()).isEqualTo(1);
        assertThat(settings.gossip().getNode().getFanout()).isEqualTo(9);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--no-such-option",
                "--listen-addr=127.0.0.1",
                "--listen-addr=127.0.0.1:65536",
                "--listen-addr=::1:80",
                "--gossip-addr=300.1.1.1:1",
                "--advertise-addr=:1",
                "--generation=-1",
                "--seed=no spaces:1",
                "--gossip-interval=1",
                "--gossip-interval=-1s",
                "--gossip-interval=0s",
                "--gossip-interval=P999999999D",
                "--interval-ms=1.5",
                "--interval-ms=0",
                "--protocol=v9",
                "--profile=rust",
                "--service=toaster",
                "--shard=-1",
                "--shard=one",
                "--set=novalue",
                "--set==nokey",
                "--phi-threshold=0",
                "--phi-threshold=NaN",
                "--sampling-window=0",
                "--max-interval=0ms",
                "--initial-interval=1y",
                "--dead-node-grace-period=soon",
                "--tombstone-grace-period=0s",
                "--fanout=0",
                "--max-members=0",
                "--max-entry-bytes=1MiB",
                "--max-stream-bytes=3GiB",
                "--reply-limit=-1",
                "--node-id=\u00fcber",
                "--node-id=",
                "--advertise-addr=0.0.0.0:1",
                "--advertise-addr=[::]:1",
                "--listen-addr",
                "stray"
            })
    @Tag("slow")
    void rejectsAnInvalidFlagWithOneLineAndStatusTwo(String argument) {
        for (CommandResult run : List.of(CommandResult.of(argument), CommandResult.of("node", argument))) {
            assertThat(run.status()).isEqualTo(2);
            assertThat(run.out()).isEmpty();
            assertThat(run.err()).startsWith("gossip: ").endsWith("\n").hasLineCount(1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--fanout=x,        a whole number",
        "--interval-ms=1.5, a whole number",
        "--shard=one,       a whole number",
        "--phi-threshold=x, a number"
    })
    void namesTheExpectedKindOfNumber(String argument, String expected) {
        String[] option = argument.split("=", 2);

        assertThat(CommandResult.of("node", argument).err())
                .isEqualTo("gossip: " + option[0] + ": expected " + expected + ", got '" + option[1]
                        + "' (see gossip node --help)\n");
    }

    @Test
    void rejectsConflictingFlags() {
        assertThat(CommandResult.of("--interval-ms=5", "--gossip-interval=5ms").status())
                .isEqualTo(2);
        assertThat(CommandResult.of("--set=a=1", "--set=a=2").err())
                .contains("'a'")
                .contains("twice");
        assertThat(CommandResult.of("--fanout=5", "--fanout=6").status()).isEqualTo(2);
        assertThat(CommandResult.of("--demo", "--fanout=6").status()).isEqualTo(2);
        assertThat(CommandResult.of("--fanout=6", "decode", "--hex=00").status())
                .isEqualTo(2);
    }

    @Test
    void namesTheKnownServices() {
        assertThat(CommandResult.of("node", "--service=toaster").err())
                .contains("analytics", "api_gateway", "data_processor", "load_balancer", "searcher", "storage");
    }

    private static GossipNodeOptions node(String... flags) {
        return settings(flags).gossip().getNode();
    }
}
