/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The data that a member has when it has joined, and the routing of messages while it closes. */
@Timeout(120)
class JoinAndLeaveIT {
    private final ClusterManagers managers = new ClusterManagers();
    private final List<Vertx> running = new ArrayList<>();

    @AfterEach
    void closeAll() {
        running.forEach(vertx -> vertx.close().await());
    }

    private Vertx start() {
        Vertx vertx = Vertx.builder()
                .withClusterManager(managers.next())
                .buildClustered()
                .await();
        running.add(vertx);
        return vertx;
    }

    private static ClusterManager manager(Vertx vertx) {
        return ((VertxInternal) vertx).clusterManager();
    }

    private static Future<Void> listen(Vertx vertx, String address) {
        return vertx.eventBus()
                .consumer(address, request -> request.reply("here"))
                .completion();
    }

    private static Future<List<RegistrationInfo>> consumers(Vertx vertx, String address) {
        return Future.future(found -> manager(vertx).getRegistrations(address, found));
    }

    @Test
    void anAdminAddressWithoutTheWebModuleFailsTheJoin() {
        GossipNodeOptions options =
                new GossipNodeOptions().setListenAddress("127.0.0.1:0").setAdminAddress("127.0.0.1:0");

        Future<Vertx> built = Vertx.builder()
                .withClusterManager(new GossipClusterManager(options))
                .buildClustered();

        assertThat(Waiting.failure(built)).hasMessageContainingAll("admin-addr", "io.gossip:gossip-web");
    }

    @Test
    void aNewMemberHasAllRegistrationsAndEntriesWhenItHasJoined() {
        Vertx first = start();
        AsyncMap<Integer, String> map =
                first.sharedData().<Integer, String>getAsyncMap("m").await();
        Future.all(IntStream.range(0, 20_000)
                        .mapToObj(i -> map.put(i, UUID.randomUUID().toString()))
                        .toList())
                .await();
        listen(first, "last").await();

        Vertx joined = start();

        assertThat(consumers(joined, "last").await()).hasSize(1);
        assertThat(joined.sharedData().getAsyncMap("m").compose(AsyncMap::size).await())
                .isEqualTo(20_000);
    }

    @Test
    void anAddressCanHaveMoreConsumersThanADatagramCanList() {
        Vertx first = start();
        ClusterManager manager = manager(first);
        Future.all(IntStream.range(0, 20_000)
                        .mapToObj(i -> new RegistrationInfo(manager.getNodeId(), 2L * i, false))
                        .map(consumer -> Future.<Void>future(added -> manager.addRegistration("news", consumer, added)))
                        .toList())
                .await();

        assertThat(consumers(start(), "news").await()).hasSize(20_000);
    }

    @Test
    void aClosingMemberReceivesOnlyMessagesWithoutAnotherConsumer() {
        Vertx staying = start();
        Vertx closing = start();
        Future.all(listen(staying, "both"), listen(closing, "both"), listen(closing, "own"))
                .await();
        Promise<Void> stopping = Promise.promise();
        Promise<Void> stopped = Promise.promise();
        closing.deployVerticle(new VerticleBase() {
                    @Override
                    public Future<?> stop() {
                        stopping.complete();
                        return stopped.future();
                    }
                })
                .await();

        Future<Void> closed = closing.close();
        try {
            stopping.future().await();
            listen(closing, "later").await(); // a member that has this key also has all earlier ones
            assertThat(consumers(staying, "both").await())
                    .extracting(RegistrationInfo::nodeId)
                    .containsExactly(manager(staying).getNodeId());
            assertThat(staying.eventBus().request("own", "").await().body()).isEqualTo("here");
        } finally {
            stopped.complete();
            closed.await();
        }
    }

    @Test
    void aManagerThatHasLeftRejectsRegistrationsButAllowsUnregistering() {
        Vertx vertx = start();
        var consumer = vertx.eventBus().consumer("a", message -> {});
        consumer.completion().await();
        String nodeId = manager(vertx).getNodeId();

        Future.<Void>future(manager(vertx)::leave).await();

        consumer.unregister().await();
        assertThat(manager(vertx).getNodeId()).isEqualTo(nodeId);
        assertThat(listen(vertx, "b")
                        .map("registered")
                        .otherwise(Throwable::getMessage)
                        .await())
                .contains("has left");
    }

    /** Fails if a new version of Vert.x stores its connections in another field. */
    @Test
    void theBusReconnectsAndClosesTheOldConnection() {
        Vertx vertx = start();
        Promise<Void> oldClosed = Promise.promise();
        Promise<Void> reconnected = Promise.promise();
        AtomicInteger connections = new AtomicInteger();
        var server = vertx.createNetServer()
                .connectHandler(socket -> {
                    socket.closeHandler(oldClosed::tryComplete);
                    socket.handler(ping -> socket.write("pong")); // otherwise the bus closes the connection by itself
                    if (connections.incrementAndGet() == 2) {
                        reconnected.complete();
                    }
                })
                .listen(0, "127.0.0.1")
                .await();
        Vertx other = start();
        Future.<Void>future(
                        set -> manager(other).setNodeInfo(new NodeInfo("127.0.0.1", server.actualPort(), null), set))
                .await();
        listen(other, "a").await();
        vertx.eventBus().sender("a").write("before").await();

        GossipNode asking =
                Objects.requireNonNull(GossipClusterManager.of(other).node());
        String key = EventBusReservedKeys.RECONNECT_PREFIX + manager(vertx).getNodeId();
        asking.withState(access -> access.setReserved(key, Optional.of("1"))).await();
        GossipNode asked = Objects.requireNonNull(GossipClusterManager.of(vertx).node());
        while (asked.withState(access -> access.getVersioned(asking.self(), key))
                .await()
                .isEmpty()) {
            vertx.timer(10).await();
        }
        vertx.eventBus().send("a", "after");

        Future.all(reconnected.future(), oldClosed.future()).await();
        assertThat(connections).hasValue(2);
        server.close().await();
    }
}
