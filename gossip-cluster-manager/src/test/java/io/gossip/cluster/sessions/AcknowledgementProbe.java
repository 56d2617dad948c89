/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import io.gossip.common.internal.status.ClusterManagerStatusSupplier;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Operation;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import java.util.Objects;

/**
 * Finds out whether all members acknowledged the writes since this probe was created. They did unless the writer reports a write
 * timeout or a lagging member.
 */
final class AcknowledgementProbe {
    private final ClusterManagerStatusSupplier monitor;
    private final ClusterManagerStatus before;

    AcknowledgementProbe(GossipNode node) {
        monitor = NodeInternals.of(node)
                .extension(ClusterManagerStatusSupplier.class)
                .orElseThrow();
        before = monitor.status();
    }

    int laggingMembers() {
        return monitor.status().laggingMembers().size();
    }

    boolean allAcknowledged() {
        ClusterManagerStatus after = monitor.status();
        return before.laggingMembers().isEmpty()
                && after.laggingMembers().isEmpty()
                && Objects.equals(
                        before.timeouts().get(Operation.WRITE), after.timeouts().get(Operation.WRITE));
    }
}
