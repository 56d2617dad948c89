/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import io.gossip.cluster.internal.maps.store.QualifiedMapKey;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import io.gossip.common.internal.serialization.MapKeyValueSerializer;
import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Sessions in an eventually consistent map, whose replicas join concurrent writes.
 *
 * <p>A session ends with a {@linkplain VersionedMapEntry#asFinal final removal}. That is an ordinary tombstone in all but its
 * timestamp: it fits into a full map, is kept for absent members, and is understood by earlier releases. The removal for a
 * logout outranks that for a new id, so a request that moves a session notices a concurrent logout.
 */
record ReplicatedSessions(String name, LocalReplicaMapAccess access, MapReplicationRuntime maps)
        implements SessionTable {
    private static final int MOVED = 0;
    private static final int DELETED = 1;

    @Override
    public Future<@Nullable Row> read(String id) {
        QualifiedMapKey key = key(id);
        return access.<@Nullable Row>read(key, () -> row(key));
    }

    @Override
    public Future<@Nullable Row> update(String id, byte @Nullable [] likely, long ttlMillis, Edit edit) {
        QualifiedMapKey key = key(id);
        return access.<@Nullable Row>write(
                key,
                likely == null ? 0 : likely.length,
                () -> {
                    byte[] value = hasEnded(key) ? null : edit.apply(row(key));
                    return value == null ? null : maps.replica().prepare(key, value, ttlMillis);
                },
                (previous, written) -> row(key));
    }

    @Override
    public Future<Void> end(String id) {
        return end(key(id));
    }

    private Future<Void> end(QualifiedMapKey key) {
        return access.write(key, 0, () -> removal(key, DELETED), (previous, written) -> true)
                .mapEmpty();
    }

    @Override
    public Future<byte @Nullable []> take(String id) {
        QualifiedMapKey key = key(id);
        return access.<byte @Nullable []>write(
                key, 0, () -> hasEnded(key) ? null : removal(key, MOVED), (previous, written) -> {
                    VersionedMapEntry current = maps.store().get(key);
                    boolean isDeleted =
                            written != null && current != null && current.isRemoval() && current.supersedes(written);
                    return isDeleted ? null : previous;
                });
    }

    @Override
    public Future<Void> clear() {
        return access.entries(name)
                .compose(all -> EventuallyConsistentMap.removeAll(
                        all.keySet().iterator(), key -> end(new QualifiedMapKey(name, key)), new AtomicReference<>()));
    }

    @Override
    public boolean mayLag() {
        return maps.mayLag();
    }

    private VersionedMapEntry removal(QualifiedMapKey key, int rank) {
        VersionedMapEntry removal = maps.replica().prepare(key, null, 0);
        return hasEnded(key) ? removal : removal.asFinal(rank);
    }

    private boolean hasEnded(QualifiedMapKey key) {
        VersionedMapEntry entry = maps.store().get(key);
        return entry != null && entry.isRemoval() && VersionedMapEntry.isFinal(entry.timestamp());
    }

    private @Nullable Row row(QualifiedMapKey key) {
        VersionedMapEntry entry = maps.store().get(key);
        long now = maps.nowMillis();
        byte[] value = entry == null ? null : entry.valueAt(now);
        return entry == null || value == null ? null : new Row(value, entry.remainingMillis(now));
    }

    private QualifiedMapKey key(String id) {
        return new QualifiedMapKey(name, MapKeyValueSerializer.writeForLookup(id));
    }
}
