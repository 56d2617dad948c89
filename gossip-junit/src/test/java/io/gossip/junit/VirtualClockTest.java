/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit;

import static io.gossip.junit.TestClusterTest.start;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.internal.agent.Agent;
import io.vertx.circuitbreaker.CircuitBreaker;
import io.vertx.circuitbreaker.CircuitBreakerOptions;
import io.vertx.circuitbreaker.CircuitBreakerState;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.ClusteredSessionStore;
import io.vertx.ext.web.sstore.LocalSessionStore;
import io.vertx.ext.web.sstore.SessionStore;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.BeforeAll;

/** Checks code that reads the system clock. */
class VirtualClockTest {
    private static final Clock SYSTEM = Clock.systemUTC();
    private static final Duration YEAR = Duration.ofDays(365);

    /** As after any test with a virtual clock. */
    @BeforeAll
    static void patchTheClasses() {
        Agent.installClock();
    }

    @SuppressWarnings({"JavaUtilDate", "JavaTimeDefaultTimeZone"})
    private static List<Long> readings() {
        LongSupplier reference = System::currentTimeMillis;
        ZoneOffset zone = ZoneOffset.ofHours(5);
        return List.of(
                System.currentTimeMillis(),
                System.nanoTime() / 1_000_000,
                reference.getAsLong(),
                new Date().getTime(),
                Instant.now().toEpochMilli(),
                Instant.now(SYSTEM).toEpochMilli(),
                SYSTEM.millis(),
                InstantSource.system().instant().toEpochMilli(),
                ZonedDateTime.now().toInstant().toEpochMilli(),
                LocalDateTime.now(zone).toInstant(zone).toEpochMilli());
    }

    @ClusterTest(virtualClock = true)
    void theSystemClockIsVirtualOnlyOnTheThreadOfTheTest(TestCluster cluster) {
        cluster.runFor(YEAR);

        assertThat(readings()).containsOnly(cluster.clock().millis());
        assertThat(CompletableFuture.supplyAsync(VirtualClockTest::readings, task -> new Thread(task).start())
                        .join())
                .doesNotContain(cluster.clock().millis());
        assertThat(Instant.now(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC))).isEqualTo(Instant.EPOCH);
    }

    @ClusterTest
    void theSystemClockIsRealByDefault(TestCluster cluster) {
        assertThat(readings()).doesNotContain(cluster.clock().millis());
    }

    @ClusterTest(members = 1)
    void anUnknownSessionTakesTheRetryTimeoutOfTheStore(TestCluster cluster) {
        Vertx vertx = start(cluster).get(0).vertx();
        Router router = Router.router(vertx);
        router.route()
                .handler(SessionHandler.create(ClusteredSessionStore.create(vertx)))
                .handler(request -> request.end());
        cluster.await(vertx.createHttpServer().requestHandler(router).listen(80));
        HttpClient http = cluster.client().createHttpClient();
        long began = cluster.clock().millis();

        cluster.await(http.request(HttpMethod.GET, 80, "member-1", "/")
                .compose(request -> request.putHeader("Cookie", "vertx-web.session=" + "a".repeat(32))
                        .send()));

        assertThat(cluster.clock().millis() - began).isBetween(5_000L, 5_100L);
        http.close();
    }

    @ClusterTest(members = 2, virtualClock = true)
    void sessionsExpire(TestCluster cluster) {
        Vertx vertx = cluster.start().get(0).vertx();
        for (SessionStore store : List.of(LocalSessionStore.create(vertx), ClusteredSessionStore.create(vertx))) {
            Session session = store.createSession(10_000);
            cluster.await(store.put(session));

            cluster.runFor(ofSeconds(9));
            assertThat(cluster.await(store.get(session.id()))).isNotNull();
            cluster.runFor(ofSeconds(3));
            assertThat(cluster.await(store.get(session.id()))).isNull();
        }
    }

    @ClusterTest(virtualClock = true)
    void aCircuitBreakerForgetsFailuresOutsideItsWindow(TestCluster cluster) {
        CircuitBreaker breaker = CircuitBreaker.create(
                "payments",
                cluster.addStandIn("shop"),
                new CircuitBreakerOptions().setMaxFailures(2).setFailuresRollingWindow(10_000));
        Runnable fail = () -> cluster.awaitFailure(breaker.execute(call -> call.fail("down")));

        fail.run();
        cluster.runFor(ofSeconds(20));
        fail.run();
        assertThat(breaker.state()).isEqualTo(CircuitBreakerState.CLOSED);
        fail.run();
        assertThat(breaker.state()).isEqualTo(CircuitBreakerState.OPEN);
    }
}
