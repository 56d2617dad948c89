/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import io.gossip.core.internal.memory.EntryFootprint;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One versioned write of a key, as it appears in deltas and snapshots.
 *
 * @param key the key; may be empty
 * @param value the value; empty for a tombstone, although a peer may send a tombstone with a value
 * @param version the position of the write in its owner's history, unsigned
 * @param status whether this is an ordinary value, a tombstone or an expiring value
 */
public record KeyMutation(String key, String value, long version, EntryStatus status) {
    /** {@return the bytes that this write counts for in the state limit once it is stored} A tombstone is stored without a value. */
    public long footprint() {
        return EntryFootprint.of(key, status == EntryStatus.TOMBSTONE ? "" : value);
    }

    // Every received key is compared, and a record's generated methods are slow until the JIT has compiled them.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyMutation that
                && version == that.version
                && status == that.status
                && Objects.equals(key, that.key)
                && Objects.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * Objects.hashCode(key) + Objects.hashCode(value)) + Long.hashCode(version);
    }
}
