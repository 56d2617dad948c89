/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.service;

import static java.util.Map.entry;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.GossipAddresses;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.HttpAddress;
import io.gossip.eventbus.KeyList;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.WriteCondition;
import io.gossip.eventbus.internal.inprocess.LocalDelivery;
import io.gossip.eventbus.internal.inprocess.LocalMember;
import io.gossip.eventbus.internal.json.JsonFields;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Calls whichever member serves a prefix at that moment, and has the answer on the context of the caller: every method of {@link
 * GossipService} is the same method of the member.
 *
 * <p>Where no member of this Vert.x has the prefix, a program may answer at its address by itself: there, calls become the
 * requests in JSON that a member takes, and replies come as records.
 */
public final class GossipServiceClient implements InvocationHandler {
    /** As long as the event bus waits for a reply. */
    private static final long PATIENCE_SECONDS = 30;

    /** What the arguments of a call are named in a request; a call with fewer has the last ones. */
    private static final Map<String, List<String>> NAMES = Map.ofEntries(
            entry("get", List.of("node_id", "key")),
            entry("keys", List.of("node_id", "prefix")),
            entry("set", List.of("key", "value")),
            entry("setWithTtl", List.of("key", "value")),
            entry("delete", List.of("key")),
            entry("deleteAfterTtl", List.of("key")),
            entry("touch", List.of("key")),
            entry("awaitKnown", List.of("version", "timeout_ms")),
            entry("setService", List.of("type", "shard", "host")),
            entry("gossip", List.of("address")),
            entry("remove", List.of("node")),
            entry("serveHttp", List.of("address")),
            entry("serveMessages", List.of("advertisement")));

    private final Vertx vertx;
    private final GossipAddresses addresses;
    private final WriteCondition condition;

    private GossipServiceClient(Vertx vertx, GossipAddresses addresses, WriteCondition condition) {
        this.vertx = vertx;
        this.addresses = addresses;
        this.condition = condition;
    }

    public static GossipService create(Vertx vertx, GossipAddresses addresses, WriteCondition condition) {
        return (GossipService) Proxy.newProxyInstance(
                GossipService.class.getClassLoader(),
                new Class<?>[] {GossipService.class},
                new GossipServiceClient(vertx, addresses, condition));
    }

    @Override
    public Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] given) throws Throwable {
        @Nullable Object[] arguments = given == null ? new Object[0] : given;
        if (method.getDeclaringClass() == Object.class) {
            return method.getName().equals("equals") ? proxy == arguments[0] : call(this, method, arguments);
        }
        if (arguments.length == 1 && arguments[0] instanceof WriteCondition wanted) {
            return create(vertx, addresses, wanted);
        }
        if (arguments.length == 1 && arguments[0] instanceof ServiceInfo) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        Context caller = vertx.getOrCreateContext();
        GossipService member = LocalMember.service(vertx, addresses).orElse(null);
        Future<?> answer = member == null
                ? request(method, arguments)
                : (Future<?>) call(member.onlyIf(condition), method, arguments);
        long seconds = PATIENCE_SECONDS
                + (method.getName().equals("awaitKnown") ? GossipService.MOST_PATIENCE.toSeconds() : 0);
        return Future.fromCompletionStage(
                answer.timeout(seconds, TimeUnit.SECONDS)
                        .recover(failure -> Future.failedFuture(
                                failure instanceof TimeoutException
                                        ? ServiceErrors.unavailable("the node has not answered for " + seconds + " s")
                                        : failure))
                        .toCompletionStage(),
                caller);
    }

    private static Object call(Object target, Method method, @Nullable Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException thrown) {
            throw Objects.requireNonNull(thrown.getCause());
        }
    }

    private Future<?> request(Method method, @Nullable Object[] arguments) {
        JsonObject request = new JsonObject().put("action", method.getName());
        List<String> names = NAMES.getOrDefault(method.getName(), List.of());
        for (int i = 0; i < Math.min(arguments.length, names.size()); i++) {
            Object argument = arguments[i];
            if (argument != null) {
                request.put(names.get(names.size() - arguments.length + i), json(argument));
            }
        }
        boolean isOne = method.getName().equals("get");
        return vertx.eventBus()
                .request(addresses.service(), request, LocalDelivery.once().addHeader("reply", "record"))
                .map(reply -> result(reply.body(), isOne))
                .recover(failure -> Future.failedFuture(withCode(failure)));
    }

    private static Object json(Object argument) {
        if (argument instanceof NodeIdentity identity) {
            return JsonFields.identity(identity);
        }
        if (argument instanceof Duration time) {
            return time.toMillis();
        }
        return argument instanceof Long version
                ? JsonFields.unsigned(version)
                : argument instanceof HttpAddress http ? http.toString() : argument;
    }

    private static @Nullable Object result(Object reply, boolean isOne) {
        if (reply instanceof KeyList list) {
            return isOne ? list.keys().get(0) : list.keys();
        }
        if (reply instanceof JsonObject json) {
            return json.containsKey(JsonFields.UNCONFIRMED)
                    ? Set.copyOf(JsonFields.array(json, JsonFields.UNCONFIRMED, JsonFields::identity))
                    : null; // it says no more than that it is done
        }
        return reply;
    }

    // No handler and no answer in time both mean that the node is not to be had.
    private Throwable withCode(Throwable failure) {
        return failure instanceof ReplyException reply && reply.failureType() != ReplyFailure.RECIPIENT_FAILURE
                ? ServiceErrors.unavailable("no node answers at " + addresses.service())
                : failure;
    }
}
