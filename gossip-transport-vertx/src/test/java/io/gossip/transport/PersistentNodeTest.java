/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.EngineStats.DatagramType;
import io.gossip.core.engine.WriteResult;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.KeyMutation;
import io.gossip.testkit.Waiting;
import io.gossip.transport.internal.address.NodeAddressSelector;
import io.gossip.transport.internal.discovery.HostResolver;
import io.gossip.transport.internal.node.NodeStarter;
import io.gossip.transport.internal.persistence.GroupCommitStoreWriter;
import io.gossip.transport.internal.startup.ClusterManagerAddressHints;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.NotStoredException;
import io.gossip.transport.store.StoreHealth;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PersistentNodeTest {
    private static final Instant NOW = Instant.parse("2026-01-02T00:00:00Z");

    private final InMemoryNetwork network = new InMemoryNetwork(TestRandom.create());
    private final NodeFixture fixture = new NodeFixture(network.transport(), GossipAddress.parse("127.0.0.1:0"));
    private final BlockingStore store = new BlockingStore();
    private GroupCommitStoreWriter.Limits limits = GroupCommitStoreWriter.Limits.forHeap(Long.MAX_VALUE);

    @AfterEach
    void close() {
        store.unblockOpen();
        store.unblockAppends();
        fixture.close();
    }

    @Test
    void restoresKeysWithHigherGenerationAfterClockWasSetBack() {
        GossipNode first = start(NOW, Map.of("configured", "1"));
        await(first.withState(state -> state.set("kept", "a")));
        await(first.withState(state -> state.set("kept", "b")));
        await(first.withState(state -> state.set("deleted", "x")));
        await(first.withState(state -> state.delete("deleted")));
        await(first.withState(state -> state.setWithTtl("passing", "t")));
        Waiting.result(first.close());

        GossipNode second = start(NOW.minusSeconds(86_400), Map.of("configured", "1"));

        assertThat(second.self().nodeId()).isEqualTo(first.self().nodeId());
        assertThat(first.self().generation()).isEqualTo(NOW.toEpochMilli());
        assertThat(second.self().generation() - first.self().generation()).isBetween(1L, 1_000L);
        List<KeyMutation> keys = Waiting.result(second.withState(state -> state.keys(second.self(), "")));
        assertThat(keys)
                .filteredOn(entry -> !ReservedKeys.isReserved(entry.key()))
                .extracting(entry -> entry.key() + "=" + entry.value() + " " + entry.status())
                .containsExactly("configured=1 SET", "kept=b SET", "passing=t DELETE_AFTER_TTL");
    }

    @Test
    void generationIsDurableBeforeStartCompletes() {
        GossipNode node = start(NOW, Map.of());

        assertThat(store.memory().highestGeneration())
                .contains(new MemberMemory.Generation(node.self().generation()));
        assertThat(store.memory().owner())
                .contains(new MemberMemory.Owner("default-cluster", node.self().nodeId()));
    }

    @Test
    void acknowledgesAWriteWhenItIsStoredAndStoresAllThatWaitAtOnce() {
        GossipNode node = start(NOW, Map.of());
        store.blockAppends();
        Future<WriteResult> first = node.withState(state -> state.set("first", "1"));
        Optional<String> read = Waiting.result(node.withState(state -> state.get("first")));
        assertThat(read).as("a read does not wait").contains("1");
        int before = store.appends;
        List<Future<WriteResult>> others = IntStream.range(0, 100)
                .mapToObj(i -> node.withState(state -> state.set("k" + i, "v")))
                .toList();
        Future<WriteResult> again = node.withState(state -> state.set("first", "1"));
        Waiting.result(node.withState(ClusterAccess::stats));
        assertThat(first.isComplete() || again.isComplete()).isFalse();
        assertThat(others).noneMatch(Future::isComplete);

        store.unblockAppends();
        others.forEach(Waiting::result);

        assertThat(first.isComplete()).isTrue();
        assertThat(Waiting.result(again).outcome()).isEqualTo(WriteResult.Outcome.UNCHANGED);
        assertThat(store.memory().keys()).hasSize(101);
        assertThat(store.appends - before).isLessThanOrEqualTo(4);
    }

    @Test
    void aDiskThatFailsFailsTheWriteAndNothingElse() {
        GossipNode node = start(NOW, Map.of());
        GossipNode other = fixture.start("other", node);
        store.broken = true;

        assertThat(Waiting.failure(node.withState(state -> state.set("k", "v"))))
                .isInstanceOf(NotStoredException.class)
                .hasMessage(
                        "the change is in effect, but not stored: the disk is on fire."
                                + " Check the disk. The member retries until it stops; if it has stopped, repeat the write after the restart");
        assertThat(node.storeHealth().state()).isEqualTo(StoreHealth.State.FAILING);
        assertThat(node.storeHealth().lastError()).contains("the disk is on fire");
        fixture.untilReads(other, node.self(), "k", Optional.of("v"));
        assertThat(Waiting.failure(node.withState(state -> state.set("k", "v"))))
                .as("unchanged, but still not stored")
                .isInstanceOf(NotStoredException.class);
        await(node.withState(state -> state.setReserved("gossip:http", Optional.of("127.0.0.1:1"))));

        store.broken = false;
        await(node.withState(state -> state.set("k2", "v")));

        assertThat(node.storeHealth().state()).isEqualTo(StoreHealth.State.STORING);
        assertThat(store.memory().keys()).extracting(MemberMemory.Key::key).contains("k", "k2");
    }

    @Test
    void findsAMemberOfItsFormerRunWithoutASeedNode() {
        GossipNode other = fixture.start("other");
        GossipNode first =
                Waiting.result(start(options().addSeedNode(other.listenAddress().toString()), NOW, Map.of()));
        fixture.untilAllSeeAll(first, other);
        Waiting.result(first.abort());

        GossipNode second = start(NOW, Map.of());

        fixture.untilAllSeeAll(second, other);
        assertThat(Waiting.result(second.snapshot()).seedAddresses()).isEmpty();
    }

    @Test
    void staysApartFromAnotherNodeAtTheAddressOfAMemberOfItsFormerRun() {
        GossipNode other = fixture.start("other");
        String address = other.listenAddress().toString();
        GossipNode first = Waiting.result(start(options().addSeedNode(address), NOW, Map.of()));
        fixture.untilAllSeeAll(first, other);
        Waiting.result(first.abort());
        Waiting.result(other.abort());
        GossipNode heir = fixture.start(fixture.options("heir").setListenAddress(address));

        GossipNode second = start(NOW, Map.of());
        Waiting.until(
                fixture.vertx,
                () -> second.withState(state ->
                        state.stats().rounds() > 15 && state.stats().received().containsKey(DatagramType.SYN_ACK)));

        assertThat(Waiting.result(second.snapshot()).members()).hasSize(1);
        assertThat(Waiting.result(heir.snapshot()).members()).hasSize(1);
    }

    @Test
    void rejectsStoreOfAnotherNodeAndUsedGeneration() {
        Waiting.result(start(NOW, Map.of()).close());

        assertThat(Waiting.failure(start(options().setNodeId("someone"), NOW, Map.of())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'someone'")
                .hasMessageContaining("use another data directory");
        assertThat(Waiting.failure(start(options().setGeneration(5L), NOW, Map.of())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("generation must be greater than " + NOW.toEpochMilli());
        assertThat(store.isOpen()).as("open after a failed start").isFalse();
        start(NOW, Map.of());
    }

    @Test
    void theLastGenerationDoesNotWrapAround() {
        Waiting.result(Waiting.result(start(options().setGeneration(-2L), NOW, Map.of()))
                .close());

        assertThat(start(NOW, Map.of()).self().generation()).isEqualTo(-1L);
    }

    @Test
    void failsToStartWhenGenerationsAreExhausted() {
        Waiting.result(Waiting.result(start(options().setGeneration(-1L), NOW, Map.of()))
                .close());

        assertThat(Waiting.failure(start(options(), NOW, Map.of())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("generation 18446744073709551615 was used before and is the maximum");
        assertThat(store.isOpen()).isFalse();
    }

    @Test
    void failsToStartWhenTheDiskIsBroken() {
        store.broken = true;

        assertThat(Waiting.failure(start(options(), NOW, Map.of())))
                .hasMessageStartingWith(
                        "The member cannot start, because it cannot store its state: the disk is on fire");
        assertThat(store.isOpen()).isFalse();
    }

    @Test
    void aTransportThatThrowsLeavesTheStoreFree() {
        Transport throwing = (vertx, address) -> {
            throw new IllegalStateException("no transport");
        };
        assertThat(Waiting.failure(
                        start(options().setPlain(PlainDatagrams.SEND), InstantSource.fixed(NOW), Map.of(), throwing)))
                .hasMessage("no transport");
        assertThat(store.isOpen()).isFalse();
    }

    @Test
    void aSecondNodeDoesNotTakeTheStoreFromTheFirst() {
        GossipNode first = start(NOW, Map.of());

        assertThat(Waiting.failure(start(options(), NOW, Map.of()))).isInstanceOf(IOException.class);

        await(first.withState(state -> state.set("k", "v")));
        assertThat(store.isOpen()).isTrue();
        Waiting.result(first.close());
        assertThat(store.isOpen()).isFalse();
        assertThat(first.storeHealth().state()).isEqualTo(StoreHealth.State.CLOSED);
    }

    @Test
    void restoresAllKeysUnderALowerStateLimit() {
        GossipNode first = start(NOW, Map.of());
        for (int i = 0; i < 40; i++) {
            String key = "k" + i;
            await(first.withState(state -> state.set(key, "x".repeat(30_000))));
        }
        Waiting.result(first.close());

        GossipNode second = Waiting.result(start(options().setMaxStateBytes(1L << 20), NOW, Map.of()));

        List<KeyMutation> keys = Waiting.result(second.withState(state -> state.keys(second.self(), "k")));
        assertThat(keys.size()).isEqualTo(40);
    }

    @Test
    void doesNotRestoreAZoneThatIsNoLongerSet() {
        GossipNode first = Waiting.result(start(options().setZone("rack-1"), NOW, Map.of()));
        assertThat(Waiting.result(first.snapshot()).members().get(0).zone()).contains("rack-1");
        await(first.withState(state -> state.set("kept", "x")));
        Waiting.result(first.close());

        GossipNode second = start(NOW, Map.of());

        List<KeyMutation> keys = Waiting.result(second.withState(state -> state.keys(second.self(), "")));
        assertThat(keys).extracting(KeyMutation::key).contains("kept").doesNotContain(ReservedKeys.ZONE);
    }

    @Test
    void skipsPersistedKeyThatExceedsLoweredLimit() {
        GossipNode first = start(NOW, Map.of());
        await(first.withState(state -> state.set("large", "x".repeat(100))));
        await(first.withState(state -> state.set("small", "x")));
        Waiting.result(first.close());

        GossipNode second = Waiting.result(start(options().setMaxEntryBytes(50), NOW, Map.of()));

        List<KeyMutation> keys = Waiting.result(second.withState(state -> state.keys(second.self(), "")));
        assertThat(keys)
                .extracting(KeyMutation::key)
                .containsExactly(ReservedKeys.CAN, ReservedKeys.INITIAL_KEYS, ReservedKeys.PROTOCOL, "small");
    }

    @Test
    void aNewSecretFailsTheStartInsteadOfDroppingTheLargestKey(@TempDir Path directory) throws IOException {
        GossipNode first = Waiting.result(start(options().setMaxDatagramBytes(1_232), NOW, Map.of()));
        int length = 1_232;
        while (!isWritten(first, "x".repeat(length))) {
            length--;
        }
        Waiting.result(first.close());
        Path secret = Files.writeString(directory.resolve("secrets"), "s".repeat(32) + "\n");
        GossipNodeOptions withSecret =
                options().setSecretFile(secret.toString()).setPlain(PlainDatagrams.SEND);

        assertThat(Waiting.failure(start(withSecret.setMaxDatagramBytes(1_232), NOW, Map.of())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("maxDatagramBytes must be raised by 47 to 1279");

        GossipNode second = Waiting.result(start(withSecret.setMaxDatagramBytes(1_279), NOW, Map.of()));
        Optional<String> value = Waiting.result(second.withState(state -> state.get("large")));
        assertThat(value).contains("x".repeat(length));
    }

    private static boolean isWritten(GossipNode node, String value) {
        return Waiting.result(
                node.withState(state -> state.set("large", value)).map(true).otherwise(false));
    }

    @ParameterizedTest
    @CsvSource({
        // configured at the start, reconfigured to, then written, configured at the next start, expected value
        "a, b, c, b, c", // the write is more recent than the configuration
        "a, b, c, a, a", // the configuration changed again
        "a, b, b, b, b",
        "a, b, b, a, a"
    })
    void persistsLiveChangeOfTheConfiguration(
            String atStart, String changed, String written, String atRestart, String expected) {
        GossipNode first = start(NOW, Map.of("k", atStart, "other", "o"));
        await(first.configure(Map.of("k", changed), state -> state.set("k", changed)));
        assertThat(store.memory().configured()).isEqualTo(Map.of("k", changed, "other", "o"));
        await(first.withState(state -> state.set("k", written)));
        Waiting.result(first.close());

        GossipNode second = start(NOW.plusSeconds(1), Map.of("k", atRestart, "other", "o"));

        Optional<String> value = Waiting.result(second.withState(state -> state.get("k")));
        assertThat(value).contains(expected);
    }

    @Test
    void timesOutWhenOpeningTheStoreHangs() {
        limits = new GroupCommitStoreWriter.Limits(1, 10_000, 5_000, 1 << 20);
        store.blockOpen();

        assertThat(Waiting.failure(start(options(), NOW, Map.of())))
                .hasMessageStartingWith("the held store has not responded for")
                .hasMessageContaining("hangs");

        limits = GroupCommitStoreWriter.Limits.forHeap(Long.MAX_VALUE);
        store.unblockOpen();
        awaitStart();
    }

    @Test
    void timesOutWhenStoringTheGenerationHangs() {
        limits = new GroupCommitStoreWriter.Limits(1_000, 10_000, 5_000, 1 << 20);
        store.blockAppends();

        // On a stalled machine, even opening the store may time out, so the start is retried.
        Waiting.until(
                fixture.vertx,
                () -> start(options(), NOW, Map.of()).transform(started -> {
                    assertThat(started.failed()).isTrue();
                    String reason = String.valueOf(started.cause());
                    return Future.succeededFuture(
                            store.isAppending && reason.contains("the held store has not responded for 1 s"));
                }));

        limits = GroupCommitStoreWriter.Limits.forHeap(Long.MAX_VALUE);
        store.unblockAppends();
        awaitStart();
    }

    /** Retries the start until the failed attempts have released the store. */
    private void awaitStart() {
        Waiting.until(
                fixture.vertx,
                () -> start(options(), NOW, Map.of())
                        .transform(started -> Future.succeededFuture(started.succeeded())));
    }

    @Test
    void losesNothingThatWasAcknowledgedWhenKeysComeAndGoWhileTheStoreHangs() {
        limits = new GroupCommitStoreWriter.Limits(60_000, 1, 60_000, 20_000);
        GossipNode node = start(NOW, Map.of("configured", "1"));
        await(node.withState(state -> state.set("acknowledged", "a")));
        await(node.withState(state -> state.set("deleted later", "x")));
        store.blockAppends();
        Future<WriteResult> waits = node.withState(state -> state.set("waits", "w"));
        Waiting.until(
                fixture.vertx, () -> Future.succeededFuture(node.storeHealth().state() == StoreHealth.State.FAILING));
        for (int i = 0; node.storeHealth().refusedWrites() == 0; i++) {
            assertThat(i).as("a bound").isLessThan(1_000);
            String key = "k" + i;
            node.withState(state -> state.set(key, "v"));
            node.withState(state -> state.delete(key));
            Waiting.result(node.withState(ClusterAccess::stats));
        }
        assertThat(Waiting.failure(node.withState(state -> state.delete("deleted later"))))
                .isInstanceOf(NotStoredException.class);
        assertThat(Waiting.failure(node.withState(state -> state.set("refused", "r"))))
                .isInstanceOf(NotStoredException.class);
        assertThat(waits.isComplete()).isFalse();

        store.unblockAppends();
        await(waits);
        await(node.withState(state -> state.set("after", "b")));

        assertThat(store.memory().keys())
                .extracting(MemberMemory.Key::key)
                .containsExactlyInAnyOrder("configured", "acknowledged", "waits", "refused", "after");
        assertThat(node.storeHealth().state()).isEqualTo(StoreHealth.State.STORING);
    }

    @Test
    void keepsRejectedKeysThatWereNotWrittenAgainWhenTheBacklogOverflows() {
        String large = "x".repeat(100);
        GossipNode first = start(NOW, Map.of());
        for (String key : List.of("rejected", "replaced", "deleted")) {
            await(first.withState(state -> state.set(key, large)));
        }
        Waiting.result(first.close());
        limits = new GroupCommitStoreWriter.Limits(60_000, 60_000, 60_000, 1_000);
        GossipNode second = Waiting.result(start(options().setMaxEntryBytes(50), NOW, Map.of()));
        await(second.withState(state -> state.set("replaced", "small")));
        await(second.withState(state -> state.set("deleted", "small")));

        await(second.withState(state -> {
            IntStream.range(0, 20).forEach(i -> state.set("k" + i, "v")); // more than the backlog holds
            return state.delete("deleted");
        }));
        Waiting.result(second.close());

        GossipNode third = start(NOW, Map.of());
        List<KeyMutation> keys = Waiting.result(third.withState(state -> state.keys(third.self(), "")));
        assertThat(keys)
                .filteredOn(entry ->
                        !ReservedKeys.isReserved(entry.key()) && !entry.key().startsWith("k"))
                .extracting(entry -> entry.key() + "=" + entry.value())
                .containsExactlyInAnyOrder("rejected=" + large, "replaced=small");
    }

    @Test
    void backlogOverflowDoesNotExtendTheTimeToLiveOfARejectedKey() {
        GossipNode first = start(NOW, Map.of());
        await(first.withState(state -> state.setWithTtl("rejected", "x".repeat(100))));
        Waiting.result(first.close());
        limits = new GroupCommitStoreWriter.Limits(60_000, 60_000, 60_000, 1_000);
        Instant restart = NOW.plusSeconds(1);
        AtomicReference<Instant> now = new AtomicReference<>(restart);
        GossipNode second =
                Waiting.result(start(options().setMaxEntryBytes(50), now::get, Map.of(), network.transport()));

        now.set(restart.plusSeconds(1));
        await(second.withState(state -> {
            IntStream.range(0, 20).forEach(i -> state.set("k" + i, "v")); // more than the backlog holds
            return state.set("last", "v");
        }));

        assertThat(store.memory().keys())
                .filteredOn(key -> key.key().equals("rejected"))
                .extracting(MemberMemory.Key::collectedSince)
                .containsExactly(Optional.of(restart));
    }

    @Test
    void deletingARejectedKeyLeavesItInTheStore() {
        String longName = "n".repeat(100);
        GossipNode first = start(NOW, Map.of());
        await(first.withState(state -> state.set("large", "x".repeat(100))));
        await(first.withState(state -> state.set(longName, "x")));
        Waiting.result(first.close());
        GossipNode second = Waiting.result(start(options().setMaxEntryBytes(50), NOW, Map.of()));

        for (String key : List.of("large", longName)) {
            WriteResult result = Waiting.result(second.withState(state -> state.delete(key)));
            assertThat(result.outcome()).isEqualTo(WriteResult.Outcome.ABSENT);
        }
        assertThat(Waiting.failure(second.withState(state -> state.set(longName, ""))))
                .isInstanceOf(IllegalArgumentException.class);
        Waiting.result(second.close());
        assertThat(store.memory().keys()).extracting(MemberMemory.Key::key).containsExactly("large", longName);

        GossipNode third = start(NOW, Map.of());
        await(third.withState(state -> state.delete(longName)));
        assertThat(store.memory().keys()).extracting(MemberMemory.Key::key).containsExactly("large");
    }

    @Test
    void removesARejectedKeyThatIsNoLongerConfiguredUnlessItWasWrittenAtRunTime() {
        Map<String, String> configured = Map.of("withdrawn", "x".repeat(100), "written", "small");
        GossipNode first = start(NOW, configured);
        await(first.withState(state -> state.set("written", "y".repeat(100))));
        Waiting.result(first.close());
        limits = new GroupCommitStoreWriter.Limits(60_000, 60_000, 60_000, 1_000);
        GossipNode second = Waiting.result(start(options().setMaxEntryBytes(50), NOW, configured));

        for (String key : configured.keySet()) {
            await(second.configure(Collections.singletonMap(key, null), state -> state.delete(key)));
        }
        assertThat(store.memory().keys()).extracting(MemberMemory.Key::key).containsExactly("written");

        await(second.withState(state -> {
            IntStream.range(0, 20).forEach(i -> state.set("k" + i, "v")); // more than the backlog holds
            return state.set("last", "v");
        }));
        assertThat(store.memory().keys())
                .extracting(MemberMemory.Key::key)
                .contains("written")
                .doesNotContain("withdrawn");
    }

    private GossipNodeOptions options() {
        return fixture.options("ignored").setNodeId(null);
    }

    private GossipNode start(Instant now, Map<String, String> configured) {
        return Waiting.result(start(options(), now, configured));
    }

    private Future<GossipNode> start(GossipNodeOptions options, Instant now, Map<String, String> configured) {
        return start(options, InstantSource.fixed(now), configured, network.transport());
    }

    private Future<GossipNode> start(
            GossipNodeOptions options, InstantSource clock, Map<String, String> configured, Transport transport) {
        NodeEventLoopContext context = NodeEventLoopContext.create(fixture.vertx, System::nanoTime);
        NodeStarter start = new NodeStarter(
                context,
                options,
                self -> configured,
                transport,
                store,
                clock,
                new NodeAddressSelector.Network(HostResolver.of(context), new FakeNetworkRoutes()),
                ClusterManagerAddressHints.NONE,
                limits);
        return context.call(start::run).map(GossipNode::new);
    }

    private static void await(Future<WriteResult> write) {
        Waiting.result(write);
    }
}
