/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import io.gossip.consistent.internal.state.StateMachineResponse.PutResult;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.MapEntry;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The replicated maps, whose entries may expire. They iterate in insertion order, which is the same on every replica.
 * Not thread-safe.
 */
final class ReplicatedMapTable {
    private record Value(String text, long expiresAtMillis) {}

    private record Expiry(long atMillis, String map, String key) implements Comparable<Expiry> {
        @Override
        public int compareTo(Expiry other) {
            int order = Long.compare(atMillis, other.atMillis);
            order = order == 0 ? map.compareTo(other.map) : order;
            return order == 0 ? key.compareTo(other.key) : order;
        }
    }

    private final Map<String, Map<String, Value>> maps = new LinkedHashMap<>();
    private final TreeSet<Expiry> expiries = new TreeSet<>();
    private final NameIndex names = new NameIndex();
    private final Map<String, Long> bytesByMap = new HashMap<>();
    private long bytes;

    long bytes() {
        return bytes;
    }

    static long bytes(String key, @Nullable String text) {
        return text == null ? 0 : RaftStateMachine.ENTRY_OVERHEAD_BYTES + key.length() + text.length();
    }

    /** {@return by how much a write would change {@link #bytes()}} */
    long growth(Put command) {
        String former = get(command.map(), command.key());
        long name = maps.containsKey(command.map()) ? 0 : bytes(command.map(), "");
        return !matches(command, former) || command.value() == null
                ? 0
                : name + bytes(command.key(), command.value()) - bytes(command.key(), former);
    }

    boolean hasExpiringEntries() {
        return !expiries.isEmpty();
    }

    boolean hasExpired(long nowMillis) {
        return !expiries.isEmpty() && expiries.first().atMillis <= nowMillis;
    }

    void expire(long nowMillis) {
        while (hasExpired(nowMillis)) {
            Expiry due = expiries.first();
            set(due.map, due.key, null);
        }
    }

    @Nullable
    String get(String map, String key) {
        Value value = maps.getOrDefault(map, Map.of()).get(key);
        return value == null ? null : value.text;
    }

    int size(String map) {
        return maps.getOrDefault(map, Map.of()).size();
    }

    void forEach(String map, BiConsumer<String, String> action) {
        maps.getOrDefault(map, Map.of()).forEach((key, value) -> action.accept(key, value.text));
    }

    private static boolean matches(Put command, @Nullable String former) {
        return switch (command.condition()) {
            case ALWAYS -> true;
            case IF_ABSENT -> former == null;
            case IF_PRESENT -> former != null;
            case IF_EQUAL -> former != null && former.equals(command.expected());
        };
    }

    PutResult put(Put command, long nowMillis) {
        String former = get(command.map(), command.key());
        boolean matches = matches(command, former);
        if (matches) {
            String text = command.value();
            long ttlMillis = Math.min(command.ttlMillis(), Long.MAX_VALUE - nowMillis);
            long expiresAtMillis = ttlMillis == 0 ? 0 : nowMillis + ttlMillis;
            set(command.map(), command.key(), text == null ? null : new Value(text, expiresAtMillis));
        }
        return new PutResult(matches, former);
    }

    void clear(String map) {
        Map<String, Value> cleared = maps.remove(map);
        if (cleared != null) {
            forget(map);
            cleared.forEach((key, value) -> expiries.remove(new Expiry(value.expiresAtMillis, map, key)));
        }
    }

    private void set(String map, String key, @Nullable Value value) {
        Map<String, Value> entries = maps.computeIfAbsent(map, added -> new LinkedHashMap<>());
        if (entries.isEmpty()) {
            names.add(map);
            grow(map, bytes(map, ""));
        }
        Value former = value == null ? entries.remove(key) : entries.put(key, value);
        grow(map, bytes(key, value == null ? null : value.text) - bytes(key, former == null ? null : former.text));
        if (former != null && former.expiresAtMillis != 0) {
            expiries.remove(new Expiry(former.expiresAtMillis, map, key));
        }
        if (value != null && value.expiresAtMillis != 0) {
            expiries.add(new Expiry(value.expiresAtMillis, map, key));
        }
        if (entries.isEmpty()) {
            maps.remove(map);
            forget(map);
        }
    }

    private void grow(String map, long growth) {
        bytes += growth;
        bytesByMap.merge(map, growth, Long::sum);
    }

    private void forget(String map) {
        bytes -= Objects.requireNonNull(bytesByMap.remove(map));
        names.remove(map);
    }

    int count() {
        return maps.size();
    }

    /** Adds a page to {@code rows}, and returns whether more follow. */
    boolean list(ListingQuery query, List<Listing.Row> rows) {
        return names.page(
                query, (label, map) -> new Listing.Row(label, "", size(map), bytesByMap.getOrDefault(map, 0L)), rows);
    }

    void snapshot(Consumer<StateMachineSnapshotEntry> listener) {
        maps.forEach((map, entries) -> entries.forEach(
                (key, value) -> listener.accept(new MapEntry(map, key, value.text, value.expiresAtMillis))));
    }

    void restore(MapEntry entry) {
        set(entry.map(), entry.key(), new Value(entry.value(), entry.expiresAtMillis()));
    }
}
