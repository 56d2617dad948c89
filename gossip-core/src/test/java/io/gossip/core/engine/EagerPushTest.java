/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.internal.dissemination.EagerUpdatePusher;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.wire.ProtocolVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@ParameterizedClass
@EnumSource(ProtocolVersion.class)
class EagerPushTest {
    private static final Duration PAUSE = Duration.ofMillis(20);
    /** Much shorter than a round, so anything that arrives within it was pushed. */
    private static final Duration MOMENT = Duration.ofMillis(15);

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final List<VirtualCluster.Node> nodes = new ArrayList<>();
    private final ProtocolVersion protocol;

    EagerPushTest(ProtocolVersion protocol) {
        this.protocol = protocol;
    }

    private VirtualCluster.Node start(int port, UnaryOperator<GossipConfig.Builder> settings) {
        VirtualCluster.Node node = cluster.start(
                "n" + (100 + port),
                1,
                port,
                Map.of("a", "1", "b", "2", "c", "3"),
                s -> settings.apply(s.protocolVersion(protocol)),
                nodes.isEmpty() ? 0 : 1);
        nodes.add(node);
        node.with(access -> access.setReserved(
                ReservedKeys.CAN, Optional.of(node.engine.config().abilities())));
        return node;
    }

    private void startAll(int count, UnaryOperator<GossipConfig.Builder> settings) {
        for (int port = 1; port <= count; port++) {
            start(port, settings);
        }
        settle();
    }

    /** Runs until every member knows every other, and no round is due for a while. */
    private void settle() {
        cluster.runUntil(
                () -> nodes.stream().allMatch(node -> node.live().size() == nodes.size()), Duration.ofSeconds(20));
        cluster.run(VirtualCluster.INTERVAL.multipliedBy(10));
        long interval = VirtualCluster.INTERVAL.toNanos(); // all members started at a multiple of it
        cluster.run(Duration.ofNanos(interval - cluster.nowNanos % interval + interval / 10));
        nodes.forEach(node -> node.effects.clear());
    }

    private static GossipConfig.Builder pushing(GossipConfig.Builder settings) {
        return settings.pushPause(PAUSE);
    }

    private void write(VirtualCluster.Node node, String key, String value) {
        node.with(access -> access.set(key, value));
    }

    private long knowing(VirtualCluster.Node owner, String key, String value) {
        return nodes.stream()
                .filter(node -> value.equals(node.valueOf(owner, key)))
                .count();
    }

    private static long pushes(VirtualCluster.Node node) {
        return node.effects.stream()
                .filter(effect -> effect instanceof Effect.Send send && send.purpose() == Effect.Purpose.PUSH)
                .count();
    }

    @Test
    void writeReachesAllMembersWithinAFewLatencies() {
        startAll(20, EagerPushTest::pushing);

        write(nodes.get(7), "color", "red");
        cluster.run(MOMENT);

        assertThat(knowing(nodes.get(7), "color", "red")).isEqualTo(20);
        assertThat(nodes).allSatisfy(node -> assertThat(pushes(node)).isBetween(1L, 3L));
    }

    @Test
    void repeatedVersionsDoNotDisplaceLongValue() {
        startAll(5, EagerPushTest::pushing);
        SplittableRandom random = new SplittableRandom(1);

        for (String key : List.of("one", "two", "three")) {
            String value = new String(random.ints(1_000, '!', '~').toArray(), 0, 1_000);
            write(nodes.get(2), key, value);
            cluster.run(PAUSE.plusMillis(5));

            assertThat(knowing(nodes.get(2), key, value)).isEqualTo(5);
        }
    }

    @Test
    void leaveReachesAllMembersWithinAFewLatencies() {
        startAll(20, EagerPushTest::pushing);

        nodes.get(7).handle(new Input.LeaveRequested());
        cluster.run(MOMENT);

        assertThat(nodes)
                .allSatisfy(node -> assertThat(node.events)
                        .filteredOn(event -> event instanceof ClusterEvent.MemberLeft)
                        .hasSize(node == nodes.get(7) ? 0 : 1));
    }

    @Test
    void writeWaitsForRoundsWithoutEagerPush() {
        startAll(5, settings -> settings);

        write(nodes.get(1), "color", "red");
        cluster.run(MOMENT);

        assertThat(knowing(nodes.get(1), "color", "red")).isOne();
    }

    @Test
    void nothingIsPushedWhenNothingIsNew() {
        startAll(8, EagerPushTest::pushing);

        cluster.run(Duration.ofSeconds(5));

        assertThat(nodes).allSatisfy(node -> assertThat(pushes(node)).isZero());
    }

    @Test
    void sendsNoEmptyAck() {
        startAll(8, EagerPushTest::pushing);

        cluster.run(Duration.ofSeconds(5));

        assertThat(nodes)
                .allSatisfy(node -> assertThat(node.effects)
                        .noneMatch(effect ->
                                effect instanceof Effect.Send send && send.type() == EngineStats.DatagramType.ACK));
    }

    @Test
    void theRestOfABurstWaitsForThePause() {
        startAll(4, EagerPushTest::pushing);
        VirtualCluster.Node writer = nodes.get(1);

        for (int i = 0; i < 100; i++) {
            write(writer, "count", "" + i);
        }

        assertThat(pushes(writer)).isEqualTo(3);
        assertThat(writer.effects)
                .filteredOn(effect -> effect instanceof Effect.WakeLater)
                .containsExactly(new Effect.WakeLater(PAUSE.toNanos()));
        cluster.run(PAUSE.plus(MOMENT));
        assertThat(knowing(writer, "count", "99")).isEqualTo(4);
        assertThat(pushes(writer)).isEqualTo(6);
    }

    @Test
    void splitsLargeUpdateAcrossPushes() {
        startAll(4, EagerPushTest::pushing);
        VirtualCluster.Node writer = nodes.get(1);

        writer.with(access -> {
            for (int i = 0; i < 30; i++) {
                access.set("key" + i, "x".repeat(100));
            }
            return 0;
        });
        cluster.run(PAUSE.multipliedBy(3).plus(MOMENT));

        assertThat(writer.effects)
                .filteredOn(effect -> effect instanceof Effect.Send send && send.purpose() == Effect.Purpose.PUSH)
                .hasSizeGreaterThan(6)
                .allSatisfy(effect -> assertThat(((Effect.Send) effect).datagram())
                        .hasSizeLessThanOrEqualTo(EagerUpdatePusher.MAX_BYTES));
        assertThat(knowing(writer, "key29", "x".repeat(100))).isEqualTo(4);
    }

    @Test
    void leavesOversizedValueToRounds() {
        startAll(4, EagerPushTest::pushing);
        VirtualCluster.Node writer = nodes.get(1);

        write(writer, "large", "x".repeat(5_000));
        cluster.run(MOMENT);

        assertThat(pushes(writer)).isZero();
        assertThat(writer.effects).noneMatch(effect -> effect instanceof Effect.WakeLater);
        cluster.runUntil(() -> knowing(writer, "large", "x".repeat(5_000)) == 4, Duration.ofSeconds(3));
    }

    @Test
    void aLostPushDoesNotSpoilTheNext() {
        startAll(3, EagerPushTest::pushing);
        VirtualCluster.Node writer = nodes.get(1);

        cluster.links((from, to) -> false);
        write(writer, "count", "1");
        cluster.run(PAUSE);
        write(writer, "count", "2");
        cluster.run(PAUSE);
        cluster.links((from, to) -> true);
        write(writer, "count", "3");
        cluster.run(MOMENT);

        assertThat(knowing(writer, "count", "3")).isEqualTo(3);
    }

    @Test
    void doesNotRepeatOldVersions() {
        startAll(4, EagerPushTest::pushing);
        VirtualCluster.Node writer = nodes.get(1);
        write(writer, "large", "x".repeat(1_000));
        settle();

        write(writer, "color", "red");
        cluster.run(MOMENT);

        assertThat(knowing(writer, "color", "red")).isEqualTo(4);
        assertThat(nodes.stream().flatMap(node -> node.effects.stream()))
                .noneMatch(effect -> effect instanceof Effect.Send send && send.datagram().length > 100);
    }

    @Test
    void batchesUpdatesOfManyMembers() {
        startAll(40, EagerPushTest::pushing);
        String value = "x".repeat(200);

        nodes.forEach(node -> write(node, "color", value));
        cluster.run(PAUSE.multipliedBy(4));

        // A packet holds four such changes, and there was time for five pushes.
        assertThat(nodes).anySatisfy(node -> {
            assertThat(nodes)
                    .filteredOn(owner -> value.equals(node.valueOf(owner, "color")))
                    .hasSizeGreaterThan(20);
            assertThat(pushes(node)).isLessThanOrEqualTo(3 * 3);
        });
    }

    @Test
    void heartbeatsDoNotRiseByPushes() {
        startAll(4, EagerPushTest::pushing);
        long before = heartbeat(nodes.get(2));

        write(nodes.get(1), "color", "red");
        cluster.run(MOMENT);

        assertThat(nodes.get(2).valueOf(nodes.get(1), "color")).isEqualTo("red");
        assertThat(heartbeat(nodes.get(2))).isEqualTo(before);
    }

    private static long heartbeat(VirtualCluster.Node node) {
        return node.with(access -> access.node(access.self())).orElseThrow().heartbeat();
    }

    @Test
    void doesNotForwardUpdatesFromUnverifiedSenders() {
        startAll(4, EagerPushTest::pushing);
        VirtualCluster.Node victim = nodes.get(1);
        VirtualCluster.Node owner = nodes.get(2);
        long version = victim.with(access -> access.node(owner.identity()))
                .orElseThrow()
                .maxVersion();
        KeyMutation forged = new KeyMutation("color", "black", version + 1, EntryStatus.SET);

        cluster.scriptedPeer(99).ack(victim, new NodeDelta(owner.identity(), 0, version, List.of(forged), version + 1));
        cluster.run(MOMENT);

        assertThat(nodes).allSatisfy(node -> assertThat(pushes(node)).isZero());
    }

    @Test
    void skipsNeighboursThatDoNotForward() {
        // Every second member has no eager push, like a Rust member.
        for (int port = 1; port <= 20; port++) {
            start(port, port % 2 == 0 ? EagerPushTest::pushing : settings -> settings);
        }
        settle();

        write(nodes.get(7), "color", "red");
        cluster.run(MOMENT);

        assertThat(nodes)
                .filteredOn(node -> !node.engine.config().pushPause().isZero())
                .hasSize(10)
                .allSatisfy(
                        node -> assertThat(node.valueOf(nodes.get(7), "color")).isEqualTo("red"));
        assertThat(nodes).allSatisfy(node -> assertThat(pushes(node)).isLessThanOrEqualTo(4));
    }

    @Test
    void usesNeighboursIfNoMemberAnnouncesCapabilities() {
        startAll(20, EagerPushTest::pushing);
        nodes.forEach(node -> node.with(access -> access.setReserved(ReservedKeys.CAN, Optional.empty())));
        cluster.run(VirtualCluster.INTERVAL.multipliedBy(10));

        write(nodes.get(7), "color", "red");
        cluster.run(MOMENT);

        assertThat(knowing(nodes.get(7), "color", "red")).isEqualTo(20);
    }

    @Test
    void canBeSwitchedOnAndOff() {
        startAll(3, settings -> settings);
        VirtualCluster.Node node = nodes.get(1);

        nodes.forEach(one -> one.reconfigure(EagerPushTest::pushing));
        cluster.run(MOMENT);
        assertThat(nodes.get(2).valueOf(node, ReservedKeys.CAN)).isEqualTo("push,receipts");

        node.reconfigure(settings -> settings.pushPause(Duration.ZERO));
        node.effects.clear();
        write(node, "color", "red");
        assertThat(pushes(node)).isZero();
        assertThat(node.valueOf(node, ReservedKeys.CAN)).isEmpty();
    }

    @Test
    void keepsTheCapabilitiesOfOtherModulesWhenItIsSwitchedOn() {
        startAll(2, settings -> settings);
        VirtualCluster.Node node = nodes.get(1);
        node.with(access -> access.setReserved(ReservedKeys.CAN, Optional.of("interval=7,other")));

        node.reconfigure(EagerPushTest::pushing);

        assertThat(node.valueOf(node, ReservedKeys.CAN)).isEqualTo("push,receipts,other");
    }
}
