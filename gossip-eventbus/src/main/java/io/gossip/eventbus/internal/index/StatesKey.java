/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.index;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The key {@code gossip:offer/states}, which holds the unlisted offers of a member as one JSON object, by {@code NAME/PORT}.
 */
public final class StatesKey {
    public static final String KEY = ReservedKeys.OFFER_STATES;

    public static final int MAX_BYTES = 16 * 1024;

    private static final Pattern CAUSE = Pattern.compile("[A-Za-z0-9_.$ -]{1,128}");

    /** The states that the key can hold. If it is full, the first ones are kept. */
    public static final List<OfferState> STATES =
            List.of(OfferState.FAILING, OfferState.STARTING, OfferState.DRAINED, OfferState.EXPIRED);

    /**
     * An offer as its owner publishes it.
     *
     * @param cause why its check fails; it becomes empty unless it is plain text
     * @param busy whether it is listed as a last resort
     */
    public record Entry(OfferKey offer, OfferState state, String cause, boolean busy) {
        public Entry {
            boolean isChecked = state == OfferState.STARTING || state == OfferState.FAILING;
            cause = isChecked && CAUSE.matcher(cause).matches() ? cause : "";
            busy = busy && state == OfferState.READY;
        }

        public OfferStatus status(NodeIdentity member) {
            return new OfferStatus(offer.listing(member).withBusy(busy), state, reason(), state == OfferState.FAILING);
        }

        private String reason() {
            if (cause.isEmpty()) {
                return state.reason;
            }
            return cause.equals(OfferState.LACKS_KEY) ? cause : state.reason + ", " + cause;
        }
    }

    private StatesKey() {}

    /** {@return the field of the key's JSON object that holds an entry} */
    public static String field(Entry entry) {
        return '"' + entry.offer().id() + "\":" + json(entry).encode();
    }

    private static JsonObject json(Entry entry) {
        OfferKey offer = entry.offer();
        JsonObject json = JsonObject.of("state", entry.state().toString());
        if (!entry.cause().isEmpty()) {
            json.put("cause", entry.cause());
        }
        if (offer.host() != null) {
            json.put("host", offer.host());
        }
        if (!offer.shards().isEmpty()) {
            json.put("shard", offer.shards().getFirst());
        }
        return offer.withOptionalFields(json);
    }

    /** {@return the entries of a value, without malformed ones} Unknown fields are ignored, so that a later release can add some. */
    static Stream<Entry> read(String value) {
        try {
            JsonObject all = new JsonObject(value.length() > MAX_BYTES ? "{}" : value);
            return all.fieldNames().stream().flatMap(id -> read(all, id));
        } catch (DecodeException malformed) {
            return Stream.empty();
        }
    }

    private static OfferKey readServer(String id, JsonObject json) {
        int slash = id.indexOf('/');
        return OfferKey.withOptionalFieldsOf(
                json,
                id.substring(0, Math.max(0, slash)),
                Integer.parseInt(id.substring(slash + 1)),
                json.containsKey("host") ? JsonFieldCodec.text(json, "host") : null,
                json.containsKey("shard") ? JsonFieldCodec.unsigned(json, "shard") : null);
    }

    private static Stream<Entry> read(JsonObject all, String id) {
        try {
            JsonObject json = JsonFieldCodec.object(all, id);
            OfferKey offer = OfferKey.readConsumer(id, json).orElseGet(() -> readServer(id, json));
            String cause = json.getValue("cause") instanceof String text ? text : "";
            return STATES.stream()
                    .filter(state -> state.toString().equals(json.getValue("state")))
                    .filter(state -> offer.key().equals(OfferKey.PREFIX + id))
                    .map(state -> new Entry(offer, state, cause, false));
        } catch (IllegalArgumentException malformed) {
            return Stream.empty();
        }
    }
}
