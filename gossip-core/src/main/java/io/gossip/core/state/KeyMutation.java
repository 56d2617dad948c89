/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One write of one key, as a delta carries it and a snapshot shows it.
 *
 * @param key the key; may be empty
 * @param value the text; empty for a tombstone as nodes write it, though others may send one with a value
 * @param version unsigned position in the owner's history
 * @param status what the write means
 */
public record KeyMutation(String key, String value, long version, EntryStatus status) {
    // Written out: each key that is learnt is compared, and what a record has by itself is slow until the JVM has
    // compiled it.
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
