/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.sessions;

import io.gossip.cluster.internal.maps.store.SessionValue;
import io.gossip.cluster.internal.maps.store.SessionValue.Change;
import java.util.List;

/** Decides which changes of a request lose to those of a parallel one. */
enum Conflicts {
    /** The first change of an attribute wins, and the loser stores nothing, so that it can be repeated. */
    STRICT,

    /** The last change wins, as the last cookie does in a browser. A conflict that remains costs only its attribute. */
    LENIENT;

    /** {@return the changes that must not be written over a value} */
    List<Change> lostBefore(List<Change> changes, SessionValue value) {
        return !value.conflictsWith(changes)
                ? List.of()
                : changes.stream()
                        .filter(change -> value.conflictsWith(List.of(change)) && matters(change, value))
                        .toList();
    }

    /** {@return the changes that were written with a stamp, and have lost to a simultaneous write at another member} */
    List<Change> lostAfter(List<Change> changes, long stamp, SessionValue value) {
        return !value.overrules(changes, stamp)
                ? List.of()
                : changes.stream()
                        .filter(change -> value.overrules(List.of(change), stamp) && matters(change, value))
                        .toList();
    }

    /** {@return the changes to write} Those that came with a user, such as a role, must not go to another user. */
    List<Change> accepted(List<Change> changes, List<Change> lost) {
        if (lost.isEmpty()) {
            return changes;
        }
        return this == STRICT || lost.stream().anyMatch(AttributeCodec::isOfUser)
                ? List.of()
                : changes.stream().filter(change -> !lost.contains(change)).toList();
    }

    /** A removal or another user may be a logout, which a slower request must not undo. */
    private boolean matters(Change change, SessionValue value) {
        return this == STRICT
                || change.after() == null
                || value.form(change.name()) == null
                || AttributeCodec.isOfUser(change);
    }

    IllegalStateException failure() {
        return new IllegalStateException(
                switch (this) {
                    case STRICT ->
                        "Cannot store the session: a parallel request has given one of the changed"
                                + " attributes another value. Repeat the request, or let parallel requests change different attributes";
                    case LENIENT ->
                        "Cannot store all changes of the session: this request and a parallel one have both changed the user,"
                                + " or one has removed an attribute that the other has changed. Load the session again to see what is stored";
                });
    }
}
