/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.common.internal.status.HealthProbe;
import io.gossip.common.internal.status.HealthProbe.Verdict;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.VertxLocalMemberRegistry;
import io.gossip.eventbus.internal.lifecycle.NoNodeException;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.ext.healthchecks.Status;
import java.util.Objects;

/**
 * Readiness and liveness checks of a {@link GossipVerticle} for Vert.x Health Checks. They need {@code io.vertx:vertx-health-check} on
 * the class path, and work with or without a cluster manager.
 *
 * <pre>{@code
 * HealthChecks checks = HealthChecks.create(vertx).register("gossip", GossipHealthCheck.createProcedure(vertx));
 * router.get("/readiness").handler(HealthCheckHandler.createWithHealthChecks(checks));
 * }</pre>
 *
 * <p>The readiness check reports the member's {@link Readiness}, as {@code /health/ready} does, and is DOWN while no member runs.
 * The liveness check is DOWN only for a {@linkplain GossipService#problems problem} that needs a restart. You can create both before you
 * deploy the verticle, and they follow a member that replaces it.
 *
 * <p>The data of a detailed status has {@code "problems":[{"kind","down","message"}]} while a member runs, and {@code "cause"} if none
 * runs or it still waits for a peer. Both can name members and addresses, but never keys or values.
 *
 * <p><b>Threads:</b> a check may run on any thread. It never blocks and sends nothing to other members. The liveness check completes
 * at once, and the readiness check waits for a turn of the member's event loop, unless that is known to be blocked.
 */
@SuppressWarnings("exports") // vertx-health-check is optional, so it is not required transitively
public final class GossipHealthCheck implements Handler<Promise<Status>> {
    private final Vertx vertx;
    private final GossipAddresses addresses;
    private final boolean detailed;
    private final HealthProbe probe;

    private GossipHealthCheck(Vertx vertx, String addressPrefix, boolean detailed, HealthProbe probe) {
        this.vertx = Objects.requireNonNull(vertx, "vertx");
        this.addresses = new GossipAddresses(addressPrefix);
        this.detailed = detailed;
        this.probe = probe;
    }

    /**
     * Creates a readiness check with details, for the member with the default address prefix.
     *
     * @param vertx the instance in which the member runs
     * @return the procedure to register with {@code HealthChecks}
     */
    public static GossipHealthCheck createProcedure(Vertx vertx) {
        return createProcedure(vertx, GossipAddresses.DEFAULT_PREFIX, true);
    }

    /**
     * Creates a readiness check.
     *
     * @param vertx the instance in which the member runs
     * @param addressPrefix the member's {@linkplain GossipOptions#setAddressPrefix address prefix}
     * @param detailed whether the status has data; pass false for a public route
     * @return the procedure to register with {@code HealthChecks}
     */
    public static GossipHealthCheck createProcedure(Vertx vertx, String addressPrefix, boolean detailed) {
        return new GossipHealthCheck(vertx, addressPrefix, detailed, HealthProbe.READINESS);
    }

    /**
     * Creates a liveness check with details, for the member with the default address prefix.
     *
     * @param vertx the instance in which the member runs
     * @return the procedure to register with a {@code HealthChecks} other than that of the readiness check
     */
    public static GossipHealthCheck createLivenessProcedure(Vertx vertx) {
        return createLivenessProcedure(vertx, GossipAddresses.DEFAULT_PREFIX, true);
    }

    /**
     * Creates a liveness check.
     *
     * @param vertx the instance in which the member runs
     * @param addressPrefix the member's {@linkplain GossipOptions#setAddressPrefix address prefix}
     * @param detailed whether the status has data; pass false for a public route
     * @return the procedure to register with a {@code HealthChecks} other than that of the readiness check
     */
    public static GossipHealthCheck createLivenessProcedure(Vertx vertx, String addressPrefix, boolean detailed) {
        return new GossipHealthCheck(vertx, addressPrefix, detailed, HealthProbe.LIVENESS);
    }

    /** Runs the check, and completes the promise with its result. {@code HealthChecks} calls this method. */
    @Override
    public void handle(Promise<Status> promise) {
        verdict()
                .map(verdict -> new Status().setOk(verdict.up()).setData(verdict.data(detailed)))
                .onComplete(promise::tryComplete, promise::tryFail);
    }

    private Future<Verdict> verdict() {
        return VertxLocalMemberRegistry.latest(vertx, addresses)
                .flatMap(running -> VertxLocalMemberRegistry.node(vertx, addresses))
                .map(node -> probe.check(node).compose(this::withReadiness))
                .orElseGet(() -> Future.succeededFuture(withoutMember()));
    }

    /** The problems come first, because one of them is an event loop that cannot answer. */
    private Future<Verdict> withReadiness(Verdict problems) {
        if (probe == HealthProbe.LIVENESS || !problems.up()) {
            return Future.succeededFuture(problems);
        }
        return GossipService.create(vertx, addresses.prefix())
                .status()
                .map(NodeStatus::readiness)
                .map(readiness -> readiness.ready() ? problems : problems.downBecause(readiness.reason()))
                .recover(failure -> failure instanceof NoNodeException
                        ? Future.succeededFuture(withoutMember())
                        : Future.failedFuture(failure));
    }

    private Verdict withoutMember() {
        return probe.withoutMember("No member with the address prefix '" + addresses.prefix()
                + "' is running: its GossipVerticle has not started, or it has left");
    }
}
