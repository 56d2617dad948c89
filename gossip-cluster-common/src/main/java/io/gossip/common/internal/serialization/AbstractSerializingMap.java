/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import io.gossip.common.internal.vertx.ContextBoundFutures;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The base class of both kinds of shared map. It converts between the application's objects and their {@linkplain MapKeyValueSerializer
 * serialized forms}, so that a subclass only stores encoded entries. Keys are always in the text form.
 *
 * <p>A subclass passes {@link MapValueFormat#BINARY} or {@link MapValueFormat#TEXT} to the constructor and implements {@link
 * #getEncoded}, {@link #putEncoded}, {@link #removeEncoded} and {@link #encodedEntries}, as well as {@code size}, {@code clear} and
 * the conditional operations of {@link AsyncMap}. These methods are called on the application's thread, and their futures should
 * complete on its context. Conditional operations are built from the protected helpers.
 *
 * <p>This class guarantees the following:
 *
 * <ul>
 *   <li>A null key or value throws {@link NullPointerException}. One that cannot be serialized or read back fails the future with
 *       {@link IllegalArgumentException}, and nothing is written.
 *   <li>A time to live of 0 or below means no expiry.
 *   <li>Classes are loaded by the context class loader that the calling thread had at the time of the call.
 *   <li>Only what a call returns is decoded. If {@code remove} cannot decode the removed value, it logs a warning and returns null.
 *   <li>An {@linkplain UnreadableSessions unreadable web session} is absent for {@code get}, {@code values} and {@code entries}.
 *   <li>The map of vertx-web's session store neither stores nor reads Java serialization. Sessions need none, and any request can
 *       make a member read an entry of that map. Such a value counts as an unreadable session.
 *   <li>Returned collections are mutable copies, and large results are decoded on a worker thread.
 * </ul>
 *
 * @param <K> the type of keys
 * @param <V> the type of values
 * @param <E> the type of encoded values: {@code byte[]} or {@code String}
 */
public abstract class AbstractSerializingMap<K, V, E> implements AsyncMap<K, V> {
    /** The time to live of an entry that does not expire. */
    protected static final long NO_EXPIRY = 0;

    private static final Logger LOG = VertxAwareLoggerFactory.of(AbstractSerializingMap.class);

    /** Decoding this much takes a few milliseconds at worst. Larger results leave the event loop. */
    static final int MAX_INLINE_BYTES = 128 * 1024;

    /** The fixed cost of decoding one object, expressed in bytes. */
    private static final int BYTES_PER_OBJECT = 128;

    private static final String NO_JAVA_SERIALIZATION = "the map of web sessions does not allow Java serialization";

    private final String name;
    private final boolean isSessionMap;
    private final MapValueFormat<E> valueFormat;
    private final UnreadableSessions sessions;

    /** Creates a map whose values are stored in the given format. Errors name the map. */
    protected AbstractSerializingMap(String name, MapValueFormat<E> valueFormat, UnreadableSessions sessions) {
        this.name = name;
        this.isSessionMap = name.equals(UnreadableSessions.SESSION_MAP);
        this.valueFormat = valueFormat;
        this.sessions = sessions;
    }

    /** {@return the value of an entry, or null if it is absent or has expired} The value is only read, so it need not be a copy. */
    protected abstract Future<@Nullable E> getEncoded(String key);

    /**
     * Writes an entry.
     *
     * @param value is not used by the caller afterwards
     * @param ttlMillis {@link #NO_EXPIRY}, or positive and up to {@link Long#MAX_VALUE}
     */
    protected abstract Future<Void> putEncoded(String key, E value, long ttlMillis);

    /** Removes an entry, and returns its value, or null if it was absent or had expired. */
    protected abstract Future<@Nullable E> removeEncoded(String key);

    /** {@return a snapshot of all live entries} It is iterated on another thread, and so must not change afterwards. */
    protected abstract Future<Map<String, E>> encodedEntries();

    /** {@return a snapshot of the keys of all live entries} Override it if that is cheaper than {@link #encodedEntries}. */
    protected Future<Collection<String>> encodedKeys() {
        return encodedEntries().map(Map::keySet);
    }

    @Override
    public Future<@Nullable V> get(K key) {
        ClassLoader loader = MapKeyValueSerializer.callerClassLoader();
        return validated(() -> getEncoded(lookupKey(key)).compose(encoded -> decode(encoded, loader, true)));
    }

    @Override
    public final Future<Void> put(K key, V value) {
        return put(key, value, NO_EXPIRY);
    }

    @Override
    public Future<Void> put(K key, V value, long ttlMillis) {
        return validated(() -> putEncoded(encodeKey(key), encodeValue(value), ttl(ttlMillis)));
    }

    @Override
    public final Future<@Nullable V> remove(K key) {
        ClassLoader loader = MapKeyValueSerializer.callerClassLoader();
        return validated(() -> removeEncoded(lookupKey(key)))
                .compose(removed -> decode(removed, loader, true).otherwise(failure -> {
                    // The entry is gone, and a failed future would tell the caller otherwise.
                    LOG.log(
                            Level.WARNING,
                            "Removed an entry of a shared map as requested,"
                                    + " but returned null because its value is unreadable."
                                    + " Other values of its type may be unreadable too; if you need them,"
                                    + " fix this cause: "
                                    + failure.getMessage());
                    return null;
                }));
    }

    @Override
    public final Future<Set<K>> keys() {
        ClassLoader loader = MapKeyValueSerializer.callerClassLoader();
        return encodedKeys()
                .compose(encoded -> run(isLarge(encoded, String::length), () -> {
                    Set<K> keys = new HashSet<>();
                    encoded.forEach(key -> keys.add(decodeKey(key, loader)));
                    return keys;
                }));
    }

    @Override
    public final Future<List<V>> values() {
        ClassLoader loader = MapKeyValueSerializer.callerClassLoader();
        return encodedEntries()
                .compose(encoded -> run(isLarge(encoded.values(), valueFormat::length), () -> {
                    List<V> values = new ArrayList<>(encoded.size());
                    for (E each : encoded.values()) {
                        V value = decodeValue(each, loader, true);
                        if (value != null) {
                            values.add(value);
                        }
                    }
                    return values;
                }));
    }

    @Override
    public final Future<Map<K, V>> entries() {
        ClassLoader loader = MapKeyValueSerializer.callerClassLoader();
        ToIntFunction<Map.Entry<String, E>> length =
                entry -> entry.getKey().length() + valueFormat.length(entry.getValue());
        return encodedEntries()
                .compose(encoded -> run(isLarge(encoded.entrySet(), length), () -> {
                    Map<K, V> entries = new HashMap<>();
                    encoded.forEach((key, each) -> {
                        V value = decodeValue(each, loader, true);
                        if (value != null) {
                            entries.put(decodeKey(key, loader), value);
                        }
                    });
                    return entries;
                }));
    }

    /** Starts an operation, and turns the {@link IllegalArgumentException} of a rejected key or value into a failed future. */
    protected static <T extends @Nullable Object> Future<T> validated(Supplier<Future<T>> operation) {
        try {
            return operation.get();
        } catch (IllegalArgumentException rejected) {
            return ContextBoundFutures.failedFuture(rejected);
        }
    }

    /** Encodes a key that the operation may store. */
    protected final String encodeKey(K key) {
        String encoded = MapKeyCodec.encodeForWrite(key);
        if (isSessionMap && MapKeyValueSerializer.isJavaSerialized(encoded)) {
            throw notForSessionMap(key);
        }
        return encoded;
    }

    /** Encodes a key that the operation only looks up. */
    protected final String lookupKey(K key) {
        return MapKeyCodec.encodeForLookup(key);
    }

    /** Encodes a value that the operation may store. */
    protected final E encodeValue(V value) {
        E encoded = valueFormat.encode(value);
        if (isRefused(encoded)) {
            throw notForSessionMap(value);
        }
        return encoded;
    }

    private boolean isRefused(E value) {
        return isSessionMap && valueFormat.isJavaSerialized(value);
    }

    private static IllegalArgumentException notForSessionMap(Object object) {
        return SerializationExceptionFactory.notWritable(object, NO_JAVA_SERIALIZATION + ". Use another map", null);
    }

    /** {@return the application's time to live, with {@link #NO_EXPIRY} for 0 or below} */
    protected static long ttl(long ttlMillis) {
        return Math.max(ttlMillis, NO_EXPIRY);
    }

    /** Decodes the result of an operation with the caller's class loader. Call it on the application's thread. */
    protected final Future<@Nullable V> decoded(Future<@Nullable E> result) {
        ClassLoader loader = MapKeyValueSerializer.callerClassLoader();
        return result.compose(encoded -> decode(encoded, loader));
    }

    /** Decodes a value, on a worker thread if it is large. Null decodes to null. */
    protected final Future<@Nullable V> decode(@Nullable E encoded, ClassLoader loader) {
        return decode(encoded, loader, false); // to a conditional operation, null would mean another outcome
    }

    private Future<@Nullable V> decode(@Nullable E encoded, ClassLoader loader, boolean skipsUnreadableSession) {
        return encoded == null
                ? Future.succeededFuture()
                : AbstractSerializingMap.<@Nullable V>run(
                        valueFormat.length(encoded) > MAX_INLINE_BYTES,
                        () -> decodeValue(encoded, loader, skipsUnreadableSession));
    }

    @SuppressWarnings("unchecked")
    private K decodeKey(String encoded, ClassLoader loader) {
        try {
            if (isSessionMap && MapKeyValueSerializer.isJavaSerialized(encoded)) {
                throw SerializationExceptionFactory.notReadable(NO_JAVA_SERIALIZATION, null);
            }
            return (K) MapKeyCodec.decode(encoded, loader);
        } catch (IllegalArgumentException | IllegalStateException unreadable) {
            throw SerializationExceptionFactory.unreadableKey(name, unreadable);
        }
    }

    @SuppressWarnings("unchecked")
    private @Nullable V decodeValue(E encoded, ClassLoader loader, boolean skipsUnreadableSession) {
        try {
            if (isRefused(encoded)) {
                throw SerializationExceptionFactory.notReadable(NO_JAVA_SERIALIZATION, null);
            }
            return (V) valueFormat.decode(encoded, loader);
        } catch (IllegalArgumentException | IllegalStateException unreadable) {
            if (skipsUnreadableSession
                    && unreadable instanceof IllegalStateException wellFormed
                    && (isRefused(encoded) || UnreadableSessions.isSession(valueFormat.toBinary(encoded)))) {
                sessions.report(name, wellFormed);
                return null;
            }
            throw SerializationExceptionFactory.unreadableValue(name, unreadable);
        }
    }

    private static <T> boolean isLarge(Collection<T> encoded, ToIntFunction<T> length) {
        long bytes = 0;
        for (T each : encoded) {
            bytes += BYTES_PER_OBJECT + length.applyAsInt(each);
            if (bytes > MAX_INLINE_BYTES) {
                return true;
            }
        }
        return false;
    }

    static <T extends @Nullable Object> Future<T> run(boolean isLarge, Supplier<T> decoding) {
        if (isLarge && ContextBoundFutures.isEventLoop()) {
            // The internal pool, because the application's workers may all be waiting for this result.
            return ContextBoundFutures.executeOnInternalPool(decoding);
        }
        try {
            return Future.succeededFuture(decoding.get());
        } catch (RuntimeException unreadable) {
            return Future.failedFuture(unreadable);
        }
    }
}
