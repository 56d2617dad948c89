/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.gossip.consistent.internal.state.StateMachineOperation.Condition;
import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Serialization and comparison of the application's objects in a consistent map. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("smoke")
class RaftMapIT {
    private static final String NAME = "map";

    private final Vertx vertx = Vertx.vertx();
    private final ConsistentData data = await(GossipNode.start(
                    vertx,
                    new GossipNodeOptions().setListenAddress("127.0.0.1:0").setExpectedMembers(1))
            .compose(ConsistentData::join));
    private final AsyncMap<Object, Object> map = data.map(NAME);

    @BeforeEach
    void clear() {
        await(map.clear());
    }

    @AfterAll
    void close() {
        await(vertx.close());
    }

    @Test
    void replacesAndRemovesTheValueThatGetReturned() {
        for (Object value : List.of(
                new HashSet<>(Set.of("red")),
                new LinkedHashSet<>(List.of("red", "blue")),
                new HashMap<>(Map.of("red", 1)),
                new Object[] {new HashSet<>(Set.of("red"))},
                new WithoutEquals())) {
            await(map.put("key", value));
            assertThat(await(map.replaceIfPresent("key", await(map.get("key")), "next")))
                    .isTrue();
            assertThat(await(map.get("key"))).isEqualTo("next");

            await(map.put("key", value));
            assertThat(await(map.removeIfPresent("key", await(map.get("key"))))).isTrue();
            assertThat(await(map.size())).isZero();
        }
    }

    @Test
    void matchesEqualValuesAndNoOthers() {
        await(map.put("key", new ArrayList<>(List.of(1))));

        assertThat(await(map.removeIfPresent("absent", List.of(1)))).isFalse();
        assertThat(await(map.removeIfPresent("key", List.of(2)))).isFalse();
        assertThat(await(map.removeIfPresent("key", "[1]"))).isFalse();
        assertThat(await(map.replaceIfPresent("key", List.of(1), JsonObject.of("a", 1, "b", 2))))
                .isTrue();
        assertThat(await(map.removeIfPresent("key", JsonObject.of("b", 2, "a", 1))))
                .isTrue();
    }

    @Test
    void comparesWithTheExpectedValueAsItWasAtTheCall() {
        await(map.put("key", List.of(1)));
        List<Integer> expected = new ArrayList<>();

        Future<Boolean> removed = map.removeIfPresent("key", expected);
        expected.add(1);

        assertThat(await(removed)).isFalse();
    }

    @Test
    void losesNoUpdateOfConcurrentRetryLoops() {
        await(map.put("key", new HashSet<>(1024)));

        await(Future.all(IntStream.range(0, 20).mapToObj(n -> add(n, 100)).toList()));

        assertThat((Set<?>) await(map.get("key"))).hasSize(20);
    }

    private Future<Void> add(int number, int attemptsLeft) {
        return map.get("key").compose(current -> {
            Set<Object> next = new HashSet<>(1024);
            next.addAll((Set<?>) current);
            next.add(number);
            return map.replaceIfPresent("key", current, next)
                    .compose(done ->
                            done || attemptsLeft == 0 ? Future.succeededFuture() : add(number, attemptsLeft - 1));
        });
    }

    @Test
    void findsEntriesByTheKeysThatItListed() {
        await(map.put(new HashSet<>(Set.of("red")), "found"));

        assertThat(await(map.remove(await(map.keys()).iterator().next()))).isEqualTo("found");
    }

    @Test
    void storesEntriesWithATimeToLiveOfZeroOrBelow() {
        for (long ttlMillis : new long[] {0, -1}) {
            await(map.put("key", 1, ttlMillis));
            assertThat(await(map.replace("key", 2, ttlMillis))).isEqualTo(1);
            assertThat(await(map.replaceIfPresent("key", 2, 3, ttlMillis))).isTrue();
            assertThat(await(map.remove("key"))).isEqualTo(3);
            assertThat(await(map.putIfAbsent("key", 4, ttlMillis))).isNull();
            assertThat(await(map.get("key"))).isEqualTo(4);
        }
    }

    @Test
    void rejectsUnreadableValuesInEveryWrite() {
        Object nested = 1;
        for (int i = 0; i < 70; i++) {
            nested = new Object[] {nested};
        }
        await(map.put("key", 1));

        for (Future<?> write : List.of(
                map.put("key", nested),
                map.putIfAbsent("other", nested),
                map.replace("key", nested),
                map.replaceIfPresent("key", 1, nested))) {
            assertThatIllegalArgumentException().isThrownBy(() -> await(write));
        }
        assertThat(await(map.entries())).isEqualTo(Map.of("key", 1));
    }

    @Test
    void worksAroundAnUnreadableValue() {
        putUnreadable();
        assertThat(await(map.keys())).containsExactly("key");
        assertThat(await(map.removeIfPresent("key", List.of(1)))).isFalse();
        assertThatIllegalStateException().isThrownBy(() -> await(map.putIfAbsent("key", 1)));
        assertThatIllegalStateException()
                .isThrownBy(() -> await(map.replace("key", 1)))
                .withMessageContaining("was replaced");
        assertThat(await(map.get("key"))).isEqualTo(1);

        putUnreadable();
        assertThat(await(map.remove("key"))).isNull();
        assertThat(await(map.size())).isZero();
    }

    private void putUnreadable() {
        await(data.submit(
                new Put(Condition.ALWAYS, NAME, "skey", null, "cno.such.Class AP8=", 0), response -> response));
    }

    private static <T> T await(Future<T> future) {
        try {
            return future.await(60, TimeUnit.SECONDS);
        } catch (TimeoutException timeout) {
            throw new AssertionError(timeout);
        }
    }

    static final class WithoutEquals implements Serializable {
        private static final long serialVersionUID = 1L;

        final HashSet<String> colors = new HashSet<>(Set.of("red"));
    }
}
