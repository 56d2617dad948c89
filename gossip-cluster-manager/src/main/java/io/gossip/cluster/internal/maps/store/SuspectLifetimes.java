/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The values whose remaining time may be too long, and that anti-entropy therefore fetches again.
 *
 * <p>A lifetime travels as the remaining time, so it grows by the time that a message waits for a paused member. In a
 * suspend, the monotonic clock stands still, and all lifetimes grow. The wall clock reveals a suspend, but cannot tell it
 * from its own error. So it only raises the suspicion, and the correction comes from the other members. The measured
 * time limits that correction.
 */
public final class SuspectLifetimes {
    /** Beyond this number of delayed entries, all values in their buckets are suspect. */
    private static final int MAX_KEYS = 65_536;

    private final Set<QualifiedMapKey> delayed = new HashSet<>();
    private final BitSet delayedBuckets = new BitSet();
    private @Nullable VersionVector seenAtSuspend;
    private long pausedMillis;
    private long suspendedMillis;

    SuspectLifetimes() {}

    /** Records a pause on the monotonic clock. */
    public void addPause(long millis) {
        pausedMillis += millis;
    }

    /** Suspects an entry that may have waited during a pause. */
    public void addDelayed(VersionedMapEntry entry) {
        if (hasLifetime(entry) && delayed.size() < MAX_KEYS) {
            delayed.add(entry.key());
            delayedBuckets.set(entry.key().bucket());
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
        delayedBuckets.clear();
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

    public boolean hasDelayedIn(int bucket) {
        return delayedBuckets.get(bucket);
    }

    public boolean isDelayed(VersionedMapEntry entry) {
        return hasLifetime(entry) && (delayed.size() == MAX_KEYS || delayed.contains(entry.key()));
    }

    /** {@return whether a value was here during the suspected suspend, so that it has grown as much as all others} */
    public boolean isSample(VersionedMapEntry entry) {
        return seenAtSuspend != null && hasLifetime(entry) && seenAtSuspend.covers(entry);
    }

    /** {@return whether an entry is a value with a time to live} */
    public static boolean hasLifetime(VersionedMapEntry entry) {
        return entry.value() != null && entry.expiresAtMillis() != VersionedMapEntry.NEVER;
    }
}
