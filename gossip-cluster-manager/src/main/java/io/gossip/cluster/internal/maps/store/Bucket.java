/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one anti-entropy bucket, including tombstones, and their fingerprints.
 *
 * <p>A few thousand missed writes make almost every bucket differ, so a member that catches up after a pause compares all
 * fingerprints, and holds its operations back meanwhile. Computing one from its entry costs five cache misses. They are
 * therefore kept in an array without gaps, and a comparison reads only the entries that differ.
 *
 * <p><b>Threads:</b> confined to one thread, except for {@link #get}.
 */
public final class Bucket {
    private static final int MIN_GROWTH = 4;
    private static final long[] NO_FINGERPRINTS = {};
    private static final VersionedMapEntry[] NO_ENTRIES = {};

    private final Map<QualifiedMapKey, VersionedMapEntry> byKey = new ConcurrentHashMap<>();
    private @Nullable VersionedMapEntry[] entries = NO_ENTRIES;
    private long[] fingerprints = NO_FINGERPRINTS;
    private int size;

    Bucket() {}

    @Nullable
    VersionedMapEntry get(QualifiedMapKey key) {
        return byKey.get(key);
    }

    public int size() {
        return size;
    }

    /** {@return a live view, which tolerates changes during an iteration} */
    public Collection<VersionedMapEntry> entries() {
        return Collections.unmodifiableCollection(byKey.values());
    }

    public void forEachFingerprint(LongConsumer action) {
        for (int slot = 0; slot < size; slot++) {
            action.accept(fingerprints[slot]);
        }
    }

    /** {@return a copy of the entries whose fingerprints pass a test} Each is tested once. */
    public List<VersionedMapEntry> select(LongPredicate test) {
        List<VersionedMapEntry> selected = new ArrayList<>();
        for (int slot = 0; slot < size; slot++) {
            if (test.test(fingerprints[slot])) {
                selected.add(Objects.requireNonNull(entries[slot]));
            }
        }
        return selected;
    }

    /**
     * Adds or replaces an entry, whose key must be the store's own instance.
     *
     * @return the XOR of the bucket's hashes before and after
     */
    long put(VersionedMapEntry entry) {
        QualifiedMapKey key = entry.key();
        long previous = 0;
        if (byKey.put(key, entry) == null) {
            if (size == entries.length) {
                resize();
            }
            key.slot = size++;
        } else {
            previous = fingerprints[key.slot];
        }
        entries[key.slot] = entry;
        fingerprints[key.slot] = entry.fingerprint();
        return previous ^ fingerprints[key.slot];
    }

    /** Removes the entry of a key, which must exist. {@return the XOR of the bucket's hashes before and after} */
    long remove(QualifiedMapKey key) {
        int slot = Objects.requireNonNull(byKey.remove(key)).key().slot;
        long removed = fingerprints[slot];
        VersionedMapEntry last = Objects.requireNonNull(entries[--size]);
        last.key().slot = slot;
        entries[slot] = last;
        fingerprints[slot] = fingerprints[size];
        entries[size] = null;
        if (size + MIN_GROWTH < entries.length / 2) {
            resize();
        }
        return removed;
    }

    private void resize() {
        int capacity = size + Math.max(MIN_GROWTH, size / 4);
        entries = Arrays.copyOf(entries, capacity);
        fingerprints = Arrays.copyOf(fingerprints, capacity);
    }
}
