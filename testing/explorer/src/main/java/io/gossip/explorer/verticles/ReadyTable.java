/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Copy;
import io.gossip.core.state.EntryStatus;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A table that is built only from the publications of the ready members, in their JSON form. It checks each of them. */
final class ReadyTable {
    private static final String INITIAL = "initial:";
    private static final List<String> INITIAL_KEYS =
            IntStream.range(0, 16).mapToObj(i -> INITIAL + i).toList();

    record Row(boolean isPaused, Map<String, Object> values) {
        boolean isPartial() {
            return values.containsKey(INITIAL_KEYS.getFirst())
                    && !values.keySet().containsAll(INITIAL_KEYS);
        }

        /** {@return this row as a poll of a prefix shows it} */
        Row only(String prefix) {
            Map<String, Object> shown = new TreeMap<>(values);
            shown.keySet().removeIf(key -> !key.startsWith(prefix) || ReservedKeys.isReserved(key));
            return new Row(isPaused, shown);
        }

        static Row of(JsonObject member) {
            return new Row(
                    member.getBoolean("paused", false),
                    new TreeMap<>(member.getJsonObject("values").getMap()));
        }

        static Row of(MemberPicture member, boolean isPaused) {
            Map<String, Object> values = new TreeMap<>();
            member.entries().stream()
                    .filter(entry -> entry.status() != EntryStatus.TOMBSTONE)
                    .filter(entry ->
                            !ReservedKeys.isReserved(entry.key()) || entry.key().startsWith(ReservedKeys.OFFERS))
                    .forEach(entry -> values.put(entry.key(), entry.value()));
            return new Row(isPaused, values);
        }
    }

    private final Map<NodeIdentity, Row> rows = new TreeMap<>();
    private @Nullable String violation;

    /** {@return keys that need several small datagrams} The required key comes early, so that it does not wait for the others. */
    static Map<String, String> initialKeys(SplittableRandom random) {
        Map<String, String> keys = new LinkedHashMap<>();
        for (String key : INITIAL_KEYS) {
            keys.put(key, random.longs(10).mapToObj(Long::toHexString).collect(Collectors.joining()));
            keys.putIfAbsent(Truth.REQUIRED_KEY, "yes");
        }
        return keys;
    }

    void take(JsonObject publication) {
        Map<NodeIdentity, Row> removed = members(publication, "removed");
        Map<NodeIdentity, Row> added = members(publication, "added");
        Map<NodeIdentity, Row> updated = members(publication, "updated");
        require(removed.size() + added.size() + updated.size() > 0, "got a publication that names nobody");
        removed.forEach((member, row) -> require(row.equals(rows.remove(member)), "removed the unknown " + member));
        added.forEach((member, row) -> require(put(member, row) == null, "added the known " + member));
        updated.forEach((member, row) -> {
            Row former = put(member, row);
            require(former != null && !former.equals(row), "updated the unknown or unchanged " + member);
        });
        require(
                rows.keySet().stream().map(NodeIdentity::nodeId).distinct().count() == rows.size(),
                "had two generations at once");
        require(
                rows.keySet()
                        .equals(Set.copyOf(JsonFieldCodec.array(publication, "members", JsonFieldCodec::identity))),
                "differed from the members of a publication");
    }

    private @Nullable Row put(NodeIdentity member, Row row) {
        require(!row.isPartial(), "had only some initial keys of " + member);
        return rows.put(member, row);
    }

    private static Map<NodeIdentity, Row> members(JsonObject publication, String list) {
        Map<NodeIdentity, Row> members = new TreeMap<>();
        for (JsonObject member : JsonFieldCodec.array(publication, list, Function.identity())) {
            members.put(JsonFieldCodec.identity(member.getJsonObject("id")), Row.of(member));
        }
        return members;
    }

    private void require(boolean holds, String otherwise) {
        if (!holds && violation == null) {
            violation = otherwise;
        }
    }

    /** {@return how the table differs from the engine; null if it does not} */
    @Nullable
    String difference(Truth truth) {
        return difference(expected(truth));
    }

    /** {@return the ready members of the engine} One whose keys are being fetched again must keep those of this table. */
    Map<NodeIdentity, Row> expected(Truth truth) {
        Map<NodeIdentity, Row> expected = new HashMap<>();
        Map<String, NodeIdentity> latest = new HashMap<>();
        truth.picture
                .liveMembers()
                .forEach(member -> latest.put(member.identity().nodeId(), member.identity()));
        for (NodeIdentity identity : latest.values()) {
            if (truth.isOverdue(identity)) {
                continue;
            }
            MemberPicture member = truth.picture.member(identity).orElseThrow();
            Copy copy = truth.copy(identity);
            Row kept = rows.get(identity);
            if (copy.isRefilling() && kept != null) {
                expected.put(identity, new Row(truth.isPaused(identity), kept.values()));
            } else if (copy.isSettled() && member.value(Truth.REQUIRED_KEY).isPresent()) {
                expected.put(identity, Row.of(member, truth.isPaused(identity)));
            }
        }
        return expected;
    }

    @Nullable
    String difference(Map<NodeIdentity, Row> expected) {
        return violation != null ? violation : Truth.difference(rows.entrySet(), expected.entrySet());
    }
}
