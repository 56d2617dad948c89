/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import io.gossip.cluster.internal.maps.SessionTable.Login;
import io.gossip.cluster.internal.maps.SessionTable.Move;
import io.gossip.cluster.internal.maps.SessionTable.Row;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import io.vertx.core.Future;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Ends the old id of a replicated session, and decides whether its new id may exist.
 *
 * <p>The new id is written without waiting for the other members, because the browser already has it. It is <em>provisional</em> until
 * they have acknowledged the end of the old id. By then each logout that they had made has arrived, and the change is checked again.
 *
 * <p>A provisional id can itself be changed, at any member. A note therefore lists the ids whose logout revokes it, and the next change
 * checks these too. Without that note, the new id waits for the acknowledgements.
 *
 * <p><b>Threads:</b> the fields are written once on the node, where all checks run.
 */
final class IdChange {
    private final ReplicatedSessions table;
    private final LoginNotes notes;
    private final String old;
    private final String id;
    private final @Nullable Login login;

    /** The value that this change has taken from the old id. */
    private byte @Nullable [] last;

    /** Whether another change had taken it. */
    private boolean isCopy;

    private Set<String> predecessors = Set.of();

    /** Empty without {@link #last}, because a request whose session has ended must not disturb the sibling that ended it. */
    private Set<String> origins = Set.of();

    private enum Start {
        REFUSED,
        PROVISIONAL,
        WAITING
    }

    IdChange(ReplicatedSessions table, String old, String id, @Nullable Login login) {
        this.table = table;
        this.notes = table.notes();
        this.old = old;
        this.id = id;
        this.login = login;
    }

    Future<Move> start() {
        // The notes go first, so that whoever sees the removal has them.
        Future<?> noted = Future.join(
                        login == null ? Future.succeededFuture() : notes.add(old, login, () -> table.peek(old) != null),
                        notes.addProvisional(old, id))
                .otherwiseEmpty();
        Future<?> removed = table.access().write(table.key(old), 0, this::take, (previous, written) -> true);
        return table.onNode(this::decide).compose(start -> {
            Future<Void> acknowledged = table.endSiblings(old, origins, Future.join(removed, noted));
            return switch (start) {
                case REFUSED -> Future.succeededFuture(refuse(acknowledged));
                case PROVISIONAL -> Future.succeededFuture(new Move(last, isCopy, acknowledged, check(acknowledged)));
                case WAITING ->
                    check(acknowledged)
                            .map(isRevoked -> isRevoked || acknowledged.failed()
                                    ? refuse(acknowledged)
                                    : new Move(last, isCopy, acknowledged, Future.succeededFuture(false)));
            };
        });
    }

    private @Nullable VersionedMapEntry take() {
        predecessors = notes.withPredecessors(old);
        if (table.isFinallyRemoved(old)) {
            isCopy = true;
            return null;
        }
        if (isLoggedOut() || notes.originsOf(old).stream().anyMatch(this::isSuperseded)) {
            return table.removal(table.key(old), ReplicatedSessions.DELETED); // its revocation is on the way
        }
        Row row = table.peek(old);
        if (row != null) {
            last = row.bytes();
            origins = notes.originsOf(old);
        }
        return table.removal(table.key(old), ReplicatedSessions.MOVED);
    }

    private Start decide() {
        if (!table.isMoved(old) || isRevoked()) {
            return Start.REFUSED;
        }
        return notes.isProvisional(id) ? Start.PROVISIONAL : Start.WAITING;
    }

    private Move refuse(Future<Void> acknowledged) {
        // After a failure the old id may be alive, and a repeated login needs its notes.
        acknowledged.onSuccess(all -> notes.withdraw(id));
        return new Move(null, false, acknowledged, Future.succeededFuture(true));
    }

    private Future<Boolean> check(Future<Void> acknowledged) {
        return acknowledged
                .transform(any -> table.onNode(this::isRevoked))
                .otherwise(true)
                .onSuccess(isRevoked -> {
                    if (!isRevoked && acknowledged.succeeded()) {
                        notes.confirm(id);
                    }
                });
    }

    private boolean isRevoked() {
        if (isLoggedOut()) {
            return true;
        }
        return last == null ? !mayCopy() : login != null && !table.isMoved(id) && isSuperseded(old);
    }

    private boolean isLoggedOut() {
        return predecessors.stream().anyMatch(table::isLoggedOut);
    }

    /** {@return whether one of the logins from an id has ended the others, or is about to} */
    private boolean isSuperseded(String origin) {
        return notes.isClosed(origin) || notes.loginsFrom(origin).stream().anyMatch(table::isMoved);
    }

    /** {@return whether this login has siblings, all of which can end it, and none of which has ended or been given a new id} */
    private boolean mayCopy() {
        Set<String> logins = notes.loginsFrom(old);
        return isCopy
                && login != null
                && table.isMoved(old)
                && logins.size() > 1
                && logins.contains(id)
                && logins.stream()
                        .allMatch(
                                other -> notes.leadsBack(other, old) && (other.equals(id) || !table.isRemoved(other)));
    }
}
