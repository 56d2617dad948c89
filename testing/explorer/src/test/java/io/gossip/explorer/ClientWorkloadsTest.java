/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.eventbus.internal.metrics.CallStats;
import io.gossip.explorer.CallWorkload.Call;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the calls that {@link ServiceRegistry#balancedClient} fails in whole workloads. */
@Tag("slow")
class ClientWorkloadsTest {
    private static final int FIRST_PORT = 8080;
    private static final long FIRST_SEED = Long.getLong("gossip.randomSeed", 1);

    @Test
    void failsNoCallWhereAPlainClientFailsNone() {
        compareWithAPlainClient(FIRST_SEED, Integer.getInteger("gossip.workloads", 12));
    }

    @Tag("long")
    @Test
    void failsNoCallWhereAPlainClientFailsNoneInManyWorkloads() {
        compareWithAPlainClient(FIRST_SEED, 2_000);
    }

    /** A workload can fill the pools of any client. The plain one has to run only if the other has failed a call. */
    private static void compareWithAPlainClient(long firstSeed, int count) {
        List<String> violations = new ArrayList<>();
        int tooHeavy = 0;
        for (long seed = firstSeed; seed != firstSeed + count; seed++) {
            CallWorkload workload = CallWorkload.random(seed);
            List<String> failures = failures(workload, true);
            if (failures.isEmpty()) {
                continue;
            }
            if (failures(workload, false).isEmpty()) {
                violations.add("-Dgossip.randomSeed=" + seed + ": " + failures.size() + " of " + workload
                        + " failed, first " + failures.get(0));
            } else {
                tooHeavy++;
            }
        }
        System.out.println("Both clients failed calls in " + tooHeavy + " of " + count + " workloads");
        assertThat(violations).isEmpty();
        assertThat(tooHeavy).isLessThanOrEqualTo(3 + count / 15);
    }

    @Test
    void batchesOfSlowCallsBesideQuickOnesFailNone() {
        List<Call> calls = new ArrayList<>();
        for (long at = 0; at < 20_000; at += 5_000) {
            for (int i = 0; i < 220; i++) {
                calls.add(
                        i < 20
                                ? new Call(at + i * 50L, 0, 1_000, 10, 10)
                                : new Call(at + 1_000, 0, 5_000, 3_000, 3_000));
            }
        }
        assertThat(failures(new CallWorkload(3, 1, HttpVersion.HTTP_1_1, calls), true))
                .isEmpty();
    }

    @Test
    void aSuddenSlowdownToMostOfTheTimeoutFailsNoCall() {
        List<Call> calls = IntStream.range(0, 1_500)
                .mapToObj(i -> new Call(i * 8L, 0, 5_000, i < 200 ? 20 : 4_000, i < 200 ? 20 : 4_000))
                .toList();
        assertThat(failures(new CallWorkload(3, 1, HttpVersion.HTTP_1_1, calls), true))
                .isEmpty();
    }

    /** The first three batches miss their timeout. */
    @Test
    void slowCallsThatWereHeldBackDoNotKeepTheLimitOn() {
        List<Call> calls = new ArrayList<>();
        for (long at = 0; at < 60_000; at += 5_000) {
            long millis = at < 15_000 ? 6_000 : 4_000;
            calls.addAll(Collections.nCopies(50, new Call(at, 0, 5_000, millis, millis)));
        }
        assertThat(failures(new CallWorkload(1, 1, HttpVersion.HTTP_1_1, calls), true))
                .hasSizeBetween(150, 300);
    }

    /** Each batch needs the whole pool four times, and is in time only if it goes first. One call at the beginning misses its timeout. */
    @Test
    void callsThatWereOvertakenDoNotKeepTheNewestFirst() {
        List<Call> calls = new ArrayList<>(List.of(new Call(0, 0, 5_000, 6_000, 6_000)));
        for (long at = 0; at < 35_000; at += 7_000) {
            calls.addAll(Collections.nCopies(1_000, new Call(at, 0, 5_000, 1_100, 1_100)));
            for (long later = 30; later < 3_000; later += 30) {
                calls.add(new Call(at + later, 0, 10_000, 1_100, 1_100));
            }
        }
        assertThat(failures(new CallWorkload(1, 1, HttpVersion.HTTP_1_1, calls), true))
                .hasSizeBetween(1, 100);
    }

    @Test
    void afterAnOutageTheLimitOfAHealthyWorkloadEndsByTime() {
        assertLimitsEndByTime(Integer.getInteger("gossip.workloads", 12));
    }

    @Tag("long")
    @Test
    void afterAnOutageTheLimitsOfManyHealthyWorkloadsEndByTime() {
        assertLimitsEndByTime(2_000);
    }

    /** A latency that rises to about half of the timeout resembles a queue most. */
    @ParameterizedTest
    @CsvSource({"3000, 3000, 1", "2500, 2500, 1", "200, 3000, 8000", "900, 2550, 3000"})
    void afterAnOutageTheLimitOfASlowProviderEndsByTime(long firstMillis, long lastMillis, long ramp) {
        List<Call> failed =
                assertLimitEndsByTime(CallWorkload.steady(15_000, firstMillis, lastMillis, ramp), "the slow provider");

        assertThat(failed).allMatch(call -> call.at() < 15_100);
    }

    private static void assertLimitsEndByTime(int count) {
        for (long seed = FIRST_SEED; seed != FIRST_SEED + count; seed++) {
            assertLimitEndsByTime(CallWorkload.random(seed), "-Dgossip.randomSeed=" + seed);
        }
    }

    /**
     * A limit that no full queue prolongs ends 10 s after the last timeout, as in 0.10.0, and so holds back exactly the same calls.
     * Counts of failed calls could not show that, because the random delays of the network move them by some percent.
     *
     * @return the failed calls
     */
    private static List<Call> assertLimitEndsByTime(CallWorkload workload, String name) {
        return Simulation.call(1, simulation -> {
            Rig rig = new Rig(simulation, workload.providers(), workload.clients(), workload.version(), true);
            rig.watchesLimits = true;
            rig.run(workload.afterAnOutage().calls());

            assertThat(rig.failures)
                    .as(name)
                    .hasSizeGreaterThanOrEqualTo(CallWorkload.OUTAGE_CALLS * workload.providers() * workload.clients());
            assertThat(rig.hasProlongedALimit)
                    .as("a prolonged limit with %s", name)
                    .isFalse();
            return rig.failed;
        });
    }

    /** The provider answers 20 calls a second, in order, whether their callers still wait or not. */
    @Test
    void aMinuteOfDoubleLoadUsesMostOfTheCapacityAndASlowRecoveryEndsTheLimit() {
        Simulation.run(1, simulation -> {
            Rig rig = new Rig(simulation, 1, 1, HttpVersion.HTTP_1_1, true);
            long start = simulation.nowNanos();
            long[] freeAt = {0};
            rig.answer = (provider, request) -> {
                long now = (simulation.nowNanos() - start) / 1_000_000;
                freeAt[0] = Math.max(freeAt[0] + 50, now + 200);
                // Without a queue, that latency would keep the backlog and the rate exactly as they are.
                rig.respondAfter(now < 60_000 ? freeAt[0] - now : 2_500, request, 200);
            };
            rig.watchesLimits = true;
            rig.run(CallWorkload.steady(85_000, 0, 0, 1).calls());

            assertThat(rig.hasProlongedALimit).isTrue();
            assertThat(rig.failed).filteredOn(call -> call.at() < 60_000).hasSizeLessThan(2_400 - 1_200 * 85 / 100);
            assertThat(rig.failed).filteredOn(call -> call.at() > 75_000).isEmpty();
        });
    }

    /** The first of two providers is sick for ten minutes. */
    @ParameterizedTest
    @CsvSource({"503, 16, 5", "hang, 16, 5", "503, 1, 0.5"})
    void rareCallsAvoidASickProviderAndReturnToIt(String sickness, int clients, double perSecond) {
        Simulation.run(1, simulation -> {
            Rig rig = new Rig(simulation, 2, clients, HttpVersion.HTTP_1_1, true);
            rig.answer = (provider, request) -> {
                if (provider > 0) {
                    rig.respondAfter(20, request, 200);
                } else if (sickness.equals("503")) {
                    request.response().setStatusCode(503).end();
                }
            };
            int calls = rig.load(perSecond, 600);
            assertThat(rig.failures).isNotEmpty().hasSizeLessThan(calls / 20);

            rig.answer = (provider, request) -> rig.respondAfter(20, request, 200);
            rig.load(perSecond, 120);
            rig.handledByFirst = 0;
            calls = rig.load(perSecond, 60);
            assertThat(rig.handledByFirst).isBetween(calls * 2 / 5, calls * 3 / 5);
        });
    }

    /** In the second case, the sick provider fails only the requests for which it would find something. */
    @ParameterizedTest
    @CsvSource({"90, false", "90, true", "100, false"})
    void rightful404sDoNotHideASickProvider(int percent, boolean alsoAtTheSick) {
        Simulation.run(1, simulation -> {
            Rig rig = new Rig(simulation, 3, 1, HttpVersion.HTTP_1_1, true);
            Random dice = new Random(1);
            rig.answer = (provider, request) -> {
                boolean isMissing = dice.nextInt(100) < percent && (provider > 0 || alsoAtTheSick);
                rig.respondAfter(20, request, isMissing ? 404 : provider > 0 ? 200 : 503);
            };
            rig.load(100, 20);

            assertThat(rig.failures).hasSizeBetween(3, 12);
            assertThat(simulation.timeline().toString()).containsOnlyOnce("avoids the provider");
        });
    }

    private static List<String> failures(CallWorkload workload, boolean isBalanced) {
        return Simulation.call(1, simulation -> {
            Rig rig = new Rig(simulation, workload.providers(), workload.clients(), workload.version(), isBalanced);
            rig.run(workload.calls());
            return rig.failures;
        });
    }

    /** The clients and their servers. The caller's member makes all offers, because gossip is not the subject. */
    private static final class Rig {
        final List<String> failures = new ArrayList<>();
        final List<Call> failed = new ArrayList<>();
        BiConsumer<Integer, HttpServerRequest> answer = (provider, request) ->
                respondAfter(Long.parseLong(request.path().split("/", -1)[provider == 0 ? 1 : 2]), request, 200);
        int handledByFirst;
        boolean watchesLimits;
        boolean hasProlongedALimit;

        private final Simulation simulation;
        private final Member caller;
        private final boolean isBalanced;
        private final List<String> hosts = new ArrayList<>();
        private final List<HttpClient> clients;
        private final int[] turns;
        private final Random random = new Random(1);
        private final Map<String, CallStats.Service> stats;
        private int open;

        Rig(Simulation simulation, int providers, int clientCount, HttpVersion version, boolean isBalanced) {
            this.simulation = simulation;
            this.isBalanced = isBalanced;
            caller = process("caller");
            GossipNodeOptions node =
                    new GossipNodeOptions().setListenAddress(caller.host().gossipAddress());
            simulation.await(
                    caller.call(vertx -> vertx.deployVerticle(new GossipVerticle(new GossipOptions().setNode(node)))));
            IntStream.range(0, providers).forEach(this::serve);
            turns = IntStream.range(0, clientCount).toArray();
            clients = simulation.await(caller.call(
                    vertx -> Future.succeededFuture(Stream.generate(() -> client(vertx, version))
                            .limit(clientCount)
                            .toList())));
            stats = simulation.await(caller.call(vertx -> Future.succeededFuture(
                    field(CallStats.of(vertx, new GossipOptions().getAddressPrefix()), "services"))));
        }

        /** Only a response prolongs a limit, and no API shows it. */
        private boolean isAnyLimitProlonged() {
            Set<Object> queues = field(Objects.requireNonNull(stats.get("orders")), "clients");
            return queues.stream()
                    .flatMap(queue -> Rig.<Set<Object>>field(queue, "balancer.offered").stream())
                    .anyMatch(endpoint -> isProlonged(field(endpoint, "limit")));
        }

        private static boolean isProlonged(Object limit) {
            long patience = field(limit, "queuePatience");
            long answeredAt = field(limit, "answeredAt");
            long overloadedAt = field(limit, "overloadedAt");
            return patience != 0
                    && answeredAt + patience / 10 - overloadedAt
                            > Duration.ofSeconds(10).toNanos();
        }

        @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
        private static <T> T field(Object owner, String path) {
            return (T) FieldSupport.extraction().fieldValue(path, Object.class, owner);
        }

        private Member process(String name) {
            Member member = simulation.addHost(name).startVertx();
            simulation.await(member.ready());
            return member;
        }

        private void serve(int provider) {
            Member server = process("server" + provider);
            hosts.add(server.host().address());
            simulation.await(server.call(vertx -> vertx.createHttpServer()
                    .requestHandler(request -> {
                        handledByFirst += provider == 0 ? 1 : 0;
                        answer.accept(provider, request);
                    })
                    .listen(FIRST_PORT + provider)));
            simulation.await(caller.call(vertx -> ServiceRegistry.create(vertx)
                    .offer("orders", FIRST_PORT + provider, new OfferOptions().setHost(hosts.get(provider)))));
        }

        /** Both kinds have the same pool. Connections never expire, because Vert.x measures their idle time with the real clock. */
        private HttpClient client(Vertx vertx, HttpVersion version) {
            HttpClientOptions options = new HttpClientOptions()
                    .setProtocolVersion(version)
                    .setHttp2ClearTextUpgrade(false)
                    .setKeepAliveTimeout(0)
                    .setHttp2KeepAliveTimeout(0);
            return isBalanced
                    ? ServiceRegistry.create(vertx).balancedClient("orders", options)
                    : vertx.createHttpClient(
                            options, new PoolOptions().setHttp1MaxSize(256).setHttp2MaxSize(3));
        }

        void respondAfter(long millis, HttpServerRequest request, int status) {
            Objects.requireNonNull(Vertx.currentContext()).owner().setTimer(millis, id -> {
                if (!request.response().closed()) {
                    request.response().setStatusCode(status).end();
                }
            });
        }

        /** Makes calls at random times, and returns their number. */
        int load(double perSecond, int seconds) {
            List<Call> calls = new ArrayList<>();
            for (double at = 0; at < seconds * 1_000; at += random.nextExponential() * 1_000 / perSecond) {
                calls.add(new Call((long) at, random.nextInt(clients.size()), 5_000, 0, 0));
            }
            run(calls);
            return calls.size();
        }

        /** Returns when all calls have ended. */
        void run(List<Call> calls) {
            long at = 0;
            for (Call call : calls) {
                if (call.at() > at) {
                    simulation.sleep(Duration.ofMillis(call.at() - at));
                    at = call.at();
                }
                open++;
                caller.call(vertx -> send(call)).onComplete(result -> {
                    open--;
                    hasProlongedALimit |= watchesLimits && isAnyLimitProlonged();
                    if (result.failed()) {
                        failures.add(call + ": " + result.cause());
                        failed.add(call);
                    }
                });
            }
            assertThat(simulation.runUntil(() -> open == 0, Duration.ofMinutes(3)))
                    .isTrue();
        }

        /** A plain client grants the timeout to the wait for a connection, and again to the response. A call must keep it in all. */
        private Future<?> send(Call call) {
            RequestOptions options = new RequestOptions()
                    .setURI("/" + call.millisAtFirst() + "/" + call.millisAtOthers())
                    .setTimeout(call.timeout());
            if (!isBalanced) {
                int provider = turns[call.client()]++ % hosts.size();
                options.setHost(hosts.get(provider)).setPort(FIRST_PORT + provider);
            }
            long deadline = simulation.nowNanos() + call.timeout() * 1_000_000;
            return clients.get(call.client())
                    .request(options)
                    .compose(request -> request.exceptionHandler(counted -> {})
                            .send()
                            .expecting(HttpResponseExpectation.status(200, 500))
                            .compose(HttpClientResponse::body))
                    .expecting(body -> simulation.nowNanos() <= deadline);
        }
    }
}
