/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.KeyedBus;
import io.gossip.explorer.run.Tolerance;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The event bus and the eventually consistent maps while a member is paused, cut off or lost. */
@Tag("slow")
class SilentMemberTest {
    private static final long LIMIT = 2 << 20;

    /** Without an earlier connection, the attempt to connect begins before the outage is detected. */
    @ParameterizedTest
    @CsvSource({"outage, 8, true", "outage, 55, true", "outage, 55, false", "own outage, 30, true", "pause, 30, true"})
    void publicationsWaitForASilentMember(String kind, int seconds, boolean isConnected) {
        run(Tolerance.FULL, trio -> {
            List<Integer> received = trio.subscribe(trio.consumer);
            trio.stream(isConnected ? 1 : 0, 4);
            Fault fault = kind.equals("pause")
                    ? trio.consumer.pause()
                    : trio.cutOff(kind.equals("outage") ? trio.consumer : trio.sender);
            trio.stream(seconds, 4);
            assertThat(trio.sender.reachable()).hasSizeLessThan(3);
            fault.end();
            trio.stream(5, 4);

            if (isConnected) {
                trio.simulation.runUntil(() -> received.size() >= trio.writes.size(), ofSeconds(60));
                assertThat(received).containsExactlyInAnyOrderElementsOf(trio.all());
            } else {
                assertThat(received).isEqualTo(trio.all());
            }
        });
    }

    @Test
    void membersWithNothingButASeedNodeLoseNoMessageInAPause() {
        Fleet.run(1, fleet -> {
            Host seed = fleet.newHost("data");
            for (Host host : List.of(seed, fleet.newHost("data"), fleet.newHost("data"))) {
                Member member = host.start(new GossipNodeOptions().addSeedNode(seed.gossipAddress()));
                fleet.data.add(member);
                fleet.simulation.await(member.ready());
            }
            BusTrio trio = new BusTrio(fleet);
            List<Integer> received = trio.subscribe(trio.consumer);
            trio.respond(trio.consumer);
            trio.simulation.sleep(ofSeconds(30));

            trio.consumer.pause().endAfter(ofSeconds(12));
            List<Future<String>> requests = new ArrayList<>();
            for (int second = 0; second < 15; second++) {
                requests.add(trio.request());
                trio.stream(1, 4);
                assertThat(trio.sender.manager().getNodes()).hasSize(3);
            }

            assertThat(received).isEqualTo(trio.all());
            assertThat(requests).allMatch(Future::succeeded);
        });
    }

    @Test
    void withoutTheSettingADeadMemberHasNoConsumers() {
        run(Tolerance.NO_WAITS, trio -> {
            trio.respond(trio.consumer);
            trio.cutOff(trio.consumer);
            trio.simulation.sleep(ofSeconds(5));

            trio.assertFails(trio.request(), ReplyFailure.NO_HANDLERS);
        });
    }

    @Test
    void aRequestForALostMachineFailsAtNodeLeft() {
        run(Tolerance.FULL, trio -> {
            trio.respond(trio.consumer);
            trio.consumer.host().powerOff();
            trio.simulation.sleep(ofSeconds(5));
            Future<String> request = trio.request();
            trio.simulation.sleep(ofSeconds(50));
            assertThat(request.isComplete()).isFalse();

            trio.simulation.await(() -> trio.sender.manager().getNodes().size() == 2);

            trio.assertFails(request, ReplyFailure.ERROR);
            trio.assertFails(trio.request(), ReplyFailure.NO_HANDLERS);
            assertThat(trio.queuedBytes()).isZero();
        });
    }

    @Test
    void aSuccessorAtTheSameAddressGetsNoMessageOfItsPredecessor() {
        run(Tolerance.FULL, trio -> {
            trio.subscribe(trio.consumer);
            trio.consumer.host().powerOff();
            trio.stream(9, 4);

            Member successor = trio.fleet.launch(trio.consumer.host());
            trio.simulation.await(successor.ready());
            List<Integer> received = trio.subscribe(successor);
            trio.simulation.sleep(ofSeconds(25));

            assertThat(received).isEmpty();
            assertThat(trio.writes).allMatch(Future::failed);
        });
    }

    @Test
    void aConsumerThatEndedDuringAnOutageDoesNotReturn() {
        run(Tolerance.FULL, trio -> {
            var consumer = trio.fleet.at(trio.consumer, vertx -> {
                var registered = vertx.eventBus().consumer("work", job -> job.reply(""));
                return registered.completion().map(registered);
            });
            trio.cutOff(trio.consumer).endAfter(ofSeconds(10));
            trio.consumer.call(vertx -> consumer.unregister());
            trio.simulation.sleep(ofSeconds(15));

            trio.assertFails(trio.request(), ReplyFailure.NO_HANDLERS);
        });
    }

    @Test
    void theExcessIsRejectedAndEveryAcceptedMessageArrives() {
        run(Tolerance.FULL, trio -> {
            List<Integer> received = trio.subscribe(trio.consumer);
            trio.stream(1, 4);
            Fault outage = trio.cutOff(trio.consumer);
            trio.stream(30, 200_000);

            assertThat(trio.queuedBytes()).isBetween(LIMIT, 2 * LIMIT);
            List<Integer> accepted = trio.all().stream()
                    .filter(number -> !trio.writes.get(number).failed())
                    .toList();
            assertThat(trio.writes)
                    .filteredOn(Future::failed)
                    .isNotEmpty()
                    .allSatisfy(write -> assertThat(write.cause())
                            .isInstanceOf(ReplyException.class)
                            .hasMessageContaining("max-bus-queue-bytes"));
            outage.end();
            trio.simulation.runUntil(() -> received.size() >= accepted.size(), ofSeconds(60));

            assertThat(received).isEqualTo(accepted);
        });
    }

    @Test
    void keysAndRequestsLeaveALostMachineAsQuicklyAsWithoutTheSetting() {
        assertNoSlower(trio -> {
            for (Member member : List.of(trio.consumer, trio.third)) {
                trio.respond(member);
                trio.fleet.at(
                        member,
                        vertx -> KeyedBus.create(vertx, "keyed")
                                .consumer(job -> job.reply(""))
                                .completion());
            }
            KeyedBus keyed =
                    trio.fleet.at(trio.sender, vertx -> Future.succeededFuture(KeyedBus.create(vertx, "keyed")));
            trio.consumer.host().powerOff();
            long lostNanos = trio.simulation.nowNanos();
            trio.simulation.await(() -> trio.sender.reachable().size() == 2);
            for (int i = 0; i < 20; i++) {
                String key = "key" + i;
                trio.fleet.at(trio.sender, vertx -> keyed.request(key, ""));
                trio.simulation.await(trio.request());
            }
            return trio.simulation.nowNanos() - lostNanos;
        });
    }

    /** The others are still live at the beginning of the stop, or already dead. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIsolatedMemberStopsAsQuicklyAsWithoutTheSettings(boolean isDetected) {
        assertNoSlower(trio -> {
            trio.respond(trio.consumer);
            List<Future<?>> pending = new ArrayList<>();
            trio.fleet.at(
                    trio.sender,
                    own -> own.deployVerticle(new VerticleBase() {
                        @Override
                        public Future<?> stop() {
                            pending.add(isDetected ? vertx.eventBus().request("work", "") : put(vertx));
                            return Future.join(pending).otherwiseEmpty();
                        }
                    }));
            trio.cutOff(trio.sender);
            trio.simulation.sleep(ofSeconds(isDetected ? 25 : 0));
            pending.add(isDetected ? trio.request() : trio.sender.call(SilentMemberTest::put));
            trio.simulation.sleep(ofSeconds(1));

            long startNanos = trio.simulation.nowNanos();
            trio.simulation.await(trio.sender.stop()::isComplete);
            return trio.simulation.nowNanos() - startNanos;
        });
    }

    @ParameterizedTest
    @CsvSource({"NO_WAITS, link", "NO_WAITS, port", "NO_WAITS, application", "FULL, link"})
    void requestsAvoidAStalledMemberUntilItHasRecovered(Tolerance tolerance, String kind) {
        run(tolerance, trio -> {
            trio.respond(trio.consumer);
            trio.respond(trio.third);
            Fault fault = switch (kind) {
                case "link" ->
                    trio.simulation.network().partition(List.of(trio.consumer.host()), List.of(trio.third.host()));
                case "port" -> trio.consumer.host().block(Port.BUS);
                default -> trio.consumer.stallApplication();
            };
            assertThat(trio.responders()).containsNull();
            for (int i = 0; i < 3; i++) {
                trio.simulation.sleep(ofSeconds(50));
                assertThat(trio.responders()).containsOnly(trio.third.toString());
            }

            fault.end();
            trio.simulation.sleep(ofSeconds(9));

            assertThat(trio.responders()).containsOnly(trio.third.toString(), trio.consumer.toString());
        });
    }

    @ParameterizedTest
    @CsvSource({"FULL, 7", "FULL, 30", "NO_WAITS, 7"})
    void aWriteOfAnIsolatedMemberWaitsOnlyWithAnOperationTimeout(Tolerance tolerance, int seconds) {
        run(tolerance, trio -> {
            trio.fleet.size(trio.sender, Fleet.SESSIONS); // with leases, the write begins at once
            trio.simulation.sleep(ofMillis(10));
            trio.cutOff(trio.sender).endAfter(ofSeconds(seconds));
            Future<Void> write = trio.sender.call(SilentMemberTest::put);
            trio.simulation.sleep(ofSeconds(6));

            if (tolerance == Tolerance.NO_WAITS) {
                assertThat(write.cause()).isInstanceOf(TimeoutException.class);
            } else {
                assertThat(write.isComplete()).isFalse();
                trio.simulation.await(write);
            }
            trio.simulation.sleep(ofSeconds(seconds + 5));
            assertThat(trio.fleet.size(trio.third, Fleet.SESSIONS)).isOne();
        });
    }

    @Test
    void aKeyedConsumerUnregistersBesideASenderWithASlowLink() {
        run(Tolerance.FULL, trio -> {
            var consumer = trio.fleet.at(trio.consumer, vertx -> {
                var registered = KeyedBus.create(vertx, "keyed").consumer(job -> job.reply(""));
                return registered.completion().map(registered);
            });
            trio.fleet.at(trio.sender, vertx -> KeyedBus.create(vertx, "keyed").request("key", ""));
            trio.simulation.sleep(ofSeconds(1));
            trio.simulation.network().delay(trio.sender.host(), ofMillis(600));

            Future<Void> unregistered = trio.consumer.call(vertx -> consumer.unregister());
            trio.simulation.await(unregistered::isComplete);

            assertThat(unregistered.cause()).isNull();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWriteWaitsForASlowCatchUpUnlessItsMemberHeldALock(boolean holdsLock) {
        Fleet.run(1, fleet -> {
            fleet.start(3, 0);
            Member paused = fleet.data.get(0);
            if (holdsLock) {
                fleet.at(paused, vertx -> vertx.sharedData().getLock("lock"));
            }
            Fault pause = paused.pause();
            fleet.simulation.sleep(ofSeconds(12));
            IntStream.range(0, 600).forEach(i -> fleet.put(fleet.data.get(1), Fleet.SESSIONS, "key" + i));
            fleet.simulation.network().throttle(paused.host(), 50_000);
            Future<Void> write = paused.call(SilentMemberTest::put);
            pause.end();
            fleet.simulation.sleep(ofSeconds(9));

            if (holdsLock) {
                assertThat(write.cause()).isInstanceOf(TimeoutException.class);
            } else {
                assertThat(write.isComplete()).isFalse();
                fleet.simulation.await(write);
            }
        });
    }

    @Test
    void theMapOperationsOfALiteMemberOutlastAnOutage() {
        Fleet.run(1, fleet -> {
            fleet.start(3, 1);
            Member lite = fleet.workers.get(0);
            fleet.simulation.network().partition(List.of(lite.host())).endAfter(ofSeconds(30));

            fleet.put(lite, "first use", "key");

            assertThat(fleet.size(fleet.data.get(0), "first use")).isOne();
        });
    }

    private static Future<Void> put(Vertx vertx) {
        return vertx.sharedData().getAsyncMap(Fleet.SESSIONS).compose(map -> map.put("key", "value"));
    }

    private static void assertNoSlower(ToLongFunction<BusTrio> nanos) {
        AtomicLong before = new AtomicLong();
        run(Tolerance.NO_WAITS, trio -> before.set(nanos.applyAsLong(trio)));
        run(
                Tolerance.FULL,
                trio -> assertThat(nanos.applyAsLong(trio))
                        .isLessThan(before.get() + ofMillis(200).toNanos()));
    }

    private static void run(Tolerance tolerance, Consumer<BusTrio> body) {
        Fleet.run(1, fleet -> {
            tolerance
                    .applyTo(fleet.options)
                    .setExpectedMembers(null)
                    .setBusPort(7282)
                    .setMaxBusQueueBytes(LIMIT);
            fleet.start(3, 0);
            body.accept(new BusTrio(fleet));
        });
    }
}
