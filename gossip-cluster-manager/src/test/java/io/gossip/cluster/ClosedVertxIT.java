/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static io.gossip.testkit.Waiting.failure;
import static io.gossip.testkit.Waiting.result;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.GossipLock;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A thread of the application may still use its objects after Vert.x is closed. */
class ClosedVertxIT {
    @Test
    void operationsFailTheirFuturesInsteadOfThrowing() {
        GossipClusterManager manager = new GossipClusterManager(
                        new GossipNodeOptions().setListenAddress("127.0.0.1:0").setExpectedMembers(1))
                .setEventualMaps(Set.of("eventual"));
        Vertx vertx = result(Vertx.builder().withClusterManager(manager).buildClustered());
        GossipNode node = Objects.requireNonNull(manager.node());
        ConsistentData data = ConsistentData.of(vertx);
        GossipLock lock = result(data.lock("held", Duration.ofMinutes(1)));
        KeyedBus orders = KeyedBus.create(vertx, "orders");
        KeyedConsumer consumer = orders.consumer(message -> {});
        result(consumer.completion());
        Map<String, Supplier<Future<?>>> calls = new LinkedHashMap<>();
        for (String name : new String[] {"eventual", "consistent"}) {
            AsyncMap<String, String> map = result(vertx.sharedData().getAsyncMap(name));
            calls.put(name + " keys", map::keys);
            calls.put(name + " put", () -> map.put("key", "value"));
            calls.put(name + " remove", () -> map.remove("key"));
            calls.put(name + " size", map::size);
            calls.put(name + " entries", map::entries);
            calls.put(name + " clear", map::clear);
        }
        calls.put("counter", () -> data.counter("counter").incrementAndGet());
        calls.put("lock", () -> data.lock("lock", Duration.ZERO));
        calls.put("group", data::status);
        calls.put("singleton", () -> data.singletons().status("job"));
        calls.put("join", () -> ConsistentData.join(node));
        calls.put("state", () -> node.withState(access -> true));
        calls.put("request", () -> orders.request("key", ""));
        calls.put("send", () -> orders.send("key", ""));

        result(vertx.close());

        assertSoftly(softly -> {
            calls.forEach((name, call) ->
                    softly.assertThatCode(() -> failure(call.get())).as(name).doesNotThrowAnyException());
            softly.assertThatCode(lock::release).doesNotThrowAnyException();
            softly.assertThatCode(() -> result(lock.lost())).doesNotThrowAnyException();
            softly.assertThatCode(() -> result(consumer.unregister())).doesNotThrowAnyException();
        });
    }
}
