/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.common.internal.status.ClusterManagerProblemsJson;
import io.gossip.common.internal.status.ClusterManagerStatusSupplier;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.transport.internal.node.NodeInternals;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import java.util.Optional;

/** The implementation of {@link ClusterHealthCheck}. */
final class ClusterHealthCheckProcedure implements ClusterHealthCheck {
    private final Vertx vertx;
    private final boolean detailed;

    ClusterHealthCheckProcedure(Vertx vertx, boolean detailed) {
        this.vertx = vertx;
        this.detailed = detailed;
    }

    @Override
    public void handle(Promise<Status> promise) {
        GossipClusterManager manager;
        try {
            manager = ClusterManagerLookup.of(vertx, ClusterHealthCheck.class);
        } catch (IllegalStateException misconfigured) {
            promise.tryFail(misconfigured);
            return;
        }
        promise.tryComplete(Optional.ofNullable(manager.node())
                .flatMap(node -> NodeInternals.of(node).extension(ClusterManagerStatusSupplier.class))
                .map(monitor -> joined(monitor.status()))
                .orElseGet(() -> result(false, JsonObject.of("cause", ClusterManagerLookup.NOT_JOINED))));
    }

    private Status joined(ClusterManagerStatus status) {
        return result(status.isUp(), JsonObject.of("problems", ClusterManagerProblemsJson.problems(status)));
    }

    private Status result(boolean up, JsonObject details) {
        Status status = new Status().setOk(up);
        return detailed ? status.setData(details) : status;
    }
}
