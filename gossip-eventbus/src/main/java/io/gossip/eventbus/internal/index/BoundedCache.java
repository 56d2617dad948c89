/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.index;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A cache that starts again when it is full, so that a hit needs neither a lock nor a write.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class BoundedCache<K, V> {
    private final Map<K, V> entries = new ConcurrentHashMap<>(2);
    private final long maxWeight;
    private long weight;

    BoundedCache(long maxWeight) {
        this.maxWeight = maxWeight;
    }

    @Nullable
    V get(K key) {
        return entries.get(key);
    }

    /** Adds an entry, unless it alone is too heavy. */
    synchronized void put(K key, V value, long entryWeight) {
        if (entryWeight > maxWeight) {
            return;
        }
        if (weight + entryWeight > maxWeight) {
            entries.clear();
            weight = 0;
        }
        weight += entryWeight;
        entries.put(key, value);
    }
}
