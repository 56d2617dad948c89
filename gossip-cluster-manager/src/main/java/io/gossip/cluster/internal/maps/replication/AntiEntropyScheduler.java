/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

import io.gossip.cluster.internal.maps.store.LocalMapEntryStore;
import java.util.Comparator;
import java.util.List;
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

    private final RandomGenerator random;
    private long nextBackgroundMillis;

    AntiEntropyScheduler(RandomGenerator random, long nowMillis) {
        this.random = random;
        this.nextBackgroundMillis = nowMillis + BACKGROUND_INTERVAL_MILLIS;
    }

    boolean isBackgroundDue(long nowMillis) {
        return nowMillis >= nextBackgroundMillis;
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
        if (next == null && isBackgroundDue(nowMillis) && !settled.isEmpty()) {
            nextBackgroundMillis = nowMillis + BACKGROUND_INTERVAL_MILLIS;
            List<ReplicationProtocolHandler> incomplete = settled.stream()
                    .filter(ReplicationProtocolHandler::isOverCapacity)
                    .toList();
            List<ReplicationProtocolHandler> candidates = incomplete.isEmpty() ? settled : incomplete;
            next = candidates.get(random.nextInt(candidates.size()));
        }
        if (next != null) {
            next.startSync(random.nextInt(LocalMapEntryStore.BUCKETS), nowMillis);
        }
    }
}
