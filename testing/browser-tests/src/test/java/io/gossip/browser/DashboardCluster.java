/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import io.gossip.common.internal.status.Ports;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.Offer;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceOffer;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.web.GossipServer;
import io.gossip.web.GossipServerOptions;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.WebSecurityOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Real members on UDP in one Vert.x instance, each with an HTTP interface, on free loopback ports. */
final class DashboardCluster implements AutoCloseable {
    private static final int INTERVAL_MILLIS = 100;
    private static final List<ServiceOffer> SERVICES = List.of(
            new ServiceOffer("searcher", 1, null),
            new ServiceOffer("api_gateway", 0, null),
            new ServiceOffer("data_processor", 2, null),
            new ServiceOffer("storage", 3, null),
            new ServiceOffer("analytics", 4, null));

    private final Vertx vertx = Vertx.vertx();
    private final List<Member> members = new ArrayList<>();

    /** A running member. */
    record Member(String nodeId, String prefix, GossipServer server, UnpluggableTransport transport) {
        GossipService service() {
            return server.service();
        }

        int httpPort() {
            return server.httpPort();
        }

        /** Makes the member report the problems, as if it had a cluster manager. */
        void report(Problem... problems) {
            ClusterManagerStatus status =
                    new ClusterManagerStatus(List.of(problems), List.of(), 0, 1 << 20, List.of(), 0, Map.of());
            Ports.setManager(server.node(), () -> status);
        }
    }

    static <T> T await(Future<T> future) {
        return Waiting.result(future);
    }

    static DashboardCluster of(String... nodeIds) {
        return with(new WebSecurityOptions(), nodeIds);
    }

    /** Starts members that all use the given security options. */
    static DashboardCluster with(WebSecurityOptions security, String... nodeIds) {
        DashboardCluster cluster = new DashboardCluster();
        for (String nodeId : nodeIds) {
            cluster.start(nodeId, new GossipWebOptions().setPort(0).setSecurity(security));
        }
        return cluster;
    }

    /** Starts another member, without security options. */
    Member add(String nodeId) {
        start(nodeId, new GossipWebOptions().setPort(0));
        return members.get(members.size() - 1);
    }

    private void start(String nodeId, GossipWebOptions web) {
        int number = members.size();
        GossipNodeOptions node = new GossipNodeOptions()
                .setNodeId(nodeId)
                .setListenAddress("127.0.0.1:0")
                .setGossipIntervalMillis(INTERVAL_MILLIS)
                .setInitialIntervalMillis(INTERVAL_MILLIS)
                .setPhiThreshold(1_000)
                .setClusterId("shop");
        if (number > 0) {
            node.addSeedNode(gossipAddressOf(members.get(0)));
        }
        String prefix = "member" + number;
        GossipOptions gossip = new GossipOptions()
                .setAddressPrefix(prefix)
                .setNode(node)
                .setService(SERVICES.get(number % SERVICES.size()));
        UnpluggableTransport transport = new UnpluggableTransport();
        GossipServer server = await(GossipServer.start(vertx, new GossipServerOptions(gossip, web), transport));
        members.add(new Member(nodeId, prefix, server, transport));
    }

    Vertx vertx() {
        return vertx;
    }

    Member member(int index) {
        return members.get(index);
    }

    Offer offer(int index, String name, int port, OfferOptions options) {
        return await(ServiceRegistry.create(vertx, member(index).prefix()).offer(name, port, options));
    }

    /** Cuts a member off. Only now is the phi threshold lowered, so that an earlier stall of the machine causes no death. */
    void unplug(int index) {
        member(index).transport().unplug();
        for (Member member : members) {
            GossipServerOptions options = member.server().options();
            options.getGossip().getNode().setPhiThreshold(50);
            await(member.server().reconfigure(options));
        }
    }

    /** Returns a future with the time of a member's first matching membership publication. */
    CompletableFuture<Long> membersPublished(Member member, Predicate<MembersPublication> wanted) {
        return published(member.prefix() + ".members", wanted);
    }

    /** Returns a future with the time of a member's first matching key publication. */
    CompletableFuture<Long> keysPublished(Member member, Predicate<KeysPublication> wanted) {
        return published(member.prefix() + ".keys", wanted);
    }

    private <T> CompletableFuture<Long> published(String address, Predicate<T> wanted) {
        CompletableFuture<Long> at = new CompletableFuture<>();
        MessageConsumer<T> consumer = vertx.eventBus().localConsumer(address);
        consumer.handler(message -> {
            if (wanted.test(message.body())) {
                at.complete(System.nanoTime());
            }
        });
        await(consumer.completion());
        return at;
    }

    private static String gossipAddressOf(Member member) {
        return await(member.service().status()).self().gossipAddress().toString();
    }

    @Override
    public void close() {
        members.forEach(member -> await(member.server().close()));
        await(vertx.close());
    }
}
