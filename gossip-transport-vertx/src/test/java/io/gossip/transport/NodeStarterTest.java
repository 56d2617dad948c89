/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.testkit.Waiting;
import io.gossip.transport.internal.address.NodeAddressSelector;
import io.gossip.transport.internal.discovery.HostResolver;
import io.gossip.transport.internal.node.NodeStarter;
import io.gossip.transport.internal.persistence.GroupCommitStoreWriter;
import io.gossip.transport.internal.startup.ClusterManagerAddressHints;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.vertx.core.Future;
import java.net.UnknownHostException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NodeStarterTest {
    private static final GossipAddress IPV4 = GossipAddress.parse("127.0.0.1:7");
    private static final GossipAddress IPV6 = GossipAddress.parse("[::1]:7");

    private final NodeFixture fixture = new NodeFixture(new UdpTransport(), GossipAddress.parse("127.0.0.1:0"));

    private final FakeNetworkRoutes routes = new FakeNetworkRoutes();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void waitsForItsOwnNameAndOmitsUnreachableSeeds() {
        AtomicBoolean asked = new AtomicBoolean();
        HostResolver registersLate = host -> host.equals("late") && !asked.getAndSet(true)
                ? Future.failedFuture(new UnknownHostException(host))
                : Future.succeededFuture(List.of(IPV6.ip(), IPV4.ip()));
        GossipNodeOptions options =
                fixture.options("a").setAdvertiseAddress("late:0").addSeedNode("twofold:7");

        GossipNode node = Waiting.result(start(options, registersLate));

        assertThat(node.self().gossipAddress()).isEqualTo(node.listenAddress());
        Waiting.until(
                fixture.vertx,
                () -> node.snapshot().map(now -> now.seedAddresses().equals(List.of(IPV4))));
    }

    private Future<GossipNode> start(GossipNodeOptions options, HostResolver resolver) {
        NodeEventLoopContext context = NodeEventLoopContext.create(fixture.vertx, System::nanoTime);
        NodeStarter start = new NodeStarter(
                context,
                options,
                self -> Map.of(),
                new UdpTransport(),
                null,
                InstantSource.system(),
                new NodeAddressSelector.Network(resolver, routes),
                ClusterManagerAddressHints.NONE,
                GroupCommitStoreWriter.Limits.forHeap(Long.MAX_VALUE));
        return context.call(start::run).map(GossipNode::new);
    }
}
