/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.config.internal.value.OptionValues;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.option.Form;
import io.gossip.transport.option.Option;
import io.gossip.transport.option.OptionException;
import io.gossip.transport.option.OptionTable;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How a {@link GossipVerticle} is set up. As JSON: {@code {"addressPrefix","node":{…},"initialKeyValues":{…},
 * "service":{"type","shard","host"},"serviceTypes":{NAME:SHARDED…},"requiredKeys":[KEY…],"jsonPublications",
 * "readyTimeoutMillis"}}, every field optional, {@code node} as {@link GossipNodeOptions} reads it.
 *
 * <p><b>Threads:</b> confined.
 */
public class GossipOptions {
    /** Whether publications go out as JSON, too, unless set otherwise. */
    public static final boolean DEFAULT_JSON_PUBLICATIONS = false;

    /** What the addresses begin with unless another prefix is set. */
    public static final String DEFAULT_ADDRESS_PREFIX = GossipAddresses.DEFAULT_PREFIX;

    /** Default: how long the node waits for a peer before it is ready without one, ms; 0 for ever. */
    public static final long DEFAULT_READY_TIMEOUT_MILLIS = 0;

    private static final OptionTable OPTIONS = new OptionTable();

    private static final Option<String> ADDRESS_PREFIX = OPTIONS.fixed(
            "addressPrefix",
            Form.text((name, value) -> new GossipAddresses(value)),
            DEFAULT_ADDRESS_PREFIX,
            "what the event bus addresses begin with");
    private static final Option<Map<String, String>> INITIAL_KEY_VALUES =
            OPTIONS.live("initialKeyValues", mapOf(Form.text((key, value) -> {})), Map.of(), "the member's first keys");
    private static final Option<Boolean> JSON_PUBLICATIONS = OPTIONS.fixed(
            "jsonPublications", Form.truth(), DEFAULT_JSON_PUBLICATIONS, "whether publications go out as JSON, too");
    private static final Option<GossipNodeOptions> NODE = OPTIONS.fixed(
            "node", Form.object(GossipNodeOptions::new, GossipNodeOptions::toJson), null, "how the node takes part");
    private static final Option<Long> READY_TIMEOUT = OPTIONS.live(
            "readyTimeoutMillis",
            Form.millis(0, Long.MAX_VALUE),
            DEFAULT_READY_TIMEOUT_MILLIS,
            "how long the node waits for a peer before it is ready without one, 0 = for ever");
    private static final Option<List<String>> REQUIRED_KEYS = OPTIONS.fixed(
            "requiredKeys",
            Form.texts((name, key) -> OptionException.unless(!key.isEmpty(), name, "must not contain an empty key")),
            List.of(),
            "keys that a live member must show to be ready");
    private static final Option<ServiceOffer> SERVICE = OPTIONS.live(
            "service", Form.object(ServiceOffer::fromJson, ServiceOffer::toJson), null, "the service offered");
    private static final Option<Map<String, Boolean>> SERVICE_TYPES = OPTIONS.fixed(
            "serviceTypes",
            mapOf(Form.truth()),
            Map.of(),
            "service types beside the known ones: whether each is sharded");

    private final OptionValues values;

    /** The defaults. */
    public GossipOptions() {
        values = new OptionValues(OPTIONS);
        setNode(new GossipNodeOptions());
    }

    /** A copy. */
    public GossipOptions(GossipOptions other) {
        values = new OptionValues(other.values);
        setNode(new GossipNodeOptions(other.getNode()));
    }

    /**
     * Reads what {@link #toJson()} wrote; what is missing or null keeps its default.
     *
     * @throws IllegalArgumentException naming the field, for an unknown one or a bad value
     */
    public GossipOptions(JsonObject json) {
        values = new OptionValues(OPTIONS);
        values.read(json);
        if (!values.isSet(NODE)) {
            setNode(new GossipNodeOptions());
        }
    }

    /** {@return the options as JSON} */
    public JsonObject toJson() {
        return values.toJson();
    }

    /** The options that have another value in others; those of the node tell for themselves. */
    List<Option<?>> differences(GossipOptions others) {
        return values.differences(others.values).stream()
                .filter(option -> !option.equals(NODE))
                .toList();
    }

    /** Values by name, in their order. */
    private static <T> Form<Map<String, T>> mapOf(Form<T> form) {
        return new Form<>() {
            @Override
            public Map<String, T> read(String name, Object json) {
                OptionException.unless(json instanceof JsonObject, name, Form.mustBe("an object", json));
                Map<String, T> map = new LinkedHashMap<>();
                ((JsonObject) json).forEach(entry -> {
                    OptionException.unless(entry.getValue() != null, name + "." + entry.getKey(), "must not be null");
                    map.put(entry.getKey(), form.read(name + "." + entry.getKey(), entry.getValue()));
                });
                return checked(name, map);
            }

            @Override
            public Map<String, T> checked(String name, Map<String, T> value) {
                return Collections.unmodifiableMap(new LinkedHashMap<>(value));
            }

            @Override
            public Object write(Map<String, T> value) {
                JsonObject json = new JsonObject();
                value.forEach(json::put);
                return json;
            }
        };
    }

    /** {@return what the event bus addresses begin with} */
    public String getAddressPrefix() {
        return values.get(ADDRESS_PREFIX);
    }

    /**
     * Sets what the event bus addresses begin with; several verticles in one Vert.x must differ in it.
     *
     * @param value not blank
     * @throws IllegalArgumentException if it is blank
     */
    public GossipOptions setAddressPrefix(String value) {
        values.set(ADDRESS_PREFIX, value);
        return this;
    }

    /** {@return how the node takes part; the object itself, to be changed in place} */
    public GossipNodeOptions getNode() {
        return values.get(NODE);
    }

    /** Sets how the node takes part. */
    public GossipOptions setNode(GossipNodeOptions value) {
        values.set(NODE, value);
        return this;
    }

    /** {@return the member's first keys, versions 1, 2, 3 … in this order; unmodifiable} */
    public Map<String, String> getInitialKeyValues() {
        return values.get(INITIAL_KEY_VALUES);
    }

    /** Sets the member's first keys (keys and values, versions 1, 2, 3 … in iteration order; copied). */
    public GossipOptions setInitialKeyValues(Map<String, String> value) {
        values.set(INITIAL_KEY_VALUES, value);
        return this;
    }

    /** {@return the service offered from the start; null for none} */
    public @Nullable ServiceOffer getService() {
        return values.find(SERVICE);
    }

    /**
     * Sets the service offered from the start (the service; null for none); its key is written after the initial ones.
     */
    public GossipOptions setService(@Nullable ServiceOffer value) {
        values.set(SERVICE, value);
        return this;
    }

    /** {@return service types beside the six known ones: by name, whether the type is sharded; unmodifiable} */
    public Map<String, Boolean> getServiceTypes() {
        return values.get(SERVICE_TYPES);
    }

    /**
     * Adds service types to the six known ones.
     *
     * @param value by name, whether the type is sharded; copied
     */
    public GossipOptions setServiceTypes(Map<String, Boolean> value) {
        values.set(SERVICE_TYPES, new TreeMap<>(value));
        return this;
    }

    /** {@return keys that a live member must show to be ready; unmodifiable} */
    public List<String> getRequiredKeys() {
        return values.get(REQUIRED_KEYS);
    }

    /**
     * Sets what makes a live member ready, {@link ClusterPicture#isReady}: it shows all these keys. Members are listed,
     * and live, before their keys have arrived; look-ups of services show only those that are ready. Whether a member is
     * live does not depend on it.
     *
     * @param value keys, none of them empty; empty list: every live member is ready; copied
     * @throws IllegalArgumentException if a key is empty
     */
    public GossipOptions setRequiredKeys(List<String> value) {
        values.set(REQUIRED_KEYS, value);
        return this;
    }

    /** {@return whether publications go out as JSON, too} */
    public boolean isJsonPublications() {
        return values.get(JSON_PUBLICATIONS);
    }

    /**
     * Sets whether each publication also goes out as JSON, to its address with {@code .json} behind it, for bridges and
     * other languages. They are made on a worker thread, in order, and leave a little later than the others.
     */
    public GossipOptions setJsonPublications(boolean value) {
        values.set(JSON_PUBLICATIONS, value);
        return this;
    }

    /** {@return how long the node waits for a peer before it is ready without one, ms; 0 for ever} */
    public long getReadyTimeoutMillis() {
        return values.get(READY_TIMEOUT);
    }

    /**
     * Sets how long the node waits for a peer before it is ready without one ({@link NodeStatus#readiness()}). It matters
     * only if seed nodes are configured. Without a limit, the first member of a cluster waits for the second one; where
     * the second one is started only when the first is ready, neither ever is.
     *
     * @param value milliseconds, 0 or above; 0 to wait for ever
     * @throws IllegalArgumentException if it is negative
     */
    public GossipOptions setReadyTimeoutMillis(long value) {
        values.set(READY_TIMEOUT, value);
        return this;
    }

    /**
     * {@return whether all options are the same, the order of the initial keys too: it decides their versions}
     *
     * @param other what to compare with
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GossipOptions that
                && values.equals(that.values)
                && List.copyOf(getInitialKeyValues().keySet())
                        .equals(List.copyOf(that.getInitialKeyValues().keySet()));
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    @Override
    public String toString() {
        return toJson().encode();
    }
}
