/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.fallback;

import io.gossip.cluster.internal.maps.fallback.PublishedEntryIndex.Copy;
import io.gossip.cluster.internal.maps.replication.GossipedReplicationPeerInfo;
import io.gossip.cluster.internal.maps.replication.MapReplicator;
import io.gossip.cluster.internal.maps.replication.MapReplicatorEnvironment;
import io.gossip.cluster.internal.maps.store.LocalMapEntryStore;
import io.gossip.cluster.internal.maps.store.QualifiedMapKey;
import io.gossip.cluster.internal.maps.store.SessionFormat;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import io.gossip.core.engine.RefusedWriteException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Synchronizes single entries between the store and the gossip state, in both directions.
 *
 * <p>The keys of a dead member stay in the gossip state for hours, long after the store has dropped the tombstones that
 * supersede them. So they are imported only from members that were seen live, and a stale value is hidden behind a
 * published removal, because a reader that saw its publisher live would import it. A value that was never imported is not hidden:
 * a peer may have imported it, and the removal would destroy that copy.
 */
final class MapStoreGossipSynchronizer {
    /** The time that the successor of a member has to take over its entries. */
    private static final long TAKEOVER_MILLIS = 10_000;

    /** No datagram is larger, so a larger value need not be encoded to find that out. */
    private static final int MAX_VALUE_BYTES = 65_507;

    /** The result of {@link #reconcile}. */
    enum Result {
        UNCHANGED,
        WRITTEN,
        /** This member should publish the entry, but gossip cannot carry it. */
        OMITTED
    }

    private final GossipedReplicationPeerInfo self;
    private final LocalMapEntryStore store;
    private final MapReplicator replica;
    private final MapReplicatorEnvironment clock;
    private final LongSupplier budgetBytes;
    private final PublishedEntryIndex copies = new PublishedEntryIndex();
    /** Own copies that another member's copy has made redundant; a subset of the own keys. */
    private final Set<QualifiedMapKey> redundant = new HashSet<>();
    /** Keys for which a stale value has just arrived, and that must not wait for the next scan; a subset of the index. */
    private final Set<QualifiedMapKey> contradicted = new HashSet<>();

    private boolean hasRejectedImport;
    private boolean publishesRemovals;
    private boolean keepsCopies;

    MapStoreGossipSynchronizer(
            GossipedReplicationPeerInfo self,
            LocalMapEntryStore store,
            MapReplicator replica,
            MapReplicatorEnvironment clock,
            LongSupplier budgetBytes) {
        this.self = self;
        this.store = store;
        this.replica = replica;
        this.clock = clock;
        this.budgetBytes = budgetBytes;
    }

    void changed(GossipedReplicationPeerInfo publisher, QualifiedMapKey key, @Nullable String text) {
        GossipEncodedMapEntry entry = text == null ? null : GossipEncodedMapEntry.parse(text);
        copies.set(key, publisher, entry);
        if (entry != null && publisher.wasLive()) {
            importEntry(key, entry);
        }
        if (isRedundant(key)) {
            redundant.add(key);
        }
        VersionedMapEntry current = store.get(key);
        if (entry != null
                && !entry.isRemoval()
                && current != null
                && current.value() == null
                && entry.timestamp() <= current.removedUpTo()) {
            contradicted.add(key);
        }
    }

    boolean hasContradictedKeys() {
        return !contradicted.isEmpty();
    }

    /** {@return the removed keys for which a stale value has arrived since the last call} */
    List<QualifiedMapKey> takeContradictedKeys() {
        List<QualifiedMapKey> keys = List.copyOf(contradicted);
        contradicted.clear();
        return keys;
    }

    /**
     * Sets whether recent removals are published, as far as they fit, although they hide no published value. A reader that
     * has been away may still have values whose copies are gone.
     */
    void setPublishesRemovals(boolean value) {
        publishesRemovals = value;
    }

    /** Sets whether this member keeps publishing the keys that others have taken over, as {@link SyncRequests} require. */
    void setKeepsCopies(boolean value) {
        keepsCopies = value;
    }

    void importAll(GossipedReplicationPeerInfo publisher) {
        copies.forEach(publisher, this::importEntry);
    }

    void forget(GossipedReplicationPeerInfo publisher) {
        copies.forEach(publisher, (key, entry) -> copies.set(key, publisher, null));
    }

    private void importEntry(QualifiedMapKey key, GossipEncodedMapEntry entry) {
        VersionedMapEntry current = store.get(key);
        // A second copy of a value would only let a wall clock shorten its lifetime.
        if (current != null && (isObsolete(entry, current) || entry.isCopyOf(current))) {
            return;
        }
        byte[] value;
        try {
            value = entry.value();
        } catch (IllegalArgumentException malformed) {
            return; // no release writes it, and no release could read it
        }
        long ttlMillis = Math.max(0, entry.expiresAtWallMillis()) - clock.wallMillis();
        hasRejectedImport |=
                replica.importWrite(key, value, entry.timestamp(), ttlMillis) == LocalMapEntryStore.Merge.REJECTED;
    }

    /** An earlier copy of a session can have a change that the later one lacks. */
    private static boolean isObsolete(GossipEncodedMapEntry entry, VersionedMapEntry current) {
        return current.timestamp() > entry.timestamp() && SessionFormat.decode(current.value()) == null;
    }

    boolean hasRejectedImport() {
        return hasRejectedImport;
    }

    /** {@return whether imports were dropped and the store has capacity again; the caller then imports them again} */
    boolean retryRejectedImports() {
        boolean isDue = hasRejectedImport && store.bytes() < store.limitBytes();
        hasRejectedImport &= !isDue;
        return isDue;
    }

    long checksum(GossipedReplicationPeerInfo publisher) {
        return copies.checksum(publisher);
    }

    boolean isPublishing() {
        return copies.isPublisher(self);
    }

    boolean hasRedundantCopies() {
        return !keepsCopies && !redundant.isEmpty();
    }

    void dropRedundantCopies(GossipKeyWriter gossip) {
        if (keepsCopies) {
            return;
        }
        for (QualifiedMapKey key : redundant) {
            if (isRedundant(key)) {
                withdraw(key, gossip);
            }
        }
        redundant.clear();
    }

    /** Of two copies of a write, the one with the later expiry stays, or else that of the smaller identity. All publishers must agree on that. */
    private boolean isRedundant(QualifiedMapKey key) {
        GossipEncodedMapEntry own = copies.of(key, self);
        if (own == null) {
            return false;
        }
        for (Copy copy : copies.of(key)) {
            GossipedReplicationPeerInfo other = copy.publisher();
            boolean hasPriority = other.identity().compareTo(self.identity()) < 0;
            int byExpiry = Long.compare(copy.entry().expiresAtWallMillis(), own.expiresAtWallMillis());
            boolean isPreferred = byExpiry == 0 ? hasPriority : byExpiry > 0;
            if (!other.equals(self)
                    && other.isLive()
                    && (copy.entry().supersedes(own)
                            || (isPreferred && copy.entry().isSameWrite(own)))) {
                return true;
            }
        }
        return false;
    }

    /** Publishes a write, and returns the version of the gossip state that has it. */
    long publish(VersionedMapEntry entry, GossipKeyWriter gossip) {
        byte[] value = entry.value();
        if (value != null && copies.of(entry.key()).isEmpty()) {
            checkBudget(value.length); // before the value is encoded in vain
        }
        long expiry = VersionedMapEntry.expiry(clock.wallMillis(), entry.remainingMillis(clock.nowMillis()));
        return publish(entry.key(), GossipEncodedMapEntry.of(entry, expiry), gossip);
    }

    private long publish(QualifiedMapKey key, GossipEncodedMapEntry entry, GossipKeyWriter gossip) {
        if (!entry.isRemoval()) {
            long growth = PublishedEntryIndex.bytesOf(key, entry);
            for (Copy replaced : copies.of(key)) {
                growth -= replaced.publisher().isLive() ? PublishedEntryIndex.bytesOf(key, replaced.entry()) : 0;
            }
            checkBudget(growth);
        }
        long version = gossip.set(GossipEncodedMapEntry.gossipKey(key), Optional.of(entry.text()));
        copies.set(key, self, entry);
        return version;
    }

    private void checkBudget(long growth) {
        if (growth > 0 && copies.liveBytes() + growth > budgetBytes.getAsLong()) {
            throw new FallbackBudgetExceededException();
        }
    }

    /** Deletes this member's copy, if it has one. */
    Result withdraw(QualifiedMapKey key, GossipKeyWriter gossip) {
        if (copies.of(key, self) == null) {
            return Result.UNCHANGED;
        }
        gossip.set(GossipEncodedMapEntry.gossipKey(key), Optional.empty());
        copies.set(key, self, null);
        return Result.WRITTEN;
    }

    /** Hides the earlier values of a write that gossip cannot carry. A reader would serve them, and might store them again. */
    void leaveOut(VersionedMapEntry entry, GossipKeyWriter gossip) {
        QualifiedMapKey key = entry.key();
        GossipEncodedMapEntry removal = GossipEncodedMapEntry.removal(entry.timestamp() - 1);
        boolean hasEarlierValue = copies.of(key).stream()
                .anyMatch(copy -> !copy.publisher().equals(self)
                        && !copy.entry().isRemoval()
                        && removal.supersedes(copy.entry()));
        try {
            if (!hasEarlierValue) {
                withdraw(key, gossip);
            } else if (!removal.equals(copies.of(key, self))) {
                publish(key, removal, gossip);
            }
        } catch (RefusedWriteException stateFull) {
            withdraw(key, gossip);
        }
    }

    /** {@return the keys of a bucket that are in the gossip state} */
    List<QualifiedMapKey> publishedKeys(int bucket) {
        return copies.keys(bucket);
    }

    /**
     * Does this member's part in making the gossip state agree with the store about one key.
     *
     * @param isComplete whether the store has every entry, so that a missing key has been removed
     */
    Result reconcile(
            QualifiedMapKey key, OrphanedEntryPublisherSelector selector, boolean isComplete, GossipKeyWriter gossip) {
        VersionedMapEntry entry = store.get(key);
        try {
            if (isRedundant(key)) {
                return keepsCopies ? Result.UNCHANGED : withdraw(key, gossip);
            }
            return entry != null && entry.valueAt(clock.nowMillis()) != null
                    ? reconcileValue(entry, selector, gossip)
                    : reconcileAbsence(key, entry, selector, isComplete && !hasRejectedImport, gossip);
        } catch (FallbackBudgetExceededException | RefusedWriteException cannotCarry) {
            withdraw(key, gossip);
            return Result.OMITTED;
        }
    }

    private Result reconcileValue(
            VersionedMapEntry entry, OrphanedEntryPublisherSelector selector, GossipKeyWriter gossip) {
        List<Copy> current = copies.of(entry.key()).stream()
                .filter(copy -> copy.entry().timestamp() >= entry.timestamp())
                .toList();
        if (!mustPublish(entry.key(), current, selector)) {
            return Result.UNCHANGED;
        }
        if (entry.bytes() - VersionedMapEntry.OVERHEAD_BYTES > MAX_VALUE_BYTES) {
            leaveOut(entry, gossip);
            return Result.OMITTED;
        }
        try {
            publish(entry, gossip);
            return Result.WRITTEN;
        } catch (FallbackBudgetExceededException | RefusedWriteException cannotCarry) {
            leaveOut(entry, gossip);
            return Result.OMITTED;
        }
    }

    private Result reconcileAbsence(
            QualifiedMapKey key,
            @Nullable VersionedMapEntry tombstone,
            OrphanedEntryPublisherSelector selector,
            boolean isComplete,
            GossipKeyWriter gossip) {
        GossipEncodedMapEntry stale = latestStaleValue(key, tombstone, isComplete);
        GossipEncodedMapEntry own = copies.of(key, self);
        if (stale != null) {
            // A removal wins a tie. The tombstone also supersedes the writes that have not arrived here yet.
            long timestamp = tombstone == null ? stale.timestamp() : tombstone.removedUpTo();
            List<Copy> hiding = copiesSince(key, GossipEncodedMapEntry.removal(timestamp));
            // Without a tombstone, the key's owner may have joined too recently to know that the value is stale.
            boolean isDue = tombstone == null ? !isPublished(hiding) : mustPublish(key, hiding, selector);
            return isDue ? publishRemoval(key, timestamp, gossip) : Result.UNCHANGED;
        }
        // Older tombstones are kept for absent members without a time limit, and would fill the gossip state.
        boolean isRecent = tombstone != null
                && clock.nowMillis() - tombstone.expiresAtMillis() < LocalMapEntryStore.TOMBSTONE_MILLIS;
        if (isRecent
                && tombstone != null
                && tombstone.isRemoval()
                && (publishesRemovals || (keepsCopies && own != null))) {
            GossipEncodedMapEntry removal = GossipEncodedMapEntry.removal(tombstone.timestamp());
            if (!isPublished(copiesSince(key, removal)) && (own != null || fitsOptionalRemoval(key, removal))) {
                try {
                    return publishRemoval(key, tombstone.timestamp(), gossip);
                } catch (RefusedWriteException cannotCarry) {
                    return withdraw(key, gossip);
                }
            }
        }
        return isRecent && own != null && own.isRemoval() ? Result.UNCHANGED : withdraw(key, gossip);
    }

    /** A removal that hides no published value must leave capacity for writes. */
    private boolean fitsOptionalRemoval(QualifiedMapKey key, GossipEncodedMapEntry removal) {
        long bytes = PublishedEntryIndex.bytesOf(key, removal);
        long quarter = budgetBytes.getAsLong() / 4;
        return copies.liveRemovalBytes() + bytes <= quarter && copies.liveBytes() + bytes <= 3 * quarter;
    }

    /** {@return the copies of a removal and of later writes} */
    private List<Copy> copiesSince(QualifiedMapKey key, GossipEncodedMapEntry removal) {
        return copies.of(key).stream()
                .filter(copy -> !removal.supersedes(copy.entry()))
                .toList();
    }

    private Result publishRemoval(QualifiedMapKey key, long timestamp, GossipKeyWriter gossip) {
        publish(key, GossipEncodedMapEntry.removal(timestamp), gossip);
        replica.importWrite(key, null, timestamp, 0);
        return Result.WRITTEN;
    }

    /** {@return the latest value that other members would show although it has been removed or replaced} */
    private @Nullable GossipEncodedMapEntry latestStaleValue(
            QualifiedMapKey key, @Nullable VersionedMapEntry tombstone, boolean isComplete) {
        GossipEncodedMapEntry latest = null;
        for (Copy copy : copies.of(key)) {
            GossipedReplicationPeerInfo publisher = copy.publisher();
            GossipEncodedMapEntry value = copy.entry();
            boolean isStale = tombstone != null
                    ? value.timestamp() <= tombstone.removedUpTo()
                    : isComplete && publisher.wasLive();
            if (isStale
                    && !publisher.equals(self)
                    && value.isVisible(clock.wallMillis())
                    && (latest == null || value.supersedes(latest))) {
                latest = value;
            }
        }
        return latest;
    }

    private static boolean isPublished(List<Copy> current) {
        return current.stream().anyMatch(copy -> copy.publisher().isLive());
    }

    private boolean mustPublish(QualifiedMapKey key, List<Copy> current, OrphanedEntryPublisherSelector selector) {
        if (isPublished(current)) {
            return false;
        }
        List<GossipedReplicationPeerInfo> justGone = current.stream()
                .map(Copy::publisher)
                .filter(publisher -> publisher.wasLive() && sinceChange(publisher) < TAKEOVER_MILLIS)
                .toList();
        return selector.isPublisher(key, justGone);
    }

    private long sinceChange(GossipedReplicationPeerInfo member) {
        return clock.nowMillis() - member.changedAtMillis();
    }
}
