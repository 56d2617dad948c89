/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.EntityTagCondition;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.rendering.RenderedJsonDocument;
import io.gossip.web.internal.rendering.SlowClientEvictingBodySender;
import io.gossip.web.internal.routing.HttpProblemException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.function.Supplier;

/**
 * Handles conditional requests and long polls for data in the latest snapshot. The response is 304 if the client's
 * entity tag is current, and has only headers for HEAD. In both cases, the document is not rendered.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class ConditionalLongPollHandler {
    private final LocalNodeViewTracker cluster;
    private final LongPollRegistry longPolls;
    private final SlowClientEvictingBodySender writers;

    public ConditionalLongPollHandler(
            LocalNodeViewTracker cluster, LongPollRegistry longPolls, SlowClientEvictingBodySender writers) {
        this.cluster = cluster;
        this.longPolls = longPolls;
        this.writers = writers;
    }

    /** Serves a request whose response includes the seed nodes or the protocol version, which are refreshed first. */
    public void respondWithSettings(RoutingContext context, long waitMillis, Selector selector) {
        cluster.refreshSettings()
                .onComplete(refreshed -> respond(context, waitMillis, selector), FailureResponder.to(context));
    }

    /**
     * Serves a request.
     *
     * @param waitMillis how long to wait for a change; 0 disables long polling
     * @param selector finds the requested data
     */
    public void respond(RoutingContext context, long waitMillis, Selector selector) {
        try {
            Selected selected = selector.in(cluster.current());
            EntityTag tag = selected.tag();
            EntityTagCondition.requireMatch(context, tag);
            if (waitMillis > 0 && EntityTagCondition.listsTag(context, tag)) {
                longPolls.hold(
                        context, waitMillis, () -> isUnchanged(tag, selector), () -> respond(context, 0, selector));
            } else if (!respondedWithoutBody(context, tag)) {
                selected.document().get().onComplete(document -> send(context, document), FailureResponder.to(context));
            }
        } catch (RuntimeException failure) {
            FailureResponder.send(context, failure);
        }
    }

    private boolean isUnchanged(EntityTag tag, Selector selector) {
        try {
            return selector.in(cluster.current()).tag().equals(tag);
        } catch (RuntimeException unavailable) { // the response will report it
            return false;
        }
    }

    /**
     * Responds to a matching {@code If-None-Match} with 304, and to HEAD with headers. The length is omitted, because
     * it is known only after rendering.
     */
    private static boolean respondedWithoutBody(RoutingContext context, EntityTag tag) {
        if (EntityTagCondition.isNotModified(context, tag)) {
            headers(context.response(), tag).setStatusCode(304).end();
            return true;
        }
        if (context.request().method().equals(HttpMethod.HEAD)) {
            contentHeaders(context.response(), tag).end();
            return true;
        }
        return false;
    }

    private void send(RoutingContext context, RenderedJsonDocument document) {
        if (context.response().ended() || context.response().closed()) {
            return;
        }
        HttpServerResponse response = contentHeaders(context.response(), document.tag())
                .putHeader("Content-Length", Long.toString(document.body().length()));
        List<Buffer> chunks = document.body().buffers();
        if (chunks.size() == 1) {
            response.end(chunks.get(0));
        } else {
            writers.write(context.request(), document.body());
        }
    }

    private static HttpServerResponse contentHeaders(HttpServerResponse response, EntityTag tag) {
        return headers(response, tag)
                .putHeader("Content-Type", "application/json")
                .putHeader("X-Content-Type-Options", "nosniff");
    }

    private static HttpServerResponse headers(HttpServerResponse response, EntityTag tag) {
        response.headers().add("Vary", "Accept"); // keeps the value of the application's CorsHandler
        return response.putHeader("ETag", tag.text())
                .putHeader("Cache-Control", "no-cache"); // cacheable, but must be revalidated
    }

    /** Finds the requested data in a snapshot. */
    public interface Selector {
        /**
         * Selects the requested data.
         *
         * @param picture the latest snapshot
         * @return the selected data
         * @throws HttpProblemException 404 if the data does not exist
         */
        Selected in(ClusterPicture picture);
    }

    /**
     * The data that a request selects.
     *
     * @param tag the entity tag, which changes whenever the document would
     * @param document renders the document
     */
    public record Selected(EntityTag tag, Supplier<Future<RenderedJsonDocument>> document) {}
}
