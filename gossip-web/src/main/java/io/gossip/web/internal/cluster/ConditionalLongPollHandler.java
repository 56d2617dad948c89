/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.internal.discovery.Discovery;
import io.gossip.eventbus.internal.index.ProviderIndex;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.EntityTagCondition;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.rendering.RenderedJsonDocument;
import io.gossip.web.internal.rendering.SlowClientEvictingBodySender;
import io.gossip.web.internal.routing.HttpProblemException;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles conditional requests and long polls for data in the latest snapshot. The response is 304 if the client's
 * entity tag is current, and has only headers for HEAD. In both cases, the document is not rendered.
 *
 * <p>By default, a tag names a snapshot of this member, and is known at once. With {@code on=data}, it is a digest of
 * the selected data, from {@link DataTags}. A request that has waited, for a change or for memory, starts again with
 * the latest snapshot.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class ConditionalLongPollHandler {
    // These are hashed and encoded once. The constants of Vert.x would change the names to lower case.
    private static final CharSequence CONTENT_LENGTH = HttpHeaders.createOptimized("Content-Length");
    private static final CharSequence CONTENT_TYPE = HttpHeaders.createOptimized("Content-Type");
    private static final CharSequence JSON = HttpHeaders.createOptimized("application/json");
    private static final CharSequence TYPE_OPTIONS = HttpHeaders.createOptimized("X-Content-Type-Options");
    private static final CharSequence NO_SNIFF = HttpHeaders.createOptimized("nosniff");
    private static final CharSequence VARY = HttpHeaders.createOptimized("Vary");
    private static final CharSequence ACCEPT = HttpHeaders.createOptimized("Accept");
    private static final CharSequence ETAG = HttpHeaders.createOptimized("ETag");
    private static final CharSequence CACHE_CONTROL = HttpHeaders.createOptimized("Cache-Control");
    private static final CharSequence NO_CACHE = HttpHeaders.createOptimized("no-cache");

    private final LocalNodeViewTracker cluster;
    private final Discovery discovery;
    private final LongPollRegistry longPolls;
    private final SlowClientEvictingBodySender writers;
    private final DataTags dataTags;

    public ConditionalLongPollHandler(
            Vertx vertx,
            LocalNodeViewTracker cluster,
            Discovery discovery,
            LongPollRegistry longPolls,
            SlowClientEvictingBodySender writers) {
        this.cluster = cluster;
        this.discovery = discovery;
        this.longPolls = longPolls;
        this.writers = writers;
        dataTags = new DataTags(vertx);
    }

    /**
     * Rejects a read whose result a client would take for the state of the cluster, while this member is still joining.
     *
     * @throws HttpProblemException 503 before the first complete view
     */
    public void requireCompleteView() {
        if (!discovery.isComplete()) {
            throw new HttpProblemException(
                    503,
                    "this member has no complete view of the cluster yet; retry shortly, and if this persists check its seed nodes");
        }
    }

    /** Does the same for a read of one member, unless that is this member. */
    public void requireCompleteView(ClusterPicture picture, String nodeId) {
        if (!nodeId.equals(picture.self().nodeId())) {
            requireCompleteView();
        }
    }

    /** Returns the index of the member's own snapshot. A poll with {@link Interest.Offers} must read it here. */
    public ProviderIndex index() {
        return longPolls.ownIndex();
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
        respond(context, waitMillis, new Interest.Anything(), selector);
    }

    /** Does the same for data that only some changes can alter. */
    public void respond(RoutingContext context, long waitMillis, Interest interest, Selector selector) {
        Runnable again = () -> respond(context, 0, selector);
        reportingFailure(context, () -> {
            Selected selected = selector.in(cluster.current());
            EntityTag tag = selected.tag();
            if (mustHold(context, waitMillis, tag)) {
                longPolls.hold(context, waitMillis, interest, () -> isUnchanged(tag, selector), again);
            } else if (!respondedWithoutBody(context, tag)) {
                send(context, selected.document().get(), again);
            }
        });
    }

    /** Serves a request with {@code on=data}, like {@link #respond}. */
    public void respondOnData(
            RoutingContext context,
            long waitMillis,
            Interest interest,
            Function<ClusterPicture, DataSelection> selector) {
        Runnable again = () -> respondOnData(context, 0, interest, selector);
        reportingFailure(context, () -> {
            ClusterPicture picture = cluster.current();
            DataSelection selection = selector.apply(picture);
            whenDone(context, dataTags.of(picture, selection), tag -> {
                if (mustHold(context, waitMillis, tag)) {
                    new DataPoll(tag, selection, selector).hold(context, waitMillis, interest, again);
                } else if (!respondedWithoutBody(context, tag)) {
                    ClusterPicture now = cluster.current();
                    DataSelection latest = now.equals(picture) ? selection : selector.apply(now);
                    send(context, latest.document().get(), again);
                }
            });
        });
    }

    /** Continues with a result. Most are cached, and then need no listener. */
    private static <T> void whenDone(RoutingContext context, Future<T> future, Handler<T> next) {
        if (future.succeeded()) {
            next.handle(future.result());
        } else {
            future.onComplete(
                    result -> reportingFailure(context, () -> next.handle(result)), FailureResponder.to(context));
        }
    }

    private static boolean mustHold(RoutingContext context, long waitMillis, EntityTag tag) {
        EntityTagCondition.requireMatch(context, tag);
        return waitMillis > 0 && EntityTagCondition.listsTag(context, tag);
    }

    private static void reportingFailure(RoutingContext context, Runnable step) {
        try {
            step.run();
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

    private void send(RoutingContext context, Future<RenderedJsonDocument> rendering, Runnable again) {
        whenDone(context, rendering, document -> send(context, document, again));
    }

    private void send(RoutingContext context, RenderedJsonDocument document, Runnable again) {
        if (context.response().ended()
                || context.response().closed()
                || !writers.admit(context.request(), document.body(), again)) {
            return;
        }
        HttpServerResponse response = contentHeaders(context.response(), document.tag())
                .putHeader(CONTENT_LENGTH, Long.toString(document.body().length()));
        List<Buffer> chunks = document.body().buffers();
        if (chunks.size() == 1) {
            response.end(chunks.get(0));
        } else {
            writers.write(context.request(), document.body());
        }
    }

    private static HttpServerResponse contentHeaders(HttpServerResponse response, EntityTag tag) {
        return headers(response, tag).putHeader(CONTENT_TYPE, JSON).putHeader(TYPE_OPTIONS, NO_SNIFF);
    }

    private static HttpServerResponse headers(HttpServerResponse response, EntityTag tag) {
        response.headers().add(VARY, ACCEPT); // keeps the value of the application's CorsHandler
        return response.putHeader(ETAG, tag.text())
                .putHeader(CACHE_CONTROL, NO_CACHE); // cacheable, but must be revalidated
    }

    /** A held poll with {@code on=data}. It awaits one tag at a time, and so skips snapshots in a burst of changes. */
    private final class DataPoll {
        private final EntityTag tag;
        private final Function<ClusterPicture, DataSelection> selector;
        private Runnable recheck = () -> {};
        private Future<EntityTag> latest;

        /** What {@link #latest} is computed from. Null once it is confirmed, so that a waiting poll retains no old snapshot. */
        private @Nullable List<?> inputs;

        DataPoll(EntityTag tag, DataSelection tagged, Function<ClusterPicture, DataSelection> selector) {
            this.tag = tag;
            this.selector = selector;
            inputs = tagged.inputs();
            latest = Future.succeededFuture(tag);
        }

        void hold(RoutingContext context, long waitMillis, Interest interest, Runnable respond) {
            recheck = longPolls.hold(context, waitMillis, interest, this::seemsUnchanged, respond);
            recheck.run(); // the data may have changed while its tag was computed
        }

        private boolean seemsUnchanged() {
            try {
                ClusterPicture picture = cluster.current();
                if (!latest.isComplete()) {
                    return true;
                }
                if (!tag.equals(latest.result())) {
                    return false;
                }
                DataSelection selection = selector.apply(picture);
                if (selection.inputs().equals(inputs)) {
                    inputs = null;
                    latest = Future.succeededFuture(tag); // the computed one can refer to its selection
                } else {
                    inputs = selection.inputs();
                    latest = dataTags.of(picture, selection);
                    latest.onComplete(computed -> recheck.run());
                }
                return true;
            } catch (RuntimeException unavailable) { // the response will report it
                return false;
            }
        }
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
