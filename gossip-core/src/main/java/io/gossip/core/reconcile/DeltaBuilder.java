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
 * Computes what a peer lacks, from its digest.
 *
 * <p>One pass over the digest and one over the numbers of all node states; only members that the peer knows less of are looked
 * at themselves, are sorted or cost an object.
 *
 * <p><b>Threads:</b> confined; keeps its working lists between calls.
 */
public final class DeltaBuilder {
    private final StaleNodeQueue staleNodes = new StaleNodeQueue();
    private final List<NodeDelta> filled = new ArrayList<>();
    private final List<OversizedEntry> oversized = new ArrayList<>();
    private boolean wasCut;

    /** A builder; one per node is enough. */
    public DeltaBuilder() {}

    /**
     * Builds the delta for one peer: most urgent members first, cut where the budget ends.
     *
     * @param cluster what we know
     * @param peer what the peer knows; may hold anything
     * @param budget room in the message, used up as far as the delta needs it
     * @param policy which members and keys may be sent
     * @param random decides the order among equally urgent members
     * @return the delta; empty if there is nothing to tell or no room
     */
    public Delta build(
            ClusterState cluster, Digest peer, ByteBudget budget, DeltaPolicy policy, RandomGenerator random) {
        collect(cluster.inOrder(), peer, policy, random);
        return fill(budget, policy);
    }

    /**
     * Builds the delta for a peer of which it is known already what it lacks: most urgent members first.
     *
     * @param stale the states that the peer knows less of, and how much it knows
     * @param budget room in the message, used up as far as the delta needs it
     * @param policy which members and keys may be sent
     * @param random decides the order among equally urgent members
     * @return the delta; empty if there is nothing to tell or no room
     */
    public Delta build(
            Map<NodeState, NodeDigest> stale, ByteBudget budget, DeltaPolicy policy, RandomGenerator random) {
        staleNodes.clear();
        stale.forEach((node, known) -> offer(node, fromVersion(node.lastGcVersion(), known), policy, random));
        return fill(budget, policy);
    }

    /**
     * Builds a delta of chosen members, whatever its receiver may know, in the order given.
     *
     * @param fromVersions of which states to tell what happened after which version, unsigned
     * @param budget room in the message, used up as far as the delta needs it
     * @param policy which members and keys may be sent
     * @return the delta; empty if there is nothing to tell or no room
     */
    public Delta build(Map<NodeState, Long> fromVersions, ByteBudget budget, DeltaPolicy policy) {
        begin();
        for (Map.Entry<NodeState, Long> chosen : fromVersions.entrySet()) {
            boolean mayBeTold = policy.standingOf(chosen.getKey()) != DeltaPolicy.Standing.EXCLUDED;
            if (mayBeTold && !fill(chosen.getKey(), chosen.getValue(), budget, policy)) {
                break;
            }
        }
        return end();
    }

    /**
     * Tells after which version a delta for a peer begins.
     *
     * @param lastGcVersion the last GC version of our copy, unsigned
     * @param known what the peer has of the same member
     * @return the version, unsigned; 0 if the peer has to reset its copy
     */
    public static long fromVersion(long lastGcVersion, NodeDigest known) {
        return PeerDigestIndex.fromVersion(lastGcVersion, known.lastGcVersion(), known.maxVersion());
    }

    /** {@return whether the last delta lacks anything because the budget did not suffice} */
    public boolean wasCut() {
        return wasCut;
    }

    /** {@return the entries that the last delta left out because each exceeds the whole budget; valid until the next delta} */
    public List<OversizedEntry> oversized() {
        return oversized;
    }

    private void collect(NodeStates nodes, Digest peer, DeltaPolicy policy, RandomGenerator random) {
        staleNodes.clear();
        if (PeerDigestIndex.lacksNothing(nodes, peer)) {
            return;
        }
        PeerDigestIndex knowledge = new PeerDigestIndex(nodes, peer);
        for (int at = 0; at < nodes.size(); at++) {
            if (knowledge.lacksSomething(at, nodes)) {
                offer(nodes.get(at), knowledge.fromVersion(at, nodes), policy, random);
            }
        }
    }

    private void offer(NodeState node, long fromVersion, DeltaPolicy policy, RandomGenerator random) {
        switch (policy.standingOf(node)) {
            case NORMAL -> staleNodes.offer(node, fromVersion, false, random);
            case LAST -> staleNodes.offer(node, fromVersion, true, random);
            case EXCLUDED -> {}
        }
    }

    private Delta fill(ByteBudget budget, DeltaPolicy policy) {
        begin();
        for (StaleNode stale : staleNodes.inOrder()) {
            if (!fill(stale.node(), stale.fromVersion(), budget, policy)) {
                break;
            }
        }
        staleNodes.clear();
        return end();
    }

    private void begin() {
        filled.clear();
        oversized.clear();
        wasCut = false;
    }

    /** Tells of one member; returns whether there may be room for another. */
    private boolean fill(NodeState node, long fromVersion, ByteBudget budget, DeltaPolicy policy) {
        NodeDeltaBuilder filling = new NodeDeltaBuilder(node, fromVersion, budget, policy);
        NodeDelta nodeDelta = filling.fill();
        if (nodeDelta != null) {
            filled.add(nodeDelta);
        }
        OversizedEntry entry = filling.oversized();
        if (entry != null) {
            oversized.add(entry);
        }
        wasCut |= filling.isCut();
        return !filling.isBudgetSpent();
    }

    private Delta end() {
        Delta delta = filled.isEmpty() ? Delta.EMPTY : new Delta(filled);
        filled.clear();
        return delta;
    }
}
