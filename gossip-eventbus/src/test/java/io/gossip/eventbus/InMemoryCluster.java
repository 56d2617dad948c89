/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.GossipAddress;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.VertxLocalMemberRegistry;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.InMemoryNetwork;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** A test cluster in one Vert.x instance on an in-memory network. Each member uses its name as its address prefix. */
final class InMemoryCluster implements AutoCloseable {
    static final int SEED_PORT = 7_001;

    final Vertx vertx = Vertx.vertx();
    final InMemoryNetwork network;

    InMemoryCluster() {
        this(1);
    }

    InMemoryCluster(long randomSeed) {
        network = new InMemoryNetwork(new Random(randomSeed));
    }

    /** Returns options that converge quickly, but with which a stalled machine causes no false failure or expiry. */
    static GossipOptions options(String name, int port) {
        GossipOptions options = shortTimeoutOptions(name, port);
        options.getNode()
                .setPhiThreshold(1_000)
                .setTombstoneGraceMillis(GossipNodeOptions.DEFAULT_TOMBSTONE_GRACE_MILLIS)
                .setDeadNodeGraceMillis(GossipNodeOptions.DEFAULT_DEAD_NODE_GRACE_MILLIS);
        return options;
    }

    /** Returns options with timeouts that are short enough to observe failure, removal and expiry. */
    static GossipOptions shortTimeoutOptions(String name, int port) {
        GossipNodeOptions node = new GossipNodeOptions()
                .setNodeId(name)
                .setClusterId("test")
                .setListenAddress("127.0.0.1:" + port)
                .setSeedNodes(List.of("127.0.0.1:" + SEED_PORT))
                .setGossipIntervalMillis(20)
                .setInitialIntervalMillis(60)
                .setMaxIntervalMillis(500)
                .setTombstoneGraceMillis(300)
                .setDeadNodeGraceMillis(1_500);
        return new GossipOptions().setAddressPrefix(name).setNode(node);
    }

    static GossipAddress address(int port) {
        return GossipAddress.parse("127.0.0.1:" + port);
    }

    String deploy(GossipOptions options) {
        return Waiting.result(tryDeploy(options));
    }

    Future<String> tryDeploy(GossipOptions options) {
        return vertx.deployVerticle(new GossipVerticle(options, network.transport()));
    }

    GossipService service(String name) {
        return GossipService.create(vertx, name);
    }

    /** Returns the state of a member's engine, which owes only its sequence number to the publications. */
    ClusterPicture engineSnapshot(String name) {
        return onEngine(name, (latest, access) -> latest.refreshed(access.snapshot()));
    }

    <T> T onEngine(String name, BiFunction<ClusterPicture, ClusterAccess, T> function) {
        GossipAddresses addresses = new GossipAddresses(name);
        return Waiting.result(VertxLocalMemberRegistry.node(vertx, addresses)
                .orElseThrow()
                .withState(access -> function.apply(
                        VertxLocalMemberRegistry.latest(vertx, addresses)
                                .orElseThrow()
                                .picture(),
                        access)));
    }

    ClusterView view(String name) {
        return Waiting.result(ClusterView.follow(vertx, name));
    }

    /** Waits until these members all see each other as live. An earlier graceful leave might go unnoticed. */
    void awaitAllLive(String... names) {
        for (String name : names) {
            Views.until(
                    view(name),
                    picture -> Stream.of(names)
                            .allMatch(other -> picture.member(other)
                                    .filter(MemberPicture::isLive)
                                    .isPresent()));
        }
    }

    @Override
    public void close() {
        Waiting.result(vertx.close());
    }
}
