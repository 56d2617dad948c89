/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values whose remaining time may be too long, and that anti-entropy therefore fetches again.
 *
 * <p>A lifetime travels as the remaining time, so it grows by the time that a message waits for a paused member or for
 * the end of an outage. In a suspend, the monotonic clock stands still, and all lifetimes grow. The wall clock reveals a suspend, but cannot tell it
 * from its own error. So it only raises the suspicion, and the correction comes from the other members. The measured
 * time limits that correction.
 */
public final class SuspectLifetimes {
    /** Beyond this number of delayed entries, all values in their buckets are suspect. */
    private static final int MAX_KEYS = 65_536;

    /** The keys of the delayed entries, by bucket. */
    private final Map<Integer, Set<QualifiedMapKey>> delayed = new HashMap<>();

    private int delayedCount;
    private @Nullable VersionVector seenAtSuspend;
    private long pausedMillis;
    private long suspendedMillis;

    SuspectLifetimes() {}

    /** Records a pause on the monotonic clock, or the silence of a connection. */
    public void addPause(long millis) {
        pausedMillis += millis;
    }

    /** Suspects an entry that may have waited during a pause. */
    public void addDelayed(VersionedMapEntry entry) {
        if (hasLifetime(entry) && delayedCount < MAX_KEYS) {
            Set<QualifiedMapKey> keys = delayed.computeIfAbsent(entry.key().bucket(), bucket -> new HashSet<>());
            delayedCount += keys.add(entry.key()) ? 1 : 0;
        }
    }

    /** Suspects all values, and remembers which writes are older than the suspend. */
    public void addSuspend(long millis, VersionVector seen) {
        suspendedMillis += millis;
        seenAtSuspend = new VersionVector();
        seenAtSuspend.advance(seen.toMap());
    }

    public void clearPauses() {
        delayed.clear();
        delayedCount = 0;
        pausedMillis = 0;
    }

    public void clearSuspend() {
        seenAtSuspend = null;
        suspendedMillis = 0;
    }

    /** {@return by how much the lifetime of an entry can have grown; 0 if it is not suspect} */
    public long maxGrowthMillis(VersionedMapEntry entry, boolean includesSuspend) {
        return (isDelayed(entry) ? pausedMillis : 0) + (includesSuspend && hasLifetime(entry) ? suspendedMillis : 0);
    }

    public boolean isEmpty() {
        return delayed.isEmpty() && pausedMillis == 0 && seenAtSuspend == null;
    }

    public boolean suspectsSuspend() {
        return seenAtSuspend != null;
    }

    /** {@return the sorted fingerprints of the suspect values in the bucket with this index} */
    public long[] fingerprintsIn(int index, Bucket bucket, boolean includesSuspend) {
        Set<QualifiedMapKey> keys = delayed.getOrDefault(index, Set.of());
        if (keys.isEmpty() && !includesSuspend) {
            return new long[0];
        }
        Stream<VersionedMapEntry> entries = includesSuspend || delayedCount == MAX_KEYS
                ? bucket.entries().stream()
                : keys.stream().map(bucket::get).filter(Objects::nonNull);
        return entries.filter(SuspectLifetimes::hasLifetime)
                .mapToLong(VersionedMapEntry::fingerprint)
                .sorted()
                .toArray();
    }

    private boolean isDelayed(VersionedMapEntry entry) {
        return hasLifetime(entry)
                && (delayedCount == MAX_KEYS
                        || delayed.getOrDefault(entry.key().bucket(), Set.of()).contains(entry.key()));
    }

    /** {@return whether a value was here during the suspected suspend, so that it has grown as much as all others} */
    public boolean isSample(VersionedMapEntry entry) {
        return seenAtSuspend != null && hasLifetime(entry) && seenAtSuspend.covers(entry);
    }

    /** {@return whether an entry is a value with a time to live} */
    private static boolean hasLifetime(VersionedMapEntry entry) {
        return entry.value() != null && entry.expiresAtMillis() != VersionedMapEntry.NEVER;
    }
}
