/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.transport.bus.SharedObjects;
import io.gossip.transport.bus.TextMap;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One shared map: the last writer wins. What would have to compare before it sets is refused. */
final class SharedMap<K, V> extends TextMap<K, V> {
    private final String name;
    private final BusNode node;

    SharedMap(String name, BusNode node) {
        this.name = name;
        this.node = node;
    }

    @Override
    public Future<@Nullable V> get(K key) {
        String full = fullKey(key);
        return node.read(maps -> maps.latest(full)).map(this::value);
    }

    @Override
    public Future<Void> put(K key, V value) {
        return write(key, text(value), Long.MAX_VALUE).mapEmpty();
    }

    @Override
    public Future<Void> put(K key, V value, long ttlMillis) {
        long nowMillis = System.currentTimeMillis();
        long expiresAtMillis = nowMillis + Math.min(ttlMillis, Long.MAX_VALUE - nowMillis);
        return expiring(
                ttlMillis, () -> write(key, text(value), expiresAtMillis).mapEmpty());
    }

    @Override
    public Future<@Nullable V> remove(K key) {
        return write(key, null, Long.MAX_VALUE).map(this::value);
    }

    // What held before is not read here: a value of a class that is gone must not fail the write that replaces it.
    private Future<@Nullable SharedEntry> write(K key, @Nullable String value, long expiresAtMillis) {
        String full = fullKey(key);
        return node.write(
                full,
                former ->
                        new SharedEntry(SharedEntry.after(former, System.currentTimeMillis()), expiresAtMillis, value));
    }

    @Override
    public Future<Void> clear() {
        return node.read(maps -> List.copyOf(
                        maps.visible(name, System.currentTimeMillis()).keySet()))
                .compose(keys -> Future.all(keys.stream()
                        .map(key -> node.write(
                                SharedMaps.key(name, key),
                                former -> new SharedEntry(
                                        SharedEntry.after(former, System.currentTimeMillis()), Long.MAX_VALUE, null)))
                        .toList()))
                .mapEmpty();
    }

    @Override
    public Future<Integer> size() {
        return texts().map(Map::size);
    }

    @Override
    protected Future<Map<String, String>> texts() {
        return node.read(maps -> maps.visible(name, System.currentTimeMillis()));
    }

    @Override
    public Future<V> putIfAbsent(K key, V value) {
        return Refusals.comparing("putIfAbsent");
    }

    @Override
    public Future<V> putIfAbsent(K key, V value, long ttlMillis) {
        return Refusals.comparing("putIfAbsent");
    }

    @Override
    public Future<Boolean> removeIfPresent(K key, V value) {
        return Refusals.comparing("removeIfPresent");
    }

    @Override
    public Future<V> replace(K key, V value) {
        return Refusals.comparing("replace");
    }

    @Override
    public Future<V> replace(K key, V value, long ttlMillis) {
        return Refusals.comparing("replace");
    }

    @Override
    public Future<Boolean> replaceIfPresent(K key, V former, V value) {
        return Refusals.comparing("replaceIfPresent");
    }

    @Override
    public Future<Boolean> replaceIfPresent(K key, V former, V value, long ttlMillis) {
        return Refusals.comparing("replaceIfPresent");
    }

    private @Nullable V value(@Nullable SharedEntry entry) {
        return entry == null || !entry.isVisible(System.currentTimeMillis())
                ? null
                : SharedObjects.read(Objects.requireNonNull(entry.value()));
    }

    private String fullKey(K key) {
        return SharedMaps.key(name, text(key));
    }
}
