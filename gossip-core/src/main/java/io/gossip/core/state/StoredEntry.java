/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import io.gossip.core.internal.memory.EntryFootprint;
import io.gossip.core.internal.text.Utf8;
import org.jspecify.annotations.Nullable;

/**
 * One key of a node state, linked into the version index and, if it will be garbage-collected, into an expiry queue.
 *
 * <p>With compressed references and without the text of key and value, a key takes 32 bytes of heap for this object, 32
 * for the {@link KeyMutation} and 40 for the tree node. A tombstone or an expiring value takes another 40 for its
 * {@link TombstoneAndTtlGcQueue.Ticket}. Deltas and snapshots carry the same mutation object, so neither allocates per entry.
 */
final class StoredEntry {
    KeyMutation mutation;
    int valueBytes;

    @Nullable
    StoredEntry older;

    @Nullable
    StoredEntry newer;

    TombstoneAndTtlGcQueue.@Nullable Ticket ticket;

    StoredEntry(KeyMutation mutation) {
        this.mutation = mutation;
        this.valueBytes = Utf8.length(mutation.value());
    }

    int keyBytes() {
        return Utf8.length(mutation.key());
    }

    long footprint() {
        return (long) EntryFootprint.ENTRY_BYTES + keyBytes() + valueBytes;
    }

    long version() {
        return mutation.version();
    }

    boolean isVisible() {
        return mutation.status() != EntryStatus.TOMBSTONE;
    }

    boolean isNewerThan(long floor) {
        return Long.compareUnsigned(mutation.version(), floor) > 0;
    }
}
