/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.sse;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.KeysPublication;
import io.gossip.testkit.Waiting;
import io.gossip.web.FakeNode;
import io.gossip.web.RandomCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EventStreamBroadcasterTest {
    private static final int EVENTS = 30;

    private final Vertx vertx = Vertx.vertx();
    private final List<String> writes = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        Waiting.result(vertx.close());
    }

    @Test
    void publicationsThatWaitOnTheContextReachAStreamInOneWrite() {
        EventStreamBroadcaster streams = new EventStreamBroadcaster(vertx, 1, 1 << 20);

        vertx.runOnContext(now -> {
            streams.onSnapshot(RandomCluster.first());
            streams.open(response(), Optional.empty(), 0);
            writes.clear();
            for (int sequence = 1; sequence <= EVENTS; sequence++) {
                KeyChange change = new KeyChange("key", "value" + sequence, sequence, KeyChange.Kind.SET);
                KeysPublication keys =
                        new KeysPublication(sequence, "c", FakeNode.SELF, false, sequence, 0, List.of(change));
                vertx.runOnContext(later -> streams.onPublication(keys));
            }
        });

        Waiting.until(() -> writes.toString().contains("value" + EVENTS), () -> writes);
        assertThat(writes).hasSize(1);
        assertThat(writes.get(0)).containsSubsequence("\"value1\"", "\"value2\"", "value" + EVENTS);
    }

    private HttpServerResponse response() {
        return (HttpServerResponse) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {HttpServerResponse.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("write")) {
                        return method.getReturnType().equals(boolean.class) ? false : proxy;
                    }
                    writes.add(arguments[0].toString());
                    return Future.succeededFuture();
                });
    }
}
