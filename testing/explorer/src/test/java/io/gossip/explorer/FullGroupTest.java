/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ConsistentDirectory;
import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.StateLimitException;
import io.vertx.core.Future;
import io.vertx.core.shareddata.Counter;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fills a durable group with counters, and empties it with the recipe of the manual. */
@Tag("slow")
class FullGroupTest {
    private static final long LIMIT = 1 << 20;
    private static final long COUNTER_BYTES = 400;

    static Future<Void> resetCounters(ConsistentData data, String prefix, @Nullable String after) {
        return data.directory().counters(prefix, after, 500).compose(page -> {
            var resets = page.items().stream().map(item -> {
                Counter counter = data.counter(item.name());
                return counter.get()
                        .compose(value -> value == 0 ? Future.succeededFuture(true) : counter.compareAndSet(value, 0));
            });
            return Future.all(resets.toList())
                    .compose(done ->
                            page.next() == null ? Future.succeededFuture() : resetCounters(data, prefix, page.next()));
        });
    }

    @Test
    void aGroupThatIsFullOfCountersSaysSoAndCanBeEmptied() {
        DurableCluster.run(cluster -> {
            cluster.options.setMaxConsistentBytes(LIMIT);
            cluster.form(3);
            Future<?> orders = cluster.submit(
                    0,
                    data -> Future.join(IntStream.range(0, 2_700)
                            .mapToObj(i ->
                                    data.counter("order/" + "0".repeat(190) + i).incrementAndGet())
                            .toList()));
            cluster.await(orders::isComplete);
            assertThat(orders.cause())
                    .isInstanceOf(StateLimitException.class)
                    .hasMessageFindingMatch("0 maps with 0 bytes, and 26\\d\\d counters with 104");
            cluster.await(() -> isFull(cluster, 0) && isFull(cluster, 1) && isFull(cluster, 2));

            cluster.call(1, data -> resetCounters(data, "order/", null));
            cluster.await(() -> !isFull(cluster, 0) && !isFull(cluster, 1) && !isFull(cluster, 2));
            assertThat(cluster.call(0, data -> data.directory().summary()).bytes())
                    .isLessThan(1_000);

            cluster.powerOff(0, 1, 2);
            cluster.start(0, 1); // the release of the third voter is unknown
            assertThat(cluster.counter(0)).isEqualTo(5);
            cluster.call(0, data -> data.map("sessions").put("user", "x".repeat(300_000)));
            ConsistentDirectory.Summary summary =
                    cluster.call(0, data -> data.directory().summary());
            assertThat(summary.bytes() + summary.counters() * COUNTER_BYTES).isBetween(LIMIT * 9 / 10, LIMIT);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void aCounterThatReturnsToZeroKeepsWorkingAfterAMapHasFilledTheGroup(int olderZeros) {
        DurableCluster.run(cluster -> {
            cluster.options.setMaxConsistentBytes(LIMIT);
            cluster.form(3);
            IntStream.range(0, olderZeros).forEach(i -> runJob(cluster, "old/" + i));
            runJob(cluster, "running");
            for (int length : new int[] {100_000, 10_000, 1_000, 1}) {
                Future<?> burst = cluster.submit(
                        0,
                        data -> Future.join(IntStream.range(0, 12)
                                .mapToObj(i -> data.map("cache").put(length + "/" + i, "x".repeat(length)))
                                .toList()));
                cluster.await(burst::isComplete);
                assertThat(burst.cause()).isInstanceOf(StateLimitException.class);
            }
            cluster.await(() -> isFull(cluster, 0) && isFull(cluster, 1) && isFull(cluster, 2));
            runJob(cluster, "running");

            cluster.powerOff(0, 1, 2);
            cluster.start(0, 1, 2);
            assertThat(cluster.counter(0)).isEqualTo(5);
            runJob(cluster, "running");

            ConsistentDirectory.Summary summary =
                    cluster.call(0, data -> data.directory().summary());
            assertThat(summary.bytes())
                    .as("the zeros take no room from the map")
                    .isBetween(LIMIT - COUNTER_BYTES, LIMIT);
            assertThat((summary.counters() - 1) * 200L).isLessThanOrEqualTo(LIMIT / 100);
            Future<?> added =
                    cluster.submit(0, data -> data.counter("n".repeat(200)).incrementAndGet());
            cluster.await(added::isComplete);
            assertThat(added.cause()).isInstanceOf(StateLimitException.class);
        });
    }

    private static void runJob(DurableCluster cluster, String counter) {
        long during = cluster.call(0, data -> data.counter(counter).incrementAndGet());
        long after = cluster.call(0, data -> data.counter(counter).decrementAndGet());
        assertThat(during).isOne();
        assertThat(after).isZero();
    }

    private static boolean isFull(DurableCluster cluster, int host) {
        return Health.problems(Objects.requireNonNull(cluster.member(host).node())).stream()
                .anyMatch(problem -> problem.kind() == Kind.CONSISTENT_FULL);
    }
}
