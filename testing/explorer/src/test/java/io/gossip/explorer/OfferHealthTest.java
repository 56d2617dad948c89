/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.OfferCluster.discovery;
import static io.gossip.explorer.OfferCluster.registry;
import static io.gossip.explorer.OfferStatesTest.states;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceProvider;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.eventbus.internal.discovery.CheckFailure;
import io.gossip.eventbus.internal.discovery.PendingResponse;
import io.gossip.eventbus.internal.index.Provider;
import io.gossip.eventbus.internal.index.Selection;
import io.gossip.junit.internal.simulation.Member;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.ext.healthchecks.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An offer is ready only if a caller can use it, and a busy one stays a last resort. */
@Tag("slow")
class OfferHealthTest {
    private static final String UNREACHABLE = " failing!: its check fails, server not listening on this address";
    private static final String CLOSED = " failing!: its check fails, server closed";
    private static final String BUSY = " paused: its server is busy";

    private final List<HttpServer> servers = new ArrayList<>();

    @Test
    void aServerOnAnotherInterfaceIsNeverListed() {
        OfferCluster.run(cluster -> {
            Member reader = cluster.add();
            Member provider = cluster.add();
            List<Integer> counts = new ArrayList<>();
            cluster.call(
                    provider,
                    vertx -> Future.succeededFuture(
                            registry(provider).onProviders("wrong", found -> counts.add(found.size()))));

            cluster.deploy(provider, context -> offer(context, "all", "0.0.0.0", 80, new OfferOptions()));
            cluster.deploy(provider, context -> offer(context, "wrong", "127.0.0.1", 81, new OfferOptions()));
            cluster.deploy(
                    provider, context -> offer(context, "mapped", "127.0.0.1", 82, new OfferOptions().setHost("nat")));
            cluster.offer(provider, "port", 83, new OfferOptions());
            cluster.sleep(10_000);

            assertThat(states(reader))
                    .containsExactly("all ready", "mapped ready", "port ready", "wrong" + UNREACHABLE);
            assertThat(counts).containsExactly(0);
            assertThat(cluster.log()).containsOnlyOnce("refuses connections at");
        });
    }

    @Test
    void anOfferFailsWhenItsLastServerHasClosedAndReturnsWithANewOne() {
        OfferCluster.run(cluster -> {
            Member reader = cluster.add();
            Member provider = cluster.add();
            OfferOptions options = new OfferOptions().setCheck(Future::succeededFuture);
            List<Context> instances = new ArrayList<>();
            cluster.call(
                    provider,
                    vertx -> vertx.deployVerticle(
                            () -> context -> {
                                instances.add(context);
                                return offer(context, "a", "0.0.0.0", 80, options);
                            },
                            new DeploymentOptions().setInstances(2)));

            cluster.call(provider, vertx -> servers.get(0).close());
            cluster.sleep(3_000);
            assertThat(states(reader)).containsExactly("a ready");
            cluster.call(provider, vertx -> servers.get(1).close());
            cluster.sleep(3_000);
            assertThat(states(reader)).containsExactly("a" + CLOSED);

            Context first = instances.get(0);
            cluster.call(provider, vertx -> {
                first.runOnContext(now -> offer(first, "a", "0.0.0.0", 80, options));
                return Future.succeededFuture();
            });
            cluster.sleep(3_000);
            assertThat(states(reader)).containsExactly("a ready");
        });
    }

    @Test
    void aCheckWhoseResultIsFalseOrDownFails() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add();
            for (boolean isUp : List.of(false, true)) {
                Status status = isUp ? Status.OK() : Status.KO();
                HealthChecks checks = HealthChecks.create(Objects.requireNonNull(member.vertx()))
                        .register("disk", result -> result.complete(status));
                cluster.offer(member, "a", 80, new OfferOptions().setCheck(() -> Future.succeededFuture(isUp)));
                cluster.offer(member, "b", 80, new OfferOptions().setCheck(checks::checkStatus));
                cluster.offer(member, "c", 80, new OfferOptions().setCheck(() -> Future.succeededFuture(status)));
                cluster.sleep(61_000);

                assertThat(states(member))
                        .isEqualTo(
                                isUp
                                        ? List.of("a ready", "b ready", "c ready")
                                        : List.of(
                                                "a failing!: its check fails, returned false",
                                                "b failing!: its check fails, reported down",
                                                "c failing!: its check fails, reported down"));
            }
        });
    }

    @Test
    void aSlowServerIsALastResortUntilItStopsResponding() {
        OfferCluster.run(cluster -> {
            Member reader = cluster.add();
            Member provider = cluster.add();
            ServiceRegistry services = registry(reader);
            AtomicLong queueMillis = new AtomicLong(1);
            OfferOptions queued = new OfferOptions()
                    .setCheck(() -> Future.succeededFuture(new PendingResponse(
                            queueMillis.get() == 0
                                    ? Promise.promise().future()
                                    : Objects.requireNonNull(provider.vertx()).timer(queueMillis.get()))));
            cluster.offer(provider, "a", 80, queued);
            cluster.offer(provider, "a", 81, new OfferOptions());
            List<ServiceProvider> both = services.providers("a");
            List<Integer> counts = new ArrayList<>();
            cluster.call(
                    reader, vertx -> Future.succeededFuture(services.onProviders("a", all -> counts.add(all.size()))));

            queueMillis.set(10_000);
            cluster.sleep(180_000);
            assertThat(states(reader)).containsExactly("a" + BUSY, "a ready");
            assertThat(discovery(reader).index().providers("a", Selection.ALL))
                    .extracting(Provider::paused)
                    .containsExactly(true, false);
            assertThat(services.preferred(both)).containsExactly(both.get(1));
            assertThat(services.preferred(both.subList(0, 1))).containsExactly(both.get(0));

            queueMillis.set(1);
            cluster.sleep(4_000);
            assertThat(states(reader)).containsExactly("a ready", "a ready");
            assertThat(counts).containsExactly(2);

            queueMillis.set(0);
            cluster.sleep(55_000);
            assertThat(states(reader)).containsExactly("a" + BUSY, "a ready");
            cluster.sleep(10_000);
            assertThat(states(reader)).containsExactly("a ready", "a failing!: its check fails, timed out");
        });
    }

    @Test
    void aSlowServerThatReportsAFailureIsNoLastResort() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add();
            AtomicBoolean isSick = new AtomicBoolean();
            OfferOptions options = new OfferOptions()
                    .setCheck(() -> Future.succeededFuture(new PendingResponse(
                            isSick.get()
                                    ? Objects.requireNonNull(member.vertx())
                                            .timer(3_000)
                                            .compose(due -> Future.failedFuture(new CheckFailure("status 503")))
                                    : Future.succeededFuture())));
            cluster.offer(member, "a", 80, options);

            isSick.set(true);
            cluster.sleep(6_000);

            assertThat(states(member)).containsExactly("a failing!: its check fails, status 503");
        });
    }

    @Test
    void theExceptionOfACheckForgesNoLineOfTheLog() {
        OfferCluster.run(cluster -> {
            OfferOptions options = new OfferOptions()
                    .setCheck(() -> Future.failedFuture(new IllegalStateException("down\r\nSEVERE forged")));

            cluster.offer(cluster.add(), "a", 80, options);

            assertThat(cluster.log()).contains("IllegalStateException: down SEVERE forged");
        });
    }

    private Future<?> offer(Context context, String name, String host, int port, OfferOptions options) {
        return context.owner()
                .createHttpServer()
                .requestHandler(request -> request.response().end())
                .listen(port, host)
                .onSuccess(servers::add)
                .compose(server -> ServiceRegistry.create(context.owner()).offer(name, server, options));
    }
}
