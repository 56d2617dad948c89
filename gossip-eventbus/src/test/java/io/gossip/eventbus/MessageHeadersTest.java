/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Waiting;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that messages do not share headers, which interceptors and tracers modify. */
class MessageHeadersTest {
    private static final String ID = "correlation-id";

    private final InMemoryCluster cluster = new InMemoryCluster();
    private final Map<String, List<List<String>>> idsByAddress = new ConcurrentHashMap<>();

    @BeforeEach
    void addAnIdToEachMessage() {
        EventBus bus = cluster.vertx.eventBus();
        bus.addOutboundInterceptor(delivery -> {
            delivery.message().headers().add(ID, "one");
            delivery.next();
        });
        bus.addInboundInterceptor(delivery -> {
            idsByAddress
                    .computeIfAbsent(delivery.message().address(), address -> new CopyOnWriteArrayList<>())
                    .add(delivery.message().headers().getAll(ID));
            delivery.next();
        });
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void messagesDoNotShareHeaders() {
        cluster.deploy(InMemoryCluster.options("a", 7_001).setJsonPublications(true));
        cluster.vertx.eventBus().localConsumer("a.keys", publication -> {});
        cluster.vertx.eventBus().localConsumer("a.keys.json", publication -> {});
        ClusterView view = cluster.view("a");

        for (int i = 0; i < 3; i++) {
            JsonObject set =
                    new JsonObject().put("action", "set").put("key", "k").put("value", "" + i);
            Waiting.result(cluster.vertx.eventBus().request("a.service", set));
        }
        Views.until(
                view,
                picture -> picture.member("a")
                        .orElseThrow()
                        .entry("k")
                        .orElseThrow()
                        .value()
                        .equals("2"));

        assertThat(idsByAddress).containsKeys("a.service", "a.keys");
        assertThat(idsByAddress.values())
                .allSatisfy(messages ->
                        assertThat(messages).allSatisfy(ids -> assertThat(ids).containsExactly("one")));
    }
}
