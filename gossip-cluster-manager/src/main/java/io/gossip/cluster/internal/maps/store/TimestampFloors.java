/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * The timestamps that the next write of a removed key must exceed, although the store has no tombstone for it.
 *
 * <p>Usually the wall clock sees to that. But the timestamp of a removal is in a writer's future if some clock was once
 * ahead, or the writer's is behind. Any member that still remembers the removal would then undo the write. So such a
 * timestamp is kept until the wall clock has passed it, and is sent to each peer that connects.
 *
 * <p>Unlike a removal record, a floor rejects nothing, so members need not drop it at the same time. It applies to one key:
 * a floor for all keys would let one wrong clock decide the conflicts of all of them. A final removal leaves no floor,
 * because no write is meant to follow it.
 */
public final class TimestampFloors {
    /** The maximum number of floors in one message, which then has 4 MiB. */
    public static final int MAX_SENT = 1 << 18;

    private final RemovalRecords removals;
    private final RemovalRecords floors;
    private long wallMillis;

    TimestampFloors(RemovalRecords removals, long maxBytes) {
        this.removals = removals;
        this.floors = new RemovalRecords(maxBytes);
    }

    /** Sets the wall time, and drops the floors that it has passed. */
    public void advance(long nowWallMillis) {
        wallMillis = nowWallMillis;
        floors.dropBefore(nowWallMillis);
    }

    /** Takes an entry that leaves the store, or that the store ignores because it was removed. */
    void add(VersionedMapEntry entry) {
        if (entry.writtenAtWallMillis() >= wallMillis) {
            add(RemovalRecords.hash(entry.key()), entry.removedUpTo());
        }
    }

    /** Takes what {@link #pairsFor} returned at a peer. */
    public void addPairs(long[] pairs) {
        for (int i = 0; i < pairs.length; i += 2) {
            add(pairs[i], pairs[i + 1]);
        }
    }

    private void add(long hash, long timestamp) {
        if (hash != 0
                && !VersionedMapEntry.isFinal(timestamp)
                && floors.removedUpTo(hash, timestamp) == RemovalRecords.NONE) {
            floors.add(hash, timestamp, VersionedMapEntry.wallMillisOf(timestamp));
        }
    }

    /** {@return pairs of a key's hash and a timestamp, for the removals that a peer's wall clock has not passed} */
    public long[] pairsFor(long peerWallMillis) {
        long from = VersionedMapEntry.nextTimestamp(0, peerWallMillis);
        long[] recorded = removals.pairsSince(from, MAX_SENT);
        return LongStream.concat(
                        Arrays.stream(recorded), Arrays.stream(floors.pairsSince(from, MAX_SENT - recorded.length / 2)))
                .toArray();
    }

    /** {@return the given timestamp, or a greater one if a removal of the key requires it} */
    long raise(QualifiedMapKey key, long timestamp) {
        long removedUpTo = Math.max(removals.removedUpTo(key, timestamp - 1), floors.removedUpTo(key, timestamp - 1));
        return Math.max(timestamp, removedUpTo + 2); // the record of an expired value is one below its timestamp
    }
}
