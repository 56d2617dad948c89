/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.internal.discovery.Discovery;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.testkit.Waiting;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests the health of an offered server where it depends on real sockets and threads. */
class OfferedServerIT {
    private final InMemoryCluster cluster = new InMemoryCluster();
    private final Vertx vertx = cluster.vertx;
    private final Promise<Context> context = Promise.promise();
    private final Promise<HttpServer> server = Promise.promise();

    @BeforeEach
    void startMember() {
        cluster.deploy(InMemoryCluster.options("a", InMemoryCluster.SEED_PORT));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Other systems have only one loopback address. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aServerOnAnotherInterfaceIsFailing() {
        offer("127.0.0.2", ThreadingModel.EVENT_LOOP, new OfferOptions());

        awaitState("failing: its check fails, server not listening on this address");
    }

    @Test
    void aClosedServerIsFailing() {
        offer("127.0.0.1", ThreadingModel.EVENT_LOOP, new OfferOptions());
        assertThat(states()).containsExactly("ready: ");

        Waiting.result(server.future().result().close());

        awaitState("failing: its check fails, server closed");
    }

    @Test
    void aCheckThatWaitsBehindTheWorkOfItsVerticleMakesItALastResort() {
        offer("127.0.0.1", ThreadingModel.WORKER, new OfferOptions().setCheck(Future::succeededFuture));
        awaitState("ready: ");
        Semaphore work = new Semaphore(0);

        context.future().result().runOnContext(now -> work.acquireUninterruptibly());
        try {
            awaitState("paused: its server is busy");
        } finally {
            work.release();
        }

        awaitState("ready: ");
    }

    @Test
    void aCheckThatWaitsForAFullWorkerPoolMakesItALastResort() {
        OfferOptions options = new OfferOptions().setCheck(() -> vertx.executeBlocking(() -> true, false));
        offer("127.0.0.1", new DeploymentOptions().setWorkerPoolName("one").setWorkerPoolSize(1), options);
        awaitState("ready: ");
        Semaphore work = new Semaphore(0);

        Future<?> done = context.future()
                .result()
                .executeBlocking(Executors.callable((Runnable) work::acquireUninterruptibly), false);
        try {
            awaitState("paused: its server is busy");
        } finally {
            work.release();
        }

        Waiting.result(done);
        awaitState("ready: ");
    }

    private void offer(String host, ThreadingModel threads, OfferOptions options) {
        offer(host, new DeploymentOptions().setThreadingModel(threads), options);
    }

    private void offer(String host, DeploymentOptions deployment, OfferOptions options) {
        Waiting.result(vertx.deployVerticle(
                own -> {
                    context.complete(own);
                    return vertx.createHttpServer()
                            .requestHandler(request -> request.response().end())
                            .listen(0, host)
                            .onSuccess(server::complete)
                            .compose(listening ->
                                    ServiceRegistry.create(vertx, "a").offer("orders", listening, options));
                },
                deployment));
    }

    private void awaitState(String state) {
        Waiting.until(() -> states().equals(List.of(state)), this::states);
    }

    private List<String> states() {
        return Discovery.of(vertx, new GossipAddresses("a")).index().offers("orders").stream()
                .map(offer -> offer.state() + ": " + offer.reason())
                .toList();
    }
}
