/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.sse;

import io.gossip.web.internal.cluster.LocalNodeViewTracker;
import io.gossip.web.internal.routing.AcceptHeaderCheck;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/**
 * Serves {@code GET /api/v1/events} as Server-Sent Events.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class EventStreamResource {
    private static final String LAST_EVENT_ID = "last_event_id";
    private static final String PAST = "past";

    private final LocalNodeViewTracker cluster;
    private final EventStreamBroadcaster streams;

    public EventStreamResource(LocalNodeViewTracker cluster, EventStreamBroadcaster streams) {
        this.cluster = cluster;
        this.streams = streams;
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.at("/api/v1/events").read(this::respond));
    }

    private void respond(RoutingContext context) {
        AcceptHeaderCheck.require(context, AcceptHeaderCheck.EVENTS);
        RequestParameters parameters = RequestParameters.of(context, LAST_EVENT_ID, PAST);
        // A reconnecting browser sends the header, which is newer than the parameter in its original URL.
        Optional<String> lastEventId = Optional.ofNullable(context.request().getHeader("Last-Event-ID"))
                .or(() -> parameters.get(LAST_EVENT_ID));
        int past = parameters.get(PAST).map(EventStreamResource::number).orElse(0);
        open(context, EventId.parse(lastEventId), past);
    }

    private static int number(String text) {
        if (text.matches("[0-9]{1,4}") && Integer.parseInt(text) <= SharedEventRingBuffer.MAX_EVENTS) {
            return Integer.parseInt(text);
        }
        throw new HttpProblemException(
                400,
                "parameter 'past' must be a whole number of events between 0 and " + SharedEventRingBuffer.MAX_EVENTS);
    }

    private void open(RoutingContext context, Optional<EventId> lastEventId, int past) {
        HttpServerResponse response = context.response();
        if (response.closed()) {
            return;
        }
        cluster.current(); // throws if no node is running
        streams.makeRoom();
        if (context.request().method().equals(HttpMethod.HEAD)) {
            describe(response).end();
        } else {
            streams.open(describe(response.setChunked(true)), lastEventId, past);
        }
    }

    private static HttpServerResponse describe(HttpServerResponse response) {
        return response.putHeader("Content-Type", AcceptHeaderCheck.EVENTS)
                .putHeader("Cache-Control", "no-store")
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("X-Accel-Buffering", "no"); // proxies must not buffer events
    }
}
