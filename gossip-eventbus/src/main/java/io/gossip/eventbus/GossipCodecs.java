/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.eventbus.internal.json.JsonEventBusCodec;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.LocalMap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Registers the event bus codecs for the message types of this module. The codec names are stable across releases. */
public final class GossipCodecs {
    private static final List<Entry<?>> ENTRIES = List.of(
            new Entry<>(MembersPublication.class, "members", MembersPublication::toJson, MembersPublication::fromJson),
            new Entry<>(KeysPublication.class, "keys", KeysPublication::toJson, KeysPublication::fromJson),
            new Entry<>(ReadyPublication.class, "ready", ReadyPublication::toJson, GossipCodecs::neverFromJson),
            new Entry<>(ClusterPicture.class, "snapshot", ClusterPicture::toJson, ClusterPicture::fromJson),
            new Entry<>(MemberList.class, "member-list", MemberList::toJson, MemberList::fromJson),
            new Entry<>(KeyList.class, "key-list", KeyList::toJson, KeyList::fromJson),
            new Entry<>(WriteReply.class, "write", WriteReply::toJson, WriteReply::fromJson),
            new Entry<>(NodeStatus.class, "status", NodeStatus::toJson, GossipCodecs::neverFromJson));

    private static final String USERS = "io.gossip.eventbus.codecs";

    private GossipCodecs() {}

    /**
     * Permanently registers the codecs as the default codecs of their types. A {@link GossipVerticle} registers them
     * while it is deployed, so call this only to send these types without one. It can be called more than once.
     *
     * @throws IllegalStateException if another codec is registered for one of the types or under one of the
     *     {@code gossip.…} names; in that case none is registered
     */
    public static void register(Vertx vertx) {
        acquire(vertx);
    }

    /** Increments the reference count, and registers the codecs for the first user. Pair it with {@link #release}. */
    static void acquire(Vertx vertx) {
        users(vertx).compute(USERS, (name, users) -> {
            if (users == null) {
                addAllOrNone(vertx.eventBus());
                return 1;
            }
            return users + 1;
        });
    }

    /** Decrements the reference count, and unregisters the codecs when it reaches zero. */
    static void release(Vertx vertx) {
        users(vertx).computeIfPresent(USERS, (name, users) -> {
            if (users == 1) {
                ENTRIES.forEach(entry -> vertx.eventBus().unregisterDefaultCodec(entry.type()));
                return null;
            }
            return users - 1;
        });
    }

    // The map updates its one entry atomically, because several verticles can start and stop at the same time.
    private static LocalMap<String, Integer> users(Vertx vertx) {
        return vertx.sharedData().getLocalMap(USERS);
    }

    // Registration fails if the application has its own codec with the same type or name.
    private static void addAllOrNone(EventBus bus) {
        List<Class<?>> added = new ArrayList<>();
        try {
            for (Entry<?> entry : ENTRIES) {
                entry.addTo(bus);
                added.add(entry.type());
            }
        } catch (RuntimeException refused) {
            added.forEach(bus::unregisterDefaultCodec);
            throw refused;
        }
    }

    /** The codec name and JSON conversion of one message type. */
    private record Entry<T>(
            Class<T> type, String name, Function<T, JsonObject> toJson, Function<JsonObject, T> fromJson) {
        void addTo(EventBus bus) {
            bus.registerDefaultCodec(type, new JsonEventBusCodec<>("gossip." + name, toJson, fromJson));
        }
    }

    // Messages of these types never leave the Vert.x instance, so they are never decoded.
    @SuppressWarnings("TypeParameterUnusedInFormals")
    private static <T> T neverFromJson(JsonObject json) {
        throw new UnsupportedOperationException(
                "a NodeStatus or ReadyPublication cannot be received from another Vert.x instance;"
                        + " send its toJson() instead, or deliver it with DeliveryOptions.setLocalOnly(true)");
    }
}
