/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.common.internal.status.ClusterManagerProblemsJson;
import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.transport.GossipNode;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import java.util.List;

/** The implementation of {@link ClusterHealthCheck}. */
final class ClusterHealthCheckProcedure implements ClusterHealthCheck {
    enum Probe {
        READINESS,
        LIVENESS
    }

    private final Vertx vertx;
    private final Probe probe;
    private final boolean detailed;

    ClusterHealthCheckProcedure(Vertx vertx, boolean detailed, Probe probe) {
        this.probe = probe;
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
        GossipNode node = manager.node();
        if (node == null) {
            promise.tryComplete(
                    result(probe == Probe.LIVENESS, JsonObject.of("cause", ClusterManagerLookup.NOT_JOINED)));
            return;
        }
        Future<List<Problem>> probed = Health.probe(node);
        // Liveness does not wait, because a pause during the wait would run into the timeout of HealthChecks.
        (probe == Probe.LIVENESS ? Future.succeededFuture(Health.problems(node)) : probed)
                .map(this::joined)
                .onComplete(promise::tryComplete, promise::tryFail);
    }

    private Status joined(List<Problem> problems) {
        return result(
                probe == Probe.LIVENESS ? Health.isAlive(problems) : Health.isReady(problems),
                JsonObject.of("problems", ClusterManagerProblemsJson.problems(problems)));
    }

    private Status result(boolean up, JsonObject details) {
        Status status = new Status().setOk(up);
        return detailed ? status.setData(details) : status;
    }
}
