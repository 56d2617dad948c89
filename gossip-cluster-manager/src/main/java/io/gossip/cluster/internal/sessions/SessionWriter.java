/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.sessions;

import io.gossip.cluster.internal.maps.SessionTable;
import io.gossip.cluster.internal.maps.SessionTable.Login;
import io.gossip.cluster.internal.maps.SessionTable.Move;
import io.gossip.cluster.internal.maps.SessionTable.Row;
import io.gossip.cluster.internal.maps.store.SessionFormat;
import io.gossip.cluster.internal.maps.store.SessionValue;
import io.gossip.cluster.internal.maps.store.SessionValue.Change;
import io.gossip.common.internal.serialization.MapKeyValueSerializer;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies one request's changes to the stored session.
 *
 * <p>Only the first write under an id may create the entry. All others need a live one, so nothing brings back a session
 * that has ended. A new id gets the last value of the old one, and so keeps the changes of parallel requests.
 *
 * <p>After a conflict, each flush fails until the application has made another change, because vertx-web repeats a failed flush by
 * itself. A refused write is dropped as a whole. If it changes the user, it is kept as a whole, and so is its conflict.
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

    /** From the values that have lost a conflict to those that have won it. */
    private final List<Change> corrections = new ArrayList<>();

    /** The length of the value that the old id had. */
    private int freedBytes;

    private boolean hasLost;
    private boolean isRevoked;
    private boolean isCreationConfirmed = true;

    /** The stored value that was seen last; null for a new session. */
    private byte @Nullable [] seen;

    /** The decoded form of {@link #seen}; null until a write needs it, or if finding it needs the application's classes. */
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

    List<Change> takeCorrections() {
        List<Change> taken = List.copyOf(corrections);
        corrections.clear();
        return taken;
    }

    Future<Void> end(Sessions sessions) {
        String id = storedId;
        return id == null ? Future.succeededFuture() : sessions.table().end(id);
    }

    /** Ends the stored session if it has another id than the given one, and keeps its value for a later write. */
    Future<Void> leaveOldId(Sessions sessions, String id) {
        String old = storedId;
        return old == null || old.equals(id)
                ? Future.succeededFuture()
                : move(sessions, old, id, null, Future::succeededFuture);
    }

    Future<Void> store(Sessions sessions, String id, List<Change> changes, ClassLoader loader) {
        if (isRevoked) {
            return revoke(sessions);
        }
        for (Change change : changes) {
            unconfirmed.merge(
                    change.name(), change, (first, next) -> new Change(first.name(), first.before(), next.after()));
        }
        hasLost &= changes.isEmpty() && isStoredAs(id);
        if (isStoredAs(id) && !hasLost && unconfirmed.isEmpty() && sessions.nowMillis() - seenAtMillis < freshMillis) {
            return Future.succeededFuture();
        }
        if (seenValue == null) {
            seenValue = SessionFormat.decode(seen);
        }
        String old = storedId;
        Supplier<Future<Void>> write = () -> attempt(sessions, id, loader, MAX_ATTEMPTS);
        return old == null || old.equals(id)
                ? write.get()
                : move(sessions, old, id, isLogin(sessions) ? new Login(id, timeoutMillis) : null, write);
    }

    /** A session with a user is never copied, or a stolen cookie would survive the new id of a password change. */
    private boolean isLogin(Sessions sessions) {
        Change user = unconfirmed.get(AttributeCodec.USER_HOLDER);
        return sessions.acceptsParallelLogins()
                && user != null
                && AttributeCodec.hasUser(user.after())
                && !AttributeCodec.hasUser(user.before())
                && seenValue != null
                && !AttributeCodec.hasUser(seenValue.form(AttributeCodec.USER_HOLDER))
                && sessions.nowMillis() - seenAtMillis < Login.MAX_MILLIS;
    }

    /** Writes the new id as soon as the old one has ended here, and ends it again if a logout was on its way. */
    private Future<Void> move(
            Sessions sessions, String old, String id, @Nullable Login login, Supplier<Future<Void>> write) {
        return sessions.table().take(old, id, login).compose(move -> {
            byte[] last = move.last();
            if (last != null) {
                seen = last;
                seenValue = SessionFormat.decode(last);
            } else if (!move.mayCopy()) {
                return move.acknowledged().compose(all -> Future.failedFuture(new Ended()));
            }
            storedId = null;
            freedBytes = last == null ? 0 : last.length;
            Future<Void> stored = write.get();
            return stored.transform(any -> confirm(sessions, move)).compose(confirmed -> stored);
        });
    }

    private Future<Void> confirm(Sessions sessions, Move move) {
        return move.isRevoked()
                .compose(revoked -> revoked ? revoke(sessions) : move.acknowledged())
                .recover(failure -> {
                    isCreationConfirmed = false; // so that the next flush cannot succeed without a write
                    freshMillis = 0;
                    return Future.failedFuture(failure);
                });
    }

    private Future<Void> revoke(Sessions sessions) {
        isRevoked = true;
        String id = storedId;
        return (id == null ? Future.<Void>succeededFuture() : sessions.table().revoke(id)).compose(gone -> {
            storedId = null;
            return Future.failedFuture(new Ended());
        });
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
                    return value == null ? Future.failedFuture(new Ended()) : Future.succeededFuture();
                });
    }

    /** One attempt to write the unconfirmed changes, or to renew the session if there are none. */
    private final class Write {
        private final Sessions sessions;
        private final String id;
        private final List<Change> changes = hasLost ? List.of() : List.copyOf(unconfirmed.values());
        private final long ttlMillis = SessionTable.lifetimeMillis(timeoutMillis);
        private List<Change> accepted = changes;
        private List<Change> lost = List.of();
        private @Nullable SessionValue written;
        private byte @Nullable [] writtenBytes;

        Write(Sessions sessions, String id) {
            this.sessions = sessions;
            this.id = id;
        }

        /** {@return false if it met a value that must be decoded first} */
        Future<Boolean> start() {
            if (storedId != null) {
                return sessions.table().update(id, seen, ttlMillis, this::edit).map(this::finish);
            }
            SessionValue moved = seenValue;
            return create(
                            moved != null
                                    ? moved
                                    : SessionValue.of(new SessionValue.Header(id, timeoutMillis, 0, 0), 0, Map.of()))
                    .recover(failure -> moved != null && sessions.table().isFull(failure) && changesUser()
                            ? keep(moved).transform(kept -> Future.failedFuture(failure))
                            : Future.failedFuture(failure))
                    .map(this::finish);
        }

        private Future<@Nullable Row> create(SessionValue base) {
            byte[] first = applyTo(base);
            storedId = id;
            seen = first;
            seenValue = written;
            isCreationConfirmed = false;
            freshMillis = 0;
            return sessions.table().create(id, first, ttlMillis, freedBytes);
        }

        private boolean changesUser() {
            return changes.stream()
                    .anyMatch(change -> AttributeCodec.isOfUser(change)
                            && (AttributeCodec.hasUser(change.before()) || AttributeCodec.hasUser(change.after())));
        }

        /**
         * Saves a session whose old id has ended, without its user and the other attributes whose changes do not fit. That is safe only
         * because nobody is logged in afterwards: any attribute may grant or restrict access.
         */
        private Future<@Nullable Row> keep(SessionValue moved) {
            accepted = changes.stream()
                    .filter(change -> moved.form(change.name()) != null)
                    .map(change -> new Change(change.name(), change.before(), null))
                    .toList();
            unconfirmed.replaceAll((name, change) -> new Change(name, null, change.after()));
            return create(moved);
        }

        private byte @Nullable [] edit(@Nullable Row current) {
            written = null;
            writtenBytes = null;
            lost = List.of();
            SessionValue value = current == null || isNeedless(current) ? null : decode(current);
            if (value == null) {
                return null;
            }
            lost = sessions.conflicts().lostBefore(changes, value);
            accepted = sessions.conflicts().accepted(changes, lost);
            return accepted.isEmpty() && !lost.isEmpty() ? null : applyTo(value);
        }

        private @Nullable SessionValue decode(Row row) {
            return Arrays.equals(row.bytes(), seen) ? seenValue : SessionFormat.decode(row.bytes());
        }

        private byte[] applyTo(SessionValue value) {
            SessionValue next = value.with(
                    id, accepted, sessions.wallMillis(), sessions.table().writer());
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
                if (isRenewal() && !hasLost) {
                    return true;
                }
                throw new Ended();
            }
            SessionValue own = written;
            SessionValue value = Arrays.equals(row.bytes(), writtenBytes) ? own : decode(row);
            loaded(sessions, id, row, value);
            if (own != null) {
                accepted.forEach(change -> unconfirmed.remove(change.name()));
                isCreationConfirmed = true;
                if (value != null && value.lineage() == own.lineage()) {
                    sessions.conflicts().lostAfter(accepted, own.clock(), value).forEach(this::lose);
                }
            }
            if (own != null || lost.isEmpty()) {
                lost.forEach(this::lose);
            } else if (changes.stream().anyMatch(AttributeCodec::isOfUser)) {
                hasLost = true;
            } else {
                changes.forEach(this::lose);
            }
            if (hasLost) {
                throw sessions.conflicts().failure();
            }
            return own != null || isNeedless(row);
        }

        private void lose(Change change) {
            hasLost = true;
            if (seenValue == null || AttributeCodec.isOfUser(change)) {
                unconfirmed.put(change.name(), change);
            } else {
                unconfirmed.remove(change.name());
                ByteBuffer loser = change.after();
                corrections.add(new Change(change.name(), loser, seenValue.form(change.name())));
            }
        }
    }

    /** The session no longer exists. */
    static final class Ended extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        Ended() {
            super("Cannot store the session: it no longer exists. It was destroyed, has expired,"
                    + " was given a new id by another request, or its first write failed. Repeat the request");
        }
    }
}
