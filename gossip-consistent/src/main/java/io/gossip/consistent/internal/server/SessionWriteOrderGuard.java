/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import io.gossip.consistent.internal.state.ClientRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps each session's writes in order when the leader declines one of them: later writes are declined too, until the
 * client has repeated that one or given it up. Otherwise a release could overtake a write that was made under the lock.
 * Not thread-safe.
 */
final class SessionWriteOrderGuard {
    private final Map<Long, TreeSet<Long>> declined = new HashMap<>();

    void declined(ClientRequest request) {
        declined.computeIfAbsent(request.session(), session -> new TreeSet<>()).add(request.number());
    }

    /** {@return whether no earlier write of the session is waiting to be repeated} */
    boolean isNext(ClientRequest request) {
        TreeSet<Long> numbers = declined.get(request.session());
        if (numbers == null) {
            return true;
        }
        numbers.headSet(request.settledBelow()).clear();
        numbers.remove(request.number());
        if (numbers.isEmpty()) {
            declined.remove(request.session());
        }
        return numbers.isEmpty() || numbers.first() > request.number();
    }

    /** Forgets all other sessions. */
    void retain(Set<Long> sessions) {
        declined.keySet().retainAll(sessions);
    }
}
