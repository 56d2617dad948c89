/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.cluster.internal.keyed.KeyedConsumerRoutingTable;
import io.gossip.cluster.internal.keyed.SenderSideConsumerHandle;
import io.gossip.cluster.internal.keyed.SharedKeyedBusState;
import io.gossip.core.internal.text.Utf8;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Routes event bus messages by key: messages with the same key reach the same consumer while membership is stable.
 *
 * <pre>{@code
 * KeyedBus orders = KeyedBus.create(vertx, "orders");
 * orders.consumer(message -> message.reply("handled " + KeyedBus.key(message)));
 * orders.request(orderId, body);
 * }</pre>
 *
 * <p>Keys are divided evenly among the members that have a consumer, by
 * rendezvous hashing. This is affinity, not mutual exclusion: two members can own a key while their views of the cluster
 * differ, and no state moves with a key. Delivery is at most once, as on the plain event bus.
 *
 * <p>It uses ordinary event bus addresses, which {@code GET /api/v1/bus} lists. Interceptors, codecs, tracing and
 * encryption apply as usual. A sender should wait for its replies in its own {@code stop()}. Otherwise, Vert.x drops them, and a
 * consumer that stops meanwhile waits for the whole 5 s of {@link KeyedConsumer#unregister}.
 *
 * <p><b>Threads:</b> thread-safe. Futures complete on the caller's context. An instance does not need to be closed.
 */
public final class KeyedBus {
    /** The message header that carries the key. */
    public static final String KEY_HEADER = "gossip-key";

    private static final int MAX_NAME_BYTES = 255;
    private static final DeliveryOptions DEFAULT_OPTIONS = new DeliveryOptions();

    private final GossipClusterManager manager;
    private final SharedKeyedBusState sharedState;
    private final EventBus eventBus;
    private final String name;
    private final int minMembers;

    private KeyedBus(GossipClusterManager manager, SharedKeyedBusState sharedState, String name, int minMembers) {
        this.manager = manager;
        this.sharedState = sharedState;
        this.eventBus = sharedState.vertx().eventBus();
        this.name = name;
        this.minMembers = minMembers;
    }

    /**
     * Creates a keyed bus. All instances with the same name in the cluster share their consumers.
     *
     * @param vertx an instance that is clustered by {@link GossipClusterManager}
     * @param name at most 255 bytes of UTF-8, not blank; independent of a plain address with the same name
     * @throws IllegalArgumentException if the name is invalid
     * @throws IllegalStateException if the instance is not clustered, uses another cluster manager, or has left the cluster
     */
    public static KeyedBus create(Vertx vertx, String name) {
        return create(ClusterManagerLookup.of(vertx, KeyedBus.class), name);
    }

    /**
     * Creates a keyed bus from a cluster manager, as {@link #create(Vertx, String)} does from its Vert.x instance.
     *
     * @param manager the cluster manager of a Vert.x instance whose {@code buildClustered()} has succeeded
     * @param name at most 255 bytes of UTF-8, not blank; independent of a plain address with the same name
     * @throws IllegalArgumentException if the name is invalid
     * @throws IllegalStateException if the manager has not joined a cluster, or has left it
     */
    public static KeyedBus create(GossipClusterManager manager, String name) {
        Objects.requireNonNull(manager, "The cluster manager must not be null");
        Objects.requireNonNull(name, "The name of a keyed bus must not be null");
        if (name.isBlank()) {
            throw new IllegalArgumentException(
                    "The name of a keyed bus must not be empty or blank. Pass a name such as \"orders\"");
        }
        if (!Utf8.isWellFormed(name) || Utf8.length(name) > MAX_NAME_BYTES) {
            String quoted = "'" + Utf8.shortened(name, 40) + "'";
            String problem = Utf8.isWellFormed(name)
                    ? "have at most " + MAX_NAME_BYTES + " bytes in UTF-8, but " + quoted + " has " + Utf8.length(name)
                            + ". Shorten it"
                    : "be valid Unicode, but " + quoted + " contains an unpaired surrogate. Remove that character";
            throw new IllegalArgumentException("The name of a keyed bus must " + problem);
        }
        SharedKeyedBusState sharedState = manager.keyedBusState();
        if (sharedState == null) {
            throw new IllegalStateException(
                    "Cannot create the keyed bus '" + name + "'. " + ClusterManagerLookup.NOT_JOINED);
        }
        sharedState.unregistrationBarrier().startResponding();
        return new KeyedBus(manager, sharedState, name, 1);
    }

    /**
     * Returns a keyed bus on which no key has an owner while too few members have a consumer. This keeps the first
     * member of a deployment from owning all keys. It also applies when the cluster shrinks, so allow for rolling
     * updates.
     *
     * @param minMembers at least 1, which is the default; use the same value on all members
     * @return a new instance; this one and its consumers are unchanged
     * @throws IllegalArgumentException if the value is less than 1
     */
    public KeyedBus withMinMembers(int minMembers) {
        if (minMembers < 1) {
            throw new IllegalArgumentException("minMembers must be at least 1, but is " + minMembers);
        }
        return new KeyedBus(manager, sharedState, name, minMembers);
    }

    /**
     * Returns the key of a message that a keyed consumer received.
     *
     * @throws IllegalArgumentException if the message was not sent through a keyed bus
     */
    public static String key(Message<?> message) {
        String key = message.headers().get(KEY_HEADER);
        if (key == null) {
            throw new IllegalArgumentException(
                    "The message has no key. Send it with KeyedBus.request or KeyedBus.send");
        }
        return key;
    }

    /**
     * Registers a consumer, which takes over a share of the keys. The consumers of one member divide that member's share.
     * A consumer stops gracefully before the verticle that registered it, and when Vert.x is closed.
     *
     * @param handler runs on the caller's context
     * @throws IllegalStateException if this member already has 256 consumers of this name
     */
    public <T> KeyedConsumer consumer(Handler<Message<T>> handler) {
        Objects.requireNonNull(handler, "The handler must not be null");
        return KeyedConsumer.register(manager, sharedState, name, this::target, handler);
    }

    /** {@return the node ID of the member that owns a key in this member's view; empty if too few members have a consumer} */
    public Optional<String> owner(String key) {
        return Optional.ofNullable(target(key)).map(SenderSideConsumerHandle::nodeId);
    }

    /** Sends a request with the default options, as {@link #request(String, Object, DeliveryOptions)} does. */
    public <T> Future<Message<T>> request(String key, @Nullable Object body) {
        return request(key, body, DEFAULT_OPTIONS);
    }

    /**
     * Sends a request to the owner of a key.
     *
     * @param options not modified; must not be local-only
     * @return the reply; fails like {@link EventBus#request}, with {@link ReplyFailure#NO_HANDLERS} if the key has no owner
     */
    public <T> Future<Message<T>> request(String key, @Nullable Object body, DeliveryOptions options) {
        DeliveryOptions keyed = withKey(options, key);
        return route(key, address -> eventBus.request(address, body, keyed));
    }

    /** Sends a message with the default options, as {@link #send(String, Object, DeliveryOptions)} does. */
    public Future<Void> send(String key, @Nullable Object body) {
        return send(key, body, DEFAULT_OPTIONS);
    }

    /**
     * Sends a message that expects no reply to the owner of a key.
     *
     * @param options not modified; must not be local-only
     * @return completes when the message is written, which does not confirm delivery; fails with {@link
     *     ReplyFailure#NO_HANDLERS} if the key has no owner
     */
    public Future<Void> send(String key, @Nullable Object body, DeliveryOptions options) {
        DeliveryOptions keyed = withKey(options, key);
        return route(key, address -> eventBus.sender(address, keyed).write(body));
    }

    private static DeliveryOptions withKey(DeliveryOptions options, String key) {
        Objects.requireNonNull(key, "The key must not be null");
        if (options.isLocalOnly()) {
            throw new IllegalArgumentException(
                    "A keyed message cannot be local-only, because any member may own its key. Remove setLocalOnly");
        }
        MultiMap headers = MultiMap.caseInsensitiveMultiMap();
        if (options.getHeaders() != null) {
            headers.addAll(options.getHeaders());
        }
        return new DeliveryOptions(options).setHeaders(headers.set(KEY_HEADER, key));
    }

    private @Nullable SenderSideConsumerHandle target(String key) {
        Objects.requireNonNull(key, "The key must not be null");
        KeyedConsumerRoutingTable table = sharedState.routes().table(name);
        return table.members() < minMembers ? null : table.owner(key);
    }

    private <R> Future<R> route(String key, Function<String, Future<R>> deliver) {
        SenderSideConsumerHandle target = target(key);
        while (target != null && !target.retain()) {
            target = target(key);
        }
        if (target == null) {
            return routeWithoutOwner(key, deliver);
        }
        SenderSideConsumerHandle retained = target;
        try {
            return deliver.apply(retained.address()).onComplete((result, failure) -> retained.release());
        } catch (RuntimeException rejected) { // for example, a body without a codec
            retained.release();
            throw rejected;
        }
    }

    /** As on the plain bus, a member can send to a consumer that it has only just registered. */
    private <R> Future<R> routeWithoutOwner(String key, Function<String, Future<R>> deliver) {
        Optional<Future<Void>> pending = sharedState.pendingRegistration(name);
        if (pending.isPresent()) {
            return Future.fromCompletionStage(
                            pending.get().toCompletionStage(),
                            sharedState.vertx().getOrCreateContext())
                    .transform(registered -> route(key, deliver));
        }
        int members = sharedState.routes().table(name).members();
        if (members >= minMembers) {
            return route(key, deliver); // a registration completed meanwhile
        }
        String reason = minMembers == 1
                ? "has no consumers. Call consumer() on a KeyedBus of this name, and wait for its completion()"
                : "has consumers on " + members + " of at least " + minMembers
                        + " members. Start more members with a consumer, or lower withMinMembers";
        return Future.failedFuture(
                new ReplyException(ReplyFailure.NO_HANDLERS, "The keyed bus '" + name + "' " + reason));
    }
}
