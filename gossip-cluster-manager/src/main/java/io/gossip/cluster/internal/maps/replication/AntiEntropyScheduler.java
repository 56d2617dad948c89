/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

import io.gossip.cluster.internal.maps.store.LocalMapEntryStore;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Decides when to synchronize with which peer.
 *
 * <p>Synchronizations run one at a time, so a joining member receives each entry once and only compares hashes with
 * the other peers. A synchronization that stalls continues, but the next one starts beside it. A pull from a
 * joining peer, whose link may be full, never holds back one that is needed from a ready peer.
 */
final class AntiEntropyScheduler {
    /** A pull without progress for this time goes on, but no longer holds back the pulls from other peers. */
    private static final long STALL_MILLIS = 2_000;

    private static final long BACKGROUND_INTERVAL_MILLIS = 30_000;

    /** An absent member may still write to any one peer, and peers do not forward. So every peer is then asked within this time. */
    private static final long ABSENCE_CYCLE_MILLIS = 24_000;

    private final RandomGenerator random;
    private final BooleanSupplier isMemberAbsent;
    private long backgroundMillis;
    private int turn;

    AntiEntropyScheduler(RandomGenerator random, BooleanSupplier isMemberAbsent) {
        this.random = random;
        this.isMemberAbsent = isMemberAbsent;
    }

    boolean isBackgroundDue(int peers, long nowMillis) {
        long intervalMillis = isMemberAbsent.getAsBoolean()
                ? Math.max(STALL_MILLIS, ABSENCE_CYCLE_MILLIS / Math.max(1, peers))
                : BACKGROUND_INTERVAL_MILLIS;
        return nowMillis - backgroundMillis >= intervalMillis;
    }

    void startDue(List<ReplicationProtocolHandler> links, long nowMillis) {
        List<ReplicationProtocolHandler> running = links.stream()
                .filter(link -> link.isSyncingSince(nowMillis - STALL_MILLIS))
                .toList();
        if (running.stream().anyMatch(ReplicationProtocolHandler::isPeerReady)) {
            return;
        }
        List<ReplicationProtocolHandler> idle = links.stream()
                .filter(link -> link.canStartSync() && (running.isEmpty() || link.isPeerReady()))
                .toList();
        ReplicationProtocolHandler next = idle.stream()
                .filter(ReplicationProtocolHandler::isSyncRequested)
                .max(Comparator.comparing(ReplicationProtocolHandler::lacksPeerWrites)
                        .thenComparing(ReplicationProtocolHandler::isPeerReady))
                .orElse(null);
        // A joining peer that is still pulling differs in every bucket, so both ends would list all their entries in
        // vain.
        List<ReplicationProtocolHandler> settled = idle.stream()
                .filter(link -> link.isPeerReady() || link.isPeerSynced())
                .toList();
        if (next == null && isBackgroundDue(settled.size(), nowMillis) && !settled.isEmpty()) {
            backgroundMillis = nowMillis;
            List<ReplicationProtocolHandler> incomplete = settled.stream()
                    .filter(ReplicationProtocolHandler::isOverCapacity)
                    .toList();
            List<ReplicationProtocolHandler> candidates = incomplete.isEmpty() ? settled : incomplete;
            next = candidates.get(Math.floorMod(turn++, candidates.size()));
        }
        if (next != null) {
            next.startSync(random.nextInt(LocalMapEntryStore.BUCKETS), nowMillis);
        }
    }
}
