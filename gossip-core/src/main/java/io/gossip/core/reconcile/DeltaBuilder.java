/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import io.gossip.core.state.ClusterState;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.state.NodeState;
import io.gossip.core.state.NodeStates;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Computes the delta that a peer lacks, from the peer's digest.
 *
 * <p>This takes one pass over the digest and one over the versions of all node states. Only the members for which the
 * peer is behind are loaded and sorted, or cause an allocation.
 *
 * <p><b>Threads:</b> not thread-safe; the working lists are reused between calls.
 */
public final class DeltaBuilder {
    private final StaleNodeQueue staleNodes = new StaleNodeQueue();
    private final List<NodeDelta> nodeDeltas = new ArrayList<>();
    private final List<OverBudgetDeltaEntry> overBudget = new ArrayList<>();
    private boolean wasCut;

    /** Creates a builder. One per node is enough. */
    public DeltaBuilder() {}

    /**
     * Builds the delta for a peer from its digest, in order of priority and truncated to the budget.
     *
     * @param cluster the local state
     * @param peer the peer's digest, which need not be sorted or free of duplicates
     * @param budget the space in the message, which the delta consumes
     * @param policy selects the members and keys that may be sent
     * @param random breaks ties between members of equal priority
     * @return the delta; empty if the peer lacks nothing, or if nothing fits
     */
    public Delta build(
            ClusterState cluster, Digest peer, ByteBudget budget, DeltaPolicy policy, RandomGenerator random) {
        collect(cluster.inOrder(), peer, policy, random);
        return fill(budget, policy);
    }

    /**
     * Builds the delta for a peer whose stale replicas are already known, in order of priority.
     *
     * @param stale the node states for which the peer is behind, each with the peer's digest entry
     * @param budget the space in the message, which the delta consumes
     * @param policy selects the members and keys that may be sent
     * @param random breaks ties between members of equal priority
     * @return the delta; empty if the peer lacks nothing, or if nothing fits
     */
    public Delta build(
            Map<NodeState, NodeDigest> stale, ByteBudget budget, DeltaPolicy policy, RandomGenerator random) {
        staleNodes.clear();
        stale.forEach((node, known) -> offer(node, known.lastGcVersion(), known.maxVersion(), policy, random));
        return fill(budget, policy);
    }

    /**
     * Builds a delta for selected members in the given order, regardless of what the receiver has.
     *
     * @param fromVersions the node states to send, each with the unsigned version after which its delta begins
     * @param budget the space in the message, which the delta consumes
     * @param policy selects the members and keys that may be sent
     * @return the delta; empty if there is nothing to send, or if nothing fits
     */
    public Delta build(Map<NodeState, Long> fromVersions, ByteBudget budget, DeltaPolicy policy) {
        begin();
        for (Map.Entry<NodeState, Long> chosen : fromVersions.entrySet()) {
            NodeState node = chosen.getKey();
            boolean isIncluded = policy.standingOf(node) != DeltaPolicy.Standing.EXCLUDED;
            if (isIncluded && !fill(node, node.lastGcVersion(), chosen.getValue(), budget, policy)) {
                break;
            }
        }
        return end();
    }

    /**
     * Builds a delta that begins with an entry which an earlier delta left out.
     *
     * @param entry one of the entries that {@link #overBudget()} returned
     * @param budget the space in the message, which the delta consumes
     * @param policy selects the keys that may be sent
     * @return the delta; empty if the entry does not fit
     */
    public Delta buildFrom(OverBudgetDeltaEntry entry, ByteBudget budget, DeltaPolicy policy) {
        begin();
        fill(entry.node(), entry.lastGcVersion(), entry.fromVersion(), budget, policy);
        return end();
    }

    /**
     * Computes the version after which a node delta for a peer begins.
     *
     * @param lastGcVersion the last GC version of the local replica, unsigned
     * @param known the peer's digest entry for the same member
     * @return the version, unsigned; 0 if the peer has to reset its replica
     */
    public static long fromVersion(long lastGcVersion, NodeDigest known) {
        return PeerDigestIndex.fromVersion(lastGcVersion, known.lastGcVersion(), known.maxVersion());
    }

    /** {@return whether the last delta was truncated to fit the budget} */
    public boolean wasCut() {
        return wasCut;
    }

    /** {@return the entries that the last delta left out because each exceeds the whole budget; valid until the next delta} */
    public List<OverBudgetDeltaEntry> overBudget() {
        return overBudget;
    }

    private void collect(NodeStates nodes, Digest peer, DeltaPolicy policy, RandomGenerator random) {
        staleNodes.clear();
        if (PeerDigestIndex.isUpToDate(nodes, peer)) {
            return;
        }
        PeerDigestIndex peerIndex = new PeerDigestIndex(nodes, peer);
        for (int at = 0; at < nodes.size(); at++) {
            if (peerIndex.isBehind(at, nodes)) {
                offer(nodes.get(at), peerIndex.lastGcVersion(at), peerIndex.maxVersion(at), policy, random);
            }
        }
    }

    private void offer(
            NodeState node, long peerGcVersion, long peerMaxVersion, DeltaPolicy policy, RandomGenerator random) {
        long fromVersion = PeerDigestIndex.fromVersion(node.lastGcVersion(), peerGcVersion, peerMaxVersion);
        long lastGcVersion = lastGcVersionFor(node, peerGcVersion, peerMaxVersion);
        switch (policy.standingOf(node)) {
            case NORMAL -> staleNodes.offer(node, lastGcVersion, fromVersion, false, random);
            case LAST -> staleNodes.offer(node, lastGcVersion, fromVersion, true, random);
            case EXCLUDED -> {}
        }
    }

    /**
     * Returns the last GC version that a node delta states. A peer in the middle of a reset rejects truncated deltas with a
     * lower one than its own, which may come from a tombstone that the owner overwrote and will never collect. A state that
     * has reached the peer's last GC version holds no key that was deleted up to it, so its delta may state that version.
     */
    private static long lastGcVersionFor(NodeState node, long peerGcVersion, long peerMaxVersion) {
        boolean continuesReset = Long.compareUnsigned(peerMaxVersion, peerGcVersion) < 0
                && Long.compareUnsigned(node.lastGcVersion(), peerGcVersion) < 0
                && Long.compareUnsigned(peerGcVersion, node.maxVersion()) <= 0;
        return continuesReset ? peerGcVersion : node.lastGcVersion();
    }

    private Delta fill(ByteBudget budget, DeltaPolicy policy) {
        begin();
        for (StaleNodeCandidate stale : staleNodes.inOrder()) {
            if (!fill(stale.node(), stale.lastGcVersion(), stale.fromVersion(), budget, policy)) {
                break;
            }
        }
        staleNodes.clear();
        return end();
    }

    private void begin() {
        nodeDeltas.clear();
        overBudget.clear();
        wasCut = false;
    }

    /** Adds the node delta of one member, and returns whether there may be space for another. */
    private boolean fill(NodeState node, long lastGcVersion, long fromVersion, ByteBudget budget, DeltaPolicy policy) {
        NodeDeltaBuilder nodeBuilder = new NodeDeltaBuilder(node, lastGcVersion, fromVersion, budget, policy);
        NodeDelta nodeDelta = nodeBuilder.build();
        if (nodeDelta != null) {
            nodeDeltas.add(nodeDelta);
        }
        OverBudgetDeltaEntry entry = nodeBuilder.overBudget();
        if (entry != null) {
            overBudget.add(entry);
        }
        wasCut |= nodeBuilder.isTruncated();
        return !nodeBuilder.isBudgetExhausted();
    }

    private Delta end() {
        Delta delta = nodeDeltas.isEmpty() ? Delta.EMPTY : new Delta(nodeDeltas);
        nodeDeltas.clear();
        return delta;
    }
}
