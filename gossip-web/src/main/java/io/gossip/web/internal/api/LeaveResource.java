/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.rendering.UncachedJsonResponder;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;

/**
 * Serves {@code POST /api/v1/leave?node_id=ID}: a graceful leave, if the node id is that of this member. The
 * application is notified after the response has been sent.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class LeaveResource {
    private final GossipService service;
    private final Runnable afterLeave;

    public LeaveResource(GossipService service, Runnable afterLeave) {
        this.service = service;
        this.afterLeave = afterLeave;
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.json("/api/v1/leave").write(HttpMethod.POST, this::respond));
    }

    private void respond(RoutingContext context) {
        String requestedNodeId = RequestParameters.of(context, "node_id").required("node_id");
        Promise<Void> exchangeEnded =
                Promise.promise(); // completes when the response is sent or the client disconnects
        context.addEndHandler(ended -> exchangeEnded.tryComplete());
        service.status()
                .compose(status -> leave(status.self(), requestedNodeId))
                .onSuccess(self -> exchangeEnded.future().onComplete(ended -> afterLeave.run()))
                .onComplete(self -> respond(context, self), FailureResponder.to(context));
    }

    // Requiring the node id keeps a wrong address, or a tool that tries every route, from stopping a process.
    private Future<NodeIdentity> leave(NodeIdentity self, String requestedNodeId) {
        if (!self.nodeId().equals(requestedNodeId)) {
            throw new HttpProblemException(
                    409,
                    "this member is " + self.nodeId()
                            + ", which does not match 'node_id'; send the request to the member"
                            + " that should leave");
        }
        return service.leave().map(left -> self);
    }

    private static void respond(RoutingContext context, NodeIdentity self) {
        if (context.response().closed()) {
            return; // the member has left, but the client has disconnected
        }
        UncachedJsonResponder.send(context, new JsonObject().put("left", JsonFieldCodec.identity(self)));
    }
}
