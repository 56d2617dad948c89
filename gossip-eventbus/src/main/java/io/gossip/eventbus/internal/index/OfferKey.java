/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.index;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.text.Utf8;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.ServiceProvider;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.transport.HostPort;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A valid offer, and its form as the key {@code gossip:service/NAME/PORT}. The value is the JSON of {@link ServiceInfo}, with the
 * optional fields {@code "shards"}, {@code "tls"}, {@code "metadata"} and {@code "busy"}. Only an offer of several shards has
 * {@code "shards"}, and a reader that ignores it sees the first. The offers of other members must pass the same rules as local ones.
 *
 * <p>The key of an event bus service is {@code gossip:service/NAME/bus}, and has only the optional fields.
 *
 * @param port 0 for an event bus service
 * @param host null for the member's advertised host
 * @param shards empty if the service is not sharded
 * @param bus whether it is a consumer of the event bus, and not a server
 */
public record OfferKey(
        String name,
        int port,
        @Nullable String host,
        List<Long> shards,
        boolean tls,
        Map<String, String> metadata,
        boolean bus) {
    public static final String PREFIX = ReservedKeys.OFFERS;

    /** Takes the place of the port in the key of an event bus service. */
    private static final String BUS = "bus";

    /** The limit of all offers of a member: a quarter of the reserve that its control keys share. */
    public static final int MAX_BYTES = 16 * 1024;

    private static final int MAX_NAME_LENGTH = 128;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]{1," + MAX_NAME_LENGTH + "}");

    public OfferKey {
        requireName(name);
        if (!bus && (port < 1 || port > 0xffff)) {
            throw new IllegalArgumentException("The port of service '" + name + "' must be between 1 and 65535, but is "
                    + port + (port == 0 ? ". Offer a server when it listens" : ""));
        }
        for (long shard : shards) {
            if (shard < 0) {
                throw new IllegalArgumentException(
                        "The shard of service '" + name + "' must be 0 or greater, but is " + shard);
            }
        }
        shards = List.copyOf(shards);
        metadata.forEach((key, value) -> {
            requireMetadataKey(key);
            if (!Utf8.isWellFormed(value)) {
                throw new IllegalArgumentException(
                        "The value of the metadata key '" + key + "' has an unpaired surrogate");
            }
        });
        host = host == null ? null : checkedHost(host);
        metadata = metadata.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(metadata));
    }

    /** Creates the offer of a server. */
    public OfferKey(
            String name,
            int port,
            @Nullable String host,
            List<Long> shards,
            boolean tls,
            Map<String, String> metadata) {
        this(name, port, host, shards, tls, metadata, /* bus= */ false);
    }

    public static OfferKey ofConsumer(String name, OfferOptions options) {
        OfferKey offer = ofConsumer(name, options.getMetadata());
        if (options.getHost() != null || options.getShard() != null || options.isTls()) {
            throw new IllegalArgumentException("Cannot offer " + offer
                    + " with a host, a shard or TLS, because its callers name only its address. Remove these options");
        }
        return offer;
    }

    private static OfferKey ofConsumer(String name, Map<String, String> metadata) {
        return new OfferKey(name, 0, null, List.of(), /* tls= */ false, metadata, /* bus= */ true);
    }

    public static OfferKey of(String name, int port, OfferOptions options) {
        return new OfferKey(name, port, options.getHost(), options.getShards(), options.isTls(), options.getMetadata());
    }

    /** Throws {@link IllegalArgumentException} unless an offer can have this name. */
    public static void requireName(String name) {
        requireName("service name", name);
        if (name.equals(".") || name.equals("..")) {
            throw new IllegalArgumentException(
                    "A service name cannot be '" + name + "', because a URL's path cannot hold it");
        }
    }

    /** {@return whether an offer can have this name} That of a registered service can be any text. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches() && !name.equals(".") && !name.equals("..");
    }

    /** Throws {@link IllegalArgumentException} unless the metadata of an offer can have this key. */
    public static void requireMetadataKey(String key) {
        requireName("metadata key", key);
    }

    private static void requireName(String kind, String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("A " + kind + " must have 1 to " + MAX_NAME_LENGTH
                    + " characters of A-Z, a-z, 0-9, '_', '.' and '-', but "
                    + (name.length() > MAX_NAME_LENGTH ? "has " + name.length() : "is '" + name + "'"));
        }
    }

    private static String checkedHost(String host) {
        if (HostPort.canonicalHost(host).isEmpty()) {
            throw new IllegalArgumentException(
                    "The host of an offer must be a name or an IP address, without a scheme or port, but is '" + host
                            + "'");
        }
        HostPort address =
                HostPort.parse("host", host.startsWith("[") ? host + ":0" : new HostPort(host, 0).toString());
        if (isWildcard(address)) {
            throw new IllegalArgumentException("The host of an offer is the wildcard " + host
                    + ", to which callers cannot connect. Omit it to use the member's advertised host");
        }
        return address.host();
    }

    static boolean isWildcard(HostPort address) {
        return address.literal().filter(GossipAddress::isWildcard).isPresent();
    }

    public String key() {
        return PREFIX + id();
    }

    public String id() {
        return name + "/" + (bus ? BUS : Integer.toString(port));
    }

    /** The mark of a busy offer is not counted in {@link #bytes}. It is shorter than the key, so readers accept the value. */
    public String value(NodeIdentity member, boolean isBusy) {
        JsonObject json = withOptionalFields(
                bus ? new JsonObject() : listing(member).provider().service().toJson());
        return (isBusy ? json.put("busy", true) : json).encode();
    }

    JsonObject withOptionalFields(JsonObject json) {
        if (shards.size() > 1) {
            json.put("shards", new JsonArray(shards));
        }
        if (tls) {
            json.put("tls", true);
        }
        if (!metadata.isEmpty()) {
            json.put("metadata", new JsonObject(new TreeMap<String, Object>(metadata)));
        }
        return json;
    }

    public int bytes(NodeIdentity member) {
        return key().length() + value(member, false).getBytes(StandardCharsets.UTF_8).length;
    }

    public HostPort address(NodeIdentity member) {
        return new HostPort(host == null ? member.gossipAddress().host() : host, port);
    }

    public Listing listing(NodeIdentity member) {
        HostPort address = bus ? null : address(member);
        String location = address == null ? BUS + "@" + member.gossipAddress() : address.toString();
        ServiceInfo service =
                new ServiceInfo(name, !shards.isEmpty(), shards.isEmpty() ? 0 : shards.getFirst(), location);
        return new Listing(
                new ServiceProvider(member, service),
                address,
                shards,
                tls,
                metadata,
                /* registered= */ false,
                /* busy= */ false);
    }

    /** {@return the offer in a key; empty if it is malformed} Unknown fields are ignored, so that a later release can add some. */
    static Optional<Listing> read(NodeIdentity member, String key, String value) {
        if (value.length() > MAX_BYTES) {
            return Optional.empty();
        }
        try {
            JsonObject json = new JsonObject(value);
            OfferKey offer = readConsumer(key.substring(PREFIX.length()), json).orElseGet(() -> readServer(json));
            boolean isBusy = Boolean.TRUE.equals(json.getValue("busy"));
            return offer.key().equals(key) ? Optional.of(offer.listing(member).withBusy(isBusy)) : Optional.empty();
        } catch (DecodeException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static OfferKey readServer(JsonObject json) {
        ServiceInfo service = ServiceInfo.fromJson(json);
        HostPort address = HostPort.parse("host", service.host());
        return withOptionalFieldsOf(
                json, service.type(), address.port(), address.host(), service.sharded() ? service.shard() : null);
    }

    /** {@return the event bus service with an {@link #id}; empty if the id is that of a server} */
    static Optional<OfferKey> readConsumer(String id, JsonObject json) {
        return id.endsWith("/" + BUS)
                ? Optional.of(ofConsumer(id.substring(0, id.lastIndexOf('/')), metadataOf(json)))
                : Optional.empty();
    }

    static OfferKey withOptionalFieldsOf(
            JsonObject json, String name, int port, @Nullable String host, @Nullable Long shard) {
        boolean tls = json.containsKey("tls") && JsonFieldCodec.bool(json, "tls");
        return new OfferKey(name, port, host, shardsOf(json, shard), tls, metadataOf(json));
    }

    private static List<Long> shardsOf(JsonObject json, @Nullable Long first) {
        if (first == null) {
            return List.of();
        }
        Stream<Long> listed =
                json.containsKey("shards") ? JsonFieldCodec.unsignedList(json, "shards").stream() : Stream.empty();
        return Stream.concat(Stream.of(first), listed).distinct().toList();
    }

    private static Map<String, String> metadataOf(JsonObject json) {
        Map<String, String> metadata = new TreeMap<>();
        if (json.containsKey("metadata")) {
            JsonObject fields = JsonFieldCodec.object(json, "metadata");
            fields.fieldNames().forEach(field -> metadata.put(field, JsonFieldCodec.text(fields, field)));
        }
        return metadata;
    }

    @Override
    public String toString() {
        return "service '" + name + (bus ? "' on the event bus" : "' on port " + port);
    }
}
