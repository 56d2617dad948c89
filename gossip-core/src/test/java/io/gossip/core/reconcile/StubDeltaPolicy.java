/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import io.gossip.core.state.NodeState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** A policy that is configured by node id and by key. Everything else is sent normally. */
final class StubDeltaPolicy implements DeltaPolicy {
    final Map<String, Standing> standings = new HashMap<>();
    final Set<String> withheld = new HashSet<>();

    /** The age at which tombstones are collected ahead; 0 if they are not. */
    long aheadAgeNanos;

    long nowNanos;

    @Override
    public boolean collectsAhead(NodeState node) {
        return aheadAgeNanos > 0;
    }

    @Override
    public long resetVersion(NodeState node) {
        return node.lastGcVersionAfter(aheadAgeNanos, nowNanos);
    }

    @Override
    public Standing standingOf(NodeState node) {
        return standings.getOrDefault(node.identity().nodeId(), Standing.NORMAL);
    }

    @Override
    public boolean withholds(String key) {
        return withheld.contains(key);
    }
}
