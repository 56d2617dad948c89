/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static io.gossip.interop.InteropCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that Rust members relay the state of event bus members without taking part in the event bus. */
@WithRust
@Timeout(600)
class MixedEventBusTest {

    private static Vertx join(InteropCluster cluster, String name, RunningMember seedNode) {
        GossipNodeOptions options = new GossipNodeOptions()
                .setNodeId(name)
                .setClusterId("interop")
                .setListenAddress("127.0.0.1:0")
                .setGossipIntervalMillis(100)
                .addSeedNode(seedNode.address().toString());
        Vertx vertx = Waiting.result(Vertx.builder()
                .withClusterManager(new GossipClusterManager(options))
                .buildClustered());
        cluster.onClose(() -> Waiting.result(vertx.close()));
        return vertx;
    }

    private static void listen(Vertx vertx, String address) {
        Waiting.result(vertx.eventBus()
                .consumer(address, request -> request.reply("from " + address))
                .completion());
    }

    private static void assertReaches(Vertx from, String address) {
        Waiting.untilPasses(TIMEOUT, () -> {
            String answer =
                    Waiting.result(from.eventBus().<String>request(address, "").map(Message::body));
            assertThat(answer).isEqualTo("from " + address);
        });
    }

    @Test
    void theEventBusWorksThroughRustMembersAndWithoutThem(InteropCluster cluster) {
        RustPeer first = cluster.rust(new PeerOptions("r1", NetworkVariant.V0_IPV4));
        RustPeer second = cluster.rust(new PeerOptions("r2", NetworkVariant.V0_IPV4).seedNode(first));
        InteropCluster.awaitAllLive(first, second);
        Vertx one = join(cluster, "one", first);
        Vertx other = join(cluster, "other", second);
        listen(one, "one");
        listen(other, "other");
        assertReaches(one, "other");
        assertReaches(other, "one");

        first.kill();
        listen(one, "later");
        assertReaches(other, "later");

        second.kill();
        listen(other, "latest");
        assertReaches(one, "latest");
    }
}
