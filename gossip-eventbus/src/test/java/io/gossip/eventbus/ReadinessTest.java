/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Waiting;
import io.gossip.transport.InMemoryNetwork;
import io.gossip.transport.Transport;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadinessTest {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(Waiting.TIMEOUT_SECONDS);

    private final InMemoryCluster cluster = new InMemoryCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    private static GossipOptions options(String name, int port, String... seedNodes) {
        GossipOptions options = InMemoryCluster.options(name, port);
        options.getNode().setSeedNodes(List.of(seedNodes));
        return options;
    }

    private Readiness readiness(String prefix) {
        return Waiting.result(cluster.service(prefix).status()).readiness();
    }

    private Readiness until(String prefix, Predicate<Readiness> condition) {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        Readiness latest = readiness(prefix);
        while (!condition.test(latest) && System.nanoTime() < deadline) {
            latest = readiness(prefix);
        }
        assertThat(condition.test(latest)).as(latest.toString()).isTrue();
        return latest;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "127.0.0.1:7001"})
    void isReadyImmediatelyWithoutOtherSeeds(String seedNode) {
        cluster.deploy(seedNode.isEmpty() ? options("a", 7_001) : options("a", 7_001, seedNode));

        assertThat(readiness("a")).isEqualTo(new Readiness(true, "no other seed node is configured"));
    }

    @Test
    void waitsForTheFirstPeerAndStaysReadyWithoutIt() {
        cluster.deploy(options("a", 7_001, "127.0.0.1:7001", "127.0.0.1:7002"));
        assertThat(readiness("a"))
                .isEqualTo(
                        new Readiness(
                                false,
                                "no peer has answered yet, seed nodes: 127.0.0.1:7002; check that one of them is running"
                                        + " and reachable over UDP, or set ready-timeout to become ready alone (in Java, GossipOptions.setReadyTimeoutMillis)"));

        String peer = cluster.deploy(options("b", 7_002, "127.0.0.1:7001"));
        assertThat(until("a", Readiness::ready).reason()).isEqualTo("a peer has answered");
        until("b", Readiness::ready);

        Waiting.result(cluster.vertx.undeploy(peer));
        assertThat(readiness("a").ready()).isTrue();
    }

    @Test
    void becomesReadyAfterTimeout() {
        cluster.deploy(options("a", 7_001, "no-such-host.invalid:7002").setReadyTimeoutMillis(200));

        assertThat(until("a", Readiness::ready).reason()).startsWith("no peer has answered within 200 ms");
    }

    @Test
    void isNotReadyWhileNewerGenerationIsLive() {
        GossipOptions old = options("a", 7_001);
        old.getNode().setGeneration(1L);
        GossipOptions newer = options("a", 7_002, "127.0.0.1:7001").setAddressPrefix("newer");
        newer.getNode().setGeneration(2L);
        cluster.deploy(old);
        cluster.deploy(newer);

        assertThat(until("a", verdict -> !verdict.ready()).reason()).contains("greater generation");
        assertThat(until("newer", Readiness::ready).reason()).isEqualTo("a peer has answered");
    }

    @Test
    void isNotReadyWhileItsSocketIsBroken() {
        InMemoryNetwork network = cluster.network;
        AtomicBoolean cut = new AtomicBoolean(); // delays the repair until the test has seen the failure
        Transport cable = (vertx, address) -> cut.get()
                ? Future.failedFuture(new IOException("cable cut"))
                : network.transport().open(vertx, address);
        Waiting.result(cluster.vertx.deployVerticle(new GossipVerticle(options("a", 7_001), cable)));

        cut.set(true);
        assertThat(network.breakSocket(InMemoryCluster.address(7_001), new IOException("cable cut")))
                .isTrue();

        assertThat(until("a", verdict -> !verdict.ready()).reason()).contains("reopened", "cable cut");
        cut.set(false);
        until("a", Readiness::ready);
    }

    @Test
    void isPartOfStatusJson() {
        cluster.deploy(options("a", 7_001, "127.0.0.1:7002"));

        NodeStatus status = Waiting.result(cluster.service("a").status());

        assertThat(status.toJson().getJsonObject("readiness").encode())
                .isEqualTo("{\"ready\":false,\"reason\":\"" + status.readiness().reason() + "\"}");
    }
}
