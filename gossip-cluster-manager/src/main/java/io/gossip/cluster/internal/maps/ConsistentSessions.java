/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import static io.gossip.common.internal.serialization.MapKeyValueSerializer.writeForLookup;

import io.gossip.cluster.internal.maps.store.SessionFormat;
import io.gossip.cluster.internal.maps.store.SessionValue;
import io.gossip.common.internal.serialization.BinaryMap;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Sessions in a consistent map. Every write is a compare-and-set, so a plain removal is final. */
record ConsistentSessions(AsyncMap<?, ?> map, BinaryMap values, LongSupplier wallMillis) implements SessionTable {
    /** An attempt fails only if another request has succeeded, and HTTP/2 usually allows 100 at a time. */
    private static final int MAX_ATTEMPTS = 128;

    @Override
    public Future<@Nullable Row> read(String id) {
        return values.getBytes(writeForLookup(id)).<@Nullable Row>map(this::row);
    }

    /** The group does not report the remaining time, so it is estimated. A session of vertx-web's store has no slack. */
    private @Nullable Row row(byte @Nullable [] bytes) {
        if (bytes == null) {
            return null;
        }
        if (!SessionFormat.hasIndex(bytes)) {
            return new Row(bytes, 0);
        }
        SessionValue.Header header = SessionFormat.readHeader(ByteBuffer.wrap(bytes));
        long ageMillis = Math.abs(wallMillis.getAsLong() - header.accessedMillis());
        return new Row(bytes, SessionTable.lifetimeMillis(header.timeoutMillis()) - ageMillis);
    }

    @Override
    public Future<@Nullable Row> update(String id, byte @Nullable [] likely, long ttlMillis, Edit edit) {
        return attempt(writeForLookup(id), likely, ttlMillis, edit, MAX_ATTEMPTS);
    }

    private Future<@Nullable Row> attempt(
            String key, byte @Nullable [] expected, long ttlMillis, Edit edit, int attemptsLeft) {
        if (attemptsLeft == 0) {
            return Future.failedFuture(new IllegalStateException("Cannot store the session: other requests changed it "
                    + MAX_ATTEMPTS + " times meanwhile. Nothing was stored. Repeat the request"));
        }
        Row current = row(expected);
        byte[] value;
        try {
            value = edit.apply(current);
        } catch (RuntimeException refused) {
            return Future.failedFuture(refused);
        }
        if (value == null) {
            return Future.<@Nullable Row>succeededFuture(current);
        }
        return values.compareAndExchange(key, expected, value, ttlMillis)
                .<@Nullable Row>compose(found -> Arrays.equals(found, expected)
                        ? Future.<@Nullable Row>succeededFuture(row(value))
                        : attempt(key, found, ttlMillis, edit, attemptsLeft - 1));
    }

    @Override
    public Future<@Nullable Row> create(String id, byte[] value, long ttlMillis, int freedBytes) {
        return update(id, null, ttlMillis, current -> current == null ? value : null);
    }

    @Override
    public boolean isFull(Throwable failure) {
        return values.isFull(failure);
    }

    @Override
    public Future<Void> end(String id) {
        return values.removeBytes(writeForLookup(id)).mapEmpty();
    }

    @Override
    public Future<Void> revoke(String id) {
        return end(id);
    }

    /** A removal leaves no trace that would tell a parallel login from a logout, so only the first login succeeds. */
    @Override
    public Future<Move> take(String id, String newId, @Nullable Login login) {
        return values.removeBytes(writeForLookup(id))
                .map(last -> new Move(last, false, Future.succeededFuture(), Future.succeededFuture(false)));
    }

    @Override
    public int writer() {
        return 0;
    }

    @Override
    public Future<Void> clear() {
        return map.clear();
    }
}
