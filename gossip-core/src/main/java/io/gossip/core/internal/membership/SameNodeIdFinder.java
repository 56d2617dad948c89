/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.Effect;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.state.ClusterState;
import io.gossip.core.state.NodeState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the members that share a node id: the generations of one node, and the same generation at another address. They
 * are adjacent in identity order. The ordered member list is not used, because it is rebuilt after each new member.
 */
final class SameNodeIdFinder {
    private final ClusterState cluster;
    private final MemberIndex index;

    SameNodeIdFinder(ClusterState cluster, MemberIndex index) {
        this.cluster = cluster;
        this.index = index;
    }

    /** {@return the other members with the same node id, excluding this node} */
    List<TrackedMember> of(NodeIdentity identity) {
        List<TrackedMember> others = new ArrayList<>(0);
        for (NodeState node = cluster.before(identity);
                node != null && haveSameNodeId(node, identity);
                node = cluster.before(node.identity())) {
            addUnlessSelf(node, others);
        }
        for (NodeState node = cluster.after(identity);
                node != null && haveSameNodeId(node, identity);
                node = cluster.after(node.identity())) {
            addUnlessSelf(node, others);
        }
        return others;
    }

    private void addUnlessSelf(NodeState node, List<TrackedMember> members) {
        TrackedMember member = index.find(node.identity());
        if (member != null) {
            members.add(member);
        }
    }

    private static boolean haveSameNodeId(NodeState node, NodeIdentity identity) {
        return node.identity().nodeId().equals(identity.nodeId());
    }

    void warnOfDuplicate(NodeIdentity identity, EffectBuffer effects) {
        NodeIdentity other = duplicateOf(identity);
        if (other != null) {
            effects.notice(
                    Effect.Notice.Kind.DUPLICATE_GENERATION,
                    "two addresses claim the same node id and generation: " + other + " and " + identity
                            + ". Give each member its own node id, and a greater generation at each restart");
        }
    }

    // Duplicates differ only in the address, which is the last sort key of identities, so they are adjacent.
    private @Nullable NodeIdentity duplicateOf(NodeIdentity identity) {
        NodeState before = cluster.before(identity);
        if (before != null && isDuplicate(before.identity(), identity)) {
            return before.identity();
        }
        NodeState after = cluster.after(identity);
        return after != null && isDuplicate(after.identity(), identity) ? after.identity() : null;
    }

    private static boolean isDuplicate(NodeIdentity one, NodeIdentity other) {
        return one.generation() == other.generation() && one.nodeId().equals(other.nodeId());
    }
}
