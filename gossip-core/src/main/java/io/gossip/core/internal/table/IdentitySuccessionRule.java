/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.table;

import io.gossip.core.identity.NodeIdentity;

/**
 * The rule that decides whether one identity is the successor of another.
 *
 * <p>A successor is a later generation that has taken the node id or the gossip address of its predecessor. The two cases
 * prove different things. An address belongs to one process at a time, so a predecessor that lost its address has ended. A
 * predecessor that lost only its node id may still be running.
 *
 * <p>Generations are compared as unsigned numbers. Callers decide whether the successor must also be live.
 */
public final class IdentitySuccessionRule {
    private IdentitySuccessionRule() {}

    /** Returns whether {@code successor} is a later generation with the node id of {@code predecessor}. */
    public static boolean hasTakenNodeId(NodeIdentity successor, NodeIdentity predecessor) {
        return isLater(successor, predecessor) && successor.nodeId().equals(predecessor.nodeId());
    }

    /** Returns whether {@code successor} is a later generation at the gossip address of {@code predecessor}. */
    public static boolean hasTakenAddress(NodeIdentity successor, NodeIdentity predecessor) {
        return mayHaveTakenAddress(successor, predecessor) && isLater(successor, predecessor);
    }

    /**
     * Returns whether {@code other} is another identity at the gossip address of {@code predecessor}. A successor whose clock
     * was set back has the lower generation, so callers that know which of the two ran last use that knowledge instead.
     */
    public static boolean mayHaveTakenAddress(NodeIdentity other, NodeIdentity predecessor) {
        return other.gossipAddress().equals(predecessor.gossipAddress()) && !other.equals(predecessor);
    }

    private static boolean isLater(NodeIdentity one, NodeIdentity other) {
        return Long.compareUnsigned(one.generation(), other.generation()) > 0;
    }
}
