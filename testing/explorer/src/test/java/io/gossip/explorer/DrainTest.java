/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.OfferCluster.discovery;
import static io.gossip.explorer.OfferCluster.node;
import static io.gossip.explorer.OfferCluster.registry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.internal.discovery.CheckFailure;
import io.gossip.eventbus.internal.discovery.Discovery;
import io.gossip.eventbus.internal.discovery.Drains;
import io.gossip.eventbus.internal.discovery.Offers;
import io.gossip.eventbus.internal.index.OfferState;
import io.gossip.eventbus.internal.index.OfferStatus;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.explorer.OfferCluster.Kind;
import io.gossip.junit.internal.simulation.Member;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the drain and the resume of offers. */
@Tag("slow")
class DrainTest {
    private static final String DRAINED = " drained: until 'gossip resume'";

    @Test
    void underLoadNoRequestFailsAndNoneFollowsAConfirmedDrain() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            List<Member> providers = List.of(cluster.add(), cluster.add(Kind.MANAGER, node -> {}));
            List<Member> served = new ArrayList<>();
            for (Member provider : providers) {
                cluster.deploy(
                        provider,
                        context -> context.owner()
                                .createHttpServer()
                                .requestHandler(request -> {
                                    served.add(provider);
                                    context.owner()
                                            .setTimer(
                                                    400,
                                                    due -> request.response().end());
                                })
                                .listen(8080)
                                .compose(server -> registry(provider).offer("a", server)));
            }
            cluster.simulation.network().delay(caller.host(), Duration.ofMillis(20));
            List<Future<?>> requests = new ArrayList<>();
            long load = cluster.call(caller, vertx -> {
                HttpClient client = registry(caller).balancedClient("a");
                return Future.succeededFuture(vertx.setPeriodic(
                        100,
                        tick -> requests.add(client.request(new RequestOptions().setTimeout(5_000))
                                .compose(request -> request.send().compose(HttpClientResponse::body)))));
            });

            for (int i = 0; i < 50; i++) {
                Member provider = providers.get(i % 2);
                cluster.sleep(600);
                assertThat(served).contains(provider);
                assertThat(drain(cluster, provider, i % 4 < 2 ? "a" : null).unconfirmed())
                        .isEmpty();
                served.clear();
                cluster.sleep(600);
                assertThat(served).isNotEmpty().doesNotContain(provider);
                assertThat(resume(cluster, provider, null).unconfirmed()).isEmpty();
            }

            cluster.call(caller, vertx -> Future.succeededFuture(vertx.cancelTimer(load)));
            cluster.sleep(6_000);
            assertThat(requests).hasSizeGreaterThan(600).allMatch(Future::succeeded);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 8_000})
    void namesAPausedMemberAndStaysInEffect(int pausedMillis) {
        OfferCluster.run(cluster -> {
            Member provider = cluster.add(Kind.VERTICLE, node -> node.setPauseTimeout(Duration.ofMinutes(1)));
            Member caller = cluster.add();
            cluster.offer(caller, "b", 80, new OfferOptions());
            cluster.offer(provider, "a", 80, new OfferOptions());
            cluster.sleep(30_000);
            var pause = caller.pause();
            cluster.sleep(pausedMillis);

            assertThat(drain(cluster, provider, "a").unconfirmed())
                    .containsExactly(node(caller).self());
            assertThat(states(provider))
                    .containsExactly("a" + DRAINED, "b dead!: its member has been paused for too long");

            pause.end();
            assertThat(drain(cluster, provider, "a").unconfirmed()).isEmpty();
            assertThat(registry(caller).providers("a")).isEmpty();
        });
    }

    @Test
    void survivesRenewalsExpiryRedeploymentAndARestartOfTheNode() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.add();
            Offers offers = discovery(provider).offers();
            Runnable renew = () ->
                    cluster.call(provider, vertx -> offers.lease("a", 80, new OfferOptions(), Duration.ofSeconds(2)));
            renew.run();
            String deployment =
                    cluster.deploy(provider, context -> registry(provider).offer("b", 81));
            drain(cluster, provider, "a");
            drain(cluster, provider, "b");

            renew.run();
            cluster.sleep(5_000);
            assertThat(states(caller)).containsExactly("a" + DRAINED, "b" + DRAINED);

            cluster.call(provider, vertx -> vertx.undeploy(deployment));
            cluster.deploy(provider, context -> registry(provider).offer("b", 82));
            cluster.simulation.await(cluster.undeployMember(provider));
            cluster.start(provider, cluster.options(provider.host()));
            renew.run();
            cluster.offer(provider, "c", 83, new OfferOptions());
            cluster.sleep(5_000);
            assertThat(states(caller)).containsExactly("a" + DRAINED, "b" + DRAINED, "c ready");

            resume(cluster, provider, null);
            assertThat(states(caller)).containsExactly("a expired: it was not renewed", "b ready", "c ready");
        });
    }

    @Test
    void aWholeDrainCoversLaterOffersAndOtherPrefixesButNoRegisteredService() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add();
            cluster.deploy(member, new GossipVerticle(new GossipOptions().setAddressPrefix("admin"), node(member)));
            Offers admin = Discovery.of(discovery(member).vertx(), new GossipAddresses("admin"))
                    .offers();
            cluster.call(member, vertx -> registry(member).register("storage", 0, "127.0.0.1:1"));
            assertThat(cluster.failure(member, vertx -> admin.drain("storage")))
                    .isInstanceOf(Offers.ConflictException.class);
            assertThat(cluster.failure(member, vertx -> admin.resume("a")))
                    .isInstanceOf(Offers.ConflictException.class);

            cluster.call(member, vertx -> admin.drain(null));
            cluster.offer(member, "a", 80, new OfferOptions());

            assertThat(cluster.failure(member, vertx -> admin.resume("a")))
                    .isInstanceOf(Offers.ConflictException.class);
            assertThat(states(member)).containsExactly("a" + DRAINED, "storage ready");
        });
    }

    @Test
    void aResumeTrustsOnlyAFreshCheckAndEndsTheDrainEvenWithoutOne() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.add();
            Offers offers = discovery(provider).offers();
            AtomicBoolean isUp = new AtomicBoolean(true);
            cluster.offer(
                    provider,
                    "a",
                    80,
                    new OfferOptions()
                            .setCheck(() -> isUp.get()
                                    ? Future.succeededFuture()
                                    : Future.failedFuture(new CheckFailure("refused"))));
            drain(cluster, provider, "a");
            isUp.set(false);

            Future<Drains.Result> resumed = provider.call(vertx -> offers.resume("a"));
            assertThat(cluster.simulation.runUntil(
                            () -> resumed.isComplete()
                                    || !registry(provider).providers("a").isEmpty(),
                            Duration.ofSeconds(10)))
                    .isFalse();
            isUp.set(true);
            assertThat(cluster.simulation.await(resumed).offers())
                    .extracting(OfferStatus::state)
                    .containsExactly(OfferState.READY);
            assertThat(states(caller)).containsExactly("a ready");

            drain(cluster, provider, "a");
            isUp.set(false);
            assertThat(resume(cluster, provider, "a").offers())
                    .extracting(OfferStatus::reason)
                    .containsExactly("its check fails, refused");
            isUp.set(true);
            cluster.sleep(3_000);
            assertThat(states(caller)).containsExactly("a ready");
        });
    }

    @Test
    void aDrainThatAResumeOvertakesDoesNotReportSuccess() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add();
            Offers offers = discovery(member).offers();
            cluster.offer(member, "a", 80, new OfferOptions());

            Throwable reversed = cluster.failure(member, vertx -> {
                Future<Drains.Result> drain = offers.drain(null);
                return offers.resume(null).compose(resumed -> drain);
            });

            assertThat(reversed).isInstanceOf(Offers.ConflictException.class);
            assertThat(states(member)).containsExactly("a ready");
        });
    }

    @Test
    void waitingResumesHaveALimitThatDoesNotStopADrain() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add();
            Offers offers = discovery(member).offers();
            cluster.offer(member, "a", 80, new OfferOptions().setCheck(() -> Future.failedFuture("down")));
            cluster.offer(member, "b", 80, new OfferOptions());
            List<Future<Drains.Result>> waiting = new ArrayList<>();
            for (int i = 0; i < 256; i++) {
                waiting.add(member.call(vertx -> offers.resume("a")));
            }

            drain(cluster, member, "b");
            assertThat(cluster.failure(member, vertx -> offers.resume("b")))
                    .isInstanceOf(Offers.ConflictException.class);
            assertThat(states(member)).contains("b" + DRAINED);

            waiting.forEach(cluster.simulation::await);
            resume(cluster, member, "b");
            assertThat(states(member)).contains("b ready");
        });
    }

    private static List<String> states(Member member) {
        return OfferStatesTest.states(member);
    }

    private static Drains.Result drain(OfferCluster cluster, Member member, @Nullable String name) {
        return cluster.call(member, vertx -> discovery(member).offers().drain(name));
    }

    private static Drains.Result resume(OfferCluster cluster, Member member, @Nullable String name) {
        return cluster.call(member, vertx -> discovery(member).offers().resume(name));
    }
}
