/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The keys that have a value in one map, and the size of those entries.
 *
 * <p>The keys are in an array without gaps, and each knows its position. That takes about 5 bytes per entry, where a hash
 * set would take 40, and a change takes constant time whatever keys the users choose.
 *
 * <p><b>Threads:</b> one thread modifies it. {@link #usage} may be called from any thread.
 */
final class MapIndex {
    /** The smallest array takes as much heap as one of this length. */
    private static final int MIN_CAPACITY = 2;

    private final String name;
    private @Nullable QualifiedMapKey[] keys = new QualifiedMapKey[MIN_CAPACITY];
    private volatile int size;
    private volatile long bytes;

    MapIndex(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    int size() {
        return size;
    }

    LocalMapEntryStore.Usage usage() {
        return new LocalMapEntryStore.Usage(name, size, bytes);
    }

    /** {@return a copy of the keys} */
    List<QualifiedMapKey> keys() {
        return Arrays.asList(Arrays.copyOf(keys, size));
    }

    /** Records the size of an entry before and after a change, where 0 means that it has no value. */
    void update(QualifiedMapKey key, long bytesBefore, long bytesAfter) {
        long total = bytes + bytesAfter - bytesBefore;
        bytes = total;
        if (bytesBefore == 0) {
            add(key);
        } else if (bytesAfter == 0) {
            remove(key);
        }
    }

    private void add(QualifiedMapKey key) {
        int position = size;
        if (position == keys.length) {
            keys = Arrays.copyOf(keys, position + position / 2);
        }
        keys[position] = key;
        key.position = position;
        size = position + 1;
    }

    private void remove(QualifiedMapKey key) {
        int last = size - 1;
        QualifiedMapKey moved = Objects.requireNonNull(keys[last]);
        keys[key.position] = moved;
        moved.position = key.position;
        keys[last] = null;
        size = last;
        if (last < keys.length / 4) {
            keys = Arrays.copyOf(keys, keys.length / 2);
        }
    }
}
