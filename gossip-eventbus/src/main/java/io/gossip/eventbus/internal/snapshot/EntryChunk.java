/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.snapshot;

import io.gossip.core.state.KeyMutation;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Adjacent entries of an {@link ImmutableMemberEntryTable}. Successive tables share their unchanged chunks, so a value
 * that is derived from a chunk, such as its JSON, is computed once and needs no eviction. A chunk that a change has
 * replaced keeps no such values, so that they do not accumulate in old snapshots.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class EntryChunk {
    private final List<KeyMutation> entries;
    private volatile @Nullable Map<Object, Object> derived = new ConcurrentHashMap<>(4);

    /** Wraps a list that must not change afterwards. */
    public EntryChunk(List<KeyMutation> entries) {
        this.entries = entries;
    }

    /** Returns the entries in UTF-8 order of their keys. The caller must not modify them. */
    public List<KeyMutation> entries() {
        return entries;
    }

    /**
     * Applies a pure function to the entries, or returns its earlier result. Concurrent callers may block each other.
     *
     * @param function a constant, because results are kept by its identity
     */
    @SuppressWarnings("unchecked") // each value is the result of its key
    public <T> T derive(Function<List<KeyMutation>, T> function) {
        Map<Object, Object> known = derived;
        return known == null
                ? function.apply(entries)
                : (T) known.computeIfAbsent(function, missing -> function.apply(entries));
    }

    /** Drops the derived values for good, and returns the entries. */
    List<KeyMutation> retire() {
        derived = null;
        return entries;
    }
}
