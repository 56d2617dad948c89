/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.consistent.state.Answer;
import io.gossip.consistent.state.Command;
import io.gossip.consistent.state.Command.Verb;
import io.gossip.transport.bus.EncodedMap;
import io.gossip.transport.bus.SharedObjects;
import io.gossip.transport.bus.ValueFormat;
import io.vertx.core.Future;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A linearizable map in the Raft group. Keys and values are replicated in the text form. */
final class GroupMap<K, V> extends EncodedMap<K, V, String> {
    private final ConsistentData data;
    private final String name;

    GroupMap(ConsistentData data, String name) {
        super(ValueFormat.TEXT);
        this.data = data;
        this.name = name;
    }

    @Override
    protected Future<@Nullable String> getEncoded(String key) {
        return data.ask(Command.get(name, key), Answer::text);
    }

    @Override
    protected Future<Void> putEncoded(String key, String value, long ttlMillis) {
        return data.ask(Command.put(Verb.PUT, name, key, null, value, ttlMillis), answer -> null);
    }

    @Override
    protected Future<@Nullable String> removeEncoded(String key) {
        return data.ask(Command.put(Verb.PUT, name, key, null, null, NO_EXPIRY), Answer::text);
    }

    @Override
    protected Future<Map<String, String>> encodedEntries() {
        return data.ask(Command.entries(name), Answer::entries);
    }

    @Override
    public Future<Void> clear() {
        return data.ask(Command.clear(name), answer -> null);
    }

    @Override
    public Future<Integer> size() {
        return data.ask(Command.size(name), answer -> (int) answer.number());
    }

    @Override
    public Future<@Nullable V> putIfAbsent(K key, V value) {
        return putIfAbsent(key, value, NO_EXPIRY);
    }

    @Override
    public Future<@Nullable V> putIfAbsent(K key, V value, long ttlMillis) {
        return validated(() -> decoded(putIf(Verb.PUT_IF_ABSENT, encodeKey(key), value, ttlMillis)));
    }

    @Override
    public Future<@Nullable V> replace(K key, V value) {
        return replace(key, value, NO_EXPIRY);
    }

    @Override
    public Future<@Nullable V> replace(K key, V value, long ttlMillis) {
        ClassLoader loader = SharedObjects.callerClassLoader();
        // Null would mean that nothing was replaced, so an unreadable previous value has to fail the call.
        return validated(() -> putIf(Verb.PUT_IF_PRESENT, lookupKey(key), value, ttlMillis))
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

    private Future<@Nullable String> putIf(Verb verb, String key, V value, long ttlMillis) {
        return data.ask(Command.put(verb, name, key, null, encodeValue(value), ttl(ttlMillis)), Answer::text);
    }

    private Future<Boolean> compareAndSet(String key, V expected, @Nullable String value, long ttlMillis) {
        String text = SharedObjects.writeForLookup(expected);
        return data.ask(Command.put(Verb.PUT_IF_EQUAL, name, key, text, value, ttlMillis), Answer::isDone);
    }
}
