/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.json;

import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;

/** The JSON names of entry statuses and of kinds of key changes. */
public final class StatusName {
    private StatusName() {}

    /**
     * Returns the JSON name of an entry status.
     *
     * @return {@code Set}, {@code Delete} or {@code DeleteAfterTtl}
     */
    public static String of(EntryStatus status) {
        return switch (status) {
            case SET -> "Set";
            case TOMBSTONE -> "Delete";
            case DELETE_AFTER_TTL -> "DeleteAfterTtl";
        };
    }

    /**
     * Returns the JSON name of a kind of change.
     *
     * @return the name of the resulting entry status, or {@code Expired} if the entry was garbage-collected
     */
    public static String of(KeyChange.Kind kind) {
        return switch (kind) {
            case SET -> of(EntryStatus.SET);
            case DELETED -> of(EntryStatus.TOMBSTONE);
            case DELETE_AFTER_TTL -> of(EntryStatus.DELETE_AFTER_TTL);
            case EXPIRED -> "Expired";
        };
    }
}
