/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.transport.bus.EncodedMap;
import io.gossip.transport.bus.ValueFormat;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One shared map: the last writer wins. What would have to compare before it sets is refused. */
final class SharedMap<K, V> extends EncodedMap<K, V, String> {
    private final String name;
    private final BusNode node;

    SharedMap(String name, BusNode node) {
        super(ValueFormat.TEXT);
        this.name = name;
        this.node = node;
    }

    @Override
    protected Future<@Nullable String> getEncoded(String key) {
        String full = fullKey(key);
        return node.read(maps -> maps.latest(full)).map(this::value);
    }

    @Override
    protected Future<Void> putEncoded(String key, String value, long ttlMillis) {
        long nowMillis = System.currentTimeMillis();
        long expiresAtMillis =
                ttlMillis == NO_EXPIRY ? Long.MAX_VALUE : nowMillis + Math.min(ttlMillis, Long.MAX_VALUE - nowMillis);
        return write(key, value, expiresAtMillis).mapEmpty();
    }

    @Override
    protected Future<@Nullable String> removeEncoded(String key) {
        return write(key, null, Long.MAX_VALUE).map(this::value);
    }

    // What held before is not read here: a value of a class that is gone must not fail the write that replaces it.
    private Future<@Nullable SharedEntry> write(String key, @Nullable String value, long expiresAtMillis) {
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
        return encodedEntries().map(Map::size);
    }

    @Override
    protected Future<Map<String, String>> encodedEntries() {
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

    private @Nullable String value(@Nullable SharedEntry entry) {
        return entry == null || !entry.isVisible(System.currentTimeMillis()) ? null : entry.value();
    }

    private String fullKey(String key) {
        return SharedMaps.key(name, key);
    }
}
