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
 * Finds members that have one node id: the runs of one node, and the same run at another address. They stand side by side in
 * identity order; the ordered list is not asked, for it is made anew after each newcomer.
 */
final class NodeIdLookup {
    private final ClusterState cluster;
    private final MemberIndex index;

    NodeIdLookup(ClusterState cluster, MemberIndex index) {
        this.cluster = cluster;
        this.index = index;
    }

    /** {@return the other members with its node id, this node left out} */
    List<Member> of(Member member) {
        List<Member> others = new ArrayList<>(0);
        for (NodeState node = cluster.before(member.identity());
                node != null && haveOneNodeId(node, member);
                node = cluster.before(node.identity())) {
            addUnlessSelf(node, others);
        }
        for (NodeState node = cluster.after(member.identity());
                node != null && haveOneNodeId(node, member);
                node = cluster.after(node.identity())) {
            addUnlessSelf(node, others);
        }
        return others;
    }

    private void addUnlessSelf(NodeState node, List<Member> members) {
        Member member = index.find(node.identity());
        if (member != null) {
            members.add(member);
        }
    }

    private static boolean haveOneNodeId(NodeState node, Member member) {
        return node.identity().nodeId().equals(member.identity().nodeId());
    }

    void warnOfTwin(NodeIdentity identity, EffectBuffer effects) {
        NodeIdentity other = twinOf(identity);
        if (other != null) {
            effects.notice(
                    Effect.Notice.Kind.DUPLICATE_GENERATION,
                    "two addresses claim the same node id and generation: " + other + " and " + identity
                            + "; was a member started twice?");
        }
    }

    // Twins differ in nothing but the address, the last thing identities are sorted by: so they are neighbours.
    private @Nullable NodeIdentity twinOf(NodeIdentity identity) {
        NodeState before = cluster.before(identity);
        if (before != null && isTwin(before.identity(), identity)) {
            return before.identity();
        }
        NodeState after = cluster.after(identity);
        return after != null && isTwin(after.identity(), identity) ? after.identity() : null;
    }

    private static boolean isTwin(NodeIdentity one, NodeIdentity other) {
        return one.generation() == other.generation() && one.nodeId().equals(other.nodeId());
    }
}
