/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

/**
 * One record of a snapshot of the state machine. No {@code toString} shows the application's names, keys or values, because
 * MicroRaft logs operations and snapshots at level DEBUG.
 */
public sealed interface StateMachineSnapshotEntry {
    /** The size of a record without the fields that are sent as text. */
    int BASE_LENGTH = 32;

    /** {@return the approximate size in characters} It decides where a chunk ends, which is the same in all releases. */
    int length();

    /** The clock, and the offset that is added to each log index. */
    record Time(long millis, long indexOffset) implements StateMachineSnapshotEntry {
        @Override
        public int length() {
            return BASE_LENGTH;
        }
    }

    /** A map entry. {@code expiresAtMillis} is 0 if it never expires. */
    record MapEntry(String map, String key, String value, long expiresAtMillis) implements StateMachineSnapshotEntry {
        @Override
        public int length() {
            return BASE_LENGTH + map.length() + key.length() + value.length();
        }

        @Override
        public String toString() {
            return "MapEntry (" + length() + " characters)";
        }
    }

    /** A counter. */
    record Counter(String name, long value) implements StateMachineSnapshotEntry {
        @Override
        public int length() {
            return BASE_LENGTH + name.length();
        }

        @Override
        public String toString() {
            return "Counter (" + length() + " characters)";
        }
    }

    /** A lock request. Those of one lock are in queue order, and {@code token} is 0 for all that wait. */
    record LockEntry(String lock, long session, long requestId, long token) implements StateMachineSnapshotEntry {
        @Override
        public int length() {
            return BASE_LENGTH + lock.length() + Long.toString(token).length();
        }

        @Override
        public String toString() {
            return "LockEntry (" + length() + " characters)";
        }
    }

    /** A session, whose requests below {@code settledBelow} are settled. {@code leaseMillis} is 0 if it is unknown. */
    record SessionEntry(long id, String member, long leaseMillis, long settledBelow)
            implements StateMachineSnapshotEntry {
        @Override
        public int length() {
            return BASE_LENGTH + member.length() + Long.toString(leaseMillis).length();
        }
    }

    /** The response to a write of the preceding session, which may be in an earlier chunk. */
    record CachedResponse(long request, EncodedResponse response) implements StateMachineSnapshotEntry {
        @Override
        public int length() {
            return BASE_LENGTH + Boolean.toString(response.flag()).length() + (int) response.length();
        }
    }
}
