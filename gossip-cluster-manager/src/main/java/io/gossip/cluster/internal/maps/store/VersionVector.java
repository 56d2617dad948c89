/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * The writes that a member has seen: for each origin, the sequence up to which it has seen all of them.
 *
 * <p>It distinguishes "removed" from "not received yet" after the tombstone is gone, as in the observed-remove set
 * without tombstones (Bieniusa et al., "An Optimized Conflict-free Replicated Set"). Forgetting an origin never loses
 * an entry; it only leaves that distinction to tombstones. Sequences follow wall time, so the origin that is forgotten
 * first is the one that has not written for the longest time.
 */
public final class VersionVector {
    /** The maximum number of origins. */
    public static final int MAX_ORIGINS = 4_096;

    private final Map<Long, Long> sequences = new HashMap<>();

    /** For each origin, the value of {@link #changes} after its last change. */
    private final Map<Long, Long> changedAt = new HashMap<>();

    private long changes;

    /** {@return whether the write that made this entry has been seen} */
    public boolean covers(VersionedMapEntry entry) {
        Long seen = sequences.get(entry.origin());
        return seen != null && entry.sequence() <= seen;
    }

    /** {@return whether everything that another vector has seen has been seen} */
    public boolean includes(Map<Long, Long> other) {
        return includes(sequences, other);
    }

    /** {@return whether the first vector has seen everything that the second has} What it has had to forget counts as seen. */
    public static boolean includes(Map<Long, Long> sequences, Map<Long, Long> other) {
        long forgotten = sequences.size() < MAX_ORIGINS ? Long.MIN_VALUE : Collections.min(sequences.values());
        return other.entrySet().stream()
                .allMatch(seen -> seen.getValue() <= sequences.getOrDefault(seen.getKey(), forgotten));
    }

    /** {@return the part of another vector that has not been seen} */
    Map<Long, Long> lackedOf(Map<Long, Long> other) {
        Map<Long, Long> lacked = new HashMap<>(other);
        lacked.entrySet().removeIf(seen -> seen.getValue() <= sequences.getOrDefault(seen.getKey(), Long.MIN_VALUE));
        return lacked;
    }

    /** Records that all writes of an origin up to a sequence have been seen. */
    public void advance(long origin, long sequence) {
        Long key = origin;
        Long known = sequences.get(key);
        if (known != null && known >= sequence) {
            return;
        }
        sequences.put(key, sequence);
        changedAt.put(key, ++changes);
        if (sequences.size() > MAX_ORIGINS) {
            Long oldest = Collections.min(sequences.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            sequences.remove(oldest);
            changedAt.remove(oldest);
        }
    }

    /** {@return the number of changes so far} */
    public long changes() {
        return changes;
    }

    /** {@return a copy of the sequences that have changed since {@link #changes} had a value} */
    public Map<Long, Long> changedSince(long earlierChanges) {
        Map<Long, Long> changed = new HashMap<>();
        if (earlierChanges < changes) {
            changedAt.forEach((origin, change) -> {
                if (change > earlierChanges) {
                    changed.put(origin, sequences.getOrDefault(origin, 0L));
                }
            });
        }
        return changed;
    }

    /** Records everything that another vector has seen. */
    public void advance(Map<Long, Long> other) {
        other.forEach(this::advance);
    }

    public boolean isEmpty() {
        return sequences.isEmpty();
    }

    /** {@return a copy of the sequences by origin} */
    public Map<Long, Long> toMap() {
        return new HashMap<>(sequences);
    }
}
