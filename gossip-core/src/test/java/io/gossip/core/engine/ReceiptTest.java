/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.wire.ProtocolVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@ParameterizedClass
@EnumSource(ProtocolVersion.class)
class ReceiptTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration PUSH_PAUSE = Duration.ofMillis(20);
    private static final Duration MOMENT = Duration.ofMillis(10);

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final List<VirtualCluster.Node> nodes = new ArrayList<>();
    private final ProtocolVersion protocol;
    private int datagramBytes = 65_507;

    ReceiptTest(ProtocolVersion protocol) {
        this.protocol = protocol;
    }

    /** Starts a cluster in which the last {@code older} members support neither eager push nor receipts. */
    private void startAll(int count, int older) {
        for (int port = 1; port <= count; port++) {
            Duration pause = port > count - older ? Duration.ZERO : PUSH_PAUSE;
            nodes.add(start("n" + (100 + port), port, pause));
        }
        cluster.runUntil(() -> nodes.stream().allMatch(node -> node.live().size() == count), Duration.ofSeconds(20));
        long interval = VirtualCluster.INTERVAL.toNanos(); // all members started at a multiple of it
        cluster.run(Duration.ofNanos(11 * interval - cluster.nowNanos % interval + interval / 10));
        nodes.forEach(node -> node.effects.clear());
    }

    private VirtualCluster.Node start(String id, int port, Duration pushPause) {
        VirtualCluster.Node node = cluster.start(
                id,
                1,
                port,
                Map.of("a", "1"),
                s -> s.pushPause(pushPause).protocolVersion(protocol).maxDatagramBytes(datagramBytes),
                nodes.isEmpty() ? 0 : 1);
        node.with(access -> access.setReserved(
                ReservedKeys.CAN, Optional.of(node.engine.config().abilities())));
        return node;
    }

    private void writeAndAwait(VirtualCluster.Node node, String value) {
        long version = node.with(access -> access.set("color", value)).version();
        node.handle(new Input.KnowledgeAwaited(version, version, Set.of(), TIMEOUT.toNanos()));
    }

    private static List<Set<NodeIdentity>> settled(VirtualCluster.Node node) {
        return node.effects.stream()
                .filter(Effect.KnowledgeSettled.class::isInstance)
                .map(effect -> ((Effect.KnowledgeSettled) effect).missing())
                .toList();
    }

    private static List<Effect.Send> receipts(VirtualCluster.Node node) {
        return node.effects.stream()
                .filter(effect -> effect instanceof Effect.Send send && send.purpose() == Effect.Purpose.RECEIPT)
                .map(Effect.Send.class::cast)
                .toList();
    }

    @Test
    void allConfirmAtOnceInAFewBytes() {
        startAll(20, 0);

        writeAndAwait(nodes.get(4), "red");
        cluster.run(MOMENT);

        assertThat(settled(nodes.get(4))).containsExactly(Set.of());
        assertThat(nodes)
                .allSatisfy(
                        node -> assertThat(node.valueOf(nodes.get(4), "color")).isEqualTo("red"));
        assertThat(receipts(nodes.get(4)))
                .hasSize(19)
                .allSatisfy(send -> assertThat(send.datagram()).hasSizeLessThan(250));
        assertThat(receipts(nodes.get(5)))
                .singleElement()
                .satisfies(send -> assertThat(send.datagram()).hasSizeLessThan(70));
    }

    @Test
    void reportsUnresponsiveMemberAfterTimeout() {
        startAll(4, 0);
        VirtualCluster.Node deaf = nodes.get(3);
        cluster.links((from, to) -> !to.equals(deaf.address) && !from.equals(deaf.address));

        long version = nodes.get(0).with(access -> access.set("color", "red")).version();
        nodes.get(0)
                .handle(new Input.KnowledgeAwaited(
                        1, version, Set.of(), Duration.ofMillis(150).toNanos()));
        cluster.run(Duration.ofMillis(120));
        assertThat(settled(nodes.get(0))).isEmpty();
        cluster.run(Duration.ofMillis(40));

        assertThat(settled(nodes.get(0))).containsExactly(Set.of(deaf.identity()));
    }

    @Test
    void retriesLostRequests() {
        startAll(10, 0);

        cluster.lose(0.3);
        writeAndAwait(nodes.get(0), "red");
        cluster.runUntil(() -> !settled(nodes.get(0)).isEmpty(), TIMEOUT);

        assertThat(settled(nodes.get(0))).containsExactly(Set.of());
    }

    @Test
    void sendsEarlierChangesThatPeerLacks() {
        startAll(3, 0);
        VirtualCluster.Node writer = nodes.get(0);

        cluster.links((from, to) -> false);
        for (int i = 0; i < 10; i++) {
            String key = "key" + i;
            writer.with(access -> access.set(key, "x"));
        }
        cluster.run(Duration.ofMillis(30));
        cluster.links((from, to) -> true);
        writeAndAwait(writer, "red");
        cluster.run(MOMENT);

        assertThat(settled(writer)).containsExactly(Set.of());
        assertThat(nodes.get(2).valueOf(writer, "key0")).isEqualTo("x");
    }

    @Test
    void confirmsValueThatFillsDatagramWithoutARound() {
        datagramBytes = 1_232;
        startAll(3, 0);
        VirtualCluster.Node writer = nodes.get(0);

        writeAndAwait(writer, "x".repeat(1_125));
        cluster.run(MOMENT);

        assertThat(settled(writer)).containsExactly(Set.of());
    }

    @Test
    void confirmsWriteBehindManyValuesThatFillDatagramsWithoutARound() {
        datagramBytes = 1_232;
        startAll(3, 0);
        VirtualCluster.Node writer = nodes.get(0);
        for (int i = 10; i < 60; i++) {
            String key = "key" + i;
            writer.with(access -> access.set(key, "x".repeat(1_125)));
        }

        writeAndAwait(writer, "red");
        cluster.run(Duration.ofMillis(500));

        assertThat(settled(writer)).containsExactly(Set.of());
    }

    @Test
    void successorAtSameAddressMustConfirmAgain() {
        startAll(2, 0);
        VirtualCluster.Node writer = nodes.get(0);
        writer.reconfigure(s -> s.detector(new DetectorSettings(1_000, 1_000, TIMEOUT, TIMEOUT)));
        long version = writer.with(access -> access.set("color", "red")).version();
        writer.handle(new Input.KnowledgeAwaited(1, version, Set.of(), TIMEOUT.toNanos()));
        cluster.run(MOMENT);

        nodes.get(1).stop();
        VirtualCluster.Node successor = start("successor", 2, PUSH_PAUSE);
        cluster.runUntil(() -> writer.with(ClusterAccess::liveNodes).contains(successor.identity()), TIMEOUT);
        cluster.links((from, to) -> false);
        cluster.run(MOMENT);
        writer.handle(new Input.KnowledgeAwaited(2, version, Set.of(), MOMENT.toNanos()));
        cluster.run(VirtualCluster.INTERVAL);

        assertThat(settled(writer)).containsExactly(Set.of(), Set.of(successor.identity()));
    }

    @Test
    void memberThatJoinedAfterTheWriteConfirmsItWithoutARound() {
        startAll(3, 0);
        VirtualCluster.Node writer = nodes.get(0);
        long version = writer.with(access -> access.set("color", "red")).version();
        VirtualCluster.Node joined = start("joined", 4, PUSH_PAUSE);
        cluster.runUntil(
                () -> writer.valueOf(joined, ReservedKeys.CAN) != null
                        && writer.live().size() == 4,
                TIMEOUT);
        joined.reconfigure(s -> s.gossipInterval(TIMEOUT));
        cluster.run(VirtualCluster.INTERVAL);

        writer.handle(new Input.KnowledgeAwaited(1, version, Set.of(joined.identity()), MOMENT.toNanos()));
        cluster.run(MOMENT);

        assertThat(settled(writer)).containsExactly(Set.of());
    }

    @Test
    void membersWithoutReceiptsConfirmAWriteFromBeforeTheyJoined() {
        startAll(3, 0);
        VirtualCluster.Node writer = nodes.get(0);
        long version = writer.with(access -> access.set("color", "red")).version();
        VirtualCluster.Node joined = start("joined", 4, Duration.ZERO);
        cluster.run(TIMEOUT); // in V2, digests now consist of buckets only
        assertThat(writer.live()).contains("joined");

        writer.handle(new Input.KnowledgeAwaited(1, version, Set.of(joined.identity()), TIMEOUT.toNanos()));
        cluster.run(TIMEOUT);

        assertThat(settled(writer)).containsExactly(Set.of());
    }

    @Test
    void acceptsReceiptsIfOnlySolicitedResponsesCount() {
        nodes.add(cluster.start(
                "strict",
                1,
                1,
                Map.of(),
                s -> s.pushPause(PUSH_PAUSE).protocolVersion(protocol).solicitedAnswersOnly(true)));
        VirtualCluster.Node writer = nodes.get(0);
        nodes.add(start("reader", 2, PUSH_PAUSE));
        cluster.run(TIMEOUT);
        // Without rounds, both stay live while the time in which responses are accepted runs out.
        nodes.forEach(VirtualCluster.Node::stop);
        cluster.run(Duration.ofSeconds(6));
        nodes.forEach(node -> node.running = true);

        writeAndAwait(writer, "red");
        cluster.run(Duration.ofMillis(3));

        assertThat(writer.live()).contains("reader");
        assertThat(settled(writer)).containsExactly(Set.of());
    }

    @Test
    void membersWithoutReceiptsConfirmThroughDigests() {
        startAll(6, 2);

        writeAndAwait(nodes.get(0), "red");
        cluster.run(MOMENT);
        assertThat(settled(nodes.get(0))).isEmpty();
        cluster.runUntil(() -> !settled(nodes.get(0)).isEmpty(), TIMEOUT);

        assertThat(settled(nodes.get(0))).containsExactly(Set.of());
        assertThat(receipts(nodes.get(5))).isEmpty();
    }

    @Test
    void sendsNoRequestsWithoutAWait() {
        startAll(4, 0);

        cluster.run(Duration.ofSeconds(3));

        assertThat(nodes).allSatisfy(node -> assertThat(receipts(node)).isEmpty());
    }

    @Test
    void timersDoNotMultiplyWithPendingWaits() {
        startAll(4, 0);
        VirtualCluster.Node deaf = nodes.get(3);
        cluster.links((from, to) -> !to.equals(deaf.address) && !from.equals(deaf.address));

        for (int i = 0; i < 100; i++) {
            writeAndAwait(nodes.get(0), "" + i);
            cluster.run(MOMENT);
        }

        // One for each pause between two pushes, and one for each repeated request.
        assertThat(nodes.get(0).effects.stream().filter(Effect.WakeLater.class::isInstance))
                .hasSizeBetween(10, 100);
    }
}
