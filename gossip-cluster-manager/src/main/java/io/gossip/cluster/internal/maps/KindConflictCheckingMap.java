/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import io.gossip.transport.internal.vertx.CallerContextDispatcher;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.shareddata.AsyncMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A map whose operations fail with {@link IllegalStateException} while its name has a {@linkplain MapKindConflictDetector conflict}. Each
 * operation checks, because applications keep their maps while members come and go.
 *
 * <p><b>Threads:</b> thread-safe.
 *
 * @param <K> the type of keys
 * @param <V> the type of values
 */
public final class KindConflictCheckingMap<K, V> implements AsyncMap<K, V> {
    private final AsyncMap<K, V> map;
    private final Supplier<Optional<String>> conflict;
    private final CallerContextDispatcher callbacks;

    public KindConflictCheckingMap(
            AsyncMap<K, V> map, Supplier<Optional<String>> conflict, CallerContextDispatcher callbacks) {
        this.map = map;
        this.conflict = conflict;
        this.callbacks = callbacks;
    }

    AsyncMap<K, V> unchecked() {
        return map;
    }

    /** Runs an operation unless there is a conflict. */
    public <T extends @Nullable Object> Future<T> guarded(Supplier<Future<T>> operation) {
        Optional<String> reason = conflict.get();
        if (reason.isEmpty()) {
            return operation.get();
        }
        Promise<T> rejected = callbacks.promise();
        rejected.fail(new IllegalStateException(reason.get()));
        return rejected.future();
    }

    @Override
    public Future<V> get(K key) {
        return guarded(() -> map.get(key));
    }

    @Override
    public Future<Void> put(K key, V value) {
        return guarded(() -> map.put(key, value));
    }

    @Override
    public Future<Void> put(K key, V value, long ttlMillis) {
        return guarded(() -> map.put(key, value, ttlMillis));
    }

    @Override
    public Future<V> putIfAbsent(K key, V value) {
        return guarded(() -> map.putIfAbsent(key, value));
    }

    @Override
    public Future<V> putIfAbsent(K key, V value, long ttlMillis) {
        return guarded(() -> map.putIfAbsent(key, value, ttlMillis));
    }

    @Override
    public Future<V> remove(K key) {
        return guarded(() -> map.remove(key));
    }

    @Override
    public Future<Boolean> removeIfPresent(K key, V value) {
        return guarded(() -> map.removeIfPresent(key, value));
    }

    @Override
    public Future<V> replace(K key, V value) {
        return guarded(() -> map.replace(key, value));
    }

    @Override
    public Future<V> replace(K key, V value, long ttlMillis) {
        return guarded(() -> map.replace(key, value, ttlMillis));
    }

    @Override
    public Future<Boolean> replaceIfPresent(K key, V expected, V value) {
        return guarded(() -> map.replaceIfPresent(key, expected, value));
    }

    @Override
    public Future<Boolean> replaceIfPresent(K key, V expected, V value, long ttlMillis) {
        return guarded(() -> map.replaceIfPresent(key, expected, value, ttlMillis));
    }

    @Override
    public Future<Void> clear() {
        return guarded(map::clear);
    }

    @Override
    public Future<Integer> size() {
        return guarded(map::size);
    }

    @Override
    public Future<Set<K>> keys() {
        return guarded(map::keys);
    }

    @Override
    public Future<List<V>> values() {
        return guarded(map::values);
    }

    @Override
    public Future<Map<K, V>> entries() {
        return guarded(map::entries);
    }
}
