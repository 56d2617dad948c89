/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

import io.gossip.cluster.internal.maps.store.LocalMapEntryStore;
import io.gossip.cluster.internal.maps.store.SuspectLifetimes;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The last part of a pull, which fetches the values with {@linkplain SuspectLifetimes suspect lifetimes} again. It leaves
 * their fingerprints out of a request, so the peer sends them, with its own remaining times.
 *
 * <p>A suspend prolongs all values alike. If the first of them agree with the peer, the others are not fetched, so a step of
 * the wall clock costs little.
 *
 * <p>The peer's time can be too short, because its clocks can be wrong too. So a lifetime shrinks by no
 * more than it can have grown, and a copy that differs by much more is ignored.
 */
final class LifetimeCheck {
    private static final int VALUES_PER_FETCH = 256;
    private static final int SAMPLES = 64;

    /** A smaller difference between two lifetimes is network delay. */
    private static final long TOLERANCE_MILLIS = 400;

    /** A peer whose wall clock is further ahead, or a copy with a larger unexplained difference, is not trusted. */
    static final long MAX_ERROR_MILLIS = 5_000;

    private final LocalMapEntryStore store;
    private final SuspectLifetimes suspects;
    private final int firstBucket;
    private final boolean checksSuspend;
    private int visited;
    private int compared;
    private boolean hasDisagreed;

    LifetimeCheck(LocalMapEntryStore store, int firstBucket, boolean checksSuspend) {
        this.store = store;
        this.suspects = store.suspects();
        this.firstBucket = firstBucket;
        this.checksSuspend = checksSuspend;
    }

    /** Corrects the own copy of an entry of the peer, before that is merged. */
    void compare(VersionedMapEntry entry) {
        VersionedMapEntry own = suspects.isEmpty() ? null : store.get(entry.key());
        if (own == null || !own.hasVersionOf(entry)) {
            return;
        }
        long maxGrowthMillis = suspects.maxGrowthMillis(own, checksSuspend);
        boolean isShorter = maxGrowthMillis > 0
                && entry.expiresAtMillis() < own.expiresAtMillis()
                && entry.expiresAtMillis() >= own.expiresAtMillis() - maxGrowthMillis - MAX_ERROR_MILLIS;
        long excessMillis = isShorter ? own.expiresAtMillis() - entry.expiresAtMillis() : 0;
        if (isShorter) {
            store.shorten(own, Math.min(excessMillis, maxGrowthMillis));
        }
        if (suspects.isSample(own)) {
            hasDisagreed |= excessMillis > TOLERANCE_MILLIS;
            compared++;
        }
    }

    /** {@return the next request; null if there is none} */
    ReplicationMessage.@Nullable Fetch next(int maxBuckets) {
        boolean fetchesAll = checksSuspend && suspects.suspectsSuspend() && (hasDisagreed || compared < SAMPLES);
        BitSet buckets = new BitSet();
        LongStream.Builder fingerprints = LongStream.builder();
        int values = 0;
        while (!suspects.isEmpty()
                && visited < LocalMapEntryStore.BUCKETS
                && values < VALUES_PER_FETCH
                && buckets.cardinality() < maxBuckets) {
            // Any odd step visits every bucket. It varies, so that the samples are not those that a broken pull
            // corrected.
            int bucket = (firstBucket + visited++ * (2 * firstBucket + 1)) % LocalMapEntryStore.BUCKETS;
            long[] wanted = suspects.fingerprintsIn(bucket, store.bucket(bucket), fetchesAll);
            if (wanted.length > 0) {
                buckets.set(bucket);
                values += wanted.length;
                store.bucket(bucket).forEachFingerprint(fingerprint -> {
                    if (Arrays.binarySearch(wanted, fingerprint) < 0) {
                        fingerprints.add(fingerprint);
                    }
                });
            }
        }
        return buckets.isEmpty()
                ? null
                : new ReplicationMessage.Fetch(
                        buckets, fingerprints.build().sorted().toArray());
    }
}
