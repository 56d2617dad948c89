/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.service;

import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ConsistentDirectory;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.BusPicture;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.GossipAddresses;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.HttpAddress;
import io.gossip.eventbus.KeyList;
import io.gossip.eventbus.MemberList;
import io.gossip.eventbus.NodeStatus;
import io.gossip.eventbus.WriteCondition;
import io.gossip.eventbus.WriteReply;
import io.gossip.eventbus.internal.discovery.Discovery;
import io.gossip.eventbus.internal.inprocess.LocalDeliveryOptionsFactory;
import io.gossip.eventbus.internal.inprocess.VertxLocalMemberRegistry;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.eventbus.internal.lifecycle.NoNodeException;
import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.group.SingletonStatus;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The client that {@link GossipService#create} returns. It delegates each call to the member that currently has the
 * address prefix, applies a timeout, and completes the future on the caller's context.
 *
 * <p>If no local member has the prefix, other code can still reply at its address. The call is then sent there as a
 * JSON request, which asks for a record as the reply.
 */
public final class InProcessGossipServiceClient implements GossipService {
    /** The same as the default reply timeout of the event bus. */
    private static final long TIMEOUT_SECONDS = 30;

    private final Vertx vertx;
    private final GossipAddresses addresses;
    private final WriteCondition condition;

    private InProcessGossipServiceClient(Vertx vertx, GossipAddresses addresses, WriteCondition condition) {
        this.vertx = vertx;
        this.addresses = addresses;
        this.condition = condition;
    }

    public static GossipService create(Vertx vertx, GossipAddresses addresses, WriteCondition condition) {
        return new InProcessGossipServiceClient(vertx, addresses, condition);
    }

    /** {@return the service discovery of the member that this client calls} */
    public Discovery discovery() {
        return Discovery.of(vertx, addresses);
    }

    @Override
    public GossipService onlyIf(WriteCondition newCondition) {
        return create(vertx, addresses, newCondition);
    }

    @Override
    public Future<ClusterPicture> snapshot() {
        return call(GossipService::snapshot, "snapshot");
    }

    @Override
    public Future<MemberList> members() {
        return call(GossipService::members, "members");
    }

    @Override
    public Future<NodeStatus> status() {
        return call(GossipService::status, "status");
    }

    @Override
    public Future<BusPicture> bus() {
        return call(GossipService::bus, "bus");
    }

    @Override
    public Future<List<ClusterManagerStatus.Problem>> problems() {
        return call(GossipService::problems, "problems");
    }

    @Override
    public Future<Optional<ClusterManagerStatus>> clusterManagerStatus() {
        return call(GossipService::clusterManagerStatus, "clusterManagerStatus");
    }

    @Override
    public Future<Long> maxStateBytes() {
        return call(GossipService::maxStateBytes, "maxStateBytes");
    }

    @Override
    public Future<List<SingletonStatus>> singletons() {
        return call(GossipService::singletons, "singletons");
    }

    @Override
    public Future<Optional<GroupStatus>> group() {
        return call(GossipService::group, "group");
    }

    @Override
    public Future<Optional<ConsistentDirectory>> consistentDirectory() {
        return call(GossipService::consistentDirectory, "consistentDirectory");
    }

    @Override
    public Future<Boolean> restartGroup(boolean allowEmpty) {
        return call(member -> member.restartGroup(allowEmpty), "restartGroup");
    }

    @Override
    public Future<KeyMutation> get(String nodeId, String key) {
        return call(
                member -> member.get(nodeId, key),
                "get",
                json -> json.put("node_id", nodeId).put("key", key));
    }

    @Override
    public Future<KeyMutation> get(String key) {
        return call(member -> member.get(key), "get", json -> json.put("key", key));
    }

    @Override
    public Future<List<KeyMutation>> keys(String nodeId, String prefix) {
        return call(
                member -> member.keys(nodeId, prefix),
                "keys",
                json -> json.put("node_id", nodeId).put("prefix", prefix));
    }

    @Override
    public Future<List<KeyMutation>> keys(String prefix) {
        return call(member -> member.keys(prefix), "keys", json -> json.put("prefix", prefix));
    }

    @Override
    public Future<WriteReply> set(String key, String value) {
        return call(
                member -> member.set(key, value),
                "set",
                json -> json.put("key", key).put("value", value));
    }

    @Override
    public Future<WriteReply> setWithTtl(String key, String value) {
        return call(
                member -> member.setWithTtl(key, value),
                "setWithTtl",
                json -> json.put("key", key).put("value", value));
    }

    @Override
    public Future<WriteReply> delete(String key) {
        return call(member -> member.delete(key), "delete", json -> json.put("key", key));
    }

    @Override
    public Future<WriteReply> deleteAfterTtl(String key) {
        return call(member -> member.deleteAfterTtl(key), "deleteAfterTtl", json -> json.put("key", key));
    }

    @Override
    public Future<WriteReply> touch(String key) {
        return call(member -> member.touch(key), "touch", json -> json.put("key", key));
    }

    @Override
    public Future<WriteReply> setService(String type, long shard, @Nullable String host) {
        return call(
                member -> member.setService(type, shard, host),
                "setService",
                json -> json.put("type", type)
                        .put("shard", JsonFieldCodec.unsigned(shard))
                        .put("host", host));
    }

    @Override
    public Future<WriteReply> withdrawService() {
        return call(GossipService::withdrawService, "withdrawService");
    }

    @Override
    public Future<Set<NodeIdentity>> awaitKnown(long version, Duration timeout) {
        return call(
                member -> member.awaitKnown(version, timeout),
                "awaitKnown",
                json -> json.put("version", JsonFieldCodec.unsigned(version)).put("timeout_ms", timeout.toMillis()));
    }

    @Override
    public Future<Void> gossip(String address) {
        return call(member -> member.gossip(address), "gossip", json -> json.put("address", address));
    }

    @Override
    public Future<Void> remove(NodeIdentity identity) {
        return call(
                member -> member.remove(identity),
                "remove",
                json -> json.put("node", JsonFieldCodec.identity(identity)));
    }

    @Override
    public Future<Void> serveHttp(@Nullable HttpAddress address) {
        return call(
                member -> member.serveHttp(address),
                "serveHttp",
                json -> json.put("address", address == null ? null : address.toString()));
    }

    @Override
    @SuppressWarnings("deprecation")
    public Future<Void> serveMessages(@Nullable String advertisement) {
        return call(
                member -> member.serveMessages(advertisement),
                "serveMessages",
                json -> json.put("advertisement", advertisement));
    }

    @Override
    public Future<Void> leave() {
        return call(GossipService::leave, "leave");
    }

    private <T> Future<T> call(Function<GossipService, Future<T>> localCall, String action) {
        return call(localCall, action, UnaryOperator.identity());
    }

    /** Calls the local member, or else sends a request with the action and the fields. */
    private <T> Future<T> call(
            Function<GossipService, Future<T>> localCall, String action, UnaryOperator<JsonObject> addFields) {
        Context caller = vertx.getOrCreateContext();
        GossipService member =
                VertxLocalMemberRegistry.service(vertx, addresses).orElse(null);
        Future<T> result = member == null ? request(action, addFields) : localCall.apply(member.onlyIf(condition));
        long seconds = TIMEOUT_SECONDS + (action.equals("awaitKnown") ? MAX_AWAIT_TIMEOUT.toSeconds() : 0);
        return Future.fromCompletionStage(
                result.timeout(seconds, TimeUnit.SECONDS)
                        .recover(failure -> Future.failedFuture(
                                failure instanceof TimeoutException
                                        ? ReplyExceptionFactory.unavailable("the node did not respond within "
                                                + seconds + " s to '" + action
                                                + "'. If that was a write, it may still take effect. Check for a"
                                                + " blocked event loop or a stalled disk")
                                        : failure))
                        .toCompletionStage(),
                caller);
    }

    @SuppressWarnings("unchecked") // the action determines the type of the reply
    private <T> Future<T> request(String action, UnaryOperator<JsonObject> addFields) {
        JsonObject request = addFields.apply(new JsonObject().put("action", action));
        request.mergeIn(JsonFieldCodec.condition(condition)); // actions that write nothing ignore these fields
        request.getMap().values().removeIf(Objects::isNull);
        Future<?> result = send(request)
                .map(reply -> result(reply.body(), action.equals("get")))
                .recover(failure -> Future.failedFuture(withCode(failure)));
        return (Future<T>) result;
    }

    private Future<Message<Object>> send(JsonObject request) {
        DeliveryOptions options = LocalDeliveryOptionsFactory.options().addHeader("reply", "record");
        try {
            return vertx.eventBus().request(addresses.service(), request, options);
        } catch (IllegalStateException busNotStarted) {
            return Future.failedFuture(
                    new NoNodeException("the event bus has not started; retry when the member has joined its cluster"));
        }
    }

    private static @Nullable Object result(Object reply, boolean isSingleKey) {
        if (reply instanceof KeyList list) {
            return isSingleKey ? list.keys().get(0) : list.keys();
        }
        if (reply instanceof JsonObject json) {
            return json.containsKey(JsonFieldCodec.UNCONFIRMED)
                    ? Set.copyOf(JsonFieldCodec.array(json, JsonFieldCodec.UNCONFIRMED, JsonFieldCodec::identity))
                    : null; // only an acknowledgement
        }
        return reply;
    }

    /** Maps a missing handler and a reply timeout to 503. */
    private Throwable withCode(Throwable failure) {
        return failure instanceof ReplyException reply && reply.failureType() != ReplyFailure.RECIPIENT_FAILURE
                ? new NoNodeException("no node responds at the event bus address " + addresses.service()
                        + ": deploy a GossipVerticle with the address prefix '" + addresses.prefix() + "'")
                : failure;
    }
}
