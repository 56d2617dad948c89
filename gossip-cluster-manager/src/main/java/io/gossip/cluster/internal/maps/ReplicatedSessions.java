/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import io.gossip.cluster.MapFullException;
import io.gossip.cluster.internal.maps.store.QualifiedMapKey;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import io.gossip.common.internal.serialization.MapKeyValueSerializer;
import io.vertx.core.Future;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sessions in an eventually consistent map, whose replicas join concurrent writes.
 *
 * <p>A session ends with a {@linkplain VersionedMapEntry#asFinal final removal}. That is an ordinary tombstone in all but its
 * timestamp: it fits into a full map, is kept for absent members, and is understood by earlier releases. The removal for a
 * logout outranks that for a new id, so a request that moves a session notices a concurrent logout.
 *
 * <p>A new id is written without waiting for the other members, because the browser already has it. When they have acknowledged the
 * end of the old id, each logout that they had made has arrived, and the move is checked again. {@link LoginNotes} lets several
 * logins move one anonymous session.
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
    public Future<@Nullable Row> create(String id, byte[] value, long ttlMillis, int freedBytes) {
        QualifiedMapKey key = key(id);
        return access.<@Nullable Row>write(
                key,
                value.length,
                value.length <= freedBytes,
                () -> maps.store().get(key) == null ? maps.replica().prepare(key, value, ttlMillis) : null,
                (previous, written) -> row(key));
    }

    @Override
    public boolean isFull(Throwable failure) {
        return failure instanceof MapFullException;
    }

    @Override
    public Future<Void> end(String id) {
        return Future.join(end(key(id)), endSiblings(id, () -> true)).mapEmpty();
    }

    private Future<Void> end(QualifiedMapKey key) {
        return access.write(key, 0, () -> removal(key, DELETED), (previous, written) -> true)
                .mapEmpty();
    }

    @Override
    public Future<Void> revoke(String id) {
        return end(key(id));
    }

    @Override
    public Future<Move> take(String id, @Nullable Login login) {
        QualifiedMapKey key = key(id);
        // The notes go first, so that whoever sees the removal has them. Without them, there is just no copy.
        Future<Void> noted = login == null ? Future.succeededFuture() : notes().add(id, login, () -> row(key) != null);
        AtomicReference<@Nullable Row> last = new AtomicReference<>();
        Future<Boolean> removed = access.write(
                key,
                0,
                () -> {
                    last.set(row(key));
                    return hasEnded(key) ? null : removal(key, MOVED);
                },
                (previous, written) -> true);
        // A read of the key follows its write. A request whose session has ended must not disturb the sibling that
        // ended it.
        Future<Void> acknowledged = Future.join(
                        removed, endSiblings(id, () -> last.get() != null), noted.otherwiseEmpty())
                .mapEmpty();
        Supplier<Boolean> isValid =
                () -> isMoved(key) && (last.get() != null || (login != null && mayCopy(id, login.id())));
        return access.read(key, isValid).map(wasValid -> {
            Row row = wasValid ? last.get() : null;
            Future<Boolean> isRevoked = acknowledged
                    .transform(any ->
                            access.read(key, () -> row == null ? !isValid.get() : isRemoved(key) && !isMoved(key)))
                    .otherwise(true);
            return new Move(row == null ? null : row.bytes(), wasValid && row == null, acknowledged, isRevoked);
        });
    }

    /** {@return whether a login has siblings, all of which can end it, and none of which has ended or been given a new id} */
    private boolean mayCopy(String old, String id) {
        LoginNotes notes = notes();
        Set<String> logins = notes.loginsFrom(old);
        return logins.size() > 1
                && logins.contains(id)
                && logins.stream()
                        .allMatch(login -> notes.leadsBack(login, old) && (login.equals(id) || !isRemoved(key(login))));
    }

    private Future<Void> endSiblings(String id, BooleanSupplier condition) {
        return access.read(key(id), () -> condition.getAsBoolean() ? notes().siblingsOf(id) : Set.<String>of())
                .compose(others -> Future.join(
                        others.stream().map(other -> end(key(other))).toList()))
                .mapEmpty();
    }

    private LoginNotes notes() {
        return new LoginNotes(new ReplicatedSessions(LoginNotes.MAP_PREFIX + name, access, maps));
    }

    @Override
    public int writer() {
        return maps.position();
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

    private boolean isRemoved(QualifiedMapKey key) {
        VersionedMapEntry entry = maps.store().get(key);
        return entry != null && entry.isRemoval();
    }

    /** Each logout raises the rank, also after a move. */
    private boolean isMoved(QualifiedMapKey key) {
        VersionedMapEntry entry = maps.store().get(key);
        return entry != null && entry.hasFinalRank(MOVED);
    }

    /** Reads within another operation, which has already waited for its turn. */
    @Nullable
    Row peek(String id) {
        return row(key(id));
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
