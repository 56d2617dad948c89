/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.WriteCondition;
import io.gossip.eventbus.WriteReply;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.EntityTagCondition;
import io.gossip.web.internal.routing.ProblemException;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes of this member's keys on the conditions that requests make (RFC 9110 §13), and the tags of what they leave. The node
 * looks at the conditions in the same step as it writes, so that nobody comes between.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class ConditionalWrites {
    private static final long ABSENT = 0; // the version of what cannot be read

    private final SnapshotTracker cluster;
    private final GossipService service;

    public ConditionalWrites(SnapshotTracker cluster, GossipService service) {
        this.cluster = cluster;
        this.service = service;
    }

    /**
     * The node, which writes only on the conditions of a request.
     *
     * @throws ProblemException 400 if one of them is malformed, 503 if there is no node that they could be about
     */
    public GossipService on(RoutingContext context) {
        boolean wants = context.request().headers().contains(EntityTagCondition.IF_MATCH);
        EntityTagCondition wanted = EntityTagCondition.strictlyIn(context, EntityTagCondition.IF_MATCH);
        EntityTagCondition unwanted = EntityTagCondition.strictlyIn(context, EntityTagCondition.IF_NONE_MATCH);
        return wants || !unwanted.members().isEmpty()
                ? service.onlyIf(condition(
                        wants, wanted, unwanted, cluster.current().self().generation()))
                : service;
    }

    /** Adds the tag of the entry that a write left to the answer. Returns the reply. */
    public WriteReply tagged(RoutingContext context, WriteReply reply) {
        cluster.generation()
                .map(generation -> EntityTag.ofEntry(generation, reply.version()))
                .ifPresent(tag -> context.response().putHeader("ETag", tag.text()));
        return reply;
    }

    /** The live members that do not know of a write in time; none as soon as all know. */
    public Future<Set<NodeIdentity>> known(WriteReply reply, Duration patience) {
        return service.awaitKnown(reply.version(), patience);
    }

    private static WriteCondition condition(
            boolean wants, EntityTagCondition wanted, EntityTagCondition unwanted, long generation) {
        @Nullable Set<Long> versions = wants && !wanted.haveAny() ? wanted.entryVersions(generation) : null;
        Set<Long> otherVersions = unwanted.weakly().entryVersions(generation);
        if (wanted.haveAny()) {
            otherVersions.add(ABSENT);
        }
        if (unwanted.haveAny()) {
            versions = versions == null ? Set.of(ABSENT) : Set.of(); // nothing is both absent and named
        }
        return new WriteCondition(generation, versions, otherVersions);
    }
}
