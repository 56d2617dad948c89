/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.monitoring;

import io.gossip.common.internal.status.ClusterManagerProblemsJson;
import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.eventbus.NodeStatus;
import io.gossip.eventbus.Readiness;
import io.gossip.eventbus.internal.lifecycle.NoNodeException;
import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.internal.node.ClusteredVertxMarker;
import io.gossip.web.internal.cluster.CachedNodeQuery;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.rendering.UncachedJsonResponder;
import io.gossip.web.internal.routing.AccessLevel;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Serves the liveness and readiness probes {@code GET /health/live} and {@code GET /health/ready}, the problems behind
 * them, and the health of the Raft group.
 *
 * <p>{@link Health} decides which problems fail a probe. A node that is not deployed or has left is not ready, but that is
 * no reason to restart its process. A node whose problems cannot be read fails both probes.
 *
 * <p>A {@link CachedNodeQuery} bounds the load that probes put on the node.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class HealthResources {
    private static final Readiness ALIVE = new Readiness(true, "");
    private static final Readiness STARTING =
            new Readiness(false, "the member is still starting; if this persists, read its log");
    static final long TIMEOUT_SECONDS = 2;
    private static final Readiness UNRESPONSIVE = new Readiness(
            false,
            "the event loop of the node has not responded for " + TIMEOUT_SECONDS
                    + " s; take a thread dump to find what blocks it, and restart the node if this persists");
    private static final long RECHECK_MILLIS = 100;

    private final Supplier<Future<List<Problem>>> problems;
    private final CachedNodeQuery<NodeStatus> statuses;
    private final AccessLevel requiredAccess;

    public HealthResources(
            Supplier<Future<List<Problem>>> problems,
            CachedNodeQuery<NodeStatus> statuses,
            AccessLevel requiredAccess) {
        this.problems = problems;
        this.statuses = statuses;
        this.requiredAccess = requiredAccess;
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.at("/health/live").readBy(requiredAccess, this::live));
        resources.add(HttpResource.at("/health/ready").readBy(requiredAccess, this::ready));
        resources.add(HttpResource.json("/api/v1/problems").read(this::list));
    }

    /**
     * Adds {@code GET /health/group}. It is separate from readiness, because members that wait for each other to become
     * ready would never bootstrap a Raft group.
     */
    public void addGroupTo(ResourceRouter resources, CachedNodeQuery<Optional<GroupStatus>> groups) {
        resources.add(HttpResource.at("/health/group")
                .readBy(requiredAccess, context -> respond(context, groups.get().map(HealthResources::health))));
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

    private void list(RoutingContext context) {
        RequestParameters.of(context);
        problems.get()
                .map(found -> JsonObject.of("problems", ClusterManagerProblemsJson.problems(found)))
                .onComplete(body -> UncachedJsonResponder.send(context, body), FailureResponder.to(context));
    }

    /** Waits until a blocked loop runs again or counts as stopped. It has no timeout, which a pause could trigger. */
    private void live(RoutingContext context) {
        probe().onFailure(failure -> respond(context, unavailable(failure))).onSuccess(found -> {
            if (!Health.isAlive(found)) {
                respond(context, new Readiness(false, Health.describe(found)));
            } else if (found.stream().noneMatch(problem -> problem.kind() == Kind.LOOP_BLOCKED)) {
                respond(context, ALIVE);
            } else {
                context.vertx().timer(RECHECK_MILLIS).onSuccess(elapsed -> live(context));
            }
        });
    }

    private void ready(RoutingContext context) {
        respond(context, probe().compose(found -> readiness(context.vertx(), found)));
    }

    /** The start can still fail after the hold, for example if the port of the event bus is taken. */
    private Future<Readiness> readiness(Vertx vertx, List<Problem> found) {
        if (!Health.isReady(found)) {
            return Future.succeededFuture(new Readiness(false, Health.describe(found)));
        }
        return ClusteredVertxMarker.isStarting(vertx)
                ? Future.succeededFuture(STARTING)
                : statuses.get().map(NodeStatus::readiness);
    }

    /** A node that does not run has no problems, nor has other code at its address that does not know the request. */
    private Future<List<Problem>> probe() {
        return problems.get()
                .recover(failure -> failure instanceof NoNodeException
                                || (failure instanceof ReplyException reply && reply.failureCode() == 400)
                        ? Future.succeededFuture(List.of())
                        : Future.failedFuture(failure));
    }

    private static void respond(RoutingContext context, Future<Readiness> result) {
        result.timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .otherwise(failure -> failure instanceof TimeoutException ? UNRESPONSIVE : unavailable(failure))
                .onSuccess(health -> respond(context, health));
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
