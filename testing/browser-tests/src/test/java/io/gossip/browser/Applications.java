/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static io.gossip.browser.DashboardCluster.await;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.consistent.ConsistentData;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Clustered Vert.x instances with admin servers and generated node ids, on free loopback ports. */
final class Applications implements AutoCloseable {
    private final List<Member> members = new ArrayList<>();

    /** A running application. */
    record Member(Vertx vertx, GossipNode node) {
        ConsistentData data() {
            return ConsistentData.of(vertx);
        }

        /** {@return the value of one of its reserved keys, or an empty string} */
        String announced(String key) {
            return await(node.withState(access -> access.get(key).orElse("")));
        }

        /** Replaces the name of the machine, which all members of a test share. */
        void announceHost(Browser browser, String name) {
            browser.await(
                    "the machine's name is announced",
                    () -> !announced("gossip:host").isEmpty());
            await(node.withState(access -> access.setReserved("gossip:host", Optional.of(name))));
        }

        void openDashboard(Browser browser) {
            browser.openDashboard(httpPort(browser));
        }

        int httpPort(Browser browser) {
            browser.await(
                    "the port is announced", () -> !announced("gossip:http").isEmpty());
            String address = announced("gossip:http");
            return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        }
    }

    Member start(UnaryOperator<GossipNodeOptions> settings, Member... seeds) {
        GossipNodeOptions options = new GossipNodeOptions()
                .setClusterId("shop")
                .setListenAddress("127.0.0.1:0")
                .setAdminAddress("127.0.0.1:0")
                .setGossipIntervalMillis(100)
                .setPhiThreshold(1_000);
        for (Member seed : seeds) {
            options.addSeedNode(seed.node().listenAddress().toString());
        }
        GossipClusterManager manager = new GossipClusterManager(settings.apply(options));
        Vertx vertx = await(Vertx.builder().withClusterManager(manager).buildClustered());
        Member member = new Member(vertx, Objects.requireNonNull(manager.node()));
        members.add(member);
        return member;
    }

    /** Aborts the nodes first, because no member is left to take over their data. */
    @Override
    public void close() {
        await(Future.join(members.stream().map(member -> member.node().abort()).toList()));
        await(Future.join(members.stream()
                .map(member -> member.vertx().close().otherwiseEmpty())
                .toList()));
    }
}
