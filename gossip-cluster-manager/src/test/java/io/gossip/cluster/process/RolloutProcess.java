/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import io.gossip.cluster.ClusterHealthCheck;
import io.gossip.cluster.GossipClusterManager;
import io.gossip.consistent.ConsistentData;
import io.gossip.transport.ShutdownHook;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.healthchecks.Status;

/**
 * The application that {@code testing/system/rollouts} replaces. It has the operations of {@link UpgradeProcess} and the path {@code /ready} on port
 * 8080, and takes its settings from the environment. It may use only the API of the previous release.
 */
public final class RolloutProcess {
    private RolloutProcess() {}

    /** Runs a member until the process is terminated, and then leaves gracefully. */
    public static void main(String[] args) {
        Vertx vertx = Vertx.builder()
                .withClusterManager(new GossipClusterManager())
                .buildClustered()
                .await();
        ShutdownHook.install(vertx);
        UpgradeProcess operations = new UpgradeProcess(vertx, ConsistentData.of(vertx));
        vertx.createHttpServer()
                .requestHandler(request -> {
                    if (request.path().equals("/ready")) {
                        probe(vertx, request.response());
                    } else {
                        operations.respond(request);
                    }
                })
                .listen(8080)
                .await();
    }

    private static void probe(Vertx vertx, HttpServerResponse response) {
        Future.<Status>future(ClusterHealthCheck.createProcedure(vertx))
                .otherwise(Status.KO())
                .onSuccess(status ->
                        response.setStatusCode(status.isOk() ? 200 : 503).end());
    }
}
