/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.stream.LongStream;

/**
 * Compact records of the tombstones that were dropped early: a hash of the key and a timestamp, in 16 bytes.
 *
 * <p>A record applies to one key. A Bloom filter, or one timestamp for many keys, would be smaller but would drop writes
 * to other keys. The hash has 64 bits, like the fingerprints on which anti-entropy relies.
 *
 * <p>The records are in a few hash tables that are filled one after the other, so the oldest can be dropped as a whole.
 */
final class RemovalRecords {
    /** The result for a key without a record; below every timestamp. */
    static final long NONE = Long.MIN_VALUE;

    private static final int MAX_TABLES = 8;
    private static final int SLOT_BYTES = 2 * Long.BYTES;
    private static final int MIN_SLOTS = 16;
    private static final int MAX_SLOTS = 1 << 26;

    private final Deque<Table> tables = new ArrayDeque<>();
    private final int maxSlots;
    private long greatestTimestamp = NONE;
    private long lostUpToMillis = Long.MIN_VALUE;

    RemovalRecords(long maxBytes) {
        maxSlots = Math.clamp(maxBytes / MAX_TABLES / SLOT_BYTES, MIN_SLOTS, MAX_SLOTS);
    }

    /** Records a tombstone. At the limit, the oldest records are lost. */
    void add(VersionedMapEntry tombstone) {
        add(hash(tombstone.key()), tombstone.removedUpTo(), tombstone.expiresAtMillis());
    }

    /** Adds a record, with the time that {@link #dropBefore} compares. */
    void add(long hash, long timestamp, long millis) {
        Table newest = tables.peekLast();
        if (newest == null || !newest.makeRoom(maxSlots)) {
            if (tables.size() == MAX_TABLES) {
                lostUpToMillis = Math.max(lostUpToMillis, tables.removeFirst().latestMillis);
            }
            newest = new Table();
            tables.add(newest);
        }
        newest.put(hash, timestamp);
        newest.latestMillis = Math.max(newest.latestMillis, millis);
        greatestTimestamp = Math.max(greatestTimestamp, timestamp);
    }

    /** {@return the timestamp up to which a key was removed, if that is at least {@code from}; else {@link #NONE}} */
    long removedUpTo(QualifiedMapKey key, long from) {
        return from > greatestTimestamp ? NONE : removedUpTo(hash(key), from); // a new write needs no hash
    }

    long removedUpTo(long hash, long from) {
        long removed = NONE;
        for (Table table : tables) {
            removed = Math.max(removed, table.get(hash));
        }
        return removed >= from ? removed : NONE;
    }

    /** {@return pairs of a hash and a timestamp of at least {@code from} that is not final, the newest tables first} */
    long[] pairsSince(long from, int maxPairs) {
        LongStream.Builder found = LongStream.builder();
        int count = 0;
        for (Iterator<Table> all = tables.descendingIterator(); from <= greatestTimestamp && all.hasNext(); ) {
            long[] pairs = all.next().pairs;
            for (int i = 0; i < pairs.length && count < maxPairs; i += 2) {
                if (pairs[i] != 0 && pairs[i + 1] >= from && !VersionedMapEntry.isFinal(pairs[i + 1])) {
                    found.add(pairs[i]).add(pairs[i + 1]);
                    count++;
                }
            }
        }
        return found.build().toArray();
    }

    /** Drops the tables whose records all have an earlier time. */
    void dropBefore(long millis) {
        tables.removeIf(table -> table.latestMillis < millis);
        greatestTimestamp = tables.isEmpty() ? NONE : greatestTimestamp;
    }

    /** {@return the time of the latest removal whose record was lost at the limit} */
    long lostUpToMillis() {
        return lostUpToMillis;
    }

    /** Never 0, which marks a free slot. Part of the protocol. */
    static long hash(QualifiedMapKey key) {
        long hash = ReplicationHashFunctions.add(ReplicationHashFunctions.add(0, key.map()), key.key());
        return hash == 0 ? 1 : hash;
    }

    /** Pairs of a hash and a timestamp, with linear probing. */
    private static final class Table {
        private long[] pairs = new long[2 * MIN_SLOTS];
        private int size;
        long latestMillis = Long.MIN_VALUE;

        /** {@return whether there is room for another record} */
        boolean makeRoom(int maxSlots) {
            int slots = pairs.length / 2;
            if (size >= slots / 4 * 3 && slots < maxSlots) {
                long[] former = pairs;
                pairs = new long[2 * Math.min(2 * slots, maxSlots)];
                size = 0;
                for (int i = 0; i < former.length; i += 2) {
                    if (former[i] != 0) {
                        put(former[i], former[i + 1]);
                    }
                }
            }
            return size < pairs.length / 2 / 4 * 3;
        }

        void put(long hash, long timestamp) {
            int index = indexOf(hash);
            boolean isNew = pairs[index] == 0;
            size += isNew ? 1 : 0;
            pairs[index] = hash;
            pairs[index + 1] = isNew ? timestamp : Math.max(timestamp, pairs[index + 1]);
        }

        long get(long hash) {
            int index = indexOf(hash);
            return pairs[index] == 0 ? NONE : pairs[index + 1];
        }

        private int indexOf(long hash) {
            int index = 2 * Math.floorMod(hash, pairs.length / 2);
            while (pairs[index] != 0 && pairs[index] != hash) {
                index = (index + 2) % pairs.length;
            }
            return index;
        }
    }
}
