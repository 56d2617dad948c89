/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.engine.RefusedWriteException.Reason;
import io.gossip.core.engine.VirtualCluster.Node;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.dissemination.StateSizeLimiter;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.message.Message;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.state.NodeSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writers and receivers at the state limit. */
@Tag("slow")
class StateLimitTest {
    private static final long LIMIT = 1 << 20;
    private static final long LARGE_LIMIT = 1 << 26;
    private static final String CONSUMER = "gossip:bus/news";

    private final VirtualCluster cluster = new VirtualCluster(29);
    private final Random random = new Random(29);
    private final Map<Node, EventReplica> observers = new LinkedHashMap<>();
    private ProtocolChoice protocol = ProtocolChoice.V2;

    @AfterEach
    void eventsGiveTheSnapshot() {
        observers.forEach((node, observer) -> {
            node.events.forEach(observer::apply);
            assertThat(observer.matches(node.snapshot())).isTrue();
        });
    }

    @Test
    void rejectsGrowthAtTheWriterButNotDeletionsOrOverwrites() {
        Node node = start(1, LIMIT);
        fill(node, "k", 103);

        assertFull(() -> node.with(a -> a.set("more", value())));
        assertFull(() -> node.with(a -> a.setWithTtl("more", value())));
        assertThatThrownBy(() -> setReserved(node, "gossip:map/8/sessions/s4711", value()))
                .isInstanceOf(RefusedWriteException.class)
                .hasMessageContainingAll("max-state-bytes", "" + LIMIT)
                .hasMessageNotContaining("4711");
        node.with(a -> a.set("k0", value()));
        node.with(a -> a.delete("k1"));
        node.with(a -> a.set("more", value()));
    }

    @Test
    void keepsInitialAndRestoredKeysBeyondTheLimit() {
        Map<String, String> initial = new LinkedHashMap<>();
        for (int i = 0; i < 120; i++) {
            initial.put("k" + i, value());
        }
        Node node = cluster.start("a", 1, 1, initial, b -> b.maxStateBytes(LIMIT));

        assertThat(node.engine
                        .restore("persisted", "1", false, cluster.nowNanos)
                        .failure())
                .isNull();
        assertThat(node.with(ClusterAccess::stats).keys()).isEqualTo(121);
        assertFull(() -> node.with(a -> a.set("new", "1")));
        node.with(a -> a.set("k0", "shorter"));
    }

    @Test
    void reservesBoundedCapacityForControlKeysAtWriterAndReceiver() {
        Node writer = start(1, LIMIT);
        Node reader = start(2, LIMIT, 1);
        fill(writer, "k", 103);
        String address = "gossip:bus/" + "a".repeat(50);

        for (int i = 0; i < 4_000; i++) {
            setReserved(writer, address + i, "1");
        }
        assertFull(() -> {
            for (int i = 4_000; i < 6_000; i++) {
                setReserved(writer, address + i, "1");
            }
        });
        setReserved(writer, ReservedKeys.HTTP, "127.0.0.1:1");

        await(() -> reader.valueOf(writer, ReservedKeys.HTTP) != null);
        assertThat(copy(reader, writer).entries())
                .isEqualTo(copy(writer, writer).entries());
    }

    @Test
    void acceptsOverwritesAndDeletionsOfAnotherMemberAtTheLimit() {
        Node writer = start(1, LIMIT);
        Node reader = start(2, LIMIT, 1);
        fill(writer, "k", 103);
        awaitCopy(reader, writer);

        fill(writer, "k", 103);
        writer.with(a -> a.delete("k0"));

        awaitCopy(reader, writer);
        assertThat(stats(reader).count(EngineCounter.STATE_CAPPED)).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"V0", "V2"})
    void evictsTheLongestDeadFirstAndKeepsALeftMemberLeft(ProtocolChoice choice) {
        protocol = choice;
        Node node = start(1, LIMIT);
        Node first = start(3, LIMIT, 1);
        Node second = start(2, LIMIT, 1);
        fill(first, "k", 40);
        fill(second, "k", 40);
        awaitCopy(node, first);
        awaitCopy(node, second);
        first.handle(new Input.LeaveRequested());
        await(() -> stateOf(node, first) == MemberState.LEFT);
        first.stop();
        second.stop();
        await(() -> node.live().size() == 1);

        fill(node, "k", 40);
        cluster.run(Duration.ofSeconds(3));

        assertThat(copy(node, first).entries()).isEmpty();
        assertThat(node.valueOf(second, "k39")).isNotNull();
        assertThat(stateOf(node, first)).isEqualTo(MemberState.LEFT);
        assertThat(stats(node).count(EngineCounter.EVICTIONS)).isEqualTo(1);
        assertThat(node.events).contains(new ClusterEvent.KeysChanged(first.identity(), true, 0, 0, List.of()));

        Node joiner = start(4, LARGE_LIMIT, 1);
        awaitCopy(joiner, node);
        cluster.run(Duration.ofSeconds(3));
        assertThat(copy(joiner, first).maxVersion()).as("not relayed").isZero();
    }

    @Test
    void smallEntriesOfDeadMembersAreEvictedByTheirHeapAndThoseOfLiveOnesAreNot() {
        Node node = start(1, LIMIT);
        Node large = start(2, LIMIT, 1);
        Node small = start(3, LIMIT, 1);
        Map<Node, Integer> counts = Map.of(node, 5_500, large, 1_500, small, 100);
        for (Node owner : List.of(node, large, small)) {
            IntStream.range(0, counts.getOrDefault(owner, 0)).forEach(i -> owner.with(a -> a.set("k" + i, "v")));
        }
        awaitCopy(node, large);
        awaitCopy(node, small);
        cluster.run(Duration.ofSeconds(3));
        assertThat(stats(node).count(EngineCounter.EVICTIONS)).isZero();

        large.stop();
        await(() -> node.live().size() == 2);
        assertThat(node.valueOf(large, "k0")).isNotNull();
        small.stop();
        await(() -> node.live().size() == 1);
        cluster.run(Duration.ofSeconds(3));

        assertThat(copy(node, large).entries()).isEmpty();
        assertThat(node.valueOf(small, "k0")).isNotNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"V0", "V2"})
    void aJoiningMemberSkipsDeadDataAndIsNotSentItAgain(ProtocolChoice choice) {
        protocol = choice;
        Node holder = start(1, LARGE_LIMIT);
        Node departed = start(2, LARGE_LIMIT, 1);
        fill(departed, "k", 200);
        fill(holder, "k", 90);
        departed.handle(new Input.LeaveRequested());
        await(() -> holder.valueOf(departed, ReservedKeys.STATE) != null);
        departed.stop();

        Node joiner = start(3, LIMIT, 1);
        awaitCopy(joiner, holder);
        await(() -> stateOf(joiner, departed) == MemberState.LEFT);
        cluster.run(Duration.ofSeconds(1));
        long sent = stats(holder).count(EngineCounter.DELTA_ENTRIES_SENT);
        cluster.run(Duration.ofSeconds(5));

        assertThat(stats(holder).count(EngineCounter.DELTA_ENTRIES_SENT)).isEqualTo(sent);
        assertThat(copy(joiner, departed).entries()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"V0", "V2"})
    void fetchesAnEvictedMemberAgainWhenThePartitionHeals(ProtocolChoice choice) {
        protocol = choice;
        Node node = start(1, LIMIT);
        Node away = start(2, LIMIT, 1);
        fill(away, "k", 60);
        awaitCopy(node, away);
        cluster.links((from, to) -> false);
        await(() -> node.live().size() == 1);
        fill(node, "k", 60);
        assertThat(copy(node, away).entries()).isEmpty();
        delete(node, "k", 60);

        cluster.links((from, to) -> true);

        awaitCopy(node, away);
    }

    @ParameterizedTest
    @EnumSource(names = {"V0", "V2"})
    void doesNotConfirmSkippedVersionsToAnOwnerThatIsTakenForDead(ProtocolChoice choice) {
        protocol = choice;
        Node node = start(1, LIMIT, 2); // a dead member that is no seed is only probed
        VirtualCluster.ScriptedPeer relay = cluster.liveScriptedPeer(node, 9, "relay");
        Node owner = start(2, LARGE_LIMIT, 1);
        await(() -> node.live().contains("n2") && owner.live().contains("n1"));
        cluster.links((from, to) -> !from.equals(owner.address));
        for (int round = 0; round < 1_000; round++) { // a member that receives nothing would be dead for the owner
            cluster.later(
                    round * VirtualCluster.INTERVAL.toNanos(),
                    () -> relay.post(node, new Message.Syn(Digest.of(List.of()), "test")));
        }
        await(() -> !node.live().contains("n2"));
        fill(node, "k", 103);
        owner.with(a -> a.set("late", value()));
        NodeSnapshot own = copy(owner, owner);
        KeyMutation late = own.entries().stream()
                .filter(entry -> entry.key().equals("late"))
                .findFirst()
                .orElseThrow();
        relay.ack(node, new NodeDelta(owner.identity(), 0, late.version() - 1, List.of(late), late.version()));
        assertThat(stats(node).count(EngineCounter.EVICTIONS)).isPositive();

        assertThat(unconfirmed(owner)).contains("n1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void doesNotShowSkippedVersionsToASuccessorWhosePredecessorCountsAsLive(boolean readsAhead) {
        assertThat(shownVersionOfSkipped("old", "new", 2, readsAhead)).isZero();
    }

    /** A Rust member sends its predecessor's keys whenever a digest shows less than it has. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void showsTheSkippedVersionsOfAPredecessorToItsLiveSuccessor(boolean readsAhead) {
        assertThat(shownVersionOfSkipped("new", "old", 0, readsAhead)).isEqualTo(1);
    }

    /**
     * Lets a full node skip version 1 of a member that has the address of a live member of generation 1.
     *
     * @return the version of the skipped member in the next digest to that address, or 0 if it is not listed
     */
    private long shownVersionOfSkipped(String liveId, String skippedId, long generation, boolean readsAhead) {
        protocol = ProtocolChoice.V0;
        Node node = start(1, LIMIT);
        VirtualCluster.ScriptedPeer place = cluster.liveScriptedPeer(node, 9, liveId);
        NodeIdentity skipped = place.identity(skippedId, generation);
        List<KeyMutation> tooLarge = List.of(new KeyMutation("late", value(), 1, EntryStatus.SET));
        fill(node, "k", 103);
        place.syn(node, VirtualCluster.entry(skipped, 1));
        place.ack(node, new NodeDelta(skipped, 0, 0, tooLarge, 1));
        assertThat(stats(node).count(EngineCounter.EVICTIONS)).isPositive();
        place.inbox.clear();

        if (readsAhead) {
            place.ack(node, new NodeDelta(place.identity(liveId, 1), 0, 0, tooLarge, 1));
            cluster.run(VirtualCluster.INTERVAL);
        } else {
            place.syn(node, VirtualCluster.entry(skipped, 1));
        }

        Digest shown = place.last(Message.SynAck.class).digest();
        assertThat(node.live()).contains(liveId).doesNotContain(skippedId);
        return IntStream.range(0, shown.size())
                .filter(i -> shown.identity(i).equals(skipped))
                .mapToLong(shown::maxVersion)
                .max()
                .orElse(0);
    }

    @ParameterizedTest
    @EnumSource(names = {"V0", "V1", "V2"})
    void deliversControlKeysAndDeletionsFromBehindRejectedData(ProtocolChoice choice) {
        protocol = choice;
        Node writer = start(1, LARGE_LIMIT);
        Node reader = start(2, LIMIT, 1);
        await(() -> reader.live().size() == 2 && writer.live().size() == 2);
        writer.with(a -> a.set("early", "1"));
        fill(writer, "k", 400);
        writer.with(a -> a.delete("early"));
        setReserved(writer, CONSUMER, "1");

        await(() -> reader.valueOf(writer, CONSUMER) != null);

        assertThat(reader.valueOf(writer, "early")).isNull();
        assertThat(stats(reader).incompleteMembers()).isEqualTo(1);
        assertThat(unconfirmed(writer)).containsExactly("n2");
        assertStoredUpToMaxVersion(reader, writer);

        delete(writer, "k", 350);
        await(() -> copy(reader, writer).maxVersion() == copy(writer, writer).maxVersion());
        assertStoredUpToMaxVersion(reader, writer);
        assertThat(stats(reader).incompleteMembers()).isZero();
        assertThat(unconfirmed(writer)).isEmpty();
    }

    @Test
    void relaysOnlyTheCompletePartOfACopy() {
        Node writer = start(1, LARGE_LIMIT);
        Node relay = start(2, LIMIT, 1);
        fill(writer, "k", 200);
        setReserved(writer, CONSUMER, "1");
        await(() -> relay.valueOf(writer, CONSUMER) != null && relay.valueOf(writer, "k100") != null);
        cluster.links((from, to) -> from.equals(relay.address) || to.equals(relay.address));

        Node third = start(3, LARGE_LIMIT, 2);
        cluster.run(Duration.ofSeconds(5));

        assertThat(copy(third, writer).maxVersion())
                .isEqualTo(copy(relay, writer).maxVersion());
        assertStoredUpToMaxVersion(third, writer);
        cluster.links((from, to) -> true);
        awaitCopy(third, writer);
    }

    @Test
    void writersThatOvershootTogetherStillExchangeControlKeys() {
        List<Node> nodes = List.of(start(1, LIMIT), start(2, LIMIT, 1), start(3, LIMIT, 1), start(4, LIMIT, 1));
        await(() -> nodes.stream().allMatch(node -> node.live().size() == 4));
        nodes.forEach(node -> fill(node, "k", 90));
        nodes.forEach(node -> setReserved(node, CONSUMER, "1"));
        cluster.lose(0.1);

        for (Node reader : nodes) {
            await(() -> nodes.stream().allMatch(owner -> reader.valueOf(owner, CONSUMER) != null));
        }

        nodes.forEach(node -> delete(node, "k", 80));
        nodes.forEach(reader -> nodes.forEach(owner -> awaitCopy(reader, owner)));
    }

    @Test
    void keepsControlKeysWhenTheOwnerCollectsTombstones() {
        Node writer = start(1, LARGE_LIMIT);
        Node reader = start(2, LIMIT, 1);
        List.of(writer, reader).forEach(node -> node.reconfigure(b -> b.tombstoneGrace(Duration.ofSeconds(3))));
        writer.with(a -> a.set("expires", "1"));
        fill(writer, "k", 200);
        setReserved(writer, CONSUMER, "1");
        await(() -> reader.valueOf(writer, CONSUMER) != null && reader.valueOf(writer, "k100") != null);

        writer.with(a -> a.setWithTtl("expires", value()));
        writer.with(a -> a.delete("k199"));
        await(() -> copy(reader, writer).lastGcVersion() == copy(writer, writer).maxVersion());

        assertThat(stats(reader).count(EngineCounter.RESETS)).isZero();
        assertThat(reader.valueOf(writer, "expires")).isNull();
        assertThat(reader.valueOf(writer, CONSUMER)).isEqualTo("1");
    }

    @Test
    void boundsWhatASenderStoresUnderControlKeysOrARepeatedKey() {
        Node node = start(1, LIMIT);
        VirtualCluster.ScriptedPeer peer = cluster.liveScriptedPeer(node, 9, "peer");
        String filler = "x".repeat(30_000);
        long version = 0;
        for (int i = 0; i < 200; i++) {
            List<KeyMutation> mutations = new ArrayList<>();
            mutations.add(new KeyMutation("repeated", "", version + 1, EntryStatus.SET));
            mutations.add(new KeyMutation("repeated", "", version + 2, EntryStatus.SET));
            mutations.add(new KeyMutation((i < 50 ? "k" : "gossip:bus/") + i, filler, version + 3, EntryStatus.SET));
            mutations.add(new KeyMutation("repeated", filler, version + 4, EntryStatus.SET));
            peer.syn(node, VirtualCluster.entry(peer.identity("peer", 1), 4 + i));
            peer.ack(node, new NodeDelta(peer.identity("peer", 1), 0, version, mutations, version + 4));
            version += 4;
        }

        long held = node.snapshot().members().stream()
                .flatMap(member -> member.node().entries().stream())
                .mapToLong(KeyMutation::footprint)
                .sum();
        assertThat(held).isBetween(LIMIT, LIMIT + StateSizeLimiter.CONTROL_BYTES_PER_MEMBER);
    }

    @Test
    void doesNotLetASenderTurnTheReserveIntoData() {
        Node node = start(1, LIMIT);
        fill(node, "k", 103);
        VirtualCluster.ScriptedPeer peer = cluster.liveScriptedPeer(node, 9, "peer");
        String filler = "x".repeat(30_000);
        for (int i = 0; i < 100; i++) {
            long version = 3L * i;
            KeyMutation reserve = new KeyMutation(CONSUMER, filler, version + 1, EntryStatus.SET);
            KeyMutation release = new KeyMutation(CONSUMER, "", version + 2, EntryStatus.SET);
            KeyMutation data = new KeyMutation("d" + i, filler.substring(1_000), version + 3, EntryStatus.SET);
            peer.syn(node, VirtualCluster.entry(peer.identity("peer", 1), 4 + i));
            peer.ack(node, new NodeDelta(peer.identity("peer", 1), 0, version, List.of(reserve), version + 1));
            peer.ack(
                    node, new NodeDelta(peer.identity("peer", 1), 0, version + 1, List.of(release, data), version + 3));
        }

        assertThat(stats(node).count(EngineCounter.STATE_CAPPED)).isPositive();
        assertThat(stats(node).stateBytes()).isLessThan(LIMIT + filler.length());
    }

    @Test
    void keepsAReserveForOtherControlKeysHoweverManyBusAddressesThereAre() {
        Node writer = start(1, LARGE_LIMIT);
        Node reader = start(2, 2 * LIMIT, 1);
        for (int i = 0; i < 6_000; i++) {
            setReserved(writer, "gossip:bus/" + "a".repeat(50) + i, "1");
        }
        awaitCopy(reader, writer);
        await(() -> reader.live().size() == 2);
        assertFull(() -> fill(reader, "k", 200));
        assertFull(() -> {
            for (int i = 0; i < 100; i++) {
                String key = "small" + i;
                reader.with(a -> a.set(key, ""));
            }
        });

        setReserved(writer, ReservedKeys.HTTP, "a-rather-long-host-name.example:8080");

        await(() -> reader.valueOf(writer, ReservedKeys.HTTP) != null);
    }

    private Node start(int port, long limit, Integer... seedPorts) {
        Node node = cluster.start(
                "n" + port,
                1,
                port,
                Map.of(),
                b -> b.maxStateBytes(limit).protocolVersion(protocol).pushPause(Duration.ofMillis(5)),
                seedPorts);
        setReserved(node, ReservedKeys.CAN, node.engine.config().abilities());
        node.events.clear();
        observers.put(node, new EventReplica(node.snapshot()));
        return node;
    }

    /** 10,000 characters that hardly compress, so that a datagram holds only a few of them. */
    private String value() {
        byte[] bytes = new byte[7_500];
        random.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    private void fill(Node node, String prefix, int count) {
        for (int i = 0; i < count; i++) {
            String key = prefix + i;
            node.with(a -> a.set(key, value()));
        }
    }

    private static void delete(Node node, String prefix, int count) {
        for (int i = 0; i < count; i++) {
            String key = prefix + i;
            node.with(a -> a.delete(key));
        }
    }

    private static void setReserved(Node node, String key, String value) {
        node.with(a -> a.setReserved(key, Optional.of(value)));
    }

    /** The node ids of those that do not confirm the writer's state within three seconds. */
    private List<String> unconfirmed(Node writer) {
        writer.effects.clear();
        writer.handle(new Input.KnowledgeAwaited(1, copy(writer, writer).maxVersion(), Set.of(), 3_000_000_000L));
        cluster.run(Duration.ofSeconds(4));
        return writer.effects.stream()
                .filter(Effect.KnowledgeSettled.class::isInstance)
                .flatMap(effect -> ((Effect.KnowledgeSettled) effect).missing().stream())
                .map(identity -> identity.nodeId())
                .toList();
    }

    private static void assertStoredUpToMaxVersion(Node reader, Node owner) {
        NodeSnapshot copy = copy(reader, owner);
        Set<KeyMutation> held = Set.copyOf(copy.entries());
        assertThat(copy(owner, owner).entries().stream()
                        .filter(entry -> entry.version() <= copy.maxVersion() && !held.contains(entry))
                        .map(KeyMutation::key))
                .isEmpty();
    }

    private static void assertFull(ThrowingCallable write) {
        assertThatThrownBy(write)
                .isInstanceOfSatisfying(
                        RefusedWriteException.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Reason.STATE_FULL));
    }

    private void awaitCopy(Node reader, Node owner) {
        await(() -> reader.with(a -> a.node(owner.identity()))
                .filter(copy -> copy.entries().equals(copy(owner, owner).entries()))
                .isPresent());
    }

    private void await(BooleanSupplier condition) {
        cluster.runUntil(condition, Duration.ofSeconds(60));
    }

    private static NodeSnapshot copy(Node reader, Node owner) {
        return reader.with(a -> a.node(owner.identity())).orElseThrow();
    }

    private static MemberState stateOf(Node reader, Node member) {
        return reader.snapshot().members().stream()
                .filter(listed -> listed.identity().equals(member.identity()))
                .map(listed -> listed.state())
                .findFirst()
                .orElse(MemberState.DEAD);
    }

    private static EngineStats stats(Node node) {
        return node.with(ClusterAccess::stats);
    }
}
