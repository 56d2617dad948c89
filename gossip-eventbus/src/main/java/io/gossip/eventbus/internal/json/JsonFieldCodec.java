/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.json;

import io.gossip.config.internal.type.UnsignedLongType;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.WriteCondition;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads common JSON values, such as unsigned numbers, identities and entries. Read errors name the field.
 */
public final class JsonFieldCodec {
    private static final String UNCONFIRMED = "unconfirmed";

    private static final String IF_GENERATION = "if_generation";
    private static final String IF_VERSION_IN = "if_version_in";
    private static final String IF_VERSION_NOT_IN = "if_version_not_in";

    private JsonFieldCodec() {}

    /** Returns a number that is encoded as an unsigned integer. */
    public static Number unsigned(long value) {
        return UnsignedLongType.number(value);
    }

    public static long unsigned(JsonObject json, String field) {
        return unsigned(json.getValue(field), "the JSON field \"" + field + "\" must be");
    }

    private static Set<Long> unsignedSet(JsonObject json, String field) {
        return new HashSet<>(unsignedList(json, field));
    }

    public static List<Long> unsignedList(JsonObject json, String field) {
        List<Long> values = new ArrayList<>();
        for (Object element : of(JsonArray.class, "an array", json, field)) {
            values.add(unsigned(element, "each element of the JSON field \"" + field + "\" must be"));
        }
        return values;
    }

    private static long unsigned(@Nullable Object value, String what) {
        if (value instanceof Long || value instanceof Integer) {
            long number = ((Number) value).longValue();
            if (number >= 0) {
                return number;
            }
        }
        if (value instanceof BigInteger big && big.signum() >= 0 && big.bitLength() <= Long.SIZE) {
            return big.longValue();
        }
        throw new IllegalArgumentException(what + " an unsigned 64-bit integer, was " + value);
    }

    public static String text(JsonObject json, String field) {
        return of(String.class, "a string", json, field);
    }

    public static boolean bool(JsonObject json, String field) {
        return of(Boolean.class, "true or false", json, field);
    }

    public static JsonObject object(JsonObject json, String field) {
        return of(JsonObject.class, "an object", json, field);
    }

    public static <T> List<T> array(JsonObject json, String field, Function<JsonObject, T> reader) {
        JsonArray array = of(JsonArray.class, "an array", json, field);
        List<T> values = new ArrayList<>(array.size());
        for (Object element : array) {
            if (!(element instanceof JsonObject object)) {
                throw new IllegalArgumentException(
                        "the JSON field \"" + field + "\" must contain only objects, found " + element);
            }
            values.add(reader.apply(object));
        }
        return values;
    }

    public static List<String> texts(JsonObject json, String field) {
        List<String> values = new ArrayList<>();
        for (Object element : of(JsonArray.class, "an array", json, field)) {
            if (!(element instanceof String text)) {
                throw new IllegalArgumentException(
                        "the JSON field \"" + field + "\" must contain only strings, found " + element);
            }
            values.add(text);
        }
        return values;
    }

    private static <T> T of(Class<T> type, String what, JsonObject json, String field) {
        @Nullable Object value = json.getValue(field);
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException("the JSON field \"" + field + "\" must be " + what + ", was " + value);
        }
        return type.cast(value);
    }

    public static JsonObject identity(NodeIdentity identity) {
        return new JsonObject()
                .put("node_id", identity.nodeId())
                .put("generation_id", unsigned(identity.generation()))
                .put("gossip_advertise_addr", identity.gossipAddress().toString());
    }

    public static NodeIdentity identity(JsonObject json) {
        return new NodeIdentity(
                text(json, "node_id"),
                unsigned(json, "generation_id"),
                GossipAddress.parse(text(json, "gossip_advertise_addr")));
    }

    public static JsonArray identities(List<NodeIdentity> identities) {
        JsonArray array = new JsonArray();
        identities.forEach(identity -> array.add(identity(identity)));
        return array;
    }

    public static JsonObject entry(KeyMutation entry) {
        return change(KeyChange.of(entry));
    }

    public static JsonObject change(KeyChange change) {
        return new JsonObject()
                .put("key", change.key())
                .put("value", change.value())
                .put("version", unsigned(change.version()))
                .put("status", StatusName.of(change.kind()));
    }

    public static KeyChange change(JsonObject json) {
        return new KeyChange(
                text(json, "key"), text(json, "value"), unsigned(json, "version"), kind(text(json, "status")));
    }

    public static KeyMutation entry(JsonObject json) {
        return new KeyMutation(
                text(json, "key"), text(json, "value"), unsigned(json, "version"), status(text(json, "status")));
    }

    /** Reads the write condition of a request. A field that is absent or null restricts nothing. */
    public static WriteCondition condition(JsonObject json) {
        return new WriteCondition(
                json.getValue(IF_GENERATION) == null ? null : unsigned(json, IF_GENERATION),
                json.getValue(IF_VERSION_IN) == null ? null : unsignedSet(json, IF_VERSION_IN),
                json.getValue(IF_VERSION_NOT_IN) == null ? Set.of() : unsignedSet(json, IF_VERSION_NOT_IN));
    }

    /** Parses a name that {@link StatusName#of(EntryStatus)} returns. */
    public static EntryStatus status(String name) {
        return named(EntryStatus.values(), StatusName::of, name, "key");
    }

    /** Parses a name that {@link StatusName#of(KeyChange.Kind)} returns. */
    public static KeyChange.Kind kind(String name) {
        return named(KeyChange.Kind.values(), StatusName::of, name, "key change");
    }

    private static <E> E named(E[] values, Function<E, String> names, String name, String what) {
        return Arrays.stream(values)
                .filter(value -> names.apply(value).equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the JSON field \"status\" of a " + what
                        + " must be one of " + Arrays.stream(values).map(names).toList() + ", was '" + name + "'"));
    }

    /** Returns the JSON name of an enum constant, which is in lower case. */
    public static String enumName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** Writes the members that did not acknowledge a write in time. */
    public static JsonObject unconfirmed(Set<NodeIdentity> members) {
        return new JsonObject()
                .put(UNCONFIRMED, identities(members.stream().sorted().toList()));
    }
}
