/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.BusUsage;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** A sender of numbered publications and of requests, its consumer, and a third member. */
final class BusTrio {
    final Fleet fleet;
    final Simulation simulation;
    final Member sender;
    final Member consumer;
    final Member third;
    final List<Future<Void>> writes = new ArrayList<>();

    BusTrio(Fleet fleet) {
        this.fleet = fleet;
        simulation = fleet.simulation;
        sender = fleet.data.get(0);
        consumer = fleet.data.get(1);
        third = fleet.data.get(2);
    }

    Fault cutOff(Member member) {
        return simulation.network().partition(List.of(member.host()));
    }

    List<Integer> subscribe(Member member) {
        List<Integer> numbers = new ArrayList<>();
        fleet.at(
                member,
                vertx -> vertx.eventBus()
                        .<Buffer>consumer(
                                "news", message -> numbers.add(message.body().getInt(0)))
                        .completion());
        return numbers;
    }

    void stream(int seconds, int bytes) {
        for (int i = 0; i < 4 * seconds; i++) {
            Buffer body = Buffer.buffer(new byte[bytes]).setInt(0, writes.size());
            writes.add(sender.call(vertx -> vertx.eventBus().publisher("news").write(body)));
            simulation.sleep(ofMillis(250));
        }
    }

    List<Integer> all() {
        return IntStream.range(0, writes.size()).boxed().toList();
    }

    void respond(Member member) {
        fleet.at(
                member,
                vertx -> vertx.eventBus()
                        .consumer("work", job -> job.reply(member.toString()))
                        .completion());
    }

    Future<String> request() {
        return sender.call(vertx -> vertx.eventBus()
                .<String>request("work", "", new DeliveryOptions().setSendTimeout(120_000))
                .map(Message::body));
    }

    /** {@return who has answered each of some requests within a second; null for nobody} */
    List<String> responders() {
        List<Future<String>> requests =
                IntStream.range(0, 6).mapToObj(i -> request()).toList();
        simulation.sleep(ofSeconds(1));
        return requests.stream().map(Future::result).toList();
    }

    void assertFails(Future<?> request, ReplyFailure type) {
        simulation.sleep(ofMillis(200));
        assertThat(request.cause())
                .isInstanceOfSatisfying(
                        ReplyException.class,
                        failure -> assertThat(failure.failureType()).isEqualTo(type));
    }

    long queuedBytes() {
        return BusUsage.of(Objects.requireNonNull(sender.node())).queuedBytes();
    }
}
