/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.sse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.KeysPublication;
import io.gossip.testkit.Waiting;
import io.gossip.web.FakeNode;
import io.gossip.web.RandomCluster;
import io.gossip.web.internal.routing.HttpProblemException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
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
        EventStreamBroadcaster streams = new EventStreamBroadcaster(vertx, () -> 0, 1, 1 << 20);

        vertx.runOnContext(now -> {
            streams.onSnapshot(RandomCluster.first());
            streams.open(response(Future.succeededFuture()), Optional.empty(), 0);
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

    @Test
    void aStreamWhoseClientHasStoppedReadingGivesItsPlaceToANewOne() {
        AtomicLong nanos = new AtomicLong();
        EventStreamBroadcaster streams = new EventStreamBroadcaster(vertx, nanos::get, 2, 1 << 20);
        Context context = vertx.getOrCreateContext();
        KeyChange large = new KeyChange("key", "v".repeat(100_000) + "last", 1, KeyChange.Kind.SET);
        run(context, () -> {
            streams.onSnapshot(RandomCluster.first());
            streams.open(response(Promise.<Void>promise().future()), Optional.empty(), 0);
            streams.open(response(Future.succeededFuture()), Optional.empty(), 0);
            streams.onPublication(new KeysPublication(1, "c", FakeNode.SELF, false, 1, 0, List.of(large)));
        });
        Waiting.until(() -> writes.toString().contains("last"), writes::size);

        run(context, () -> {
            assertThatExceptionOfType(HttpProblemException.class).isThrownBy(streams::makeRoom);
            nanos.set(Duration.ofSeconds(5).toNanos());
            streams.makeRoom();
            assertThat(streams.size()).as("the stream that is read").isEqualTo(1);
        });
    }

    private static void run(Context context, Runnable task) {
        Promise<Void> begun = Promise.promise();
        Future<Void> done = begun.future().map(nothing -> {
            task.run();
            return null;
        });
        context.runOnContext(begun::complete);
        Waiting.result(done);
    }

    private HttpServerResponse response(Future<Void> written) {
        return (HttpServerResponse) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {HttpServerResponse.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("end")) {
                        return written;
                    }
                    if (!method.getName().equals("write")) {
                        return method.getReturnType().equals(boolean.class) ? false : proxy;
                    }
                    writes.add(arguments[0].toString());
                    return written;
                });
    }
}
