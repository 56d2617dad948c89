/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One write to one key. An entry without a value is a tombstone: a removal, or a value that has expired.
 *
 * <p>The timestamp and the checksum form the <em>version</em>, which decides between two writes. The origin and the
 * sequence identify the write in a {@link VersionVector}.
 *
 * @param key the key
 * @param value the serialized value, which nobody modifies; null for a tombstone
 * @param timestamp a hybrid logical clock: wall time, but always above the timestamp of the entry that was replaced
 * @param checksum breaks a tie between equal timestamps, compared as an unsigned number
 * @param expiresAtMillis the time on this member's monotonic clock at which the value ends or ended, or {@link #NEVER}
 * @param origin the process that made the write
 * @param sequence grows with each write of that origin
 */
public record VersionedMapEntry(
        QualifiedMapKey key,
        byte @Nullable [] value,
        long timestamp,
        int checksum,
        long expiresAtMillis,
        long origin,
        long sequence) {
    /** The expiry of an entry without a time to live. */
    public static final long NEVER = Long.MAX_VALUE;

    /** The heap that an entry takes beside its key and value, approximately. */
    public static final int OVERHEAD_BYTES = 200;

    /** The low bits of a timestamp count writes within one millisecond. */
    private static final int COUNTER_BITS = 12;

    /** Above every value's checksum, so a removal wins a tie. */
    private static final int REMOVAL_CHECKSUM = -1;

    /** Final removals begin here, which a wall clock reaches after the year 10000. */
    static final long FINAL_TIMESTAMP = 1L << 60;

    /** A key that is written after a final removal counts on from there, so its next one lies this many writes ahead. */
    private static final long FINAL_STEP = 1L << 24;

    /** {@return whether a timestamp is that of a final removal, or of a write that has seen one} */
    public static boolean isFinal(long timestamp) {
        return timestamp >= FINAL_TIMESTAMP;
    }

    /** {@return the checksum of a value, or that of a removal for null} */
    public static int checksumOf(byte @Nullable [] value) {
        if (value == null) {
            return REMOVAL_CHECKSUM;
        }
        CRC32C crc = new CRC32C();
        crc.update(value);
        return (int) (crc.getValue() >>> 1);
    }

    /** {@return the next value of a hybrid logical clock} */
    public static long nextTimestamp(long previous, long wallMillis) {
        return Math.max(wallMillis << COUNTER_BITS, previous + 1);
    }

    /** {@return the expiry for a remaining lifetime, which may be negative; centuries count as {@link #NEVER}} */
    public static long expiry(long nowMillis, long remainingMillis) {
        return remainingMillis > NEVER / 4 ? NEVER : nowMillis + Math.max(remainingMillis, -NEVER / 4);
    }

    /** {@return the wall time of the write, according to its writer} */
    public long writtenAtWallMillis() {
        return wallMillisOf(timestamp);
    }

    static long wallMillisOf(long timestamp) {
        return timestamp >> COUNTER_BITS;
    }

    /** {@return the inverse of {@link #expiry}} */
    public long remainingMillis(long nowMillis) {
        return expiresAtMillis == NEVER ? NEVER : expiresAtMillis - nowMillis;
    }

    /** {@return the value; null if it was removed or has expired} */
    public byte @Nullable [] valueAt(long nowMillis) {
        return nowMillis < expiresAtMillis ? value : null;
    }

    /** {@return whether the key was removed, as opposed to a value that may have expired} */
    public boolean isRemoval() {
        return checksum == REMOVAL_CHECKSUM;
    }

    /**
     * {@return the timestamp of the latest removal that this tombstone implies} A value that has expired implies the
     * removal of earlier writes only, because it may have time left at another member.
     */
    public long removedUpTo() {
        return isRemoval() ? timestamp : timestamp - 1;
    }

    /** {@return whether this entry wins against another one for the same key} */
    public boolean supersedes(VersionedMapEntry other) {
        return timestamp != other.timestamp
                ? timestamp > other.timestamp
                : Integer.compareUnsigned(checksum, other.checksum) > 0;
    }

    public boolean hasVersionOf(VersionedMapEntry other) {
        return timestamp == other.timestamp && checksum == other.checksum;
    }

    /** {@return a hash of the key and the version; expiry does not change it} */
    public long fingerprint() {
        long version = ReplicationHashFunctions.mix(ReplicationHashFunctions.mix(timestamp) + checksum);
        return ReplicationHashFunctions.add(version + key.map().hashCode(), key.key());
    }

    /** {@return the size that counts against the limit} */
    public long bytes() {
        return OVERHEAD_BYTES + key.length() + (value == null ? 0L : value.length);
    }

    /** {@return the rank of a removal, which each further one raises; -1 if it is not final} */
    static int finalRankOf(long timestamp) {
        return isFinal(timestamp) ? (int) (timestamp % FINAL_STEP) : -1;
    }

    /** {@return this removal with a timestamp that beats every write which has not seen it, and removals of a lower rank} */
    public VersionedMapEntry asFinal(int rank) {
        long step = Math.max(FINAL_TIMESTAMP, (timestamp / FINAL_STEP + 1) * FINAL_STEP);
        return new VersionedMapEntry(key, value, step + rank, checksum, expiresAtMillis, origin, sequence);
    }

    /**
     * {@return what replaces the current entry when this one arrives; null if nothing does} The later one wins, but two
     * {@linkplain SessionValue sessions} are joined. The join supersedes both, and counts as the winner's write.
     */
    @Nullable
    VersionedMapEntry mergedInto(VersionedMapEntry current) {
        boolean wins = supersedes(current);
        VersionedMapEntry winner = wins ? this : current;
        byte[] joined = SessionFormat.join(winner.value, wins ? current.value : value);
        if (joined == null) {
            return wins ? this : null;
        }
        long expiry = Math.max(expiresAtMillis, current.expiresAtMillis);
        return new VersionedMapEntry(
                key, joined, winner.timestamp + 1, checksumOf(joined), expiry, winner.origin, winner.sequence);
    }

    VersionedMapEntry expired() {
        return new VersionedMapEntry(key, null, timestamp, checksum, expiresAtMillis, origin, sequence);
    }

    VersionedMapEntry withKey(QualifiedMapKey equalKey) {
        return new VersionedMapEntry(equalKey, value, timestamp, checksum, expiresAtMillis, origin, sequence);
    }

    VersionedMapEntry expiringAt(long millis) {
        return new VersionedMapEntry(key, value, timestamp, checksum, millis, origin, sequence);
    }
}
