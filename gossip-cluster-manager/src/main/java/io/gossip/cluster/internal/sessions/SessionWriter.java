/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.sessions;

import io.gossip.cluster.internal.maps.SessionTable;
import io.gossip.cluster.internal.maps.SessionTable.Row;
import io.gossip.cluster.internal.maps.store.SessionFormat;
import io.gossip.cluster.internal.maps.store.SessionValue;
import io.gossip.cluster.internal.maps.store.SessionValue.Change;
import io.gossip.common.internal.serialization.MapKeyValueSerializer;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Applies one request's changes to the stored session.
 *
 * <p>Only the first write under an id may create the entry. All others need a live one, so nothing brings back a session
 * that has ended. A new id gets the last value of the old one, and so keeps the changes of parallel requests.
 *
 * <p><b>Threads:</b> its session runs one operation at a time.
 */
final class SessionWriter {
    /** A further attempt is needed only if vertx-web's store has written the session again. */
    private static final int MAX_ATTEMPTS = 32;

    private final long timeoutMillis;
    private final Map<String, Change> unconfirmed = new HashMap<>();

    /** The id under which the session is or may be stored; null if the next write creates it. */
    private volatile @Nullable String storedId;

    private boolean isDiscarded;
    private boolean isCreationConfirmed = true;

    /** The stored value that was seen last; null for a new session. */
    private byte @Nullable [] seen;

    /** The decoded form of {@link #seen}; null if finding it needs the application's classes. */
    private @Nullable SessionValue seenValue;

    private long seenAtMillis;
    private long freshMillis;

    SessionWriter(long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
    }

    void loaded(Sessions sessions, String id, Row row, @Nullable SessionValue value) {
        storedId = id;
        seen = row.bytes();
        seenValue = value;
        seenAtMillis = sessions.nowMillis();
        freshMillis = SessionTable.freshMillis(row, timeoutMillis);
    }

    boolean isStoredAs(String id) {
        return id.equals(storedId);
    }

    /** Forgets the content of a destroyed session. */
    void discard() {
        isDiscarded = storedId != null;
        unconfirmed.clear();
        seen = null;
        seenValue = null;
    }

    /** Ends the stored session if it was destroyed, or has another id than the given one. */
    Future<Void> leaveOldId(Sessions sessions, String id) {
        String old = storedId;
        if (old == null || (old.equals(id) && !isDiscarded)) {
            return Future.succeededFuture();
        }
        if (isDiscarded) {
            return sessions.table().end(old).compose(ended -> left(null));
        }
        return sessions.table().take(old).compose(last -> last == null ? Future.succeededFuture() : left(last));
    }

    private Future<Void> left(byte @Nullable [] last) {
        storedId = null;
        isDiscarded = false;
        seen = last;
        seenValue = SessionFormat.decode(last);
        return Future.succeededFuture();
    }

    Future<Void> store(Sessions sessions, String id, List<Change> changes, ClassLoader loader) {
        for (Change change : changes) {
            unconfirmed.merge(
                    change.name(), change, (first, next) -> new Change(first.name(), first.before(), next.after()));
        }
        if (isStoredAs(id) && unconfirmed.isEmpty() && sessions.nowMillis() - seenAtMillis < freshMillis) {
            return Future.succeededFuture();
        }
        return leaveOldId(sessions, id)
                .compose(left -> storedId == null || isStoredAs(id)
                        ? attempt(sessions, id, loader, MAX_ATTEMPTS)
                        : Future.failedFuture(ended()));
    }

    private Future<Void> attempt(Sessions sessions, String id, ClassLoader loader, int attemptsLeft) {
        if (attemptsLeft == 0) {
            return Future.failedFuture(
                    new IllegalStateException("Cannot store the session: another kind of store wrote it " + MAX_ATTEMPTS
                            + " times meanwhile. Use GossipSessionStore on every member"));
        }
        return decodeSeen(sessions, loader).compose(decoded -> {
            Write write = new Write(sessions, id);
            return write.start()
                    .compose(isDone ->
                            isDone ? Future.succeededFuture() : attempt(sessions, id, loader, attemptsLeft - 1));
        });
    }

    private Future<Void> decodeSeen(Sessions sessions, ClassLoader loader) {
        byte[] bytes = seen;
        if (bytes == null || seenValue != null) {
            return Future.succeededFuture();
        }
        return sessions.serialization()
                .read(bytes.length, loader, () -> AttributeCodec.readSession(bytes, new HashMap<>()))
                .compose(value -> {
                    seenValue = value;
                    return value == null ? Future.failedFuture(ended()) : Future.succeededFuture();
                });
    }

    /** One attempt to write the unconfirmed changes, or to renew the session if there are none. */
    private final class Write {
        private final Sessions sessions;
        private final String id;
        private final List<Change> changes = List.copyOf(unconfirmed.values());
        private @Nullable SessionValue written;
        private byte @Nullable [] writtenBytes;

        Write(Sessions sessions, String id) {
            this.sessions = sessions;
            this.id = id;
        }

        /** {@return false if it met a value that must be decoded first} */
        Future<Boolean> start() {
            long ttlMillis = SessionTable.lifetimeMillis(timeoutMillis);
            if (storedId != null) {
                return sessions.table().update(id, seen, ttlMillis, this::edit).map(this::finish);
            }
            byte[] first = applyTo(
                    seenValue != null
                            ? seenValue
                            : SessionValue.of(new SessionValue.Header(id, timeoutMillis, 0, 0), 0, Map.of()));
            storedId = id;
            seen = first;
            seenValue = written;
            isCreationConfirmed = false;
            freshMillis = 0;
            return sessions.table().update(id, null, ttlMillis, absent -> first).map(this::finish);
        }

        private byte @Nullable [] edit(@Nullable Row current) {
            written = null;
            writtenBytes = null;
            if (current == null || isNeedless(current)) {
                return null;
            }
            SessionValue value =
                    Arrays.equals(current.bytes(), seen) ? seenValue : SessionFormat.decode(current.bytes());
            if (value != null && value.conflictsWith(changes)) {
                throw conflict();
            }
            return value == null ? null : applyTo(value);
        }

        private byte[] applyTo(SessionValue value) {
            SessionValue next = value.with(id, changes, sessions.wallMillis());
            byte[] bytes = SessionFormat.encode(next);
            MapKeyValueSerializer.checkSize(bytes.length);
            written = next;
            writtenBytes = bytes;
            return bytes;
        }

        private boolean isRenewal() {
            return changes.isEmpty() && isCreationConfirmed;
        }

        private boolean isNeedless(Row current) {
            return isRenewal() && SessionTable.freshMillis(current, timeoutMillis) > 0;
        }

        private boolean finish(@Nullable Row row) {
            if (row == null) {
                if (isRenewal()) {
                    return true;
                }
                throw ended();
            }
            SessionValue own = written;
            SessionValue value = Arrays.equals(row.bytes(), writtenBytes) ? own : SessionFormat.decode(row.bytes());
            loaded(sessions, id, row, value);
            if (own == null) {
                return isNeedless(row);
            }
            if (value != null && value.lineage() == own.lineage() && value.overrules(changes, own.clock())) {
                throw conflict();
            }
            unconfirmed.clear();
            isCreationConfirmed = true;
            return true;
        }
    }

    private static IllegalStateException ended() {
        return new IllegalStateException("Cannot store the session: it no longer exists. It was destroyed, has expired,"
                + " was given a new id by another request, or its first write failed. Repeat the request");
    }

    private static IllegalStateException conflict() {
        return new IllegalStateException(
                "Cannot store the session: a parallel request has given one of the changed"
                        + " attributes another value. Repeat the request, or let parallel requests change different attributes");
    }
}
