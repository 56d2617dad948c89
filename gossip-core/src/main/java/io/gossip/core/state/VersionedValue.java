/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

/**
 * The current entry of one key.
 *
 * @param value the value; empty for a tombstone
 * @param version the position of the write in its owner's history, unsigned and starting at 1
 * @param status whether this is an ordinary value, a tombstone or an expiring value
 * @param sinceNanos the local monotonic time at which the grace period began, or 0 for {@link EntryStatus#SET}; never
 *     sent to peers
 */
public record VersionedValue(String value, long version, EntryStatus status, long sinceNanos) {
    /** {@return whether the entry is a tombstone} */
    public boolean isDeleted() {
        return status == EntryStatus.TOMBSTONE;
    }
}
