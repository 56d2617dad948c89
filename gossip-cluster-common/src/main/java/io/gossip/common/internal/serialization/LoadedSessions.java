/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the entry that each of vertx-web's session objects was read from or written to, while a request uses the object.
 *
 * <p>vertx-web's store writes a new session and a loaded one with the same call, and a removal from a consistent map leaves no trace.
 * Only the object therefore tells whether an absent entry is yet to be created, or has ended. Sessions are equal only to themselves.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class LoadedSessions {
    private record Entry(String map, Object key) {}

    private final Map<Object, Entry> entries = new WeakHashMap<>();

    /** Notes that a map has had this value. Ignores all values but sessions. */
    public void add(String map, Object key, @Nullable Object value) {
        if (isSession(value)) {
            synchronized (entries) {
                entries.put(value, new Entry(map, key));
            }
        }
    }

    /** {@return whether a value is a session that the map has had under this key} */
    public boolean contains(String map, Object key, Object value) {
        if (!isSession(value)) {
            return false;
        }
        synchronized (entries) {
            return new Entry(map, key).equals(entries.get(value));
        }
    }

    private static boolean isSession(@Nullable Object value) {
        return value != null && value.getClass().getName().equals(UnreadableSessions.SESSION_CLASS);
    }
}
