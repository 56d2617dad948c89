/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.cluster.KeyedBus;
import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A smoke test of everything that depends on the internals of Vert.x. The build runs it with the newest supported Vert.x, and
 * {@code .ci/run} runs it again with the oldest. It must not use the test jars of Vert.x, which differ between versions.
 */
@Timeout(120)
class VertxVersionsIT {
    private static final Logger LOG = Logger.getLogger(GossipClusterManager.class.getName());

    private final List<Member> members = new ArrayList<>();
    private final List<String> logged = new CopyOnWriteArrayList<>();

    private record Member(Vertx vertx, GossipClusterManager manager) {
        boolean reaches(String address) {
            return vertx.eventBus()
                    .request(address, "?", new DeliveryOptions().setSendTimeout(1_000))
                    .map(true)
                    .otherwise(false)
                    .await();
        }

        void detectFailures() {
            GossipNode node = Objects.requireNonNull(manager.node());
            node.reconfigure(node.options().setPhiThreshold(GossipNodeOptions.DEFAULT_PHI_THRESHOLD))
                    .await();
        }

        AsyncMap<String, String> map() {
            return vertx.sharedData().<String, String>getAsyncMap("map").await();
        }
    }

    @AfterEach
    void close() {
        LOG.setFilter(null);
        Future.join(members.stream().map(member -> member.vertx.close()).toList())
                .await();
    }

    @Test
    void aClusterWithASecretRecoversFromAPartition(@TempDir Path directory) throws Exception {
        LOG.setFilter(line -> logged.add(line.getMessage()));
        Path secret = Files.writeString(directory.resolve("secret"), "0123456789abcdef0123456789abcdef");
        try (UdpRelay relay = new UdpRelay(List.of("a", "b"))) {
            Member a = start("a", relay, secret, List.of());
            Member b = start("b", relay, secret, List.of(relay.address("a")));
            until(() -> a.reaches("b") && b.reaches("a"));
            assertThat(b.vertx
                            .sharedData()
                            .getCounter("visits")
                            .compose(Counter::incrementAndGet)
                            .await())
                    .isEqualTo(1);
            b.vertx.sharedData().getLock("lock").await().release();
            NetSocket before = busSocket(a, b);
            assertThat(((NetSocketInternal) before)
                            .channelHandlerContext()
                            .pipeline()
                            .get(SslHandler.class))
                    .isNotNull();
            assertThat(((NetSocketInternal) before)
                            .channelHandlerContext()
                            .executor()
                            .parent())
                    .as("the bus stays off the node's event loop")
                    .isSameAs(((VertxInternal) a.vertx).nettyEventLoopGroup());

            relay.partition(Set.of("b"));
            members.forEach(Member::detectFailures);
            until(() -> a.manager.getNodes().size() == 1 && b.manager.getNodes().size() == 1);
            a.map().put("key", "written during the partition").await();
            relay.heal();

            until(() -> a.reaches("b") && b.reaches("a"));
            until(() -> b.map().get("key").await() != null);
            until(() -> !((NetSocketInternal) before)
                    .channelHandlerContext()
                    .channel()
                    .isOpen());
            assertThat(logged).noneMatch(line -> line.contains("Cannot replace stale"));
            close(); // through the relay
            members.clear();
        }
    }

    @Test
    void aVerticleRunsASingletonWithAKeyedConsumerFromItsVertxAlone() {
        GossipClusterManager manager = new GossipClusterManager(
                new GossipNodeOptions().setListenAddress("127.0.0.1:0").setExpectedMembers(1));
        Vertx vertx =
                Vertx.builder().withClusterManager(manager).buildClustered().await();
        members.add(new Member(vertx, manager));
        Promise<Void> consuming = Promise.promise();
        Deployable job = context -> KeyedBus.create(context.owner(), "orders")
                .consumer(message -> message.reply("handled"))
                .completion()
                .onComplete(consuming);

        vertx.deployVerticle(context -> context.owner()
                        .deployVerticle(new ClusterSingleton(ConsistentData.of(context.owner()), "job", token -> job)))
                .await();
        consuming.future().await();

        assertThat(GossipClusterManager.of(vertx)).isSameAs(manager);
        assertThat(KeyedBus.create(vertx, "orders").request("key", "").await().body())
                .isEqualTo("handled");
    }

    private static NetSocket busSocket(Member from, Member to) throws ReflectiveOperationException {
        Map<?, ?> connections = (Map<?, ?>) field(from.vertx.eventBus(), "outboundConnections");
        return (NetSocket) field(Objects.requireNonNull(connections.get(to.manager.getNodeId())), "socket");
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }

    private void until(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            members.get(0).vertx.timer(10).await();
        }
    }

    private Member start(String name, UdpRelay relay, Path secret, List<String> seeds) {
        GossipClusterManager manager = new GossipClusterManager(new GossipNodeOptions()
                        .setNodeId(name)
                        .setListenAddress(relay.listenAddress(name))
                        .setAdvertiseAddress(relay.address(name))
                        .setSeedNodes(seeds)
                        .setGossipIntervalMillis(200)
                        .setPhiThreshold(1_000)
                        .setExpectedMembers(1)
                        .setSecretFile(secret.toString()))
                .setEventualMaps(Set.of("map"));
        Vertx vertx =
                Vertx.builder().withClusterManager(manager).buildClustered().await();
        Member member = new Member(vertx, manager);
        members.add(member);
        vertx.eventBus()
                .consumer(name, message -> message.reply("!"))
                .completion()
                .await();
        return member;
    }
}
