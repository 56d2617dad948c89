/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.OfferCluster.discovery;
import static io.gossip.explorer.OfferCluster.node;
import static io.gossip.explorer.OfferCluster.registry;
import static io.gossip.explorer.OfferCluster.service;
import static io.gossip.explorer.OfferStatesTest.states;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.RefusedWriteException;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.Offer;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.internal.discovery.PendingResponse;
import io.gossip.eventbus.internal.index.Selection;
import io.gossip.explorer.OfferCluster.Kind;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Member;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the offers of event bus consumers. */
@Tag("slow")
class BusOfferTest {
    private static final String PAUSED = "stock paused: its consumer is paused or busy";

    private final List<Member> served = new ArrayList<>();
    private final List<Member> heard = new ArrayList<>();
    private final Set<Member> sick = new HashSet<>();
    private final Set<Member> busy = new HashSet<>();
    private final List<Future<?>> requests = new ArrayList<>();
    private final Map<Member, Offer> offers = new HashMap<>();
    private final Map<Member, MessageConsumer<?>> consumers = new HashMap<>();
    private final List<Boolean> registeredAtStop = new ArrayList<>();
    private String address = "stock.address";
    private long workMillis = 20;
    private boolean isLoading = true;

    private final class Stock extends VerticleBase {
        private final Member member;
        private BooleanSupplier isRegistered = () -> false;

        Stock(Member member) {
            this.member = member;
        }

        @Override
        public Future<?> start() {
            MessageConsumer<?> consumer = vertx.eventBus().consumer(address, message -> {
                (message.isSend() ? served : heard).add(member);
                vertx.setTimer(workMillis, done -> message.reply("ok"));
            });
            consumers.put(member, consumer);
            isRegistered = consumer::isRegistered;
            OfferOptions options =
                    new OfferOptions().putMetadata("version", "2").setCheck(this::check);
            return registry(member).offer("stock", consumer, options).onSuccess(offer -> offers.put(member, offer));
        }

        private Future<?> check() {
            if (busy.contains(member)) {
                return Future.succeededFuture(
                        new PendingResponse(Promise.<Void>promise().future()));
            }
            return sick.contains(member) ? Future.failedFuture(new SQLException()) : Future.succeededFuture();
        }

        @Override
        public Future<?> stop() {
            registeredAtStop.add(isRegistered.getAsBoolean());
            return Future.succeededFuture();
        }
    }

    /** A lite caller, and two members with two instances each. */
    private final class Shop {
        final OfferCluster cluster;
        final Member one;
        final Member two;
        final Member caller;
        final Map<Member, String> deployments = new HashMap<>();

        Shop(OfferCluster cluster) {
            this.cluster = cluster;
            one = add(Kind.MANAGER);
            two = add(Kind.MANAGER);
            caller = add(Kind.LITE);
            deploy(one);
            deploy(two);
            cluster.simulation.network().delay(caller.host(), Duration.ofMillis(10));
            cluster.sleep(1_000);
        }

        Member add(Kind kind) {
            return cluster.add(kind, node -> node.setMaxStateBytes(1L << 20).setTombstoneGraceMillis(5_000));
        }

        void deploy(Member member) {
            DeploymentOptions twice = new DeploymentOptions().setInstances(2);
            deployments.put(
                    member, cluster.call(member, vertx -> vertx.deployVerticle(() -> new Stock(member), twice)));
        }

        void undeploy(Member member) {
            cluster.call(member, vertx -> vertx.undeploy(deployments.get(member)));
        }

        void load(Member from) {
            cluster.call(
                    from,
                    vertx -> Future.succeededFuture(vertx.setPeriodic(20, tick -> {
                        if (isLoading) {
                            requests.add(vertx.eventBus().request(address, "count"));
                        }
                    })));
        }

        Set<Member> servingFor(long millis) {
            served.clear();
            cluster.sleep(millis);
            return new HashSet<>(served);
        }

        Set<NodeIdentity> drain(Member member) {
            return cluster.call(member, vertx -> discovery(member).offers().drain("stock"))
                    .unconfirmed();
        }

        Set<NodeIdentity> resume(Member member) {
            return cluster.call(member, vertx -> discovery(member).offers().resume("stock"))
                    .unconfirmed();
        }

        /** Announces what a member does that could not patch its bus. */
        void dropCapability(Member member) {
            cluster.call(
                    member,
                    vertx -> node(member)
                            .withState(access -> access.setReserved(
                                    ReservedKeys.CAN,
                                    access.get(ReservedKeys.CAN).map(words -> words.replace(",bus-offers", "")))));
            cluster.sleep(1_000);
        }

        void assertNoRequestFailed() {
            isLoading = false;
            cluster.sleep(workMillis + 1_000);
            assertThat(requests).isNotEmpty().allMatch(Future::succeeded);
        }
    }

    private void run(Consumer<Shop> test) {
        OfferCluster.run(cluster -> test.accept(new Shop(cluster)));
    }

    @Test
    void aDrainedConsumerGetsEveryPublicationAndNoRequest() {
        run(shop -> {
            List.of(shop.caller, shop.one, shop.two).forEach(shop::load);
            for (int round = 0; round < 10; round++) {
                Member drained = round % 2 == 0 ? shop.one : shop.two;
                assertThat(shop.drain(drained)).isEmpty();
                shop.cluster.call(
                        shop.caller,
                        vertx -> Future.succeededFuture(vertx.eventBus().publish(address, "news")));
                assertThat(shop.servingFor(300)).hasSize(1).doesNotContain(drained);
                assertThat(shop.resume(drained)).isEmpty();
                assertThat(shop.servingFor(300)).hasSize(2);
            }
            assertThat(heard).hasSize(10 * 4);
            shop.assertNoRequestFailed();
        });
    }

    @Test
    void aFailingConsumerIsAvoidedUnlessNoOtherIsReady() {
        run(shop -> {
            shop.load(shop.caller);
            sick.add(shop.one);
            shop.cluster.sleep(2_500);
            assertThat(shop.servingFor(1_000)).containsExactly(shop.two);
            assertThat(states(shop.caller))
                    .containsExactly("stock failing!: its check fails, SQLException", "stock ready");
            assertThat(discovery(shop.caller).index().offers())
                    .allMatch(offer -> offer.listing().metadata().equals(Map.of("version", "2")));

            shop.drain(shop.two);
            assertThat(shop.servingFor(1_000)).hasSize(2);

            sick.clear();
            shop.cluster.sleep(1_500);
            assertThat(shop.servingFor(1_000)).containsExactly(shop.one);
            shop.assertNoRequestFailed();
        });
    }

    @Test
    void aDrainBindsALaterCallerAndOutlastsAnOutageAndARedeployment() {
        run(shop -> {
            shop.drain(shop.one);
            shop.undeploy(shop.one);
            shop.deploy(shop.one);
            Fault outage = shop.cluster.simulation.network().partition(List.of(shop.caller.host()));
            shop.cluster.sleep(60_000);
            outage.end();
            shop.cluster.sleep(30_000);

            shop.load(shop.caller);
            shop.load(shop.add(Kind.LITE));

            assertThat(shop.servingFor(1_000)).containsExactly(shop.two);
            shop.assertNoRequestFailed();
        });
    }

    @Test
    void aBusyConsumerIsAvoidedButPreferredToADrainedOne() {
        run(shop -> {
            shop.load(shop.caller);
            busy.add(shop.one);
            shop.cluster.sleep(6_000);
            assertThat(states(shop.caller)).containsExactly(PAUSED, "stock ready");
            assertThat(shop.servingFor(500)).containsExactly(shop.two);

            shop.drain(shop.two);
            assertThat(shop.servingFor(500)).containsExactly(shop.one);
        });
    }

    /** The other instance in the member keeps running. */
    @Test
    void aPausedConsumerIsAvoidedUntilItResumesAndNeverFails() {
        run(shop -> {
            MessageConsumer<?> consumer = requireNonNull(consumers.get(shop.one));
            shop.cluster.call(shop.one, vertx -> Future.succeededFuture(consumer.pause()));
            shop.cluster.sleep(4_500);
            assertThat(states(shop.caller)).containsExactly(PAUSED, "stock ready");
            shop.load(shop.caller);
            shop.load(shop.one);
            assertThat(shop.servingFor(2_000)).containsExactly(shop.two);
            shop.assertNoRequestFailed();

            shop.cluster.sleep(70_000);
            assertThat(states(shop.caller)).containsExactly(PAUSED, "stock ready");
            assertThat(shop.cluster.log()).containsOnlyOnce("is paused or has a backlog");

            shop.cluster.call(shop.one, vertx -> Future.succeededFuture(consumer.resume()));
            shop.cluster.sleep(1_500);
            isLoading = true;
            assertThat(shop.servingFor(500)).hasSize(2);
            shop.assertNoRequestFailed();
        });
    }

    /** Each of the member's two consumers pauses for each message, and gets one every 80 ms. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConsumerThatPausesForEachMessageIsAvoidedOnlyIfItFallsBehind(boolean isSlow) {
        run(shop -> {
            shop.undeploy(shop.one);
            Deployable worker = context -> {
                MessageConsumer<Object> consumer = context.owner().eventBus().consumer(address);
                consumer.handler(request -> {
                    served.add(shop.one);
                    consumer.pause();
                    context.owner().setTimer(isSlow ? 250 : 75, done -> {
                        request.reply("ok");
                        consumer.resume();
                    });
                });
                return registry(shop.one).offer("stock", consumer);
            };
            shop.cluster.deploy(shop.one, worker);
            shop.cluster.deploy(shop.one, worker);
            shop.load(shop.caller);

            assertThat(shop.servingFor(60_000)).hasSize(2);

            assertThat(shop.cluster.log().contains("is paused or has a backlog"))
                    .isEqualTo(isSlow);
            isLoading = false;
            shop.cluster.sleep(20_000);
            shop.assertNoRequestFailed();
        });
    }

    @Test
    void aConsumerIsAvoidedUntilItsMemberHasTheRequiredKeys() {
        run(shop -> {
            shop.cluster.simulation.await(shop.cluster.undeployMember(shop.one));
            shop.load(shop.caller);
            shop.cluster.start(
                    shop.one, new GossipOptions().setUseManagerNode(true).setRequiredKeys(List.of("warm")));
            assertThat(shop.servingFor(3_000)).containsExactly(shop.two);

            shop.cluster.call(shop.one, vertx -> service(shop.one).set("warm", "yes"));
            assertThat(shop.servingFor(500)).hasSize(2);
        });
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2_000})
    void neitherARedeploymentNorACloseFailsARequest(long millis) {
        workMillis = millis;
        run(shop -> {
            shop.load(shop.caller);
            for (Member member : List.of(shop.one, shop.two, shop.one)) {
                assertThat(shop.servingFor(500)).hasSize(2);
                shop.undeploy(member);
                shop.deploy(member);
            }
            assertThat(shop.servingFor(500)).hasSize(2);
            shop.cluster.simulation.await(shop.two.stop());

            assertThat(registeredAtStop).hasSize(8).containsOnly(false);
            assertThat(states(shop.caller)).containsExactly("stock ready");
            shop.assertNoRequestFailed();
        });
    }

    /** The last two keys of a consumer can go in one step. The node and the routes of the bus see that in different turns. */
    @Test
    void noRequestFindsAConsumerThatHasJustBeenUnregistered() {
        run(shop -> {
            shop.undeploy(shop.one);
            shop.load(shop.one);
            for (int round = 0; round < 20; round++) {
                shop.cluster.simulation.await(writeConsumerKeys(shop.one, Optional.of("1-2")));
                shop.cluster.sleep(100);
                writeConsumerKeys(shop.one, Optional.empty());
                for (int i = 0; i < 20; i++) {
                    requests.add(shop.one.call(vertx -> vertx.eventBus().request(address, "count")));
                    shop.cluster.simulation.sleep(Duration.ofNanos(20_000));
                }
            }
            shop.assertNoRequestFailed();
        });
    }

    private Future<?> writeConsumerKeys(Member member, Optional<String> value) {
        List<String> prefixes = value.isPresent()
                ? List.of("gossip:bus-unready/", "gossip:bus/")
                : List.of("gossip:bus/", "gossip:bus-unready/");
        return member.call(vertx -> node(member).withState(access -> {
            prefixes.forEach(prefix -> access.setReserved(prefix + address, value));
            return true;
        }));
    }

    @Test
    void theLastConsumerAnswersEveryRequestThatItHasGot() {
        workMillis = 2_000;
        run(shop -> {
            shop.undeploy(shop.one);
            shop.load(shop.caller);
            shop.cluster.sleep(500);

            assertThat(shop.cluster.millisUntil(shop.two.call(vertx -> vertx.undeploy(shop.deployments.get(shop.two)))))
                    .isBetween(7_000L, 8_000L);

            shop.cluster.sleep(500);
            assertThat(requests).filteredOn(Future::succeeded).hasSameSizeAs(served);
        });
    }

    @Test
    void aStopWaitsForTheRepliesOfAHandlerThatWasSetAfterTheOffer() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add(Kind.MANAGER, node -> {});
            String id = cluster.deploy(member, context -> {
                MessageConsumer<Object> consumer = context.owner().eventBus().consumer(address, message -> {});
                return registry(member)
                        .offer("stock", consumer)
                        .map(offer -> consumer.handler(
                                request -> context.owner().setTimer(2_000, done -> request.reply("ok"))));
            });
            cluster.sleep(1_500);
            Future<?> request = member.call(vertx -> vertx.eventBus().request(address, "count"));

            assertThat(cluster.millisUntil(member.call(vertx -> vertx.undeploy(id))))
                    .isBetween(2_000L, 3_000L);
            assertThat(request.succeeded()).isTrue();
        });
    }

    /** A proxy hides the fields of a consumer, as the module system does. */
    @Test
    void aConsumerWhoseHandlerIsHiddenStopsAsSoonAsItHasReplied() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add(Kind.MANAGER, node -> {});
            String id = cluster.deploy(member, context -> {
                MessageConsumer<Object> consumer = context.owner()
                        .eventBus()
                        .consumer(address, request -> context.owner().setTimer(2_000, done -> request.reply("ok")));
                return registry(member).offer("stock", (MessageConsumer<?>) Proxy.newProxyInstance(
                        MessageConsumer.class.getClassLoader(),
                        new Class<?>[] {MessageConsumer.class},
                        (self, method, arguments) -> method.invoke(consumer, arguments)));
            });
            cluster.sleep(1_500);
            Future<?> request = member.call(vertx -> vertx.eventBus().request(address, "count"));

            assertThat(cluster.millisUntil(member.call(vertx -> vertx.undeploy(id))))
                    .isBetween(2_000L, 3_000L);
            assertThat(request.succeeded()).isTrue();
        });
    }

    @Test
    void anOfferChangesNoErrorOfTheBus() {
        OfferCluster.run(cluster -> {
            Member provider = cluster.add(Kind.MANAGER, node -> {});
            Member other = cluster.add(Kind.MANAGER, node -> {});
            cluster.call(
                    other,
                    vertx -> vertx.eventBus()
                            .consumer("remote", request -> request.reply("ok"))
                            .completion());
            MessageConsumer<Object> prices = cluster.call(provider, vertx -> {
                EventBus bus = vertx.eventBus();
                bus.consumer("local", request -> request.reply("ok"));
                bus.consumer("audit", BusOfferTest::replyWithoutEncoding);
                return Future.succeededFuture(bus.consumer("prices", BusOfferTest::replyWithoutEncoding));
            });
            cluster.sleep(1_000);
            for (String target : List.of("local", "remote")) { // the first use of an address is asynchronous
                cluster.call(provider, vertx -> vertx.eventBus().request(target, "ping"));
            }
            List<String> before = errors(cluster, provider, other);

            cluster.call(provider, vertx -> registry(provider).offer("prices", prices));

            assertThat(before).doesNotContain("nothing");
            assertThat(errors(cluster, provider, other)).isEqualTo(before);
        });
    }

    private static List<String> errors(OfferCluster cluster, Member provider, Member other) {
        List<String> errors = new ArrayList<>();
        for (String target : List.of("local", "remote")) {
            errors.addAll(cluster.call(provider, vertx -> {
                EventBus bus = vertx.eventBus();
                return Future.succeededFuture(List.of(
                        thrownBy(() -> bus.send(target, unencodable())),
                        thrownBy(() -> bus.publish(target, unencodable())),
                        thrownBy(() -> bus.request(target, unencodable())),
                        thrownBy(() -> bus.sender(target).write(unencodable()))));
            }));
        }
        for (String target : List.of("audit", "prices")) {
            errors.add(cluster.call(
                    other,
                    vertx -> vertx.eventBus().<String>request(target, "tea").map(Message::body)));
        }
        return errors;
    }

    private static void replyWithoutEncoding(Message<Object> request) {
        request.reply(thrownBy(() -> request.reply(unencodable())));
    }

    private static JsonObject unencodable() {
        return JsonObject.of("owner", new Object());
    }

    private static String thrownBy(Runnable action) {
        try {
            action.run();
            return "nothing";
        } catch (RuntimeException thrown) {
            return thrown.getClass().getName();
        }
    }

    @Test
    void aStopWaitsWhilePlainMessagesStillArrive() {
        run(shop -> {
            shop.undeploy(shop.one);
            shop.cluster.call(shop.caller, vertx -> {
                for (int i = 1; i <= 100; i++) {
                    vertx.setTimer(20L * i, due -> vertx.eventBus().send(address, "job"));
                }
                return Future.succeededFuture();
            });

            shop.undeploy(shop.two);

            assertThat(served).hasSize(100);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStopWaitsForTheMessagesThatAPausedConsumerHasBuffered(boolean isUnconfirmedClose) {
        run(shop -> {
            shop.undeploy(shop.one);
            if (isUnconfirmedClose) {
                shop.dropCapability(shop.caller);
            }
            List<Object> jobs = new ArrayList<>();
            String id = shop.cluster.deploy(shop.one, context -> {
                MessageConsumer<Object> consumer = context.owner().eventBus().consumer("jobs");
                consumer.handler(job -> {
                    consumer.pause();
                    jobs.add(job.body());
                    context.owner().setTimer(200, done -> consumer.resume());
                });
                return registry(shop.one).offer("jobs", consumer);
            });
            shop.cluster.call(shop.caller, vertx -> {
                for (int i = 0; i < 40; i++) {
                    vertx.eventBus().send("jobs", i);
                }
                return Future.succeededFuture();
            });

            shop.cluster.simulation.await(
                    isUnconfirmedClose ? shop.one.stop() : shop.one.call(vertx -> vertx.undeploy(id)));

            assertThat(jobs).hasSize(40);
        });
    }

    @Test
    void aConsumerThatStaysPausedIsUnregisteredAtTheLimit() {
        run(shop -> {
            shop.cluster.call(shop.one, vertx -> {
                requireNonNull(consumers.get(shop.one)).pause();
                return Future.succeededFuture(vertx.eventBus().publish(address, "news"));
            });

            assertThat(shop.cluster.millisUntil(shop.one.call(vertx -> vertx.undeploy(shop.deployments.get(shop.one)))))
                    .isBetween(10_000L, 10_500L);
            assertThat(registeredAtStop).containsExactly(false, false);
        });
    }

    @Test
    void aStopDoesNotWaitForTheBacklogOfAnotherDeployment() {
        run(shop -> {
            String jobs = shop.cluster.deploy(shop.one, context -> {
                EventBus bus = context.owner().eventBus();
                MessageConsumer<Object> consumer = bus.consumer("jobs", job -> {});
                consumer.pause();
                bus.publish("jobs", "job");
                return registry(shop.one).offer("jobs", consumer);
            });
            Future<?> jobsStopped = shop.one.call(vertx -> vertx.undeploy(jobs));
            Future<?> stockStopped = shop.one.call(vertx -> vertx.undeploy(shop.deployments.get(shop.one)));

            assertThat(shop.cluster.millisUntil(stockStopped)).isLessThan(5_000L);
            assertThat(shop.cluster.millisUntil(jobsStopped)).isGreaterThan(5_000L);
        });
    }

    /** The consumers pass their messages on, so that some are on their way to each of them at all times. */
    @Test
    void theStopOfOneOfTwoDeploymentsInAMemberLosesNoMessage() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add(Kind.MANAGER, node -> {});
            List<Object> arrived = new ArrayList<>();
            Deployable relay = context -> {
                EventBus bus = context.owner().eventBus();
                return registry(member).offer("stock", bus.consumer(address, message -> {
                    if (isLoading) {
                        bus.send(address, message.body());
                    } else {
                        arrived.add(message.body());
                    }
                }));
            };
            String older = cluster.deploy(member, relay);
            cluster.deploy(member, relay);
            for (int i = 0; i < 8; i++) {
                cluster.call(member, vertx -> vertx.eventBus().sender(address).write("job"));
            }

            cluster.call(member, vertx -> vertx.undeploy(older));

            isLoading = false;
            cluster.sleep(100);
            assertThat(arrived).hasSize(8);
        });
    }

    @Test
    void aWithdrawalUnregistersTheConsumerAndLeavesItsAddressUsable() {
        run(shop -> {
            shop.load(shop.caller);
            shop.cluster.call(
                    shop.one, vertx -> requireNonNull(offers.get(shop.one)).withdraw());
            assertThat(requireNonNull(consumers.get(shop.one)).isRegistered()).isFalse();
            shop.assertNoRequestFailed();

            for (int i = 0; i < 2; i++) { // Vert.x passes over a single consumer if another member has more
                shop.cluster.call(
                        shop.one,
                        vertx -> vertx.eventBus()
                                .consumer(address, message -> served.add(shop.one))
                                .completion());
            }
            isLoading = true;
            assertThat(shop.servingFor(500)).hasSize(2);
        });
    }

    @Test
    void aMemberThatIgnoresTheRoutingKeyConfirmsNeitherADrainNorAWithdrawal() {
        run(shop -> {
            shop.add(Kind.VERTICLE); // is not on the bus, and so sends nothing
            shop.cluster.offer(shop.one, "web", 80, new OfferOptions());
            shop.dropCapability(shop.caller);

            assertThat(shop.drain(shop.one)).containsExactly(node(shop.caller).self());
            assertThat(shop.resume(shop.one)).isEmpty();
            assertThat(shop.cluster
                            .call(
                                    shop.one,
                                    vertx -> discovery(shop.one).offers().drain("web"))
                            .unconfirmed())
                    .isEmpty();
            assertThat(shop.cluster.failure(
                            shop.one,
                            vertx -> requireNonNull(offers.get(shop.one)).withdraw()))
                    .isInstanceOf(TimeoutException.class)
                    .hasMessageContaining(node(shop.caller).self().nodeId());
        });
    }

    @Test
    void aCloseKeepsTheConsumerForSuchAMemberUntilItIsAnnounced() {
        workMillis = 2_000;
        run(shop -> {
            shop.dropCapability(shop.caller);
            shop.load(shop.caller);
            shop.cluster.sleep(500);

            shop.cluster.simulation.await(shop.two.stop());

            assertThat(registeredAtStop).containsExactly(true, true);
            shop.assertNoRequestFailed();
        });
    }

    @Test
    void aDrainFailsIfTheStateHasNoRoomForItsRoutingKey() {
        address = "a".repeat(2_000);
        run(shop -> {
            shop.cluster.sleep(20_000); // the tombstone of the first routing key would hold its room
            assertThat(shop.cluster.failure(
                            shop.one,
                            vertx -> node(shop.one).withState(access -> {
                                for (int i = 0; i < 10_000; i++) {
                                    access.setReserved("gossip:filler/" + i, Optional.of("x".repeat(500)));
                                }
                                return true;
                            })))
                    .isInstanceOf(RefusedWriteException.class);

            assertThat(shop.cluster.failure(
                            shop.one, vertx -> discovery(shop.one).offers().drain("stock")))
                    .isInstanceOf(RefusedWriteException.class);
        });
    }

    @Test
    void theMetersCountAConsumerAndMissItButNoLookupListsIt() {
        run(shop -> {
            SimpleMeterRegistry meters = new SimpleMeterRegistry();
            shop.cluster.simulation.await(shop.cluster.undeployMember(shop.caller));
            shop.cluster.deploy(
                    shop.caller, new GossipVerticle(new GossipOptions().setUseManagerNode(true)).meterRegistry(meters));
            shop.undeploy(shop.one);
            shop.cluster.sleep(2_000);
            List<String> names = List.of("gossip.service.providers", "gossip.services", "gossip.providers");

            assertThat(names).allMatch(name -> meters.get(name).gauge().value() == 1);
            assertThat(registry(shop.caller).providers("stock")).isEmpty();
            assertThat(discovery(shop.caller).index().services()).isEmpty();
            assertThat(discovery(shop.caller).index().explain("stock", Selection.ALL))
                    .isEqualTo("it is offered only on the event bus");

            shop.two.kill();
            shop.cluster.sleep(40_000);
            assertThat(states(shop.caller)).containsExactly("stock dead!: its member is dead");
            assertThat(names).allMatch(name -> meters.get(name).gauge().value() == 0);
        });
    }

    @Test
    void anOfferFailsWhileItsConsumerIsUnregistered() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add(Kind.MANAGER, node -> {});
            cluster.deploy(member, new Stock(member));

            cluster.call(member, vertx -> requireNonNull(consumers.get(member)).unregister());
            cluster.sleep(2_500);

            assertThat(states(member)).containsExactly("stock failing!: its check fails, consumer not registered");
        });
    }

    @Test
    void refusesAConsumerThatItCannotRoute() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add(Kind.MANAGER, node -> {});
            Member unclustered = cluster.add();
            cluster.deploy(member, new Stock(member));
            Function<Vertx, MessageConsumer<?>> other =
                    vertx -> vertx.eventBus().consumer("other", message -> {});

            assertThat(List.of(
                            refusal(cluster, unclustered, "b", other),
                            refusal(
                                    cluster,
                                    member,
                                    "b",
                                    vertx -> vertx.eventBus().localConsumer("b", message -> {})),
                            refusal(
                                    cluster,
                                    member,
                                    "stock",
                                    vertx -> vertx.eventBus().consumer(address)),
                            refusal(cluster, member, "stock", other),
                            refusal(cluster, member, "b", vertx -> requireNonNull(consumers.get(member)))))
                    .allMatch(IllegalStateException.class::isInstance)
                    .extracting(Throwable::getMessage)
                    .satisfies(messages -> {
                        assertThat(messages.get(0)).contains("Vert.x is not clustered");
                        assertThat(messages.get(1)).contains("its consumer is local");
                        assertThat(messages.get(2)).contains("its consumer has no handler");
                    });
            assertThat(cluster.failure(
                            member,
                            vertx -> registry(member).offer("b", other.apply(vertx), new OfferOptions().setShard(1))))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThat(states(member)).containsExactly("stock ready");
        });
    }

    private static Throwable refusal(
            OfferCluster cluster, Member member, String name, Function<Vertx, MessageConsumer<?>> consumer) {
        return cluster.failure(member, vertx -> registry(member).offer(name, consumer.apply(vertx)));
    }
}
