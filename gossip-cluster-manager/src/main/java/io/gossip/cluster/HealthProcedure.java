/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.common.internal.status.ClusterManagerJson;
import io.gossip.common.internal.status.ClusterManagerMonitor;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.transport.internal.node.NodeInternals;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import java.util.Optional;

/** The implementation of {@link ClusterHealthCheck}. */
final class HealthProcedure implements ClusterHealthCheck {
    private final Vertx vertx;
    private final boolean detailed;

    HealthProcedure(Vertx vertx, boolean detailed) {
        this.vertx = vertx;
        this.detailed = detailed;
    }

    @Override
    public void handle(Promise<Status> promise) {
        GossipClusterManager manager;
        try {
            manager = ManagerLookup.of(vertx, ClusterHealthCheck.class);
        } catch (IllegalStateException misconfigured) {
            promise.tryFail(misconfigured);
            return;
        }
        promise.tryComplete(Optional.ofNullable(manager.node())
                .flatMap(node -> NodeInternals.of(node).extension(ClusterManagerMonitor.class))
                .map(monitor -> joined(monitor.status()))
                .orElseGet(() -> result(false, JsonObject.of("cause", ManagerLookup.NOT_JOINED))));
    }

    private Status joined(ClusterManagerStatus status) {
        return result(status.isUp(), JsonObject.of("problems", ClusterManagerJson.problems(status)));
    }

    private Status result(boolean up, JsonObject details) {
        Status status = new Status().setOk(up);
        return detailed ? status.setData(details) : status;
    }
}
