/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.ext.healthchecks.Status;
import java.util.Objects;

/**
 * A readiness check for Vert.x Health Checks, with the same methods as those of vertx-hazelcast and vertx-infinispan. It
 * needs {@code io.vertx:vertx-health-check} on the class path.
 *
 * <pre>{@code
 * HealthChecks checks = HealthChecks.create(vertx).register("cluster-health", ClusterHealthCheck.createProcedure(vertx));
 * router.get("/readiness").handler(HealthCheckHandler.createWithHealthChecks(checks));
 * }</pre>
 *
 * <p>The check is DOWN while this member has not joined the cluster, knows that it lacks data, or has its control keys
 * rejected. All other problems, such as being alone, a full map or lagging members, leave it UP: the first pod must become
 * ready, and a full map must not take all pods out of service at once.
 *
 * <p>If Vert.x is not clustered with a {@link GossipClusterManager}, every run of the check fails with an {@link
 * IllegalStateException} that says so, which Vert.x reports as DOWN.
 *
 * <p><b>Threads:</b> the check may run on any thread. It never blocks and sends nothing to other members.
 */
@SuppressWarnings("exports") // vertx-health-check is optional, so it is not required transitively
public interface ClusterHealthCheck extends Handler<Promise<Status>> {
    /**
     * Creates a check with details.
     *
     * @param vertx the clustered Vert.x instance
     * @return the procedure to register with {@code HealthChecks}
     */
    static ClusterHealthCheck createProcedure(Vertx vertx) {
        return createProcedure(vertx, true);
    }

    /**
     * Creates a check.
     *
     * @param vertx the clustered Vert.x instance
     * @param detailed whether the status has data: {@code {"problems":[{"kind","down","message"}]}}, or {@code {"cause"}}
     *     if the member has not joined. Messages can name members and addresses, but never keys or values
     * @return the procedure to register with {@code HealthChecks}
     */
    static ClusterHealthCheck createProcedure(Vertx vertx, boolean detailed) {
        return new ClusterHealthCheckProcedure(Objects.requireNonNull(vertx, "vertx"), detailed);
    }
}
