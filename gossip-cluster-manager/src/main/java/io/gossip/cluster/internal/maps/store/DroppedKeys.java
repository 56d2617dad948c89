/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The keys whose latest known version did not fit into a store, so that the store cannot answer for them.
 *
 * <p><b>Threads:</b> one thread modifies it. {@link #contains} may be called from any thread.
 */
public final class DroppedKeys {
    /** The size of a map node with two boxed numbers. */
    private static final int KEY_BYTES = 88;

    private final Map<Long, Long> timestampsByHash = new ConcurrentHashMap<>();
    private final long maxKeys;
    private VersionVector covered = new VersionVector();

    /** Whether there were too many keys to remember, so that any may be among them. */
    private volatile boolean hasOverflowed;

    DroppedKeys(long maxBytes) {
        maxKeys = maxBytes / KEY_BYTES;
    }

    void add(VersionedMapEntry entry) {
        long hash = RemovalRecords.hash(entry.key());
        if (timestampsByHash.size() < maxKeys || timestampsByHash.containsKey(hash)) {
            timestampsByHash.merge(hash, entry.timestamp(), Math::max);
        } else {
            hasOverflowed = true;
        }
    }

    /** Forgets the key of a stored entry, unless the dropped version is later. */
    void stored(VersionedMapEntry entry) {
        if (!timestampsByHash.isEmpty()) {
            long hash = RemovalRecords.hash(entry.key());
            Long dropped = timestampsByHash.get(hash);
            if (dropped != null && dropped <= entry.timestamp()) {
                timestampsByHash.remove(hash);
            }
        }
    }

    public boolean contains(QualifiedMapKey key) {
        return hasOverflowed || (!timestampsByHash.isEmpty() && timestampsByHash.containsKey(RemovalRecords.hash(key)));
    }

    /** {@return the writes beyond the store's version vector that are all either stored or among these keys} */
    public VersionVector covered() {
        return covered;
    }

    public boolean isEmpty() {
        return !hasOverflowed && timestampsByHash.isEmpty();
    }

    /** Forgets all keys. No peer may have an entry that the store lacks. */
    public void clear() {
        timestampsByHash.clear();
        hasOverflowed = false;
        covered = new VersionVector();
    }
}
