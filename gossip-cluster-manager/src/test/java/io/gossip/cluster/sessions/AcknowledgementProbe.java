/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Operation;
import io.gossip.transport.GossipNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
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

    /** Returns the names of the problems when this probe was created, and whether the member was ready. */
    JsonObject health() {
        List<String> problems = before.problems().stream()
                .map(problem -> problem.kind().label())
                .toList();
        return JsonObject.of("outcomes", new JsonArray(problems), "up", before.isUp());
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
