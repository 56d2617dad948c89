/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.service;

import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.HttpAddress;
import io.gossip.eventbus.KeyList;
import io.gossip.eventbus.NodeStatus;
import io.gossip.eventbus.WriteReply;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles JSON requests to {@code gossip.service} from event bus bridges and other languages, by calling the local
 * service.
 *
 * <p><b>Threads:</b> confined to the verticle's context.
 */
public final class JsonServiceRequestDispatcher {

    private static final List<String> ACTIONS = List.of(
            "snapshot",
            "members",
            "status",
            "get",
            "keys",
            "set",
            "setWithTtl",
            "delete",
            "deleteAfterTtl",
            "touch",
            "awaitKnown",
            "setService",
            "withdrawService",
            "gossip",
            "remove",
            "serveHttp",
            "leave");

    private static final long DEFAULT_AWAIT_TIMEOUT_MILLIS = 5_000;

    private final LocalGossipService member;
    private final SnapshotJsonPaginator pages;

    public JsonServiceRequestDispatcher(Vertx vertx, LocalGossipService member) {
        this.member = member;
        pages = new SnapshotJsonPaginator(vertx, member::snapshot);
    }

    /** Replies with JSON, or with a record by reference if the request has the header {@code reply: record}. */
    public void handle(Message<Object> message) {
        boolean asRecord = "record".equals(message.headers().get("reply"));
        Future.succeededFuture(message.body())
                .compose(body -> answer(new JsonRequestBody(body), asRecord))
                .onComplete(message::reply, failure -> {
                    ReplyException error = ReplyExceptionFactory.of(failure);
                    message.fail(error.failureCode(), error.getMessage());
                });
    }

    /** Releases the snapshots of all paginated reads. */
    public void close() {
        pages.close();
    }

    private Future<?> answer(JsonRequestBody request, boolean asRecord) {
        String action = request.text("action");
        if (asRecord) {
            return perform(action, request);
        }
        return switch (action) {
            case "snapshot" -> pages.snapshot(request);
            case "members" -> pages.members(request);
            case "keys" -> pages.keys(request);
            default -> perform(action, request).map(JsonServiceRequestDispatcher::json);
        };
    }

    private static JsonObject json(Object reply) {
        if (reply instanceof WriteReply write) {
            return write.toJson();
        }
        if (reply instanceof KeyList keys) {
            return keys.toJson();
        }
        if (reply instanceof NodeStatus status) {
            return status.toJson();
        }
        if (reply instanceof JsonObject done) {
            return done;
        }
        throw new AssertionError("a reply of " + reply.getClass() + " has no JSON form; please report this bug");
    }

    private Future<?> perform(String action, JsonRequestBody request) {
        return switch (action) {
            case "snapshot" -> member.snapshot();
            case "members" -> member.members();
            case "status" -> member.status();
            case "get" -> member.entry(request.textOrNull("node_id"), request.text("key"));
            case "keys" ->
                member.entries(
                        request.textOrNull("node_id"), request.textOrNull("prefix"), request.boolOr("reserved", false));
            case "set" -> writer(request).set(request.text("key"), request.text("value"));
            case "setWithTtl" -> writer(request).setWithTtl(request.text("key"), request.text("value"));
            case "delete" -> writer(request).delete(request.text("key"));
            case "deleteAfterTtl" -> writer(request).deleteAfterTtl(request.text("key"));
            case "touch" -> writer(request).touch(request.text("key"));
            case "awaitKnown" ->
                member.awaitKnown(
                                request.unsigned("version"),
                                Duration.ofMillis(request.integerOr("timeout_ms", DEFAULT_AWAIT_TIMEOUT_MILLIS)))
                        .map(JsonFieldCodec::unconfirmed);
            case "setService" ->
                writer(request)
                        .setService(request.text("type"), request.integerOr("shard", 0), request.textOrNull("host"));
            case "withdrawService" -> writer(request).withdrawService();
            case "gossip" -> done(member.gossip(request.text("address")));
            case "remove" ->
                done(
                        request.has("node")
                                ? member.remove(request.identity("node"))
                                : member.removeByNodeId(request.textOrNull("node_id")));
            case "serveHttp" -> done(member.serveHttp(httpAddress(request.textOrNull("address"))));
            case "leave" -> done(member.leave());
            default ->
                throw ReplyExceptionFactory.badRequest(
                        "unknown action '" + action + "', known: " + String.join(", ", ACTIONS));
        };
    }

    private GossipService writer(JsonRequestBody request) {
        return member.onlyIf(request.condition());
    }

    private static @Nullable HttpAddress httpAddress(@Nullable String text) {
        return text == null ? null : ServiceArgumentChecks.httpAddress(text);
    }

    private static Future<JsonObject> done(Future<Void> work) {
        return work.map(nothing -> new JsonObject().put("status", true));
    }
}
