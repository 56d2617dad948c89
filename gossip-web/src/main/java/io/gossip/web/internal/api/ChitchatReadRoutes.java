/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.web.internal.cluster.CachedNodeQuery;
import io.gossip.web.internal.cluster.ConditionalLongPollHandler;
import io.gossip.web.internal.cluster.DataSelection;
import io.gossip.web.internal.cluster.HeartbeatSnapshot;
import io.gossip.web.internal.cluster.Interest;
import io.gossip.web.internal.cluster.LocalNodeViewTracker;
import io.gossip.web.internal.dashboard.DashboardResources;
import io.gossip.web.internal.rendering.ChunkedBodyBuilder;
import io.gossip.web.internal.rendering.CoalescingRenderer;
import io.gossip.web.internal.rendering.DataDigest;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.MemberFragmentCache;
import io.gossip.web.internal.rendering.RenderedJsonDocument;
import io.gossip.web.internal.rendering.Utf8JsonWriter;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Serves the chitchat-compatible reads {@code GET /} and {@code GET /members}.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class ChitchatReadRoutes {
    private final Vertx vertx;
    private final LocalNodeViewTracker cluster;
    private final ConditionalLongPollHandler reads;
    private final CachedNodeQuery<HeartbeatSnapshot> heartbeats;
    private final ChitchatStateRenderer stateRenderer = new ChitchatStateRenderer();
    private final MemberFragmentCache<byte[]> fragments =
            new MemberFragmentCache<>(member -> Utf8JsonWriter.bytes(json(member)));
    private final CoalescingRenderer<ChitchatStateRenderer.Source, ChitchatStateRenderer.Documents> states;
    private final MemberFragmentCache<DataDigest> digests =
            new MemberFragmentCache<>(member -> DataDigest.of(json(member).encode()));
    private final Map<ListQuery, CoalescingRenderer<ClusterPicture, RenderedJsonDocument>> lists = new HashMap<>();

    private record ListQuery(boolean all, boolean onData) {
        boolean matches(MemberPicture member) {
            return all || member.isLive();
        }
    }

    public ChitchatReadRoutes(
            Vertx vertx,
            LocalNodeViewTracker cluster,
            ConditionalLongPollHandler reads,
            CachedNodeQuery<HeartbeatSnapshot> heartbeats) {
        this.vertx = vertx;
        this.cluster = cluster;
        this.reads = reads;
        this.heartbeats = heartbeats;
        states = new CoalescingRenderer<>(vertx, stateRenderer::render);
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.at("/")
                .read(this::state)
                .redirect(DashboardResources::isBrowserNavigation, DashboardResources::redirect));
        resources.add(HttpResource.at("/members").read(this::members));
    }

    /** Returns the number of member fragments rendered so far for both routes. */
    public long fragmentsRendered() {
        return stateRenderer.fragmentsRendered() + fragments.renderCount();
    }

    private void state(RoutingContext context) {
        RequestParameters parameters = RequestParameters.ignoringUnknown(context, "ids", RequestParameters.WAIT);
        boolean shortIds = parameters.oneOf("ids", List.of("full", "short")).equals("short");
        reads.respondWithSettings(context, parameters.waitMillis(), picture -> {
            List<GossipAddress> seedNodes = cluster.seedAddresses();
            return new ConditionalLongPollHandler.Selected(
                    ChitchatStateRenderer.tag(picture, seedNodes, shortIds),
                    () -> heartbeats
                            .get()
                            .compose(fresh -> states.of(new ChitchatStateRenderer.Source(picture, seedNodes, fresh)))
                            .map(
                                    shortIds
                                            ? ChitchatStateRenderer.Documents::shortIds
                                            : ChitchatStateRenderer.Documents::fullIds));
        });
    }

    private void members(RoutingContext context) {
        RequestParameters parameters =
                RequestParameters.ignoringUnknown(context, "all", RequestParameters.WAIT, RequestParameters.ON);
        boolean all = parameters.flag("all");
        ListQuery query = new ListQuery(all, parameters.onData());
        CoalescingRenderer<ClusterPicture, RenderedJsonDocument> list = lists.computeIfAbsent(
                query,
                missing -> new CoalescingRenderer<>(
                        vertx, picture -> tag(picture, all), picture -> document(picture, query)));
        if (query.onData()) {
            reads.respondOnData(context, parameters.waitMillis(), new Interest.Members(), picture -> {
                reads.requireCompleteView();
                return new DataSelection(
                        List.of(query, picture), () -> dataTag(picture, query), () -> list.of(picture));
            });
            return;
        }
        reads.respond(
                context,
                parameters.waitMillis(),
                picture -> new ConditionalLongPollHandler.Selected(tag(picture, all), () -> list.of(picture)));
    }

    private static EntityTag tag(ClusterPicture picture, boolean all) {
        return EntityTag.of(picture, all ? "members-all" : "members");
    }

    private EntityTag dataTag(ClusterPicture picture, ListQuery query) {
        return digests.of(picture, query::matches)
                .reduce(DataDigest.EMPTY, DataDigest::plus)
                .tag();
    }

    private RenderedJsonDocument document(ClusterPicture picture, ListQuery query) {
        ChunkedBodyBuilder target = new ChunkedBodyBuilder();
        target.append("{\"members\":");
        target.appendArray(
                fragments.of(picture), i -> query.matches(picture.members().get(i)));
        target.append("}");
        return new RenderedJsonDocument(
                query.onData() ? dataTag(picture, query) : tag(picture, query.all()), target.finish());
    }

    private static JsonObject json(MemberPicture member) {
        NodeIdentity identity = member.identity();
        return new JsonObject()
                .put("node_id", identity.nodeId())
                .put("generation_id", JsonFieldCodec.unsigned(identity.generation()))
                .put("gossip_addr", identity.gossipAddress().toString())
                .put("alive", member.isLive())
                .put("service", member.service().map(ServiceInfo::toJson).orElse(null));
    }
}
