/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.fallback;

import io.gossip.cluster.internal.maps.replication.GossipedReplicationPeerInfo;
import io.gossip.cluster.internal.maps.replication.MapReplicator;
import io.gossip.cluster.internal.maps.replication.MapReplicatorEnvironment;
import io.gossip.cluster.internal.maps.replication.ReplicationGossipKeys;
import io.gossip.cluster.internal.maps.store.LocalMapEntryStore;
import io.gossip.cluster.internal.maps.store.QualifiedMapKey;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import io.gossip.core.engine.RefusedWriteException;
import io.gossip.core.identity.NodeIdentity;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates the gossip fallback, which copies the maps into gossip keys while some member can read them in no other way.
 *
 * <p>Such a member and this one both report that TCP does not connect them. Requiring its
 * report shows that it is alive, so a crash or a full partition does not copy the store into gossip. While the fallback
 * is active, each write is also published, and a scan in small steps publishes this member's share of the older entries.
 * Soon after the last such member has gone, the scan deletes the keys. {@link SyncRequests} tell a reader when it has all entries.
 *
 * <p>The limits of the fallback apply to writes only while a reader has completed its join. Until then, a write that does
 * not fit is left out like an older entry, which fails that member's join instead of the write.
 *
 * <p><b>Threads:</b> confined to one thread.
 */
public final class MapToGossipFallbackCoordinator {
    /** The time between two scans, and for which keys are kept after the fallback has become inactive. */
    private static final long SCAN_INTERVAL_MILLIS = 10_000;

    private static final int VISITS_PER_STEP = 5_000;

    /** Writing a gossip key costs about as much as visiting this many entries. */
    private static final int VISITS_PER_WRITE = 10;

    private final GossipedReplicationPeerInfo self;
    private final Collection<GossipedReplicationPeerInfo> others;
    private final LocalMapEntryStore store;
    private final MapReplicator replicator;
    private final MapReplicatorEnvironment clock;
    private final MapStoreGossipSynchronizer entries;
    private final SyncRequests requests = new SyncRequests();

    private Set<NodeIdentity> readers = Set.of();
    private Set<NodeIdentity> present = Set.of();
    private Set<NodeIdentity> servedReaders = Set.of();
    private Set<NodeIdentity> servedView = Set.of();
    /** The listed members that have stopped being readers at some time, and so may have missed removals. */
    private final Set<NodeIdentity> formerReaders = new HashSet<>();

    private Set<NodeIdentity> readyReaders = Set.of();
    private long omitted;
    private long nextScanMillis;
    private int bucketsLeft;
    private int cursor;
    private long omittedInScan;
    private boolean hasProgress;
    private boolean isLeaving;

    /**
     * Creates an inactive fallback.
     *
     * @param others a live view of the other listed members
     * @param budgetBytes the maximum size of the map entries that all live members publish together
     */
    public MapToGossipFallbackCoordinator(
            GossipedReplicationPeerInfo self,
            Collection<GossipedReplicationPeerInfo> others,
            LocalMapEntryStore store,
            MapReplicator replicator,
            MapReplicatorEnvironment clock,
            LongSupplier budgetBytes) {
        this.self = self;
        this.others = others;
        this.store = store;
        this.replicator = replicator;
        this.clock = clock;
        this.entries = new MapStoreGossipSynchronizer(self, store, replicator, clock, budgetBytes);
        // Members that cannot coordinate start at different buckets, and so mostly publish different entries.
        this.cursor = new QualifiedMapKey(self.identity().nodeId(), "").bucket();
    }

    /** Applies a change of any gossip key of another member. */
    public void keyChanged(GossipedReplicationPeerInfo publisher, String gossipKey, @Nullable String value) {
        QualifiedMapKey key = GossipEncodedMapEntry.parseKey(gossipKey);
        if (key != null) {
            entries.changed(publisher, key, value);
            hasProgress = true;
            long request = replicator.syncRequest();
            if (request != 0
                    && readers.contains(publisher.identity())
                    && !publisher.hasRespondedTo(self.identity(), request)) {
                replicator.syncByGossipAdvanced();
            }
        }
    }

    /** {@return whether entries have arrived since the last call} */
    public boolean takeProgress() {
        boolean had = hasProgress;
        hasProgress = false;
        return had;
    }

    /** Imports all entries that a member publishes. */
    public void importAll(GossipedReplicationPeerInfo publisher) {
        entries.importAll(publisher);
    }

    /** Forgets which entries a member publishes; the imported ones stay in the store. */
    public void forget(GossipedReplicationPeerInfo publisher) {
        entries.forget(publisher);
    }

    /** Determines which members need the fallback, and starts a scan if the members have changed. */
    public void review() {
        // A reader that was declared dead during a pause would give up before this member has tried to connect for 5 s.
        others.stream()
                .filter(member -> member.isReady() && member.syncRequestTo(self.identity()) != 0)
                .forEach(member -> replicator.presumeUnreachable(member.identity()));
        List<NodeIdentity> unreachable = replicator.status().unreachablePeers();
        Set<NodeIdentity> nowPresent = new HashSet<>(Set.of(self.identity()));
        Set<NodeIdentity> nowReaders = new HashSet<>();
        readyReaders = new HashSet<>();
        for (GossipedReplicationPeerInfo member : others) {
            if (member.isPresent()) {
                nowPresent.add(member.identity());
                if (unreachable.contains(member.identity()) && member.cannotReach(self.identity())) {
                    nowReaders.add(member.identity());
                    if (member.isReady()) {
                        readyReaders.add(member.identity());
                    }
                }
            }
        }
        long now = clock.nowMillis();
        if (nowReaders.isEmpty() && isActive()) {
            bucketsLeft = 0;
            nextScanMillis = now + SCAN_INTERVAL_MILLIS;
            servedReaders = Set.of();
            omitted = 0;
        } else if (!nowReaders.isEmpty() && !(nowReaders.equals(readers) && nowPresent.equals(present))) {
            requests.cancelScan(); // the shares have changed
            startScan();
        } else if (bucketsLeft == 0 && now >= nextScanMillis && (isActive() || entries.isPublishing())) {
            startScan();
        }
        readers.stream().filter(reader -> !nowReaders.contains(reader)).forEach(formerReaders::add);
        if (!formerReaders.isEmpty()) {
            formerReaders.retainAll(
                    others.stream().map(GossipedReplicationPeerInfo::identity).collect(Collectors.toSet()));
        }
        entries.setPublishesRemovals(isLeaving || nowReaders.stream().anyMatch(formerReaders::contains));
        readers = nowReaders;
        present = nowPresent;
        if (entries.retryRejectedImports()) {
            others.stream().filter(GossipedReplicationPeerInfo::isPresent).forEach(entries::importAll);
        }
        reviewRequests();
        reviewResponses();
    }

    private void reviewRequests() {
        Map<NodeIdentity, Long> open = new HashMap<>();
        for (GossipedReplicationPeerInfo member : others) {
            if (readers.contains(member.identity()) && member.syncRequestTo(self.identity()) != 0) {
                open.put(member.identity(), member.syncRequestTo(self.identity()));
            }
        }
        requests.setOpen(open);
        entries.setKeepsCopies(!open.isEmpty());
        if (bucketsLeft == 0 && requests.beginScan(this::areSharesPublishedFor)) {
            startScan();
        }
    }

    private boolean areSharesPublishedFor(NodeIdentity reader) {
        List<NodeIdentity> sharing = publishingPeers(Set.of(reader));
        return others.stream()
                .filter(member -> sharing.contains(member.identity()))
                .allMatch(member -> member.hasPublishedFor(reader, present));
    }

    /** One match of the checksum suffices, because later writes keep changing it. */
    private void reviewResponses() {
        long request = replicator.syncRequest();
        for (GossipedReplicationPeerInfo member : others) {
            if (request == 0 || !member.hasRespondedTo(self.identity(), request)) {
                replicator.setSyncedByGossip(member.identity(), false);
            } else if (member.hasPublishedChecksum(entries.checksum(member))) {
                replicator.setSyncedByGossip(member.identity(), true);
            }
        }
        if (request != 0 && isActive()) {
            replicator.repeatSyncRequestAfter(others.stream()
                    .map(GossipedReplicationPeerInfo::identity)
                    .filter(readers::contains)
                    .toList());
        }
    }

    /** {@return the sync requests that {@link #publishedValue} responds to; not to be modified} */
    public Map<NodeIdentity, Long> fulfilledRequests() {
        return requests.fulfilled();
    }

    /** Publishes the recent removals too, because the readers need them against the values of members that are absent. */
    public void markLeaving() {
        isLeaving = true;
        entries.setPublishesRemovals(true);
        if (isActive()) {
            startScan();
        }
    }

    private void startScan() {
        bucketsLeft = LocalMapEntryStore.BUCKETS;
        omittedInScan = 0;
    }

    public boolean isActive() {
        return !readers.isEmpty();
    }

    /** {@return whether {@link #review} has nothing to do until a member, a key or a connection changes} */
    public boolean isIdle() {
        return !isActive() && !hasWork() && !entries.isPublishing() && !entries.hasRejectedImport();
    }

    /** {@return the members that need the fallback; not to be modified} */
    public Set<NodeIdentity> readers() {
        return readers;
    }

    /** {@return whether a member has stopped being a reader at some time} It may be one again. */
    public boolean isFormerReader(NodeIdentity member) {
        return formerReaders.contains(member);
    }

    /** {@return the readers that a write waits for} A joining one counts once it has been offered all entries. */
    public Set<NodeIdentity> awaitedReaders() {
        return readers.stream()
                .filter(reader -> readyReaders.contains(reader) || (omitted == 0 && servedReaders.contains(reader)))
                .collect(Collectors.toSet());
    }

    /**
     * {@return whether this member has the entries that an unreachable member could publish} That member's share
     * suffices while no such member is ready to write.
     */
    public boolean isServedBy(GossipedReplicationPeerInfo member) {
        return readers.contains(member.identity())
                && member.hasPublishedFor(self.identity(), present)
                && (readyReaders.isEmpty() || replicator.isSyncedByGossip(member.identity()));
    }

    /** {@return whether some reader still waits for this member's share of the entries} */
    public boolean isBackfilling() {
        return !servedReaders.containsAll(readers);
    }

    /** {@return the number of entries in this member's share that gossip could not carry at the last scan} */
    public long omitted() {
        return omitted;
    }

    /** {@return whether an imported entry was dropped for lack of capacity} */
    public boolean hasRejectedImport() {
        return entries.hasRejectedImport();
    }

    /** {@return the value for {@link ReplicationGossipKeys#PUBLISHED_KEY}} */
    public Optional<String> publishedValue() {
        return servedReaders.isEmpty()
                ? Optional.empty()
                : Optional.of(ReplicationGossipKeys.publishedValue(omitted, servedView, servedReaders)
                        + ReplicationGossipKeys.responseSuffix(requests.fulfilled(), entries.checksum(self)));
    }

    /**
     * Publishes a write before it is stored.
     *
     * @return the version of the gossip state that has it; 0 if it is left out because all readers are still joining
     * @throws FallbackBudgetExceededException if the budget has no capacity for it
     * @throws RefusedWriteException if the gossip state rejects it
     */
    public long publish(VersionedMapEntry entry, GossipKeyWriter gossip) {
        try {
            return entries.publish(entry, gossip);
        } catch (FallbackBudgetExceededException | RefusedWriteException cannotCarry) {
            if (!readyReaders.isEmpty()) {
                throw cannotCarry;
            }
            entries.leaveOut(entry, gossip);
            omitted++;
            omittedInScan++;
            return 0;
        }
    }

    /** {@return whether {@link #step} has work to do} */
    public boolean hasWork() {
        return bucketsLeft > 0 || entries.hasRedundantCopies() || entries.hasContradictedKeys();
    }

    /**
     * Does a bounded part of the pending work.
     *
     * @param isComplete whether this member has joined and lacks no entries
     */
    public void step(GossipKeyWriter gossip, boolean isComplete) {
        entries.dropRedundantCopies(gossip);
        // A leaving member leaves no share to the others, because it cannot tell whether they have its entries.
        OrphanedEntryPublisherSelector selector = isLeaving || requests.isScanning()
                ? new OrphanedEntryPublisherSelector(self.identity(), List.of(), List.of())
                : new OrphanedEntryPublisherSelector(self.identity(), others, publishingPeers(readers));
        for (QualifiedMapKey key : entries.takeContradictedKeys()) {
            if (isActive()) {
                entries.reconcile(key, selector, isComplete, gossip);
            }
        }
        if (bucketsLeft == 0) {
            return;
        }
        for (int work = 0; work < VISITS_PER_STEP && bucketsLeft > 0; bucketsLeft--) {
            cursor = (cursor + 1) % LocalMapEntryStore.BUCKETS;
            Set<QualifiedMapKey> keys = new HashSet<>(entries.publishedKeys(cursor));
            if (isActive()) {
                store.bucket(cursor).entries().forEach(entry -> keys.add(entry.key()));
            }
            for (QualifiedMapKey key : keys) {
                MapStoreGossipSynchronizer.Result result = isActive()
                        ? entries.reconcile(key, selector, isComplete, gossip)
                        : entries.withdraw(key, gossip);
                omittedInScan += result == MapStoreGossipSynchronizer.Result.OMITTED ? 1 : 0;
                work += result == MapStoreGossipSynchronizer.Result.UNCHANGED ? 1 : VISITS_PER_WRITE;
            }
        }
        if (bucketsLeft == 0) {
            servedReaders = readers;
            servedView = present;
            requests.completeScan();
            omitted = omittedInScan;
            nextScanMillis = clock.nowMillis() + SCAN_INTERVAL_MILLIS;
        }
    }

    /** {@return the peers that are in sync with this member and serve one of the given readers too} */
    private List<NodeIdentity> publishingPeers(Set<NodeIdentity> someReaders) {
        Set<GossipedReplicationPeerInfo> served = others.stream()
                .filter(member -> someReaders.contains(member.identity()))
                .collect(Collectors.toSet());
        List<NodeIdentity> lagging = replicator.status().laggingPeers();
        return replicator.status().synchronizedPeers().stream()
                .filter(peer -> !lagging.contains(peer))
                .filter(peer -> served.stream().anyMatch(reader -> reader.cannotReach(peer)))
                .toList();
    }
}
