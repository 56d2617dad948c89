/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

import io.gossip.cluster.internal.maps.store.LocalMapEntryStore;
import io.gossip.cluster.internal.maps.store.QualifiedMapKey;
import io.gossip.cluster.internal.maps.store.VersionVector;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/**
 * One run of anti-entropy, in which this member pulls what it lacks from a peer. Joining, healing a partition and
 * repairing a gap all use it. The static methods are the peer's side.
 *
 * <p>The members compare bucket hashes, and then the fingerprints in a few differing buckets at a time. Afterwards this
 * member has seen everything that the peer had seen at the start, and adopts its version vector. An entry that the peer
 * has seen but no longer has was removed there, so it is purged here. A {@link LifetimeCheck} ends the run.
 */
final class AntiEntropyPullSession {
    /** The maximum number of unanswered {@link ReplicationMessage.Fetch} requests. */
    static final int MAX_FETCHES = 4;

    private static final int MAX_BUCKETS_PER_FETCH = 64;
    private static final int FINGERPRINTS_PER_FETCH = 8_192;

    private final LocalMapEntryStore store;
    private final ReplicationConnection connection;
    private final VersionVector peerSeen = new VersionVector();
    private final BitSet remaining = new BitSet();
    private final Queue<BitSet> fetches = new ArrayDeque<>();
    /** The keys of the current response that the peer has in an older version; they were not removed there. */
    private final Set<QualifiedMapKey> olderAtPeer = new HashSet<>();

    private final LifetimeCheck lifetimes;
    private int cursor;
    private boolean hasPlan;
    private boolean hasRejected;

    /** Starts at {@code firstBucket}, so that concurrent runs do not fetch the same entries. */
    AntiEntropyPullSession(
            LocalMapEntryStore store, ReplicationConnection connection, int firstBucket, boolean checksSuspend) {
        this.store = store;
        this.connection = connection;
        this.cursor = firstBucket;
        this.lifetimes = new LifetimeCheck(store, firstBucket, checksSuspend);
        connection.send(new ReplicationMessage.SyncRequest(store.hashes()));
    }

    static ReplicationMessage.SyncPlan plan(LocalMapEntryStore store, ReplicationMessage.SyncRequest request) {
        long[] hashes = store.hashes();
        BitSet differing = new BitSet();
        for (int i = 0; i < hashes.length; i++) {
            differing.set(i, hashes[i] != request.hashes()[i]);
        }
        return new ReplicationMessage.SyncPlan(differing, store.seen().toMap());
    }

    static void respond(LocalMapEntryStore store, ReplicationMessage.Fetch fetch, EntrySendQueue queue) {
        ReplicationProtocolException.unless(
                queue.pendingResponses() < MAX_FETCHES && fetch.buckets().cardinality() <= MAX_BUCKETS_PER_FETCH,
                "it requested too much at once");
        long[] fingerprints = fetch.fingerprints();
        BitSet unknown = new BitSet();
        unknown.set(0, fingerprints.length);
        Queue<VersionedMapEntry> missing = new ArrayDeque<>();
        LongPredicate isMissing = fingerprint -> {
            int index = Arrays.binarySearch(fingerprints, fingerprint);
            if (index >= 0) {
                unknown.clear(index);
            }
            return index < 0;
        };
        for (int bucket : fetch.buckets().stream().toArray()) {
            missing.addAll(store.bucket(bucket).select(isMissing));
        }
        queue.addResponse(
                missing,
                new ReplicationMessage.FetchDone(
                        unknown.stream().mapToLong(index -> fingerprints[index]).toArray()));
    }

    void received(ReplicationMessage.SyncPlan plan) {
        ReplicationProtocolException.unless(!hasPlan, "it sent a second plan");
        hasPlan = true;
        peerSeen.advance(plan.seen());
        remaining.or(plan.buckets());
        proceed();
    }

    void received(List<VersionedMapEntry> repairs) {
        for (VersionedMapEntry entry : repairs) {
            lifetimes.compare(entry);
            LocalMapEntryStore.Merge merge = store.merge(entry);
            hasRejected |= merge == LocalMapEntryStore.Merge.REJECTED;
            VersionedMapEntry current = merge == LocalMapEntryStore.Merge.OBSOLETE ? store.get(entry.key()) : null;
            if (current != null && peerSeen.covers(current)) {
                olderAtPeer.add(current.key());
            }
        }
    }

    void received(ReplicationMessage.FetchDone done) {
        ReplicationProtocolException.unless(!fetches.isEmpty(), "it sent a response without a request");
        BitSet buckets = fetches.remove();
        if (done.unknown().length > 0) {
            buckets.stream().forEach(bucket -> purgeRemoved(bucket, done.unknown()));
        }
        olderAtPeer.clear();
        proceed();
    }

    private void purgeRemoved(int bucket, long[] unknown) {
        for (VersionedMapEntry entry : store.bucket(bucket).select(own -> Arrays.binarySearch(unknown, own) >= 0)) {
            if (peerSeen.covers(entry) && !olderAtPeer.contains(entry.key())) {
                store.purge(entry);
            }
        }
    }

    private void proceed() {
        while (fetches.size() < MAX_FETCHES && !remaining.isEmpty()) {
            fetchNext();
        }
        while (fetches.size() < MAX_FETCHES) {
            ReplicationMessage.Fetch check = lifetimes.next(MAX_BUCKETS_PER_FETCH);
            if (check == null) {
                break;
            }
            send(check);
        }
        if (isFinished()) {
            (hasRejected ? store.dropped().covered() : store.seen()).advance(peerSeen.toMap());
        }
    }

    private void fetchNext() {
        BitSet buckets = new BitSet();
        LongStream.Builder fingerprints = LongStream.builder();
        int count = 0;
        for (int i = 0; i < MAX_BUCKETS_PER_FETCH && count < FINGERPRINTS_PER_FETCH && !remaining.isEmpty(); i++) {
            int next = remaining.nextSetBit(cursor);
            cursor = next >= 0 ? next : remaining.nextSetBit(0);
            remaining.clear(cursor);
            buckets.set(cursor);
            store.bucket(cursor).forEachFingerprint(fingerprints);
            count += store.bucket(cursor).size();
        }
        send(new ReplicationMessage.Fetch(buckets, fingerprints.build().sorted().toArray()));
    }

    private void send(ReplicationMessage.Fetch fetch) {
        fetches.add(fetch.buckets());
        connection.send(fetch);
    }

    boolean isFinished() {
        return hasPlan && fetches.isEmpty();
    }

    /** {@return whether the peer had seen any write} */
    boolean hadHistory() {
        return !peerSeen.isEmpty();
    }

    /** {@return whether an entry was dropped for lack of capacity} */
    boolean hasRejected() {
        return hasRejected;
    }
}
