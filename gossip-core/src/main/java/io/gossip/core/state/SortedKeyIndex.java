/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import io.gossip.core.internal.text.Utf8;
import java.util.Arrays;
import java.util.Collection;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one node state, sorted by the UTF-8 bytes of their keys.
 *
 * <p>A cluster can have thousands of members, and most have only a few keys. Up to {@value #MAX_ARRAY_ENTRIES} entries are
 * therefore kept in a sorted array, at 4 bytes each. Beyond that they move to a tree, at 40 bytes each, and stay there
 * until {@link #clear}.
 */
final class SortedKeyIndex {
    static final int MAX_ARRAY_ENTRIES = 16;

    private static final StoredEntry[] NONE = {};

    private StoredEntry[] array = NONE;
    private int size;
    private @Nullable TreeMap<String, StoredEntry> tree;

    @Nullable
    StoredEntry find(String key) {
        if (tree != null) {
            return tree.get(key);
        }
        int at = position(key);
        return isAt(at, key) ? array[at] : null;
    }

    /** Adds an entry whose key is not in the index yet. */
    void add(StoredEntry entry) {
        if (tree == null && size == MAX_ARRAY_ENTRIES) {
            moveToTree();
        }
        if (tree != null) {
            tree.put(entry.mutation.key(), entry);
        } else {
            insert(position(entry.mutation.key()), entry);
        }
    }

    void remove(String key) {
        if (tree != null) {
            tree.remove(key);
            return;
        }
        int at = position(key);
        if (isAt(at, key)) {
            size--;
            System.arraycopy(array, at + 1, array, at, size - at);
            Arrays.fill(array, size, size + 1, null);
        }
    }

    void clear() {
        array = NONE;
        size = 0;
        tree = null;
    }

    int size() {
        return tree == null ? size : tree.size();
    }

    /** Returns whether the index references the key strings themselves, in addition to their entries. */
    boolean holdsKeys() {
        return tree != null;
    }

    /** Returns a view of all entries in key order, which is valid until the next change. */
    Collection<StoredEntry> all() {
        return tree == null ? Arrays.asList(array).subList(0, size) : tree.values();
    }

    /** Returns a view of the entries from {@code key} on, in key order, which is valid until the next change. */
    Collection<StoredEntry> from(String key) {
        return tree == null
                ? Arrays.asList(array).subList(position(key), size)
                : tree.tailMap(key, true).values();
    }

    private void moveToTree() {
        TreeMap<String, StoredEntry> moved = new TreeMap<>(Utf8::compare);
        for (int i = 0; i < size; i++) {
            moved.put(array[i].mutation.key(), array[i]);
        }
        clear();
        tree = moved;
    }

    private void insert(int at, StoredEntry entry) {
        if (size == array.length) {
            array = Arrays.copyOf(array, Math.min(MAX_ARRAY_ENTRIES, size + size / 2 + 1));
        }
        System.arraycopy(array, at, array, at + 1, size - at);
        array[at] = entry;
        size++;
    }

    private boolean isAt(int at, String key) {
        return at < size && array[at].mutation.key().equals(key);
    }

    /** Returns the index of a key, or its insertion point. */
    private int position(String key) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Utf8.compare(array[middle].mutation.key(), key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
