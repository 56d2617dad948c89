/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Waiting;
import io.gossip.transport.InMemoryNetwork;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the view of a real member. */
class ClusterViewTest {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        Waiting.result(vertx.close());
    }

    @Test
    void waitsForTheNode() {
        Future<ClusterView> following = ClusterView.follow(vertx, "elsewhere");

        deployNode("elsewhere");

        assertThat(Waiting.result(following).current().self().nodeId()).isEqualTo("elsewhere");
    }

    @Test
    void slowHandlerReceivesLatestValue() throws Exception {
        deployNode("busy");
        CountDownLatch allWritten = new CountDownLatch(1);
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        Waiting.result(vertx.deployVerticle(
                new VerticleBase() {
                    @Override
                    public Future<?> start() {
                        return ClusterView.follow(vertx, "busy")
                                .onSuccess(view -> view.onKeys("k", change -> {
                                    try {
                                        allWritten.await();
                                    } catch (InterruptedException closed) {
                                        throw new AssertionError(closed);
                                    }
                                    received.add(change.value());
                                }));
                    }
                },
                new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)));
        GossipService service = GossipService.create(vertx, "busy");
        List<Future<?>> written = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            written.add(service.set("k", "" + i));
        }
        Waiting.result(Future.join(written));
        allWritten.countDown();

        String last = "";
        while (!last.equals("2999")) {
            last = received.poll(60, TimeUnit.SECONDS);
            assertThat(last).as("the latest value is reported").isNotNull();
        }
    }

    private void deployNode(String name) {
        GossipOptions options = new GossipOptions().setAddressPrefix(name);
        options.getNode().setNodeId(name).setListenAddress("10.0.0.1:1");
        GossipVerticle verticle = new GossipVerticle(options, new InMemoryNetwork(new Random(1)).transport());
        Waiting.result(vertx.deployVerticle(verticle));
        assertThat(verticle.node().self().nodeId()).isEqualTo(name);
    }
}
