/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import io.gossip.cluster.internal.maps.fallback.MapToGossipFallbackCoordinator;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.GossipNode;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Tracks which readers of the gossip fallback have acknowledged this member's share of the older entries. A member that has lost
 * its connection still lags until then. So does one that seems to be joining, because the key that shows the end of its join can be late.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
final class Backfills {
    /** A reader that misses it only counts as lagging, and is asked again. */
    private static final Duration RECEIPT_TIMEOUT = Duration.ofSeconds(1);

    private final GossipNode node;
    private final MapToGossipFallbackCoordinator fallback;
    private final Map<NodeIdentity, Future<Boolean>> receipts = new HashMap<>();

    Backfills(GossipNode node, MapToGossipFallbackCoordinator fallback) {
        this.node = node;
        this.fallback = fallback;
    }

    /** Must follow each review of the fallback. The version is that of the latest published entry. */
    void review(long version) {
        receipts.keySet().retainAll(fallback.readers());
        receipts.values().removeIf(receipt -> receipt.succeeded() && !receipt.result());
        for (NodeIdentity reader : fallback.readers()) {
            if (!fallback.isBackfilling() && !receipts.containsKey(reader)) {
                receipts.put(
                        reader,
                        node.awaitKnown(version, Set.of(reader), RECEIPT_TIMEOUT)
                                .map(Set::isEmpty));
            }
        }
    }

    boolean isConfirmedBy(NodeIdentity member) {
        Future<Boolean> receipt = receipts.get(member);
        return receipt != null && receipt.succeeded() && receipt.result();
    }
}
