/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import io.gossip.cluster.internal.consistent.ConsistentDataUnavailableErrors;
import io.gossip.cluster.internal.maps.store.QualifiedMapKey;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import io.gossip.common.internal.serialization.AbstractSerializingMap;
import io.gossip.common.internal.serialization.MapValueFormat;
import io.gossip.common.internal.serialization.UnreadableSessions;
import io.gossip.transport.internal.vertx.Loops;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An eventually consistent map, in which the last write wins. It rejects the conditional operations. */
public final class EventuallyConsistentMap<K, V> extends AbstractSerializingMap<K, V, byte[]> {
    private static final int REMOVALS_PER_BATCH = 1_000;

    private final String name;
    private final LocalReplicaMapAccess replica;

    public EventuallyConsistentMap(String name, LocalReplicaMapAccess replica, UnreadableSessions sessions) {
        super(name, MapValueFormat.BINARY, sessions);
        this.name = name;
        this.replica = replica;
    }

    SessionTable sessions() {
        return replica.sessions(name);
    }

    @Override
    protected Future<byte @Nullable []> getEncoded(String key) {
        return replica.get(new QualifiedMapKey(name, key));
    }

    @Override
    protected Future<Void> putEncoded(String key, byte[] value, long ttlMillis) {
        return replica.write(
                        new QualifiedMapKey(name, key),
                        value,
                        ttlMillis == NO_EXPIRY ? VersionedMapEntry.NEVER : ttlMillis)
                .mapEmpty();
    }

    @Override
    protected Future<byte @Nullable []> removeEncoded(String key) {
        return replica.write(new QualifiedMapKey(name, key), null, 0);
    }

    @Override
    public Future<Void> clear() {
        return encodedKeys().compose(keys -> removeAll(keys.iterator(), this::removeEncoded));
    }

    /** The timeout of one removal describes only that key, so it becomes the cause of a failure that describes them all. */
    static Future<Void> removeAll(Iterator<String> keys, Function<String, Future<?>> remove) {
        return Loops.repeat(turn -> removeBatch(keys, remove));
    }

    /** {@return whether keys remain} */
    private static Future<Boolean> removeBatch(Iterator<String> keys, Function<String, Future<?>> remove) {
        List<Future<?>> batch = new ArrayList<>();
        while (keys.hasNext() && batch.size() < REMOVALS_PER_BATCH) {
            batch.add(remove.apply(keys.next()));
        }
        return Future.all(batch)
                .compose(
                        removed -> Future.succeededFuture(keys.hasNext()),
                        failure -> Future.failedFuture(
                                failure instanceof TimeoutException
                                        ? new TimeoutException("Cannot clear the map: a removal timed out, so only"
                                                        + " some entries may have been removed. Repeat the call")
                                                .initCause(failure)
                                        : failure));
    }

    @Override
    public Future<Integer> size() {
        return replica.size(name);
    }

    @Override
    protected Future<Map<String, byte[]>> encodedEntries() {
        return replica.entries(name);
    }

    @Override
    public Future<V> putIfAbsent(K key, V value) {
        return ConsistentDataUnavailableErrors.conditionalOperation("putIfAbsent");
    }

    @Override
    public Future<V> putIfAbsent(K key, V value, long ttlMillis) {
        return ConsistentDataUnavailableErrors.conditionalOperation("putIfAbsent");
    }

    @Override
    public Future<Boolean> removeIfPresent(K key, V value) {
        return ConsistentDataUnavailableErrors.conditionalOperation("removeIfPresent");
    }

    @Override
    public Future<V> replace(K key, V value) {
        return ConsistentDataUnavailableErrors.conditionalOperation("replace");
    }

    @Override
    public Future<V> replace(K key, V value, long ttlMillis) {
        return ConsistentDataUnavailableErrors.conditionalOperation("replace");
    }

    @Override
    public Future<Boolean> replaceIfPresent(K key, V former, V value) {
        return ConsistentDataUnavailableErrors.conditionalOperation("replaceIfPresent");
    }

    @Override
    public Future<Boolean> replaceIfPresent(K key, V former, V value, long ttlMillis) {
        return ConsistentDataUnavailableErrors.conditionalOperation("replaceIfPresent");
    }
}
