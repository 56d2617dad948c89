/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.ServiceOffer;
import io.gossip.eventbus.internal.lifecycle.ServiceGate;
import io.gossip.testkit.CapturedWarnings;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.InMemoryNetwork;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The address of a service without a host, when the web verticle starts before the member. */
class ServiceAddressIT {
    private final Vertx vertx = Vertx.vertx();
    private final InMemoryNetwork network = new InMemoryNetwork(new Random(1));
    private final List<String> seen = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        Waiting.result(vertx.close());
    }

    @Test
    void isNeverTheGossipAddressHoweverSlowTheWebVerticleIs() {
        GossipWebVerticle web = deployWeb();
        Semaphore busy = new Semaphore(0);
        ((VertxInternal) vertx)
                .deploymentManager()
                .deployment(web.deploymentID())
                .deployment()
                .contexts()
                .forEach(worker -> worker.runOnContext(now -> busy.acquireUninterruptibly()));
        try {
            join("127.0.0.1");
        } finally {
            busy.release();
        }
        assertThat(seen).containsOnly("127.0.0.1:" + web.actualPort());
    }

    @Test
    void isTheGossipAddressWithAWarningIfHttpIsNotAdvertised() {
        try (CapturedWarnings warnings = new CapturedWarnings(ServiceGate.class.getName())) {
            deployWeb();
            join("192.0.2.1"); // on the in-memory network
            assertThat(seen).containsOnly("192.0.2.1:7002");
            warnings.await("advertises no HTTP address");
        }
    }

    @Test
    void movesToTheWebVerticleThatRemains() {
        GossipWebVerticle first = deployWeb();
        join("127.0.0.1");
        Waiting.result(vertx.undeploy(deployWeb().deploymentID()));

        GossipService service = GossipService.create(vertx, "gossip");
        assertThat(Waiting.result(service.get(ReservedKeys.HTTP)).value()).isEqualTo("127.0.0.1:" + first.actualPort());
        assertThat(Waiting.result(service.get(ServiceInfo.KEY)).value()).contains("127.0.0.1:" + first.actualPort());
    }

    private GossipWebVerticle deployWeb() {
        GossipWebVerticle web = new GossipWebVerticle(new GossipWebOptions().setPort(0));
        Waiting.result(vertx.deployVerticle(web, new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)));
        return web;
    }

    /** Starts an observer and the provider, and waits until the service is seen. */
    private void join(String host) {
        Waiting.result(vertx.deployVerticle(
                new GossipVerticle(options(host, 7001).setAddressPrefix("observer"), network.transport())));
        Waiting.result(ClusterView.follow(vertx, "observer"))
                .onKeys(ServiceInfo.KEY, event -> seen.add(new JsonObject(event.value()).getString("host")));
        GossipOptions provider = options(host, 7002).setService(new ServiceOffer("searcher", 1, null));
        Waiting.result(vertx.deployVerticle(
                new GossipVerticle(provider, network.transport()).expectHttp(Future.succeededFuture())));
        Waiting.until(() -> !seen.isEmpty(), () -> "the service is seen");
    }

    private static GossipOptions options(String host, int port) {
        return new GossipOptions()
                .setNode(new GossipNodeOptions()
                        .setListenAddress(host + ":" + port)
                        .addSeedNode(host + ":7001")
                        .setGossipIntervalMillis(20)
                        .setPhiThreshold(1_000));
    }
}
