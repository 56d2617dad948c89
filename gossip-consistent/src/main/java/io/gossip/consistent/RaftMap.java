/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.common.internal.serialization.AbstractSerializingMap;
import io.gossip.common.internal.serialization.BinaryMap;
import io.gossip.common.internal.serialization.LoadedSessions;
import io.gossip.common.internal.serialization.MapKeyValueSerializer;
import io.gossip.common.internal.serialization.MapValueFormat;
import io.gossip.common.internal.serialization.SessionSerialization;
import io.gossip.common.internal.serialization.UnreadableSessions;
import io.gossip.consistent.internal.state.StateMachineOperation.Clear;
import io.gossip.consistent.internal.state.StateMachineOperation.Condition;
import io.gossip.consistent.internal.state.StateMachineOperation.Get;
import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import io.gossip.consistent.internal.state.StateMachineOperation.Size;
import io.gossip.consistent.internal.state.StateMachineResponse.MapValue;
import io.gossip.consistent.internal.state.StateMachineResponse.PutResult;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A linearizable map in the Raft group. Keys and values are replicated in the text form. */
final class RaftMap<K, V> extends AbstractSerializingMap<K, V, String> implements BinaryMap {
    private final ConsistentData data;
    private final String name;
    private final LoadedSessions loaded;

    RaftMap(ConsistentData data, String name, UnreadableSessions sessions, LoadedSessions loaded) {
        super(name, MapValueFormat.TEXT, sessions);
        this.data = data;
        this.name = name;
        this.loaded = loaded;
    }

    @Override
    public Future<@Nullable V> get(K key) {
        return super.get(key).<@Nullable V>map(value -> {
            loaded.add(name, key, value);
            return value;
        });
    }

    /** vertx-web's store writes a session back after each request. That must not undo a logout, so it only replaces the entry. */
    @Override
    public Future<Void> put(K key, V value, long ttlMillis) {
        if (!loaded.contains(name, key, value)) {
            return super.put(key, value, ttlMillis).andThen(stored -> {
                if (stored.succeeded()) {
                    loaded.add(name, key, value);
                }
            });
        }
        return validated(() -> putAgain(encodeKey(key), encodeValue(value), ttl(ttlMillis)));
    }

    private Future<Void> putAgain(String key, String session, long ttlMillis) {
        if (!SessionSerialization.isStoredSession(key, MapKeyValueSerializer.fromText(session))) {
            return putEncoded(key, session, ttlMillis);
        }
        return data.submit(new Put(Condition.IF_PRESENT, name, key, null, session, ttlMillis), PutResult::isApplied)
                .compose(isApplied ->
                        isApplied ? Future.succeededFuture() : Future.failedFuture(SessionSerialization.ended(name)));
    }

    @Override
    protected Future<@Nullable String> getEncoded(String key) {
        return data.submit(new Get(name, key), MapValue::value);
    }

    @Override
    protected Future<Void> putEncoded(String key, String value, long ttlMillis) {
        return data.submit(new Put(Condition.ALWAYS, name, key, null, value, ttlMillis), response -> null);
    }

    @Override
    protected Future<@Nullable String> removeEncoded(String key) {
        return data.submit(new Put(Condition.ALWAYS, name, key, null, null, NO_EXPIRY), PutResult::previous);
    }

    @Override
    protected Future<Map<String, String>> encodedEntries() {
        return data.entries(name, false);
    }

    @Override
    protected Future<Collection<String>> encodedKeys() {
        return data.entries(name, true).map(Map::keySet);
    }

    @Override
    public Future<byte @Nullable []> getBytes(String key) {
        return data.submitBriefly(new Get(name, key), MapValue::value).<byte @Nullable []>map(RaftMap::binary);
    }

    @Override
    public Future<byte @Nullable []> compareAndExchange(
            String key, byte @Nullable [] expected, byte[] value, long ttlMillis) {
        String text = MapKeyValueSerializer.toText(value);
        int maxCharacters = (ConsistentData.MAX_CHARACTERS - name.length() - key.length()) / 2;
        if (text.length() > maxCharacters) {
            return Future.failedFuture(new IllegalArgumentException("The value is too large: it has " + text.length()
                    + " characters when serialized, and the limit is " + maxCharacters
                    + ", because each later write carries it twice. Store a smaller value"));
        }
        Put command = new Put(
                expected == null ? Condition.IF_ABSENT : Condition.IF_EQUAL,
                name,
                key,
                expected == null ? null : MapKeyValueSerializer.toText(expected),
                text,
                ttlMillis);
        return data.submitBriefly(command, response -> response)
                .<byte @Nullable []>map(response -> response.isApplied() ? expected : binary(response.previous()));
    }

    @Override
    public boolean isFull(Throwable failure) {
        return failure instanceof StateLimitException;
    }

    @Override
    public Future<byte @Nullable []> removeBytes(String key) {
        return data.submitBriefly(new Put(Condition.ALWAYS, name, key, null, null, NO_EXPIRY), PutResult::previous)
                .<byte @Nullable []>map(RaftMap::binary);
    }

    private static byte @Nullable [] binary(@Nullable String text) {
        return text == null ? null : MapKeyValueSerializer.fromText(text);
    }

    @Override
    public Future<Void> clear() {
        return data.submit(new Clear(name), response -> null);
    }

    @Override
    public Future<Integer> size() {
        return data.submit(new Size(name), response -> (int) response.size());
    }

    @Override
    public Future<@Nullable V> putIfAbsent(K key, V value) {
        return putIfAbsent(key, value, NO_EXPIRY);
    }

    @Override
    public Future<@Nullable V> putIfAbsent(K key, V value, long ttlMillis) {
        return validated(() -> decoded(putIf(Condition.IF_ABSENT, encodeKey(key), value, ttlMillis)));
    }

    @Override
    public Future<@Nullable V> replace(K key, V value) {
        return replace(key, value, NO_EXPIRY);
    }

    @Override
    public Future<@Nullable V> replace(K key, V value, long ttlMillis) {
        ClassLoader loader = MapKeyValueSerializer.callerClassLoader();
        // Null would mean that nothing was replaced, so an unreadable previous value has to fail the call.
        return validated(() -> putIf(Condition.IF_PRESENT, lookupKey(key), value, ttlMillis))
                .compose(previous -> decode(previous, loader)
                        .recover(failure -> Future.failedFuture(new IllegalStateException(
                                "The value was replaced, but the previous one is unreadable. " + failure.getMessage(),
                                failure))));
    }

    @Override
    public Future<Boolean> removeIfPresent(K key, V value) {
        return validated(() -> compareAndSet(lookupKey(key), value, null, NO_EXPIRY));
    }

    @Override
    public Future<Boolean> replaceIfPresent(K key, V expected, V value) {
        return replaceIfPresent(key, expected, value, NO_EXPIRY);
    }

    @Override
    public Future<Boolean> replaceIfPresent(K key, V expected, V value, long ttlMillis) {
        return validated(() -> compareAndSet(lookupKey(key), expected, encodeValue(value), ttl(ttlMillis)));
    }

    private Future<@Nullable String> putIf(Condition condition, String key, V value, long ttlMillis) {
        return data.submit(
                new Put(condition, name, key, null, encodeValue(value), ttl(ttlMillis)), PutResult::previous);
    }

    private Future<Boolean> compareAndSet(String key, V expected, @Nullable String value, long ttlMillis) {
        return new CompareAndSet(key, MapKeyValueSerializer.writeForLookup(expected), value, ttlMillis).start();
    }

    /**
     * One call of {@code replaceIfPresent} or {@code removeIfPresent}.
     *
     * <p>Voters compare serialized forms, which can differ between equal objects. A failed attempt returns the current form. If that
     * deserializes to an equal object, the next attempt expects exactly that form. Failed attempts change nothing, so the call is
     * linearized at its last attempt, which either wrote or saw a different value.
     */
    private final class CompareAndSet {
        /** A further attempt is needed only if another writer has just stored an equal value in a different form. */
        private static final int MAX_ATTEMPTS = 100;

        private final ClassLoader loader = MapKeyValueSerializer.callerClassLoader();
        private final String key;
        private final String expected;
        private final @Nullable String value;
        private final long ttlMillis;

        CompareAndSet(String key, String expected, @Nullable String value, long ttlMillis) {
            this.key = key;
            this.expected = expected;
            this.value = value;
            this.ttlMillis = ttlMillis;
        }

        Future<Boolean> start() {
            return attempt(expected, MAX_ATTEMPTS);
        }

        private Future<Boolean> attempt(String form, int attemptsLeft) {
            if (attemptsLeft == 0) {
                return Future.failedFuture(new IllegalStateException("Compare-and-set on the map '" + name
                        + "' conflicted with concurrent writes " + MAX_ATTEMPTS
                        + " times and changed nothing. Try again."));
            }
            Put command = new Put(Condition.IF_EQUAL, name, key, form, value, ttlMillis);
            return data.submit(command, response -> response).compose(response -> {
                String current = response.previous();
                if (response.isApplied() || current == null) {
                    return Future.succeededFuture(response.isApplied());
                }
                return isExpected(current)
                        .compose(isEqual ->
                                isEqual ? attempt(current, attemptsLeft - 1) : Future.succeededFuture(false));
            });
        }

        private Future<Boolean> isExpected(String current) {
            if (!MapKeyValueSerializer.hasUnstableForm(current) || !MapKeyValueSerializer.hasUnstableForm(expected)) {
                return Future.succeededFuture(false);
            }
            if (current.equals(expected)) {
                return Future.succeededFuture(true);
            }
            // The comparison uses a copy, because the caller may have changed its object since the call.
            // An unreadable value equals nothing.
            return decode(current, loader)
                    .otherwiseEmpty()
                    .compose(stored -> stored == null
                            ? Future.succeededFuture(false)
                            : decode(expected, loader).otherwiseEmpty().map(copy -> isEqual(stored, copy)));
        }

        // The second test is for classes without equals: it recognizes an unchanged result of get.
        private boolean isEqual(V stored, @Nullable V copy) {
            return Objects.deepEquals(copy, stored)
                    || MapKeyValueSerializer.writeForLookup(stored).equals(expected);
        }
    }
}
