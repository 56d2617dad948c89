/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts the keys of shared maps to and from the text form, which identifies an entry.
 *
 * <p>Equal objects can serialize differently. A {@code HashSet}, for example, writes its capacity, which deserialization changes,
 * so a key returned by {@code keys()} would not find its own entry. A canonical form would hide the entries that are
 * already stored. Instead, such a key object is associated with the text that it was read from, for as long as it is reachable and unchanged.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class MapKeyCodec {
    /** Holds one entry per key object that the application still references. */
    private static final Map<WeakIdentity, Origin> ORIGINS = new ConcurrentHashMap<>();

    private static final ReferenceQueue<Object> COLLECTED = new ReferenceQueue<>();

    private MapKeyCodec() {}

    /** Encodes a key that may be stored, and so must be readable. */
    static String encodeForWrite(Object key) {
        return storedText(key, MapKeyValueSerializer.write(key));
    }

    /** Encodes a key that is only looked up. An entry can thus be removed even if its key is no longer readable. */
    static String encodeForLookup(Object key) {
        return storedText(key, MapKeyValueSerializer.writeForLookup(key));
    }

    static Object decode(String stored, ClassLoader loader) {
        Object key = MapKeyValueSerializer.read(stored, loader);
        if (MapKeyValueSerializer.hasUnstableForm(stored)) {
            forgetCollected();
            String rewritten = MapKeyValueSerializer.writeForLookup(key);
            if (!rewritten.equals(stored)) {
                ORIGINS.put(new WeakIdentity(key, COLLECTED), new Origin(stored, rewritten));
            }
        }
        return key;
    }

    private static String storedText(Object key, String text) {
        if (ORIGINS.isEmpty() || !MapKeyValueSerializer.hasUnstableForm(text)) {
            return text;
        }
        forgetCollected();
        Origin origin = ORIGINS.get(new WeakIdentity(key, null));
        return origin != null && origin.rewritten().equals(text) ? origin.stored() : text;
    }

    private static void forgetCollected() {
        for (Reference<?> key = COLLECTED.poll(); key != null; key = COLLECTED.poll()) {
            ORIGINS.remove((WeakIdentity) key);
        }
    }

    /** The text that a key was read from, and the text that it serialized to at that time. */
    private record Origin(String stored, String rewritten) {}

    private static final class WeakIdentity extends WeakReference<Object> {
        private final int hash;

        WeakIdentity(Object key, @Nullable ReferenceQueue<Object> queue) {
            super(key, queue);
            this.hash = System.identityHashCode(key);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            Object key = get();
            return this == other || (key != null && other instanceof WeakIdentity that && that.refersTo(key));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
