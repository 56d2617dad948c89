/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.InMemoryNetwork;
import io.gossip.transport.Transport;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Causes the conditions that the simulation of whole members cannot. */
class HealthTest {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        Waiting.result(vertx.close());
    }

    @Test
    void aNodeIsOfflineWhileItsSocketIsBrokenAndWhenItIsClosed() {
        InMemoryNetwork network = new InMemoryNetwork(new Random(1));
        AtomicBoolean isJammed = new AtomicBoolean();
        Transport transport = (owner, address) -> isJammed.get()
                ? Future.failedFuture(new IOException("jammed"))
                : network.transport().open(owner, address);
        GossipNodeOptions options =
                new GossipNodeOptions().setListenAddress("127.0.0.1:7280").setLifeLine(false);
        GossipNode node = Waiting.result(GossipNode.start(vertx, options, Map.of(), transport));

        isJammed.set(true);
        network.breakSocket(node.listenAddress(), new IOException("broken"));
        Waiting.until(vertx, () -> Future.succeededFuture(isOffline(node)));
        isJammed.set(false);
        Waiting.until(vertx, () -> Future.succeededFuture(!isOffline(node)));
        Waiting.result(node.close());

        assertThat(isOffline(node)).isTrue();
    }

    private static boolean isOffline(GossipNode node) {
        return Health.problems(node).stream().map(Problem::kind).anyMatch(Kind.OFFLINE::equals);
    }
}
