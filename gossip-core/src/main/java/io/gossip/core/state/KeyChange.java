/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

/**
 * The new value and version of one key, with the kind of change.
 *
 * @param key the key
 * @param value the new value; empty if the key was deleted, and the last value if it expired
 * @param version the version of the entry, unsigned; for an expired key, that of the dropped entry
 * @param kind the kind of change
 */
public record KeyChange(String key, String value, long version, Kind kind) {
    /** Returns the change that storing a mutation causes. Its kind is never {@link Kind#EXPIRED}. */
    public static KeyChange of(KeyMutation mutation) {
        Kind kind = switch (mutation.status()) {
            case SET -> Kind.SET;
            case TOMBSTONE -> Kind.DELETED;
            case DELETE_AFTER_TTL -> Kind.DELETE_AFTER_TTL;
        };
        return new KeyChange(mutation.key(), mutation.value(), mutation.version(), kind);
    }

    /** The kinds of change. */
    public enum Kind {
        /** The key was set to an ordinary value. */
        SET,
        /** The key was deleted, and a tombstone replaces it. */
        DELETED,
        /** The key was set to an expiring value, or its value was marked as expiring. */
        DELETE_AFTER_TTL,
        /** A tombstone or an expiring value was garbage-collected. This creates no new version. */
        EXPIRED
    }
}
