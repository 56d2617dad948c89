/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.internal.maps.store.LocalMapEntryStore.Merge;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LocalMapEntryStoreTest {
    private static final int LIMIT_BYTES = 1 << 20;
    private static final byte[] VALUE = {1};

    private final LocalMapEntryStore store = new LocalMapEntryStore(LIMIT_BYTES);

    private static VersionedMapEntry entry(
            QualifiedMapKey key, byte @Nullable [] value, long timestamp, long expiresAtMillis) {
        return new VersionedMapEntry(
                key, value, timestamp, VersionedMapEntry.checksumOf(value), expiresAtMillis, 1, timestamp);
    }

    @Test
    void mapNamesCountTowardsTheLimit() {
        String name = "x".repeat(50_000);

        long stored = IntStream.range(0, 100)
                .mapToObj(i -> entry(new QualifiedMapKey(name + i, "key"), VALUE, 1, VersionedMapEntry.NEVER))
                .filter(entry -> store.merge(entry) == Merge.APPLIED)
                .count();

        assertThat(stored).isEqualTo(31);
        assertThat(store.bytes()).isGreaterThan(stored * name.length());
    }

    @Test
    void theVersionVectorForgetsTheOriginThatWroteLongestAgo() {
        store.seen().advance(0, 1);
        LongStream.range(1, 4_096).forEach(origin -> store.seen().advance(origin, 10 + origin));
        store.seen().advance(0, 10_000);
        assertThat(store.seen().toMap()).hasSize(4_096);

        store.seen().advance(4_096, 10_001);

        assertThat(store.seen().toMap())
                .hasSize(4_096)
                .containsKeys(0L, 2L, 4_096L)
                .doesNotContainKey(1L);
        assertThat(store.merge(entry(new QualifiedMapKey("m", "key"), VALUE, 5, VersionedMapEntry.NEVER)))
                .as("an entry of the forgotten origin is not taken for removed")
                .isEqualTo(Merge.APPLIED);
    }
}
