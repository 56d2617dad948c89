/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.bus;

import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What maps have in common whose keys and values travel as {@linkplain SharedObjects texts}.
 *
 * @param <K> the keys
 * @param <V> the values
 */
public abstract class TextMap<K, V> implements AsyncMap<K, V> {
    /** {@return all entries as they travel} */
    protected abstract Future<Map<String, String>> texts();

    @Override
    public final Future<Set<K>> keys() {
        return entries().map(Map::keySet);
    }

    @Override
    public final Future<List<V>> values() {
        return entries().map(entries -> List.copyOf(entries.values()));
    }

    @Override
    public final Future<Map<K, V>> entries() {
        return texts().map(texts -> {
            Map<K, V> entries = new HashMap<>();
            texts.forEach((key, value) -> entries.put(SharedObjects.read(key), SharedObjects.read(value)));
            return entries;
        });
    }

    /** {@return what comes of a write; a failure, and nothing is written, if the time to live is not above 0} */
    protected static <T> Future<T> expiring(long ttlMillis, Supplier<Future<T>> write) {
        return ttlMillis > 0
                ? write.get()
                : Future.failedFuture(
                        new IllegalArgumentException("the time to live must be above 0 ms, was " + ttlMillis));
    }

    /** {@return a key or value as it travels} */
    protected static String text(Object object) {
        return SharedObjects.write(Objects.requireNonNull(object));
    }
}
