/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.web.internal.rendering.BodyWriters;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.EntityTagCondition;
import io.gossip.web.internal.rendering.JsonDocument;
import io.gossip.web.internal.routing.ProblemException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.function.Supplier;

/**
 * Answers reads of the latest picture: with 304 if the reader has what is there, after having waited for a change if it
 * asks for that, with headers alone to HEAD, with the document otherwise. What headers can say is said without making the
 * document.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class ConditionalReads {
    private final SnapshotTracker cluster;
    private final LongPolls held;
    private final BodyWriters writers;

    public ConditionalReads(SnapshotTracker cluster, LongPolls held, BodyWriters writers) {
        this.cluster = cluster;
        this.held = held;
        this.writers = writers;
    }

    /** Answers one request that is about seed nodes or the protocol version, too: what the node alone can tell. */
    public void answerSettled(RoutingContext context, long waitMillis, Selection selection) {
        cluster.settled().onComplete(settled -> answer(context, waitMillis, selection), context::fail);
    }

    /**
     * Answers one request.
     *
     * @param waitMillis how long the answer may be held; 0 for not at all
     * @param selection finds what is asked for
     */
    public void answer(RoutingContext context, long waitMillis, Selection selection) {
        try {
            Selected selected = selection.in(cluster.current());
            EntityTag tag = selected.tag();
            EntityTagCondition.requireMatch(context, tag);
            if (waitMillis > 0 && EntityTagCondition.isNamed(context, tag)) {
                held.hold(context, waitMillis, () -> isStill(tag, selection), () -> answer(context, 0, selection));
            } else if (!answeredWithoutBody(context, tag)) {
                selected.document().get().onComplete(document -> send(context, document), context::fail);
            }
        } catch (RuntimeException failure) {
            context.fail(failure);
        }
    }

    private boolean isStill(EntityTag tag, Selection selection) {
        try {
            return selection.in(cluster.current()).tag().equals(tag);
        } catch (RuntimeException gone) { // which the answer tells
            return false;
        }
    }

    /** Answers 304 if the reader has what the tag names; a HEAD too, without the length that only the document tells. */
    private static boolean answeredWithoutBody(RoutingContext context, EntityTag tag) {
        if (EntityTagCondition.isKnown(context, tag)) {
            headers(context.response(), tag).setStatusCode(304).end();
            return true;
        }
        if (context.request().method().equals(HttpMethod.HEAD)) {
            describe(context.response(), tag).end();
            return true;
        }
        return false;
    }

    private void send(RoutingContext context, JsonDocument document) {
        if (context.response().ended() || context.response().closed()) {
            return;
        }
        HttpServerResponse response = describe(context.response(), document.tag())
                .putHeader("Content-Length", Long.toString(document.body().length()));
        List<Buffer> chunks = document.body().buffers();
        if (chunks.size() == 1) {
            response.end(chunks.get(0));
        } else {
            writers.write(context.request(), document.body());
        }
    }

    private static HttpServerResponse describe(HttpServerResponse response, EntityTag tag) {
        return headers(response, tag)
                .putHeader("Content-Type", "application/json")
                .putHeader("X-Content-Type-Options", "nosniff");
    }

    private static HttpServerResponse headers(HttpServerResponse response, EntityTag tag) {
        return response.putHeader("ETag", tag.text())
                .putHeader("Vary", "Accept")
                .putHeader("Cache-Control", "no-cache"); // may be kept, but ask before use
    }

    /** Finds what a request asks for. */
    public interface Selection {
        /**
         * Looks into a picture.
         *
         * @param picture the latest
         * @return what was found
         * @throws ProblemException 404 if it is not there
         */
        Selected in(ClusterPicture picture);
    }

    /**
     * What a request asks for.
     *
     * @param tag equal as long as the document would be
     * @param document makes it
     */
    public record Selected(EntityTag tag, Supplier<Future<JsonDocument>> document) {}
}
