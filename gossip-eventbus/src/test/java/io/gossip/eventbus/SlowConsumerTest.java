/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static io.gossip.testkit.Waiting.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import io.gossip.testkit.Waiting;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.MessageConsumerOptions;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer that falls behind skips publications, so that they do not pile up, and still ends with the right state. */
class SlowConsumerTest {
    private static final String PADDING = " ".repeat(32_000);

    /** 32 MiB hold fewer than 1,100 of these. */
    private static final int WRITES = 1_200;

    enum Obstacle {
        BLOCKED_WORKER(ThreadingModel.WORKER),
        SUSPENDED_VIRTUAL_THREAD(ThreadingModel.VIRTUAL_THREAD),
        PAUSE(ThreadingModel.EVENT_LOOP);

        private final ThreadingModel threading;

        Obstacle(ThreadingModel threading) {
            this.threading = threading;
        }
    }

    private final InMemoryCluster cluster = new InMemoryCluster();
    private final Vertx vertx = cluster.vertx;
    private volatile Promise<Void> gate = Promise.promise();
    private final List<Context> buffering = new CopyOnWriteArrayList<>();
    private int bufferedMessages = 2;
    private int written;

    @AfterEach
    void close() {
        gate.tryComplete();
        cluster.close();
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void aConsumerSkipsToTheLastValueWhileAnotherMissesNothing(Obstacle obstacle) {
        deploy();
        List<List<Integer>> slow = new ArrayList<>();
        List<List<Integer>> healthy = new ArrayList<>();
        for (String address : List.of("a.keys", "a.keys.json", "a.ready", "a.ready.json")) {
            slow.add(new CopyOnWriteArrayList<>());
            consume(address, obstacle, valuesInto(slow.getLast()));
            healthy.add(consumeValues(address));
        }

        for (int round = 0; round < 2; round++) {
            gate = round == 0 ? gate : Promise.promise();
            slow.forEach(List::clear);
            int batchSize = obstacle == Obstacle.BLOCKED_WORKER ? WRITES / 12 : 5;
            for (int batch = 0; batch < 12; batch++) {
                write(batchSize);
                healthy.forEach(this::awaitLastValue);
                awaitBuffering();
            }
            gate.complete();
            slow.forEach(this::awaitLastValue);
            assertThat(slow).allSatisfy(values -> assertThat(values).isSorted().hasSizeLessThan(11 * batchSize));
        }

        List<Integer> all = IntStream.rangeClosed(1, written).boxed().toList();
        assertThat(healthy).containsOnly(all);
    }

    @Tag("slow")
    @Test
    void theBytesAreBoundedAlsoInABufferThatHasRoomForMoreMessages() {
        deploy();
        bufferedMessages = 2 * WRITES;
        List<Integer> values = new CopyOnWriteArrayList<>();
        MessageConsumer<Object> consumer = hold("a.keys", valuesInto(values));
        for (int batch = 0; batch < 12; batch++) {
            write(WRITES / 12);
            awaitBuffering();
        }

        consumer.resume();

        awaitLastValue(values);
        assertThat(values).isSorted().hasSizeLessThan(1_100);
    }

    @Tag("slow")
    @Test
    void theConsumersGetTheDifferenceAfterThePublisherWasBlocked() {
        deploy();
        List<Integer> values = consumeValues("a.keys.json");
        Map<String, String> keys = new ConcurrentHashMap<>();
        vertx.eventBus().localConsumer("a.keys.json", message -> apply(keysOf(message.body()), keys));
        vertx.eventBus().addOutboundInterceptor(delivery -> {
            if (delivery.message().address().equals("a.keys.json")) {
                block();
            }
            delivery.next();
        });

        write(1);
        result(cluster.service("a").set("early", "1"));
        write(WRITES);
        gate.complete();

        awaitLastValue(values);
        assertThat(values).hasSizeLessThan(1_100);
        Waiting.until(() -> keys.containsKey("a/early"), keys::keySet);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.members", "a.members.json"})
    void aConsumerOfMembersLearnsWhoCameAndWent(String address) {
        Map<String, MemberState> states = new ConcurrentHashMap<>();
        List<Object> received = new CopyOnWriteArrayList<>();
        MessageConsumer<Object> consumer = hold(address, body -> {
            received.add(body);
            MembersPublication change =
                    body instanceof JsonObject json ? MembersPublication.fromJson(json) : (MembersPublication) body;
            change.joined().forEach(member -> states.put(member.nodeId(), MemberState.DEAD));
            change.alive().forEach(member -> states.put(member.nodeId(), MemberState.LIVE));
            change.dead().forEach(member -> states.put(member.nodeId(), MemberState.DEAD));
            change.left().forEach(member -> states.put(member.nodeId(), MemberState.LEFT));
            change.removed().forEach(member -> states.remove(member.nodeId()));
        });
        deploy();
        String b = join("b", 7_002);
        String c = join("c", 7_003);
        join("d", 7_004);
        leave("b", b);
        result(cluster.service("a").remove(leave("c", c)));

        consumer.resume();

        Map<String, MemberState> expected = Map.of("a", MemberState.LIVE, "b", MemberState.LEFT, "d", MemberState.LIVE);
        Waiting.until(() -> states.equals(expected), () -> received);
    }

    @Test
    void aHeldConsumerGetsNoKeysOfAMemberThatWasRemoved() {
        Map<String, String> keys = new ConcurrentHashMap<>();
        deploy();
        MessageConsumer<Object> consumer = hold("a.keys", body -> apply(keysOf(body), keys));
        overflow();
        String b = join("b", 7_002);
        result(cluster.service("b").set("k", "v"));
        result(cluster.service("a").set("last", "1"));
        Views.until(
                cluster.view("a"),
                picture -> picture.member("b").orElseThrow().value("k").isPresent());
        result(cluster.service("a").remove(leave("b", b)));

        consumer.resume();

        Waiting.until(() -> keys.containsKey("a/last"), keys::keySet);
        result(cluster.service("a").set("end", "1"));
        Waiting.until(() -> keys.containsKey("a/end"), keys::keySet);
        assertThat(keys).doesNotContainKey("b/k");
    }

    @Test
    void aSnapshotThatLacksOnlyTheLastChangeGetsItFromTheDifference() {
        List<KeysPublication> received = new CopyOnWriteArrayList<>();
        deploy();
        join("0", 7_002); // It precedes the local member in a difference.
        MessageConsumer<Object> consumer = hold("a.keys", body -> received.add(keysOf(body)));
        overflow();
        result(cluster.service("0").set("other", "v"));
        ClusterView view = cluster.view("a");
        Views.until(
                view,
                picture -> picture.member("0").orElseThrow().value("other").isPresent());
        long snapshot = view.current().sequence();
        write(1);

        consumer.resume();

        Waiting.until(() -> received.stream().anyMatch(change -> change.sequence() > snapshot), received::size);
        assertThat(received)
                .filteredOn(change -> change.sequence() > snapshot)
                .extracting(change -> change.node().nodeId())
                .containsExactly("a");
        assertThat(received)
                .flatMap(KeysPublication::changes)
                .anyMatch(change -> change.key().equals("other"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHeldConsumerOutlivesTheVerticle(boolean isRedeployed) {
        String deployment = deploy();
        List<Integer> values = new CopyOnWriteArrayList<>();
        MessageConsumer<Object> consumer = hold("a.keys", valuesInto(values));
        overflow();
        result(vertx.undeploy(deployment));
        if (isRedeployed) {
            deploy();
            write(3);
        }

        consumer.resume();

        awaitLastValue(values);
        assertThat(values).isSorted().hasSizeLessThan(written);
    }

    private String deploy() {
        return cluster.deploy(InMemoryCluster.options("a", 7_001).setJsonPublications(true));
    }

    private String join(String name, int port) {
        String deployment = cluster.deploy(InMemoryCluster.options(name, port));
        cluster.awaitAllLive("a", name);
        return deployment;
    }

    private NodeIdentity leave(String name, String deployment) {
        ClusterView view = cluster.view("a");
        NodeIdentity identity = view.current().member(name).orElseThrow().identity();
        result(vertx.undeploy(deployment));
        Views.until(view, picture -> picture.member(name).orElseThrow().state() == MemberState.LEFT);
        return identity;
    }

    private void write(int count) {
        GossipService service = cluster.service("a");
        for (int i = 0; i < count; i++) {
            result(service.set("k", ++written + PADDING));
        }
    }

    /** Writes until the consumers with a small buffer have skipped some values. */
    private void overflow() {
        write(5);
        awaitBuffering();
        write(5);
    }

    /** Waits until the messages have left the task queues of the consumers whose contexts are not blocked. */
    private void awaitBuffering() {
        for (Context context : buffering) {
            result(Future.future(reached -> context.runOnContext(reached::complete)));
        }
    }

    private void awaitLastValue(List<Integer> values) {
        Waiting.until(() -> values.contains(written), () -> values);
    }

    private List<Integer> consumeValues(String address) {
        List<Integer> values = new CopyOnWriteArrayList<>();
        Handler<Object> handler = valuesInto(values);
        result(vertx.eventBus()
                .localConsumer(address, message -> handler.handle(message.body()))
                .completion());
        return values;
    }

    private MessageConsumer<Object> hold(String address, Handler<Object> handler) {
        MessageConsumer<Object> consumer = newConsumer(address).pause();
        result(consumer.handler(message -> handler.handle(message.body())).completion());
        return consumer;
    }

    /** Deploys a consumer that makes no progress while the gate is closed. */
    private void consume(String address, Obstacle obstacle, Handler<Object> handler) {
        result(vertx.deployVerticle(
                context -> {
                    MessageConsumer<Object> consumer = newConsumer(address);
                    return consumer.handler(message -> {
                                Future<Void> opened = gate.future();
                                switch (obstacle) {
                                    case BLOCKED_WORKER -> block();
                                    case SUSPENDED_VIRTUAL_THREAD -> opened.await();
                                    case PAUSE -> {
                                        if (!opened.isComplete()) {
                                            consumer.pause();
                                            opened.onComplete(open -> consumer.resume());
                                        }
                                    }
                                }
                                handler.handle(message.body());
                            })
                            .completion();
                },
                new DeploymentOptions().setThreadingModel(obstacle.threading)));
    }

    private void block() {
        CompletableFuture<Void> opened = gate.future().toCompletionStage().toCompletableFuture();
        opened.join();
    }

    private MessageConsumer<Object> newConsumer(String address) {
        Context context = vertx.getOrCreateContext();
        if (context.threadingModel() != ThreadingModel.WORKER) {
            buffering.add(context);
        }
        return vertx.eventBus()
                .consumer(new MessageConsumerOptions()
                        .setAddress(address)
                        .setLocalOnly(true)
                        .setMaxBufferedMessages(bufferedMessages));
    }

    /** Collects the numbers that the key {@code k} has. */
    private static Handler<Object> valuesInto(List<Integer> values) {
        return body -> {
            JsonObject json = body instanceof ReadyPublication ready
                    ? ready.toJson()
                    : body instanceof KeysPublication keys ? keys.toJson() : (JsonObject) body;
            for (Object member : json.getJsonArray("updated", json.getJsonArray("changes"))) {
                JsonObject item = (JsonObject) member;
                String value = "k".equals(item.getString("key"))
                        ? item.getString("value")
                        : item.getJsonObject("values", JsonObject.of()).getString("k");
                if (value != null) {
                    values.add(Integer.valueOf(value.substring(0, value.indexOf(' '))));
                }
            }
        };
    }

    private static KeysPublication keysOf(Object body) {
        return body instanceof JsonObject json ? KeysPublication.fromJson(json) : (KeysPublication) body;
    }

    private static void apply(KeysPublication publication, Map<String, String> keys) {
        for (KeyChange change : publication.changes()) {
            keys.put(publication.node().nodeId() + "/" + change.key(), change.value());
        }
    }
}
