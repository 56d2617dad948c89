/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.engine.WriteResult;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.WriteReply;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.eventbus.internal.snapshot.ImmutableMemberEntryTable;
import io.gossip.web.internal.cluster.ConditionalLongPollHandler;
import io.gossip.web.internal.cluster.DataSelection;
import io.gossip.web.internal.cluster.Interest;
import io.gossip.web.internal.cluster.KeyWritePreconditions;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.rendering.QueryDocumentCache;
import io.gossip.web.internal.rendering.RenderedJsonDocument;
import io.gossip.web.internal.rendering.UncachedJsonResponder;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.gossip.web.internal.routing.ValueBodyParser;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Serves {@code /api/v1/members/{nodeId}/keys}, which reads the keys of any member, and {@code /api/v1/keys}, which
 * also writes the keys of this member.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class KeyResources {
    private static final int MAX_LIMIT = 10_000;

    private final ConditionalLongPollHandler reads;
    private final KeyWritePreconditions preconditions;
    private final QueryDocumentCache<MemberQuery, MemberKeyValuesRenderer.Source> lists;

    public KeyResources(Vertx vertx, ConditionalLongPollHandler reads, KeyWritePreconditions preconditions) {
        this.reads = reads;
        this.preconditions = preconditions;
        lists = new QueryDocumentCache<>(
                vertx,
                MemberKeyValuesRenderer.Source::tag,
                memberQuery -> new MemberKeyValuesRenderer(memberQuery.query(), memberQuery.onData()),
                (memberQuery, source) -> memberQuery.query().isSmallIn(source.member()));
    }

    /** A query over the keys of one member. */
    private record MemberQuery(String nodeId, KeyQuery query, boolean onData) {}

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.json("/api/v1/members/{nodeId}/keys").read(this::list));
        resources.add(HttpResource.json("/api/v1/members/{nodeId}/keys/{key*}").read(this::getEntry));
        resources.add(HttpResource.json("/api/v1/keys")
                .read(this::list)
                .write(HttpMethod.PUT, this::put)
                .write(HttpMethod.DELETE, this::delete));
        resources.add(HttpResource.json("/api/v1/keys/{key*}")
                .read(this::getEntry)
                .write(HttpMethod.PUT, this::put)
                .write(HttpMethod.DELETE, this::delete));
    }

    /** Returns the key that the request reads or writes. */
    private static String key(RequestParameters parameters) {
        String key = parameters.required("key");
        if (key.isEmpty()) {
            throw new HttpProblemException(400, "parameter 'key' must not be empty");
        }
        return key;
    }

    private void list(RoutingContext context) {
        RequestParameters parameters = RequestParameters.of(
                context,
                "key",
                "prefix",
                "reserved",
                "after",
                "limit",
                "node_id",
                RequestParameters.WAIT,
                RequestParameters.ON);
        Optional<String> nodeId = parameters.get("node_id");
        long wait = parameters.waitMillis();
        KeyQuery query = new KeyQuery(
                parameters.get("prefix").orElse(""),
                parameters.flag("reserved"),
                parameters.get("after"),
                parameters.limit(MAX_LIMIT).orElse(KeyQuery.ALL));
        if (parameters.get("key").isPresent()) {
            getEntry(context, parameters);
        } else if (parameters.onData()) {
            reads.respondOnData(context, wait, new Interest.Keys(nodeId, query.prefix()), picture -> {
                nodeId.ifPresent(id -> reads.requireCompleteView(picture, id));
                MemberPicture member = member(picture, nodeId);
                return new DataSelection(
                        List.of(query, member),
                        () -> MemberKeyValuesRenderer.dataTag(query, member),
                        () -> render(picture, member, query, true),
                        () -> query.isSmallIn(member));
            });
        } else {
            reads.respond(context, wait, picture -> {
                MemberPicture member = member(picture, nodeId);
                return new ConditionalLongPollHandler.Selected(
                        tag(picture), () -> render(picture, member, query, false));
            });
        }
    }

    private Future<RenderedJsonDocument> render(
            ClusterPicture picture, MemberPicture member, KeyQuery query, boolean onData) {
        return lists.of(
                new MemberQuery(member.identity().nodeId(), query, onData),
                new MemberKeyValuesRenderer.Source(tag(picture), member));
    }

    private static EntityTag tag(ClusterPicture picture) {
        return EntityTag.of(picture, MemberKeyValuesRenderer.REPRESENTATION);
    }

    private void getEntry(RoutingContext context) {
        getEntry(context, RequestParameters.of(context, RequestParameters.WAIT, RequestParameters.ON));
    }

    private void getEntry(RoutingContext context, RequestParameters parameters) {
        String key = key(parameters);
        boolean onData = parameters.onData(); // the tag of an entry always depends on its data alone
        Optional<String> nodeId = parameters.get("node_id");
        reads.respond(context, parameters.waitMillis(), new Interest.Keys(nodeId, key), picture -> {
            if (onData) {
                nodeId.ifPresent(id -> reads.requireCompleteView(picture, id));
            }
            return entry(picture, nodeId, key);
        });
    }

    private static ConditionalLongPollHandler.Selected entry(
            ClusterPicture picture, Optional<String> nodeId, String key) {
        MemberPicture member = member(picture, nodeId);
        KeyMutation entry = member.entry(key)
                .filter(found -> ImmutableMemberEntryTable.isVisible(found, true))
                .orElseThrow(() -> new HttpProblemException(404, missingKeyDetail(picture, member)));
        EntityTag tag = EntityTag.ofEntry(member.identity().generation(), entry.version());
        return new ConditionalLongPollHandler.Selected(
                tag, () -> Future.succeededFuture(RenderedJsonDocument.of(tag, JsonFieldCodec.entry(entry))));
    }

    private static String missingKeyDetail(ClusterPicture picture, MemberPicture member) {
        return member.maxVersion() == 0 && !member.identity().equals(picture.self())
                ? "no keys of this member are known: it has none, they have not arrived yet, or its signature"
                        + " is not trusted; retry shortly, and if this persists check not_believed in /api/v1/vitals"
                : "the member has no such key; check the name and the node id, or retry if another member has just written it";
    }

    private static MemberPicture member(ClusterPicture picture, Optional<String> nodeId) {
        return nodeId.isPresent()
                ? MemberResources.find(picture, nodeId.get())
                : picture.member(picture.self())
                        .orElseThrow(() -> new HttpProblemException(
                                404, "this member is missing from its own member list; please report this bug"));
    }

    private void put(RoutingContext context) {
        RequestParameters parameters = RequestParameters.of(context, "key", "ttl", RequestParameters.WAIT);
        String key = key(parameters);
        boolean ttl = parameters.flag("ttl");
        long wait = parameters.waitMillis();
        GossipService service = preconditions.on(context);
        String value = ValueBodyParser.parse(context);
        respond(
                context,
                wait,
                (ttl ? service.setWithTtl(key, value) : service.set(key, value))
                        .map(reply -> preconditions.addEntityTag(context, reply)));
    }

    private void delete(RoutingContext context) {
        RequestParameters parameters = RequestParameters.of(context, "key", "ttl", RequestParameters.WAIT);
        String key = key(parameters);
        boolean ttl = parameters.flag("ttl");
        long wait = parameters.waitMillis();
        GossipService service = preconditions.on(context);
        respond(
                context,
                wait,
                ttl
                        ? service.deleteAfterTtl(key).map(reply -> preconditions.addEntityTag(context, reply))
                        : service.delete(key));
    }

    /**
     * Responds to a write. With a wait time, it first waits for all live members to acknowledge the write, and lists
     * those that did not.
     */
    private void respond(RoutingContext context, long waitMillis, Future<WriteReply> write) {
        write.compose(reply -> waitMillis == 0
                        ? Future.succeededFuture(respond(context, reply))
                        : preconditions
                                .awaitAcknowledgements(reply, Duration.ofMillis(waitMillis))
                                .map(missing -> respond(context, reply).mergeIn(JsonFieldCodec.unconfirmed(missing))))
                .onComplete(body -> UncachedJsonResponder.send(context, body), FailureResponder.to(context));
    }

    private static JsonObject respond(RoutingContext context, WriteReply reply) {
        context.response().setStatusCode(reply.outcome() == WriteResult.Outcome.CREATED ? 201 : 200);
        return reply.toJson();
    }
}
