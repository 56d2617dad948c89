/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.engine.EngineStats.DatagramType;
import io.gossip.core.engine.VirtualCluster.Node;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.message.Message;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.wire.ProtocolVersion;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Catch-up with the settings of a node, at an MTU of 1,500 bytes and a round trip of 0.9 ms, in virtual time. {@code
 * -Dgossip.randomSeed=N} selects another random seed.
 */
@Tag("slow")
class LossyCatchUpTest {
    private static final long RANDOM_SEED = Long.getLong("gossip.randomSeed", 1);
    private static final int UNFRAGMENTED_BYTES = 1_472;
    private static final int FRAGMENT_BYTES = 1_480;
    private static final Map<String, String> KEYS = randomKeys(10_000, 500);

    private final VirtualCluster cluster = new VirtualCluster(RANDOM_SEED);
    private final Random random = new Random(RANDOM_SEED);
    private String name = "without adaptation";

    @BeforeEach
    void rememberName(TestInfo test) {
        name = test.getTestMethod().orElseThrow().getName() + " " + test.getDisplayName();
    }

    @BeforeEach
    void roundTripIsBelowOneMillisecond() {
        cluster.latencyNanos = bytes -> 450_000;
    }

    @ParameterizedTest
    @CsvSource({"2, 10, AUTO", "10, 60, AUTO", "2, 10, V0", "10, 60, V0"})
    void catchesUpDespitePacketLoss(int percent, int seconds, ProtocolChoice protocol) {
        losePackets(percent);

        assertThat(catchUp(KEYS, config -> config.protocolVersion(protocol))).isLessThan(Duration.ofSeconds(seconds));
    }

    @ParameterizedTest
    @CsvSource({"AUTO", "V0"})
    void catchesUpWhereFragmentsAreDropped(ProtocolChoice protocol) {
        dropFragments();

        assertThat(catchUp(KEYS, config -> config.protocolVersion(protocol))).isLessThan(Duration.ofSeconds(10));
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "2, 10", "10, 60", "-1, 10"})
    void catchesUpWithAClusterInWhichEveryMemberHasTheKeys(int percent, int seconds) {
        Node owner = start(1, KEYS, config -> config);
        for (int port = 2; port <= 5; port++) {
            start(port, Map.of(), config -> config, 1);
        }
        cluster.run(Duration.ofSeconds(15));
        if (percent < 0) {
            dropFragments();
        } else {
            losePackets(percent);
        }

        Node joiner = start(6, Map.of(), config -> config, 2);

        assertThat(awaitKeys(joiner, owner)).isLessThan(Duration.ofSeconds(seconds));
    }

    @Test
    void keepsTheJoinersHeartbeatFromLeapingWithoutEagerPush() {
        dropFragments();

        assertThat(catchUp(KEYS, config -> config.pushPause(Duration.ZERO))).isLessThan(Duration.ofSeconds(10));
    }

    @Test
    void withoutLossTakesNoLongerThanWithFullDatagramsAndNoRetries() {
        Duration adaptive = catchUp(KEYS, config -> config);
        LossyCatchUpTest other = new LossyCatchUpTest();
        other.roundTripIsBelowOneMillisecond();
        Duration fixed = other.catchUp(KEYS, config -> config.adaptive(false));

        assertThat(adaptive).isLessThanOrEqualTo(fixed.multipliedBy(12).dividedBy(10));
    }

    @ParameterizedTest
    @CsvSource({"100000000, 0", "450000, 800"})
    void doesNotTakeADistantOrSlowLinkForALossyOne(long delayNanos, long nanosPerByte) {
        long[] busyUntilNanos = {0};
        cluster.latencyNanos = bytes -> {
            busyUntilNanos[0] = Math.max(busyUntilNanos[0], cluster.nowNanos) + bytes * nanosPerByte;
            return busyUntilNanos[0] - cluster.nowNanos + delayNanos;
        };
        Node owner = start(1, KEYS, config -> config);
        cluster.run(Duration.ofSeconds(15));

        Duration time = awaitKeys(start(2, Map.of(), config -> config, 1), owner);

        long idealNanos = 70 * (2 * delayNanos + 65_507 * nanosPerByte);
        assertThat(time).isLessThan(Duration.ofNanos(idealNanos * 3 / 2));
    }

    @Test
    void growsBackToFullDatagramsWhenFragmentsPassAgain() {
        dropFragments();
        Node owner = start(1, KEYS, config -> config);
        Node joiner = start(2, Map.of(), config -> config, 1);
        cluster.runUntil(() -> versionAt(joiner, owner) > 2_000, Duration.ofSeconds(10));
        cluster.carries = bytes -> true;
        owner.effects.clear();

        awaitKeys(joiner, owner);

        assertThat(owner.sent().size()).isLessThan(500);
        assertThat(owner.sent()).anyMatch(send -> send.datagram().length > 60_000);
    }

    @Test
    void limitsTheSizeOnlyForThePeerThatLosesDatagrams() {
        Node owner = start(1, randomKeys(1_000, 500), config -> config);
        dropFragments();
        awaitKeys(start(2, Map.of(), config -> config, 1), owner);
        cluster.carries = bytes -> true;
        Node other = start(3, Map.of(), config -> config, 1);

        awaitKeys(other, owner);

        Effect.Send first = owner.sent().stream()
                .filter(send -> send.target().equals(other.address))
                .findFirst()
                .orElseThrow();
        assertThat(first.datagram()).hasSizeGreaterThan(60_000);
    }

    @Test
    void sendsEntriesThatAreLargerThanTheLimitWhole() {
        losePackets(10);

        assertThat(catchUp(randomKeys(100, 8_000), config -> config)).isLessThan(Duration.ofSeconds(30));
    }

    @Test
    void namesAnEntryThatCannotGetThroughOnceAndDeliversItWhenItCan() {
        Node owner = start(1, Map.of(), config -> config);
        Node peer = start(2, Map.of(), config -> config, 1);
        cluster.run(Duration.ofSeconds(15));
        dropFragments();
        String large = randomText(random, 4_000);
        owner.with(state -> state.set("large", large));

        cluster.run(Duration.ofMinutes(2));
        owner.effects.clear();
        peer.effects.clear();
        cluster.run(Duration.ofMinutes(2));

        assertThat(warnings(owner)).as("repeated warnings").isEmpty();
        assertThat(owner.sent().stream().filter(send -> send.datagram().length > UNFRAGMENTED_BYTES))
                .as("tries in 120 rounds")
                .hasSizeBetween(60, 121);
        assertThat(peer.sent()).as("datagrams of the peer in 120 rounds").hasSizeLessThan(5 * 120);
        assertNoFalsePositives(owner, peer);

        cluster.carries = bytes -> true;
        cluster.runUntil(() -> large.equals(peer.valueOf(owner, "large")), Duration.ofSeconds(3));
    }

    @Test
    void warnsWithTheKeyItsOwnerItsSizeAndThePeer() {
        dropFragments();
        Node owner = start(1, Map.of("large", randomText(random, 4_000)), config -> config);
        Node peer = start(2, Map.of(), config -> config, 1);

        cluster.run(Duration.ofSeconds(30));

        assertThat(warnings(owner))
                .singleElement()
                .asString()
                .contains("'large'", owner.identity().nodeId(), "4005 bytes", peer.address.toString());
    }

    @Test
    void anEntryThatCannotGetThroughDoesNotBlockOtherMembers() {
        Node blocked = start(1, Map.of("large", randomText(random, 4_000)), config -> config);
        Node owner = start(2, randomKeys(200, 500), config -> config, 1);
        cluster.run(Duration.ofSeconds(15));
        dropFragments();

        Node joiner = start(3, Map.of(), config -> config, 1);

        assertThat(awaitKeys(joiner, owner)).isLessThan(Duration.ofSeconds(10));
        assertThat(joiner.valueOf(blocked, "large")).isNull();
    }

    @Test
    void confirmsABurstOfWritesWhereFragmentsAreDropped() {
        dropFragments();
        Node owner = start(1, Map.of(), config -> config);
        start(2, Map.of(), config -> config, 1);
        cluster.run(Duration.ofSeconds(15));
        randomKeys(500, 500).forEach((key, value) -> owner.with(state -> state.set(key, value)));

        owner.handle(new Input.KnowledgeAwaited(
                1, versionAt(owner, owner), Set.of(), Duration.ofSeconds(5).toNanos()));
        cluster.run(Duration.ofSeconds(6));

        assertThat(owner.effects).contains(new Effect.KnowledgeSettled(1, Set.of()));
    }

    @ParameterizedTest
    @CsvSource({"AUTO", "V0"})
    void anIdleClusterSendsNothingMoreAndSetsNoMoreTimers(ProtocolChoice protocol) {
        assertThat(idleEffects(config -> config.protocolVersion(protocol)))
                .isEqualTo(
                        idleEffects(config -> config.protocolVersion(protocol).adaptive(false)));
    }

    @Test
    void keepsFullDatagramsForAPeerThatDoesNotRetryUntilNoneArrive() {
        Node owner = start(1, randomKeys(1_000, 500), config -> config.replyLimitBytes(0));
        VirtualCluster.ScriptedPeer rust = cluster.scriptedPeer(9);

        for (int heartbeat = 1; heartbeat <= 9; heartbeat++) {
            rust.syn(owner, VirtualCluster.entry(rust.identity("rust", 1), heartbeat));
        }

        List<Integer> sizes = owner.sent().stream()
                .filter(send -> send.type() == DatagramType.SYN_ACK)
                .map(send -> send.datagram().length)
                .toList();
        assertThat(sizes.subList(0, 8)).allMatch(bytes -> bytes > 60_000);
        assertThat(sizes.get(8)).isLessThan(1_232);
    }

    @Test
    void retriesABoundedNumberOfTimesWithASeedNodeThatFallsSilent() {
        assertThat(requestsAfterOneAnswer(true)).isBetween(2L, 9L);
    }

    @Test
    void doesNotRetryWithAnUnverifiedPeer() {
        assertThat(requestsAfterOneAnswer(false)).isZero();
    }

    @Test
    void retriesAreBoundedByTheDataThatArrives() {
        VirtualCluster.ScriptedPeer seed = cluster.scriptedPeer(9);
        Node node = start(1, Map.of(), config -> config.gossipInterval(Duration.ofHours(1)), 9);
        cluster.run(Duration.ofMillis(1));
        int answers = 50;

        for (int version = 1; version <= answers; version++) {
            node.handle(new Input.GossipRequested(seed.address));
            seed.send(node, truncatedAnswer(seed, version));
            cluster.run(Duration.ofSeconds(5));
        }

        assertThat(requests(node)).isBetween((long) answers, 2L * answers + 16);
    }

    private long requestsAfterOneAnswer(boolean isSeedNode) {
        VirtualCluster.ScriptedPeer peer = cluster.scriptedPeer(9);
        Node node = start(1, Map.of(), config -> config, isSeedNode ? 9 : 8);
        cluster.run(Duration.ofMillis(1));
        node.handle(new Input.GossipRequested(peer.address));
        peer.send(node, truncatedAnswer(peer, 1));
        cluster.run(Duration.ofMinutes(1));
        assertThat(node.with(ClusterAccess::stats).count(EngineCounter.DELTA_ENTRIES_APPLIED))
                .isEqualTo(1);
        return requests(node);
    }

    private static Message.SynAck truncatedAnswer(VirtualCluster.ScriptedPeer from, long version) {
        KeyMutation mutation = new KeyMutation("key-" + version, "value", version, EntryStatus.SET);
        return new Message.SynAck(
                Digest.of(List.of(new NodeDigest(from.identity("peer", 1), 5, 0, 1_000))),
                new Delta(
                        List.of(new NodeDelta(from.identity("peer", 1), 0, version - 1, List.of(mutation), version))));
    }

    private static long requests(Node node) {
        return node.sent().stream()
                .filter(send -> send.type() == DatagramType.SYN_ACK && send.purpose() == Effect.Purpose.LIVE)
                .count();
    }

    /** Datagrams and timers in a minute, with a restarted member whose former keys are shown in digests but never sent. */
    private static List<Long> idleEffects(UnaryOperator<GossipConfig.Builder> settings) {
        LossyCatchUpTest test = new LossyCatchUpTest();
        Node first = test.start(1, Map.of(), settings);
        Node former = test.start(2, randomKeys(5, 500), settings, 1);
        test.cluster.run(Duration.ofSeconds(5));
        former.stop();
        List<Node> nodes = List.of(first, test.start(2, Map.of(), settings, 1), test.start(3, Map.of(), settings, 1));
        test.cluster.run(Duration.ofMinutes(1));
        nodes.forEach(node -> node.effects.clear());
        test.cluster.run(Duration.ofMinutes(1));
        List<Effect> effects =
                nodes.stream().flatMap(node -> node.effects.stream()).toList();
        return List.of(
                effects.stream().filter(Effect.Send.class::isInstance).count(),
                effects.stream().filter(Effect.WakeLater.class::isInstance).count());
    }

    private Duration catchUp(Map<String, String> keys, UnaryOperator<GossipConfig.Builder> settings) {
        Node owner = start(1, keys, settings);
        cluster.run(Duration.ofSeconds(15));
        Node joiner = start(2, Map.of(), settings, 1);

        Duration time = awaitKeys(joiner, owner);

        keys.forEach((key, value) -> assertThat(joiner.valueOf(owner, key)).isEqualTo(value));
        cluster.run(Duration.ofSeconds(20));
        assertNoFalsePositives(owner, joiner);
        assertThat(warnings(owner)).isEmpty();
        assertThat(owner.snapshot().members()).allMatch(member -> member.node().heartbeat() < 3_000);
        return time;
    }

    private Duration awaitKeys(Node joiner, Node owner) {
        long version = versionAt(owner, owner);
        Duration time = cluster.runUntil(() -> versionAt(joiner, owner) >= version, Duration.ofMinutes(2));
        System.out.printf("%s: %d ms (-Dgossip.randomSeed=%d)%n", name, time.toMillis(), RANDOM_SEED);
        return time;
    }

    /** The max version of the owner that the reader has last reported. */
    private static long versionAt(Node reader, Node owner) {
        for (int i = reader.events.size() - 1; i >= 0; i--) {
            if (reader.events.get(i) instanceof ClusterEvent.KeysChanged keys
                    && keys.identity().equals(owner.identity())) {
                return keys.maxVersion();
            }
        }
        return 0;
    }

    private Node start(
            int port, Map<String, String> keys, UnaryOperator<GossipConfig.Builder> settings, Integer... seedPorts) {
        Node node = cluster.start(
                "server:127.0.0.1:" + port + "-three-readable-words",
                cluster.nowNanos,
                port,
                keys,
                config -> settings.apply(config.gossipInterval(Duration.ofSeconds(1))
                        .detector(DetectorSettings.DEFAULT)
                        .protocolVersion(ProtocolChoice.AUTO)
                        .pushPause(Duration.ofMillis(20))
                        .quickStart(true)
                        .adaptive(true)),
                seedPorts);
        String abilities = node.engine.config().abilities();
        node.with(state -> state.setReserved(ReservedKeys.CAN, Optional.of(abilities)));
        node.with(state -> state.setReserved(ReservedKeys.PROTOCOL, Optional.of(ProtocolVersion.codes())));
        return node;
    }

    private void losePackets(int percent) {
        cluster.carries = bytes -> {
            int fragments = (bytes + 8 + FRAGMENT_BYTES - 1) / FRAGMENT_BYTES;
            return random.nextDouble() < Math.pow(1 - percent / 100.0, fragments);
        };
    }

    private void dropFragments() {
        cluster.carries = bytes -> bytes <= UNFRAGMENTED_BYTES;
    }

    private static void assertNoFalsePositives(Node... nodes) {
        for (Node node : nodes) {
            assertThat(node.events).noneMatch(ClusterEvent.MemberDead.class::isInstance);
        }
    }

    private static List<String> warnings(Node node) {
        return node.effects.stream()
                .filter(Effect.Notice.class::isInstance)
                .map(effect -> ((Effect.Notice) effect).text())
                .toList();
    }

    private static Map<String, String> randomKeys(int count, int bytes) {
        Random random = new Random(count);
        Map<String, String> keys = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            keys.put("key-" + i, randomText(random, bytes));
        }
        return keys;
    }

    private static String randomText(Random random, int bytes) {
        char[] text = new char[bytes];
        for (int i = 0; i < bytes; i++) {
            text[i] = (char) random.nextInt('!', '~' + 1);
        }
        return new String(text);
    }
}
