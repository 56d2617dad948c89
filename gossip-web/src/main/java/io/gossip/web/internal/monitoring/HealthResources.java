/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.monitoring;

import io.gossip.eventbus.NodeStatus;
import io.gossip.eventbus.Readiness;
import io.gossip.transport.group.GroupStatus;
import io.gossip.web.internal.cluster.CachedQuery;
import io.gossip.web.internal.rendering.JsonResponse;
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
 * {@code GET /health/live} and {@code GET /health/ready}: what an orchestrator asks before it restarts a process, or
 * sends it work.
 *
 * <p>Not alive is only what a restart heals: the event loop of the node does not answer, or runs no rounds. A node that
 * is not deployed, has left, or re-opens its socket is not ready, but restarting the process of which it is a part would
 * not be called for.
 *
 * <p>However often it is asked, the node answers no more often than {@link CachedQuery} asks it.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class HealthResources {
    private static final Readiness ALIVE = new Readiness(true, "");
    static final long ANSWER_SECONDS = 2;
    private static final Readiness SILENT =
            new Readiness(false, "the event loop of the node has not answered for " + ANSWER_SECONDS + " s");
    private static final long LEAST_STALL_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int STALLED_INTERVALS = 10;

    private final CachedQuery<NodeStatus> statuses;
    private long stallNanos;
    private final LongSupplier nanoTime;
    private final AccessLevel needed;
    private long rounds = -1;
    private long roundsNanos;

    public HealthResources(
            CachedQuery<NodeStatus> statuses, Duration interval, LongSupplier nanoTime, AccessLevel needed) {
        this.statuses = statuses;
        this.stallNanos = Math.max(LEAST_STALL_NANOS, STALLED_INTERVALS * interval.toNanos());
        this.nanoTime = nanoTime;
        this.needed = needed;
    }

    /** Rounds come at another interval from now on, so another time without one is too long. */
    public void interval(Duration interval) {
        stallNanos = Math.max(LEAST_STALL_NANOS, STALLED_INTERVALS * interval.toNanos());
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.at("/health/live").readBy(needed, this::live));
        resources.add(HttpResource.at("/health/ready").readBy(needed, this::ready));
    }

    /** {@code GET /health/group}. No part of readiness: members that wait for one another to be ready would never found a group. */
    public void addGroupTo(ResourceRouter resources, CachedQuery<Optional<GroupStatus>> groups) {
        resources.add(HttpResource.at("/health/group")
                .readBy(
                        needed,
                        context ->
                                answer(context, groups.get().map(HealthResources::verdict), HealthResources::absent)));
    }

    private static Readiness verdict(Optional<GroupStatus> group) {
        if (group.isEmpty()) {
            return new Readiness(true, "this member takes no part in consistent data");
        }
        GroupStatus status = group.get();
        String trouble = status.trouble();
        return trouble != null
                ? new Readiness(false, trouble)
                : new Readiness(
                        true,
                        "group %s has a leader and %s voters; %s operations were refused here"
                                .formatted(status.group(), status.voters().size(), status.refused()));
    }

    private static Readiness absent(Throwable failure) {
        return new Readiness(false, String.valueOf(failure.getMessage()));
    }

    private void live(RoutingContext context) {
        answer(context, statuses.get().map(this::liveness), absent -> ALIVE);
    }

    private void ready(RoutingContext context) {
        answer(context, statuses.get().map(NodeStatus::readiness), HealthResources::absent);
    }

    private static void answer(RoutingContext context, Future<Readiness> heard, Function<Throwable, Readiness> absent) {
        heard.timeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                .otherwise(failure -> failure instanceof TimeoutException ? SILENT : absent.apply(failure))
                .onSuccess(verdict -> answer(context, verdict));
    }

    private Readiness liveness(NodeStatus status) {
        long now = nanoTime.getAsLong();
        if (status.stats().rounds() != rounds) {
            rounds = status.stats().rounds();
            roundsNanos = now;
        }
        long still = now - roundsNanos;
        return still < stallNanos
                ? ALIVE
                : new Readiness(false, "no gossip round for " + TimeUnit.NANOSECONDS.toSeconds(still) + " s");
    }

    private static void answer(RoutingContext context, Readiness verdict) {
        if (context.response().ended() || context.response().closed()) {
            return;
        }
        context.response().setStatusCode(verdict.ready() ? 200 : 503);
        JsonResponse.send(context, body(verdict));
    }

    private static JsonObject body(Readiness verdict) {
        JsonObject body = new JsonObject().put("status", verdict.ready() ? "UP" : "DOWN");
        return verdict.reason().isEmpty() ? body : body.put("reason", verdict.reason());
    }
}
