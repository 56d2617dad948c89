/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static io.gossip.cli.LocalNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.transport.GossipNode;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A member without consistent data shows another member's singletons in the command, over HTTP and in its meters. */
@Timeout(600)
final class SingletonsCommandIT {
    private final Vertx vertx = Vertx.vertx();
    private final MeterRegistry meters = new SimpleMeterRegistry();

    @AfterEach
    void close() {
        await(vertx.close());
    }

    private double gauge(String name, String singleton) {
        return meters.find(name).tag("singleton", singleton).gauges().stream()
                .mapToDouble(gauge -> gauge.value())
                .findFirst()
                .orElse(Double.NaN);
    }

    @Test
    void showsOwnersAndFailures() {
        GossipNode worker = await(GossipNode.start(vertx, new LocalNode(vertx, "worker").node.setExpectedMembers(1)));
        GossipNode plain = await(GossipNode.start(
                vertx,
                new LocalNode(vertx, "plain")
                        .node.addSeedNode(worker.listenAddress().toString())));
        await(vertx.deployVerticle(new GossipVerticle(new GossipOptions(), plain).meterRegistry(meters)));
        GossipWebVerticle web = new GossipWebVerticle(new GossipWebOptions().setPort(0));
        await(vertx.deployVerticle(web));
        String url = "http://127.0.0.1:" + web.actualPort();
        ConsistentData data = await(ConsistentData.join(worker));
        String job = await(
                vertx.deployVerticle(new ClusterSingleton(data, "job", token -> context -> Future.succeededFuture())));
        await(vertx.deployVerticle(
                new ClusterSingleton(data, "broken", token -> context -> Future.failedFuture("expected by the test"))));

        await(
                "both are listed",
                () -> CommandResult.of("singletons", "--url", url)
                        .out()
                        .matches("NAME.*\nbroken +- +- +1 +worker\njob +worker +[1-9]\\d* +1 +-\n"));
        assertThat(CommandResult.of("singletons", "--json", "--timeout", "60s", "--url", url)
                        .out())
                .contains("\"owner\":\"worker\"", "\"candidates\":[\"worker\"]");
        await("the meters follow", () -> gauge("gossip.singleton.available", "job") == 1);
        assertThat(gauge("gossip.singleton.running", "job")).isZero();
        assertThat(gauge("gossip.singleton.available", "broken")).isZero();

        await(vertx.undeploy(job));
        await("its meters are removed", () -> Double.isNaN(gauge("gossip.singleton.available", "job")));
    }
}
