/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Operation;
import io.gossip.transport.GossipNode;
import java.util.Objects;

/**
 * Finds out whether all members acknowledged the writes since this probe was created. They did unless the writer reports a write
 * timeout or a lagging member.
 */
final class AcknowledgementProbe {
    private final GossipNode node;
    private final ClusterManagerStatus before;

    AcknowledgementProbe(GossipNode node) {
        this.node = node;
        before = status();
    }

    int laggingMembers() {
        return status().laggingMembers().size();
    }

    boolean allAcknowledged() {
        ClusterManagerStatus after = status();
        return before.laggingMembers().isEmpty()
                && after.laggingMembers().isEmpty()
                && Objects.equals(
                        before.timeouts().get(Operation.WRITE), after.timeouts().get(Operation.WRITE));
    }

    private ClusterManagerStatus status() {
        return Health.managerStatus(node).orElseThrow();
    }
}
