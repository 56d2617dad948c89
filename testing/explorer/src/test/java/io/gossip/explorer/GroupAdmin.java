/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNode;
import io.gossip.transport.group.GroupPart;
import io.gossip.transport.group.GroupStatus;
import java.util.Objects;

/** Reaches the Raft group through a member's node, as the admin server does. That also works while its start is held. */
final class GroupAdmin {
    private GroupAdmin() {}

    static GroupStatus status(Simulation simulation, Member member) {
        return simulation.await(part(member).status());
    }

    static void restart(Simulation simulation, Member member) {
        simulation.await(part(member).restart(false));
    }

    private static GroupPart part(Member member) {
        GossipNode node = Objects.requireNonNull(member.node());
        return node.group().orElseThrow();
    }
}
