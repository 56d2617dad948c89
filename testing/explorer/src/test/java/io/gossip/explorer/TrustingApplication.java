/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.internal.simulation.Member;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.shareddata.SharedData;
import io.vertx.core.spi.cluster.NodeListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** An application that never retries. Each member uses the event bus, both kinds of map, a counter and a lock twice a second. */
final class TrustingApplication {
    static final long TIMEOUT_MILLIS = 120_000;

    private final Fleet fleet;
    private final List<Member> members;
    private final List<String> harms = new ArrayList<>();
    private final Set<String> undelivered = new HashSet<>();
    private final List<Long> counted = new ArrayList<>();
    private final int[] rounds;
    private int unfinished;
    private boolean isStopped;

    /** Starts the application at all members. */
    TrustingApplication(Fleet fleet, List<Member> members) {
        this.fleet = fleet;
        this.members = members;
        this.rounds = new int[members.size()];
        members.forEach(this::listen);
        for (Member member : members) {
            fleet.at(
                    member,
                    vertx -> Future.succeededFuture(
                            vertx.setPeriodic(500, timer -> round(vertx, members.indexOf(member)))));
        }
    }

    private void listen(Member member) {
        int self = members.indexOf(member);
        member.manager().nodeListener(new NodeListener() {
            @Override
            public void nodeAdded(String id) {}

            @Override
            public void nodeLeft(String id) {
                harms.add("nodeLeft for " + id);
            }
        });
        fleet.at(
                member,
                vertx -> Future.all(
                        consume(vertx, "all", "all" + self),
                        consume(vertx, "one" + self, "one" + self),
                        consume(vertx, "any", "any"),
                        vertx.eventBus()
                                .consumer("echo" + self, message -> message.reply(""))
                                .completion()));
    }

    private Future<Void> consume(Vertx vertx, String address, String stream) {
        int[] latest = new int[members.size()];
        return vertx.eventBus()
                .<String>consumer(address, message -> {
                    require(undelivered.remove(stream + " " + message.body()), "a duplicate in " + stream);
                    String[] id = message.body().split("/", -1);
                    int sender = Integer.parseInt(id[0]);
                    int round = Integer.parseInt(id[1]);
                    require(round >= latest[sender], message.body() + " was overtaken in " + stream);
                    latest[sender] = round;
                })
                .completion();
    }

    private void round(Vertx vertx, int self) {
        if (!isStopped) {
            String id = self + "/" + rounds[self]++;
            send(vertx.eventBus(), self, id);
            write(vertx.sharedData(), self, id);
        }
    }

    private void send(EventBus bus, int self, String id) {
        IntStream.range(0, members.size()).forEach(to -> undelivered.add("all" + to + " " + id));
        bus.publish("all", id);
        for (String address : List.of("one" + (self + 1) % members.size(), "any")) {
            undelivered.add(address + " " + id);
            bus.send(address, id);
        }
        watch(
                "request " + id,
                bus.request(
                        "echo" + (self + 2) % members.size(),
                        id,
                        new DeliveryOptions().setSendTimeout(TIMEOUT_MILLIS)));
    }

    private void write(SharedData data, int self, String id) {
        if (fleet.data.contains(members.get(self))) { // a lite member has no eventual maps
            watch(
                    "eventual map " + id,
                    data.getAsyncMap(Fleet.SESSIONS)
                            .compose(map -> map.put(id, id).compose(done -> map.get(id)))
                            .onSuccess(value -> require(id.equals(value), "a lost eventual write " + id)));
        }
        watch(
                "consistent map " + id,
                data.getAsyncMap("consistent")
                        .compose(map -> map.putIfAbsent(id, id)
                                .onSuccess(former -> require(former == null, "a repeated write " + id))
                                .compose(done -> map.get(id)))
                        .onSuccess(value -> require(id.equals(value), "a lost consistent write " + id)));
        watch(
                "counter " + id,
                data.getCounter("invoice").compose(Counter::incrementAndGet).onSuccess(counted::add));
        if (rounds[self] % 4 == 1) {
            watch("lock " + id, data.getLockWithTimeout("lock", TIMEOUT_MILLIS).onSuccess(Lock::release));
        }
    }

    private void watch(String name, Future<?> operation) {
        unfinished++;
        operation.onComplete(result -> {
            unfinished--;
            require(result.succeeded(), name + " failed: " + result.cause());
        });
    }

    private void require(boolean condition, String harm) {
        if (!condition) {
            harms.add(harm);
        }
    }

    /** Runs until a member has operations in flight. */
    void awaitOperationsOf(Member member) {
        int index = members.indexOf(member);
        int before = rounds[index];
        fleet.simulation.await(() -> rounds[index] > before);
        fleet.simulation.sleep(
                Duration.ofNanos(fleet.simulation.random("offset").nextInt(50_000, 600_000)));
    }

    /** Checks that every operation and message took effect exactly once, and each sender's messages in order. */
    void stopAndCheck() {
        isStopped = true;
        fleet.simulation.runUntil(() -> unfinished == 0 && undelivered.isEmpty(), ofSeconds(125));
        fleet.simulation.sleep(ofSeconds(2));

        assertThat(harms).isEmpty();
        assertThat(unfinished).as("operations that hang").isZero();
        assertThat(undelivered).as("lost messages").isEmpty();
        assertThat(counted).hasSize(IntStream.of(rounds).sum()).doesNotHaveDuplicates();
        assertThat(fleet.increment(members.get(0))).isEqualTo(counted.size() + 1L);
    }
}
