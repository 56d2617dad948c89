/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts a {@link MemberRecord} to and from JSON. The name of the first field identifies the type of a record. */
final class MemberRecordJsonCodec {
    private MemberRecordJsonCodec() {}

    static JsonObject write(MemberRecord record) {
        return switch (record) {
            case MemberRecord.OwnedBy owned ->
                new JsonObject()
                        .put("node", owned.owner().nodeId())
                        .put("cluster", owned.owner().clusterId());
            case MemberRecord.GenerationUsed used ->
                new JsonObject().put("generation", Long.toUnsignedString(used.generation()));
            case MemberRecord.KeySet set -> write(set.key());
            case MemberRecord.KeyGone gone -> new JsonObject().put("delete", gone.key());
            case MemberRecord.Configured configured -> {
                JsonObject keyValues = new JsonObject();
                configured.keyValues().forEach(keyValues::put);
                yield new JsonObject().put("configured", keyValues);
            }
            case MemberRecord.PeersKnown known -> {
                JsonArray peers = new JsonArray();
                known.peers().forEach(peer -> peers.add(write(peer)));
                yield new JsonObject().put("peers", peers);
            }
            // OnlyKeys never gets here, because the store expands it into single deletions.
            case MemberRecord.OnlyKeys _ ->
                throw new AssertionError(
                        "unhandled record: " + record.getClass().getSimpleName() + "; please report this bug");
        };
    }

    private static JsonObject write(MemberMemory.Key key) {
        JsonObject json = new JsonObject().put("set", key.key()).put("value", key.value());
        key.collectedSince().ifPresent(since -> json.put("collected_since", since.toString()));
        return json;
    }

    private static JsonObject write(MemberMemory.Peer peer) {
        return new JsonObject()
                .put("address", peer.address().toString())
                .put("node", peer.nodeId())
                .put("last_seen", peer.lastSeen().toString());
    }

    /** Decodes a record, and throws a {@link RuntimeException} if the JSON is not a valid one. */
    static MemberRecord read(JsonObject json) {
        if (json.containsKey("node")) {
            return new MemberRecord.OwnedBy(new MemberMemory.Owner(text(json, "cluster"), text(json, "node")));
        }
        if (json.containsKey("generation")) {
            return new MemberRecord.GenerationUsed(Long.parseUnsignedLong(text(json, "generation")));
        }
        if (json.containsKey("set")) {
            return new MemberRecord.KeySet(new MemberMemory.Key(text(json, "set"), text(json, "value"), since(json)));
        }
        if (json.containsKey("delete")) {
            return new MemberRecord.KeyGone(text(json, "delete"));
        }
        if (json.containsKey("configured")) {
            return configured(json.getJsonObject("configured"));
        }
        if (json.containsKey("peers")) {
            return peers(json.getJsonArray("peers"));
        }
        throw new IllegalArgumentException(
                "damaged line in member.log: no record type has the fields " + json.fieldNames());
    }

    private static Optional<Instant> since(JsonObject json) {
        return Optional.ofNullable(json.getString("collected_since")).map(Instant::parse);
    }

    private static MemberRecord configured(JsonObject json) {
        Map<String, String> keyValues = new LinkedHashMap<>();
        json.fieldNames().forEach(key -> keyValues.put(key, text(json, key)));
        return new MemberRecord.Configured(keyValues);
    }

    private static MemberRecord peers(JsonArray json) {
        List<MemberMemory.Peer> peers = new ArrayList<>();
        for (int i = 0; i < json.size(); i++) {
            JsonObject peer = json.getJsonObject(i);
            peers.add(new MemberMemory.Peer(
                    text(peer, "node"),
                    GossipAddress.parse(text(peer, "address")),
                    Instant.parse(text(peer, "last_seen"))));
        }
        return new MemberRecord.PeersKnown(peers);
    }

    private static String text(JsonObject json, String name) {
        String text = json.getString(name);
        if (text == null) {
            throw new IllegalArgumentException("damaged line in member.log: the record lacks the field " + name);
        }
        return text;
    }
}
