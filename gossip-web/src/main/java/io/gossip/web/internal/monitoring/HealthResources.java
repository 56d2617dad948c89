/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.monitoring;

import io.gossip.eventbus.NodeStatus;
import io.gossip.eventbus.Readiness;
import io.gossip.transport.group.GroupStatus;
import io.gossip.web.internal.cluster.CachedNodeQuery;
import io.gossip.web.internal.rendering.UncachedJsonResponder;
import io.gossip.web.internal.routing.AccessLevel;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Serves the liveness and readiness probes {@code GET /health/live} and {@code GET /health/ready}, and the health of
 * the Raft group.
 *
 * <p>Liveness fails only for problems that a restart fixes: the node's event loop is unresponsive, or gossip rounds
 * have stopped. A node that is not deployed, has left or is reopening its socket is not ready, but that is no reason to
 * restart its process.
 *
 * <p>A {@link CachedNodeQuery} bounds the load that probes put on the node.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class HealthResources {
    private static final Readiness ALIVE = new Readiness(true, "");
    static final long TIMEOUT_SECONDS = 2;
    private static final Readiness UNRESPONSIVE = new Readiness(
            false,
            "the event loop of the node has not responded for " + TIMEOUT_SECONDS
                    + " s; take a thread dump to find what blocks it, and restart the node if this persists");
    private static final long MIN_STALL_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int STALLED_INTERVALS = 10;

    private final CachedNodeQuery<NodeStatus> statuses;
    private long stallNanos;
    private final LongSupplier nanoTime;
    private final AccessLevel requiredAccess;
    private long rounds = -1;
    private long roundsNanos;

    public HealthResources(
            CachedNodeQuery<NodeStatus> statuses,
            Duration interval,
            LongSupplier nanoTime,
            AccessLevel requiredAccess) {
        this.statuses = statuses;
        interval(interval);
        this.nanoTime = nanoTime;
        this.requiredAccess = requiredAccess;
    }

    /** Sets the gossip interval, from which the time that counts as a stall is derived. */
    public void interval(Duration interval) {
        stallNanos = Math.max(MIN_STALL_NANOS, STALLED_INTERVALS * interval.toNanos());
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.at("/health/live").readBy(requiredAccess, this::live));
        resources.add(HttpResource.at("/health/ready").readBy(requiredAccess, this::ready));
    }

    /**
     * Adds {@code GET /health/group}. It is separate from readiness, because members that wait for each other to become
     * ready would never bootstrap a Raft group.
     */
    public void addGroupTo(ResourceRouter resources, CachedNodeQuery<Optional<GroupStatus>> groups) {
        resources.add(HttpResource.at("/health/group")
                .readBy(
                        requiredAccess,
                        context -> respond(
                                context, groups.get().map(HealthResources::health), HealthResources::unavailable)));
    }

    private static Readiness health(Optional<GroupStatus> group) {
        if (group.isEmpty()) {
            return new Readiness(true, "this member does not use consistent data");
        }
        GroupStatus status = group.get();
        String trouble = status.trouble();
        return trouble != null
                ? new Readiness(false, trouble)
                : new Readiness(
                        true,
                        "group %s has a leader and %s voters; %s operations were rejected at this member"
                                .formatted(status.group(), status.voters().size(), status.refused()));
    }

    private static Readiness unavailable(Throwable failure) {
        return new Readiness(false, String.valueOf(failure.getMessage()));
    }

    private void live(RoutingContext context) {
        respond(context, statuses.get().map(this::liveness), unavailable -> ALIVE);
    }

    private void ready(RoutingContext context) {
        respond(context, statuses.get().map(NodeStatus::readiness), HealthResources::unavailable);
    }

    private static void respond(
            RoutingContext context, Future<Readiness> result, Function<Throwable, Readiness> unavailable) {
        result.timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .otherwise(failure -> failure instanceof TimeoutException ? UNRESPONSIVE : unavailable.apply(failure))
                .onSuccess(health -> respond(context, health));
    }

    private Readiness liveness(NodeStatus status) {
        long now = nanoTime.getAsLong();
        if (status.stats().rounds() != rounds) {
            rounds = status.stats().rounds();
            roundsNanos = now;
        }
        long sinceLastRound = now - roundsNanos;
        return sinceLastRound < stallNanos
                ? ALIVE
                : new Readiness(
                        false,
                        "no gossip round for " + TimeUnit.NANOSECONDS.toSeconds(sinceLastRound)
                                + " s; check the log for errors, and restart the node");
    }

    private static void respond(RoutingContext context, Readiness health) {
        if (context.response().ended() || context.response().closed()) {
            return;
        }
        context.response().setStatusCode(health.ready() ? 200 : 503);
        UncachedJsonResponder.send(context, body(health));
    }

    private static JsonObject body(Readiness health) {
        JsonObject body = new JsonObject().put("status", health.ready() ? "UP" : "DOWN");
        return health.reason().isEmpty() ? body : body.put("reason", health.reason());
    }
}
