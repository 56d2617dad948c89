/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.internal.maps.store.LocalMapEntryStore.Merge;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LocalMapEntryStoreTest {
    private static final int LIMIT_BYTES = 1 << 20;
    private static final byte[] VALUE = {1};
    private static final QualifiedMapKey KEY = new QualifiedMapKey("m", "session");

    private final LocalMapEntryStore store = new LocalMapEntryStore(LIMIT_BYTES);

    private static VersionedMapEntry entry(
            QualifiedMapKey key, byte @Nullable [] value, long timestamp, long expiresAtMillis) {
        return new VersionedMapEntry(
                key, value, timestamp, VersionedMapEntry.checksumOf(value), expiresAtMillis, 1, timestamp);
    }

    private static QualifiedMapKey key(Object name) {
        return new QualifiedMapKey("m", "key " + name);
    }

    private void removeOthers(int count, long nowMillis) {
        IntStream.range(0, count).forEach(i -> store.merge(entry(key(nowMillis + " " + i), null, 100, nowMillis)));
    }

    private Merge mergeValue(QualifiedMapKey key, long timestamp) {
        return store.merge(entry(key, VALUE, timestamp, VersionedMapEntry.NEVER));
    }

    @Test
    void keepsTombstonesUntilNoMemberIsAbsent() {
        store.merge(entry(KEY, null, 10, 0));
        store.setMemberAbsent(true, 1_000);

        store.sweep(2 * LocalMapEntryStore.TOMBSTONE_MILLIS, Integer.MAX_VALUE);
        assertThat(store.get(KEY)).isNotNull();

        store.setMemberAbsent(false, 2 * LocalMapEntryStore.TOMBSTONE_MILLIS);
        store.sweep(2 * LocalMapEntryStore.TOMBSTONE_MILLIS, Integer.MAX_VALUE);
        assertThat(store.get(KEY)).isNull();
    }

    /** After a long partition, a member can meet the remover before it hears of the writer. */
    @Test
    void anOverdueRemovalWinsAgainstEarlierWritesForAnotherMinute() {
        long metAtMillis = LocalMapEntryStore.TOMBSTONE_MILLIS + 30_000;
        store.merge(entry(KEY, null, 10, 0));
        store.merge(entry(key("on time"), null, 10, 30_000));
        store.sweep(metAtMillis, Integer.MAX_VALUE);
        assertThat(store.get(KEY)).isNull();

        store.sweep(metAtMillis + 60_000, Integer.MAX_VALUE);
        assertThat(mergeValue(KEY, 9)).isEqualTo(Merge.OBSOLETE);
        assertThat(store.takeRemovalsToRepeat()).containsExactly(Map.entry(KEY, 10L));
        assertThat(mergeValue(key("on time"), 9)).isEqualTo(Merge.APPLIED);

        store.sweep(metAtMillis + 60_001, Integer.MAX_VALUE);
        assertThat(mergeValue(KEY, 9)).isEqualTo(Merge.APPLIED);
    }

    @Test
    void aDisplacedRemovalStillWinsAgainstEarlierWritesOfItsKeyAndOfNoOther() {
        store.merge(entry(KEY, null, 10, 0));
        removeOthers(5_000, 0);
        assertThat(store.get(KEY)).isNull();

        assertThat(mergeValue(KEY, 10)).isEqualTo(Merge.OBSOLETE);
        assertThat(store.takeRemovalsToRepeat()).containsExactly(Map.entry(KEY, 10L));
        assertThat(IntStream.range(0, 5_000)).allMatch(i -> mergeValue(key(i), 1) == Merge.APPLIED);
        assertThat(mergeValue(KEY, 11)).isEqualTo(Merge.APPLIED);
    }

    @Test
    void aDisplacedExpiredValueWinsAgainstEarlierWritesAndLosesAgainstTheNextLocalOne() {
        store.merge(entry(KEY, VALUE, 10, 0));
        store.sweep(1, Integer.MAX_VALUE);
        removeOthers(5_000, 0);
        assertThat(store.get(KEY)).isNull();

        assertThat(mergeValue(KEY, 9)).isEqualTo(Merge.OBSOLETE);
        assertThat(store.takeRemovalsToRepeat()).containsExactly(Map.entry(KEY, 9L));
        assertThat(store.nextTimestamp(KEY, 0)).isEqualTo(11);
    }

    @Test
    void aWriteExceedsAnEndedOrIgnoredTombstoneThatAnotherMemberMayStillHave() {
        long future = VersionedMapEntry.nextTimestamp(0, 5_000);
        store.floors().advance(1_000);
        store.merge(entry(KEY, null, future, 0));
        store.sweep(LocalMapEntryStore.TOMBSTONE_MILLIS, Integer.MAX_VALUE);
        store.seen().advance(1, future);
        assertThat(store.merge(entry(key("ignored"), null, future, 0))).isEqualTo(Merge.OBSOLETE);

        assertThat(store.nextTimestamp(KEY, 1_000)).isGreaterThan(future);
        assertThat(store.nextTimestamp(key("ignored"), 1_000)).isGreaterThan(future);
        assertThat(store.nextTimestamp(key("other"), 1_000)).isLessThan(future);

        store.floors().advance(5_001);
        assertThat(store.floors().pairsFor(0)).isEmpty();
    }

    @Test
    void recordsEndWithTheTombstonesOnceNoMemberIsAbsent() {
        store.merge(entry(KEY, null, 10, 0));
        removeOthers(5_000, 0);
        store.setMemberAbsent(true, 0);
        store.sweep(2 * LocalMapEntryStore.TOMBSTONE_MILLIS, Integer.MAX_VALUE);
        assertThat(mergeValue(KEY, 1)).isEqualTo(Merge.OBSOLETE);

        store.setMemberAbsent(false, 2 * LocalMapEntryStore.TOMBSTONE_MILLIS);
        store.sweep(2 * LocalMapEntryStore.TOMBSTONE_MILLIS, Integer.MAX_VALUE);

        assertThat(mergeValue(KEY, 1)).isEqualTo(Merge.APPLIED);
    }

    @Test
    void reportsOnlyTheLossOfRemovalsThatAnAbsentMemberMayHaveMissed() {
        removeOthers(20_000, 0);
        assertThat(store.hasForgottenRemovals()).isFalse();
        store.setMemberAbsent(true, 60_000);

        removeOthers(LIMIT_BYTES / 200, 60_000);
        assertThat(store.hasForgottenRemovals()).isFalse();
        removeOthers(LIMIT_BYTES / 200, 61_000);
        assertThat(store.hasForgottenRemovals()).isTrue();

        store.setMemberAbsent(false, 62_000);
        assertThat(store.hasForgottenRemovals()).isFalse();
    }

    @Test
    void anotherCopyOfAVersionDoesNotShortenItsLifetime() {
        store.merge(entry(KEY, VALUE, 10, 5_000));
        long[] hashes = store.hashes();

        store.merge(entry(KEY, VALUE, 10, 3_000));
        store.merge(entry(KEY, VALUE, 10, 4_000));
        store.merge(entry(KEY, VALUE, 9, 1_000));

        assertThat(store.size("m", 4_999)).isOne();
        assertThat(store.size("m", 5_000)).isZero();
        assertThat(store.hashes()).isEqualTo(hashes);
    }

    @Test
    void theIndexOfEachMapAgreesWithAScanOfAllBuckets() {
        SplittableRandom random = new SplittableRandom(1);
        for (int now = 1; now <= 20_000; now++) {
            QualifiedMapKey key = new QualifiedMapKey("map " + random.nextInt(3), "key " + random.nextInt(100));
            boolean isShrinking = now / 2_000 % 2 == 1;
            VersionedMapEntry current = store.get(key);
            if (current != null && random.nextInt(10) == 0) {
                store.purge(current);
            } else {
                byte[] value = isShrinking || random.nextInt(4) == 0 ? null : new byte[random.nextInt(3)];
                store.merge(entry(key, value, now, now + random.nextInt(1_000)));
            }
            if (now % 250 == 0) {
                assertIndexAgreesWithBuckets(key.map(), now);
            }
        }
    }

    private void assertIndexAgreesWithBuckets(String map, long nowMillis) {
        List<VersionedMapEntry> values = IntStream.range(0, LocalMapEntryStore.BUCKETS)
                .mapToObj(store::bucket)
                .flatMap(bucket -> bucket.entries().stream())
                .filter(entry -> entry.key().map().equals(map) && entry.valueAt(nowMillis) != null)
                .toList();
        assertThat(store.size(map, nowMillis)).isEqualTo(values.size());
        store.sweep(nowMillis, Integer.MAX_VALUE);
        assertThat(store.keys(map))
                .containsExactlyInAnyOrderElementsOf(
                        values.stream().map(VersionedMapEntry::key).toList());
        long bytes = values.stream().mapToLong(VersionedMapEntry::bytes).sum();
        assertThat(store.usage())
                .filteredOn(usage -> usage.name().equals(map))
                .isEqualTo(
                        values.isEmpty()
                                ? List.of()
                                : List.of(new LocalMapEntryStore.Usage(map, values.size(), bytes)));
    }

    @Test
    void noSweepIsDueBeforeTheFirstExpiryAndTheSizeOfASmallMapCausesNone() {
        store.merge(entry(KEY, VALUE, 1, 5_000));
        store.merge(entry(new QualifiedMapKey("other", "key"), VALUE, 1, 3_000));
        assertThat(store.isSweepDue(2_999)).isFalse();

        assertThat(store.size("m", 3_000)).isOne();
        assertThat(store.isSweepDue(3_000)).isTrue();

        store.sweep(3_000, Integer.MAX_VALUE);
        assertThat(store.isSweepDue(4_999)).isFalse();
        assertThat(store.isSweepDue(5_000)).isTrue();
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
