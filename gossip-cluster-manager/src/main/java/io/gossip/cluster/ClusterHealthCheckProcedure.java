/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.common.internal.status.HealthProbe;
import io.gossip.common.internal.status.HealthProbe.Verdict;
import io.gossip.transport.GossipNode;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.ext.healthchecks.Status;

/** The implementation of {@link ClusterHealthCheck}. */
final class ClusterHealthCheckProcedure implements ClusterHealthCheck {
    private final Vertx vertx;
    private final HealthProbe probe;
    private final boolean detailed;

    ClusterHealthCheckProcedure(Vertx vertx, boolean detailed, HealthProbe probe) {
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
        Future<Verdict> checked = node == null
                ? Future.succeededFuture(probe.withoutMember(ClusterManagerLookup.NOT_JOINED))
                : probe.check(node);
        checked.map(verdict -> new Status().setOk(verdict.up()).setData(verdict.data(detailed)))
                .onComplete(promise::tryComplete, promise::tryFail);
    }
}
