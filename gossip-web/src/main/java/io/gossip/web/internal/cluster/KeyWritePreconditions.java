/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.WriteCondition;
import io.gossip.eventbus.WriteReply;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.EntityTagCondition;
import io.gossip.web.internal.routing.HttpProblemException;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies HTTP preconditions (RFC 9110 §13) to writes of this member's keys, and tags the responses. The node checks a
 * condition and writes in one atomic step.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class KeyWritePreconditions {
    private static final long ABSENT = 0; // the version of a missing or deleted key

    private final LocalNodeViewTracker cluster;
    private final GossipService service;

    public KeyWritePreconditions(LocalNodeViewTracker cluster, GossipService service) {
        this.cluster = cluster;
        this.service = service;
    }

    /**
     * Returns a service whose writes are subject to the preconditions of a request.
     *
     * @throws HttpProblemException 400 if a precondition is malformed, or 503 if there is one and no node is running
     */
    public GossipService on(RoutingContext context) {
        boolean hasIfMatch = context.request().headers().contains(EntityTagCondition.IF_MATCH);
        EntityTagCondition ifMatch = EntityTagCondition.parseStrictly(context, EntityTagCondition.IF_MATCH);
        EntityTagCondition ifNoneMatch = EntityTagCondition.parseStrictly(context, EntityTagCondition.IF_NONE_MATCH);
        return hasIfMatch || !ifNoneMatch.tags().isEmpty()
                ? service.onlyIf(condition(
                        hasIfMatch,
                        ifMatch,
                        ifNoneMatch,
                        cluster.current().self().generation()))
                : service;
    }

    /** Adds the entity tag of the written entry to the response, and returns the reply. */
    public WriteReply addEntityTag(RoutingContext context, WriteReply reply) {
        cluster.generation()
                .map(generation -> EntityTag.ofEntry(generation, reply.version()))
                .ifPresent(tag -> context.response().putHeader("ETag", tag.text()));
        return reply;
    }

    /** Waits until all live members have acknowledged a write, and returns those that did not before the timeout. */
    public Future<Set<NodeIdentity>> awaitAcknowledgements(WriteReply reply, Duration timeout) {
        return service.awaitKnown(reply.version(), timeout);
    }

    private static WriteCondition condition(
            boolean hasIfMatch, EntityTagCondition ifMatch, EntityTagCondition ifNoneMatch, long generation) {
        @Nullable Set<Long> versions = hasIfMatch && !ifMatch.hasWildcard() ? ifMatch.entryVersions(generation) : null;
        Set<Long> otherVersions = ifNoneMatch.withoutWeakPrefixes().entryVersions(generation);
        if (ifMatch.hasWildcard()) {
            otherVersions.add(ABSENT);
        }
        if (ifNoneMatch.hasWildcard()) {
            versions = versions == null ? Set.of(ABSENT) : Set.of(); // an absent key matches no tag
        }
        return new WriteCondition(generation, versions, otherVersions);
    }
}
