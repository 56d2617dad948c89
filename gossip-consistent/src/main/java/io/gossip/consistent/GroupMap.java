/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.consistent.state.Answer;
import io.gossip.consistent.state.Command;
import io.gossip.consistent.state.Command.Verb;
import io.gossip.transport.bus.SharedObjects;
import io.gossip.transport.bus.TextMap;
import io.vertx.core.Future;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One map of the group. Keys and values travel as texts. */
final class GroupMap<K, V> extends TextMap<K, V> {
    private static final long FOR_EVER = 0;

    private final ConsistentData data;
    private final String name;

    GroupMap(ConsistentData data, String name) {
        this.data = data;
        this.name = name;
    }

    @Override
    public Future<@Nullable V> get(K key) {
        return data.ask(Command.get(name, text(key)), this::former);
    }

    @Override
    public Future<Void> put(K key, V value) {
        return write(Verb.PUT, key, null, value, FOR_EVER, answer -> null);
    }

    @Override
    public Future<Void> put(K key, V value, long ttlMillis) {
        return expiring(ttlMillis, () -> write(Verb.PUT, key, null, value, ttlMillis, answer -> null));
    }

    @Override
    public Future<@Nullable V> putIfAbsent(K key, V value) {
        return write(Verb.PUT_IF_ABSENT, key, null, value, FOR_EVER, this::former);
    }

    @Override
    public Future<@Nullable V> putIfAbsent(K key, V value, long ttlMillis) {
        return expiring(ttlMillis, () -> write(Verb.PUT_IF_ABSENT, key, null, value, ttlMillis, this::former));
    }

    @Override
    public Future<@Nullable V> remove(K key) {
        return data.ask(Command.put(Verb.PUT, name, text(key), null, null, FOR_EVER), this::former);
    }

    @Override
    public Future<Boolean> removeIfPresent(K key, V value) {
        return data.ask(Command.put(Verb.PUT_IF_EQUAL, name, text(key), text(value), null, FOR_EVER), Answer::isDone);
    }

    @Override
    public Future<@Nullable V> replace(K key, V value) {
        return write(Verb.PUT_IF_PRESENT, key, null, value, FOR_EVER, this::former);
    }

    @Override
    public Future<@Nullable V> replace(K key, V value, long ttlMillis) {
        return expiring(ttlMillis, () -> write(Verb.PUT_IF_PRESENT, key, null, value, ttlMillis, this::former));
    }

    @Override
    public Future<Boolean> replaceIfPresent(K key, V former, V value) {
        return write(Verb.PUT_IF_EQUAL, key, text(former), value, FOR_EVER, Answer::isDone);
    }

    @Override
    public Future<Boolean> replaceIfPresent(K key, V former, V value, long ttlMillis) {
        return expiring(ttlMillis, () -> write(Verb.PUT_IF_EQUAL, key, text(former), value, ttlMillis, Answer::isDone));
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
    protected Future<Map<String, String>> texts() {
        return data.ask(Command.entries(name), Answer::entries);
    }

    private <T> Future<T> write(
            Verb verb, K key, @Nullable String expected, V value, long ttlMillis, Function<Answer, T> reader) {
        return data.ask(Command.put(verb, name, text(key), expected, text(value), ttlMillis), reader);
    }

    private @Nullable V former(Answer answer) {
        String text = answer.text();
        return text == null ? null : SharedObjects.read(text);
    }
}
