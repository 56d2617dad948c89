/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.internal.json.JsonFields;
import io.gossip.web.internal.cluster.FollowedCluster;
import io.gossip.web.internal.cluster.Heartbeats;
import io.gossip.web.internal.cluster.RecentAnswer;
import io.gossip.web.internal.cluster.TaggedReads;
import io.gossip.web.internal.dashboard.DashboardPage;
import io.gossip.web.internal.rendering.ChunkedBytes;
import io.gossip.web.internal.rendering.Document;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.FragmentCache;
import io.gossip.web.internal.rendering.JsonText;
import io.gossip.web.internal.rendering.SharedRendering;
import io.gossip.web.internal.routing.Parameters;
import io.gossip.web.internal.routing.Resource;
import io.gossip.web.internal.routing.Resources;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/**
 * What can be read: {@code GET /} and {@code GET /members}.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class ClusterRoutes {
    private final FollowedCluster cluster;
    private final TaggedReads reads;
    private final RecentAnswer<Heartbeats> heartbeats;
    private final StateRenderer stateRenderer = new StateRenderer();
    private final FragmentCache<byte[]> fragments = new FragmentCache<>(member -> JsonText.bytes(json(member)));
    private final SharedRendering<StateRenderer.Source, StateRenderer.Documents> states;
    private final SharedRendering<ClusterPicture, Document> liveMembers;
    private final SharedRendering<ClusterPicture, Document> allMembers;

    public ClusterRoutes(Vertx vertx, FollowedCluster cluster, TaggedReads reads, RecentAnswer<Heartbeats> heartbeats) {
        this.cluster = cluster;
        this.reads = reads;
        this.heartbeats = heartbeats;
        states = new SharedRendering<>(vertx, stateRenderer::render);
        liveMembers = new SharedRendering<>(vertx, picture -> tag(picture, false), picture -> document(picture, false));
        allMembers = new SharedRendering<>(vertx, picture -> tag(picture, true), picture -> document(picture, true));
    }

    public void addTo(Resources resources) {
        resources.add(Resource.at("/").read(this::state).detour(DashboardPage::isWantedBy, DashboardPage::redirect));
        resources.add(Resource.at("/members").read(this::members));
    }

    /** How many members' fragments were written so far, for both bodies. */
    public long fragmentsMade() {
        return stateRenderer.fragmentsMade() + fragments.made();
    }

    private void state(RoutingContext context) {
        Parameters parameters = Parameters.among(context, "ids", Parameters.WAIT);
        boolean shortIds = parameters.oneOf("ids", List.of("full", "short")).equals("short");
        reads.answerSettled(context, parameters.waitMillis(), picture -> {
            List<GossipAddress> seedNodes = cluster.seedAddresses();
            return new TaggedReads.Selected(
                    StateRenderer.tag(picture, seedNodes, shortIds),
                    () -> heartbeats
                            .get()
                            .compose(fresh -> states.of(new StateRenderer.Source(picture, seedNodes, fresh)))
                            .map(shortIds ? StateRenderer.Documents::shortIds : StateRenderer.Documents::fullIds));
        });
    }

    private void members(RoutingContext context) {
        Parameters parameters = Parameters.among(context, "all", Parameters.WAIT);
        boolean all = parameters.flag("all");
        reads.answer(
                context,
                parameters.waitMillis(),
                picture -> new TaggedReads.Selected(
                        tag(picture, all), () -> (all ? allMembers : liveMembers).of(picture)));
    }

    private static EntityTag tag(ClusterPicture picture, boolean all) {
        return EntityTag.of(picture, all ? "members-all" : "members");
    }

    private Document document(ClusterPicture picture, boolean all) {
        ChunkedBytes target = new ChunkedBytes();
        target.append("{\"members\":");
        target.appendArray(
                fragments.of(picture), i -> all || picture.members().get(i).isLive());
        target.append("}");
        return new Document(tag(picture, all), target.finish());
    }

    private static JsonObject json(MemberPicture member) {
        NodeIdentity identity = member.identity();
        return new JsonObject()
                .put("node_id", identity.nodeId())
                .put("generation_id", JsonFields.unsigned(identity.generation()))
                .put("gossip_addr", identity.gossipAddress().toString())
                .put("alive", member.isLive())
                .put("service", member.service().map(ServiceInfo::toJson).orElse(null));
    }
}
