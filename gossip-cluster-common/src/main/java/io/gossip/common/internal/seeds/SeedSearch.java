/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.seeds;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/**
 * Asks the seed nodes before a leaving member concludes that it is the last one. A seed node that has just restarted can be
 * ready before any other member knows it. Confined to the context of the node.
 */
public final class SeedSearch {
    /** The interval at which {@link #poll} must be called. */
    public static final long POLL_MILLIS = 10;

    /** The wait for a response from the seed nodes, after their names have been looked up again. */
    private static final long SEED_TIMEOUT_MILLIS = 500;

    private static final long LOOKUP_TIMEOUT_MILLIS = 1_500;

    private final GossipNode node;
    private final SeedProbe seeds;
    private @Nullable Future<Void> lookup;
    private long lookupDeadlineMillis;
    private long lastLookupMillis;

    public SeedSearch(GossipNode node) {
        this.node = node;
        this.seeds = new SeedProbe(node);
    }

    /**
     * Contacts the silent seed nodes. The first call with {@code isAlone} looks up their names and starts the wait.
     *
     * @param nowMillis a time that does not advance while the process is paused
     * @return whether a seed node may still respond
     */
    public boolean poll(ClusterAccess access, boolean isAlone, long nowMillis) {
        if (lookup == null && isAlone) {
            lookup = NodeInternals.of(node).refreshSeeds();
            lookupDeadlineMillis = nowMillis + LOOKUP_TIMEOUT_MILLIS;
            lastLookupMillis = nowMillis;
        }
        boolean isLookingUp = lookup != null && !lookup.isComplete() && nowMillis < lookupDeadlineMillis;
        lastLookupMillis = isLookingUp ? nowMillis : lastLookupMillis;
        return (seeds.poll(access) && nowMillis - lastLookupMillis < SEED_TIMEOUT_MILLIS) || isLookingUp;
    }
}
