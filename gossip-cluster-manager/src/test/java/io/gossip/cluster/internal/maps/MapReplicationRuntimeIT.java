/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.cluster.ClusterManagers;
import io.gossip.cluster.GossipClusterManager;
import io.gossip.cluster.MapFullException;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Operation;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.testkit.FreePorts;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.ClusteredSessionStore;
import io.vertx.ext.web.sstore.SessionStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The eventually consistent maps of cluster managers in one process, and the status that they report. */
@Timeout(120)
class MapReplicationRuntimeIT {
    private static final String KILOBYTE = "x".repeat(1_000);

    private record Member(Vertx vertx, GossipClusterManager manager) {
        AsyncMap<String, Object> map() {
            return vertx.sharedData().<String, Object>getAsyncMap("m").await();
        }

        GossipNode node() {
            return Objects.requireNonNull(manager.node());
        }

        ClusterManagerStatus status() {
            return ClusterManagers.status(manager);
        }

        List<Kind> problems() {
            return status().problems().stream().map(Problem::kind).toList();
        }

        void until(BooleanSupplier condition) {
            while (!condition.getAsBoolean()) {
                vertx.timer(10).await();
            }
        }

        /** Stops the node's event loop until the returned future is completed. */
        CompletableFuture<Void> freeze() {
            CompletableFuture<Void> frozen = new CompletableFuture<>();
            CompletableFuture<Void> thaw = new CompletableFuture<>();
            node().withState(access -> frozen.complete(null) && thaw.join() == null);
            frozen.join();
            return thaw;
        }
    }

    private final List<Member> running = new ArrayList<>();

    @AfterEach
    void closeAll() {
        running.forEach(member -> member.vertx().close().await());
    }

    private GossipNodeOptions options() {
        GossipNodeOptions options = new GossipNodeOptions()
                .setNodeId("member-" + running.size())
                .setListenAddress("127.0.0.1:0")
                .setPhiThreshold(1_000);
        running.stream()
                .filter(member -> member.manager().isActive())
                .forEach(member ->
                        options.addSeedNode(member.node().self().gossipAddress().toString()));
        return options;
    }

    private Member start(GossipNodeOptions options) {
        GossipClusterManager manager = new GossipClusterManager(options);
        Member member = new Member(
                Vertx.builder().withClusterManager(manager).buildClustered().await(), manager);
        running.add(member);
        return member;
    }

    private static void fill(AsyncMap<String, Object> map, int entries) {
        Future.all(IntStream.range(0, entries)
                        .mapToObj(i -> map.put("key " + i, KILOBYTE))
                        .toList())
                .await();
    }

    @Test
    void replicatesValuesOfEightMebibytesOutsideTheGossipState() {
        Member first = start(options());
        byte[] bytes = new byte[8 << 20];
        new Random(1).nextBytes(bytes);
        first.map().put("before", Buffer.buffer(bytes)).await();

        Member second = start(options());
        second.map().put("after", Buffer.buffer(bytes)).await();

        assertThat(((Buffer) second.map().get("before").await()).getBytes()).isEqualTo(bytes);
        assertThat(((Buffer) first.map().get("after").await()).getBytes()).isEqualTo(bytes);
        assertThat(first.node()
                        .withState(access -> access.keys(access.self(), ReservedKeys.MAPS))
                        .await())
                .isEmpty();
    }

    @Test
    void replicatesOverTcpWithoutTheLifeLine() {
        Member first = start(options().setLifeLine(false));
        Member second = start(options().setLifeLine(false));

        first.map().put("key", KILOBYTE.repeat(100)).await();

        assertThat(second.map().get("key").await()).isEqualTo(KILOBYTE.repeat(100));
        assertThat(first.node()
                        .withState(access -> access.keys(access.self(), ReservedKeys.PEER_PORT))
                        .await())
                .hasSize(1);
    }

    @Test
    void namesTheClassOfASessionAttributeThatVertxWebCannotStore() {
        SessionStore store = ClusteredSessionStore.create(start(options()).vertx());
        Session session = store.createSession(60_000).put("cart", new ArrayList<String>());

        assertThatThrownBy(() -> store.put(session).await()).hasMessageContaining("java.util.ArrayList");
    }

    @Test
    void aReadSeesAWriteThatWasCalledBeforeIt() {
        AsyncMap<String, Object> map = start(options()).map();
        for (int i = 0; i < 2_000; i++) {
            Future<Void> write = map.put("key", i);
            assertThat(map.get("key").await()).isEqualTo(i);
            write.await();
        }
    }

    @Test
    void aLongLoopOfReadsDoesNotOverflowTheStack() {
        Member member = start(options());
        AsyncMap<String, Object> map = member.map();
        Promise<Void> done = Promise.promise();

        member.vertx().runOnContext(now -> readRepeatedly(map, 100_000, done));

        done.future().await();
        assertThat(done.future().succeeded()).isTrue();
    }

    private static void readRepeatedly(AsyncMap<String, Object> map, int times, Promise<Void> done) {
        if (times == 0) {
            done.complete();
        } else {
            map.get("key").onComplete(read -> readRepeatedly(map, times - 1, done));
        }
    }

    @Test
    void aFullMapRejectsWritesAndStaysUp() {
        Member first = start(options());
        Member small = start(options().setMaxMapBytes(1L << 20));
        first.until(() -> first.status().limitBytes() == 1 << 20);

        assertThatThrownBy(() -> fill(first.map(), 1_000))
                .isInstanceOf(MapFullException.class)
                .hasMessageContaining("max-map-bytes")
                .hasMessageNotContaining("key ");

        first.until(() -> first.problems().contains(Kind.MAP_FULL));
        assertThat(first.status().isUp()).isTrue();
        assertThat(first.status().rejectedWrites()).isPositive();
        first.map().clear().await();
        assertThat(small.map().size().await()).isZero();
        first.until(() -> first.problems().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 3_000})
    void aMemberThatCannotHoldTheEntriesFailsToJoin(int entries) {
        fill(start(options()).map(), entries);

        assertThatThrownBy(() -> start(options().setMaxMapBytes(1L << 20))).hasMessageContaining("max-map-bytes");

        assertThat(start(options()).map().size().await()).isEqualTo(entries);
    }

    @Test
    void theFirstMemberIsUpAndReportsThatItIsAlone() {
        Member first = start(options().addSeedNode("127.0.0.1:" + FreePorts.next()));

        assertThat(first.problems()).containsExactly(Kind.ALONE);
        assertThat(first.status().isUp()).isTrue();
        assertThat(first.status().timeouts()).containsEntry(Operation.JOIN, 1L);

        start(options());
        first.until(() -> first.problems().isEmpty());
    }

    /** What the writer reports meanwhile depends on its own stalls, so the explorer's {@code MapTimingTest} checks that. */
    @Test
    void aWriteThatMayNotWaitFailsOnlyWhileTheOtherMemberIsFrozen() {
        Member writer = start(options().setOperationTimeout(Duration.ZERO));
        Member frozen = start(options());
        AsyncMap<String, Object> map = writer.map();
        CompletableFuture<Void> thaw = frozen.freeze();
        try {
            assertThatThrownBy(() -> map.put("key", "first").await()).isInstanceOf(TimeoutException.class);
        } finally {
            thaw.complete(null);
        }

        writer.until(() -> writer.problems().isEmpty());
        map.put("key", "second").await();
        assertThat(frozen.map().get("key").await()).isEqualTo("second");
    }

    @Test
    void aReadDuringAPauseSeesTheRemovalThatCompletedWithoutTheMember() {
        Member writer = start(options());
        start(options());
        Member paused = start(options());
        AsyncMap<String, Object> atPaused = paused.map();
        writer.map().put("session", "logged in").await();
        CompletableFuture<Void> thaw = paused.freeze();
        Future<Object> read;
        try {
            writer.map().remove("session").await();
            read = atPaused.get("session");
        } finally {
            thaw.complete(null);
        }

        assertThat(read.await()).isNull();
    }

    @Test
    void aMemberThatLeavesHandsOverWritesThatAreStillPending() {
        Member leaving = start(options());
        Member staying = start(options());
        AsyncMap<String, Object> map = leaving.map();

        IntStream.range(0, 20_000).forEach(i -> map.put("key " + i, KILOBYTE));
        leaving.vertx().close().await();

        assertThat(staying.map().size().await()).isEqualTo(20_000);
    }
}
