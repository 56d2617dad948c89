/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.common.internal.status.HealthProbe;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.ext.healthchecks.Status;
import java.util.Objects;

/**
 * Readiness and liveness checks for Vert.x Health Checks. The readiness check has the same methods as those of
 * vertx-hazelcast and vertx-infinispan. Both need {@code io.vertx:vertx-health-check} on the class path.
 *
 * <pre>{@code
 * HealthChecks checks = HealthChecks.create(vertx).register("cluster-health", ClusterHealthCheck.createProcedure(vertx));
 * router.get("/readiness").handler(HealthCheckHandler.createWithHealthChecks(checks));
 * }</pre>
 *
 * <p>The readiness check is DOWN while this member has not joined the cluster, or has a problem that {@linkplain
 * Kind#isDown is down}, such as missing data or a stopped event loop. Other problems, such as being alone, a partition or a
 * full map, leave it UP: the first pod must become ready, and one fault must not take all pods out of service at once. The
 * liveness check is DOWN only for a problem that {@linkplain Kind#needsRestart needs a restart}.
 *
 * <p>If Vert.x is not clustered with a {@link GossipClusterManager}, every run of the check fails with an {@link
 * IllegalStateException} that says so, which Vert.x reports as DOWN.
 *
 * <p><b>Threads:</b> the check may run on any thread. It never blocks and sends nothing to other members. It
 * completes at once, except that the readiness check waits up to half a second if the event loop of the node is late.
 */
@SuppressWarnings("exports") // vertx-health-check is optional, so it is not required transitively
public interface ClusterHealthCheck extends Handler<Promise<Status>> {
    /**
     * Creates a readiness check with details.
     *
     * @param vertx the clustered Vert.x instance
     * @return the procedure to register with {@code HealthChecks}
     */
    static ClusterHealthCheck createProcedure(Vertx vertx) {
        return createProcedure(vertx, true);
    }

    /**
     * Creates a readiness check.
     *
     * @param vertx the clustered Vert.x instance
     * @param detailed whether the status has data: {@code {"problems":[{"kind","down","message"}]}}, or {@code {"cause"}}
     *     if the member has not joined. Messages can name members and addresses, but never keys or values
     * @return the procedure to register with {@code HealthChecks}
     */
    static ClusterHealthCheck createProcedure(Vertx vertx, boolean detailed) {
        return new ClusterHealthCheckProcedure(Objects.requireNonNull(vertx, "vertx"), detailed, HealthProbe.READINESS);
    }

    /**
     * Creates a liveness check with details. It is UP before the member has joined and after it has left, and when the
     * process resumes from a pause. A blocked event loop fails it 2 s after any check has first found the loop late.
     *
     * @param vertx the clustered Vert.x instance
     * @return the procedure to register with a {@code HealthChecks} other than that of the readiness check
     */
    static ClusterHealthCheck createLivenessProcedure(Vertx vertx) {
        return createLivenessProcedure(vertx, true);
    }

    /**
     * Creates a liveness check, like {@link #createLivenessProcedure(Vertx)}.
     *
     * @param vertx the clustered Vert.x instance
     * @param detailed whether the status has the same data as that of {@link #createProcedure(Vertx, boolean)}
     * @return the procedure to register with a {@code HealthChecks} other than that of the readiness check
     */
    static ClusterHealthCheck createLivenessProcedure(Vertx vertx, boolean detailed) {
        return new ClusterHealthCheckProcedure(Objects.requireNonNull(vertx, "vertx"), detailed, HealthProbe.LIVENESS);
    }
}
