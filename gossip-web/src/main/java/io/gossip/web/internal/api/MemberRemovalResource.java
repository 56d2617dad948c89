/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.text.Utf8;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.web.internal.cluster.LocalNodeViewTracker;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.EntityTagCondition;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.rendering.UncachedJsonResponder;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.RequestParameters;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/**
 * Serves {@code DELETE /api/v1/members/{nodeId}}, which removes a dead member from this node's list. Other nodes keep
 * it until they get the same request or the grace period ends.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class MemberRemovalResource {
    private final LocalNodeViewTracker cluster;
    private final GossipService service;

    public MemberRemovalResource(LocalNodeViewTracker cluster, GossipService service) {
        this.cluster = cluster;
        this.service = service;
    }

    void remove(RoutingContext context) {
        RequestParameters parameters = RequestParameters.of(context, "generation", "node_id");
        String nodeId = parameters.required("node_id");
        Optional<Long> generation = parameters.get("generation").map(MemberRemovalResource::generation);
        ClusterPicture picture = cluster.current();
        MemberPicture member = find(picture, nodeId, generation);
        rejectLive(member);
        EntityTagCondition.requireForChange(context, EntityTag.of(picture, MemberSummaryRenderer.ONE));
        service.remove(member.identity())
                .onComplete(
                        removed -> UncachedJsonResponder.send(context, body(member.identity())),
                        FailureResponder.to(context));
    }

    // The snapshot can lag behind, so the node checks again and rejects a member that has become live.
    private static void rejectLive(MemberPicture member) {
        if (member.isLive()) {
            throw new HttpProblemException(
                    409,
                    "cannot remove " + member.identity() + " because it is live: stop it first, or set 'generation' to"
                            + " that of a dead or departed member");
        }
    }

    private static MemberPicture find(ClusterPicture picture, String nodeId, Optional<Long> generation) {
        if (generation.isEmpty()) {
            return MemberResources.find(picture, nodeId);
        }
        return picture.members().stream()
                .filter(member -> member.identity().nodeId().equals(nodeId))
                .filter(member -> member.identity().generation() == generation.get())
                .reduce((one, other) -> one.isLive() ? other : one)
                .orElseThrow(() -> new HttpProblemException(
                        404, "no member has this node id and generation; see /api/v1/members"));
    }

    private static JsonObject body(NodeIdentity removed) {
        return new JsonObject().put("removed", JsonFieldCodec.identity(removed));
    }

    private static long generation(String text) {
        try {
            if (text.matches("[0-9]{1,20}")) {
                return Long.parseUnsignedLong(text);
            }
        } catch (NumberFormatException tooLarge) {
            // reported below
        }
        throw new HttpProblemException(
                400,
                "parameter 'generation' must be an integer between 0 and 2^64 - 1, was '" + Utf8.shortened(text, 80)
                        + "'; /api/v1/members lists the generation of each member");
    }
}
