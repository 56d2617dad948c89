/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.LockEntry;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * The holder and the FIFO queue of each lock. Acquiring and releasing take logarithmic time, and ending a session takes
 * time in proportion to its own requests. Not thread-safe.
 */
final class LockTable {
    /** A session's request for a lock. */
    private record LockRequest(String lock, long session, long number) {}

    /** The requests of one session, and the tokens of those that hold their lock. */
    private static final class SessionRequests {
        final Set<LockRequest> all = new LinkedHashSet<>();
        final Map<LockRequest, Long> tokens = new LinkedHashMap<>();
    }

    /** A listener that is notified when a waiting request is granted its lock. */
    interface Listener {
        void granted(long session, long request, long token);
    }

    /** The first request in each queue holds the lock. */
    private final Map<String, SequencedSet<LockRequest>> queues = new LinkedHashMap<>();

    private final Map<Long, SessionRequests> sessions = new HashMap<>();
    private final NameIndex names = new NameIndex();
    private final Listener listener;

    LockTable(Listener listener) {
        this.listener = listener;
    }

    /** {@return the token, or 0 if the request has to wait} */
    long acquire(String lock, long session, long number, long token) {
        long granted = isHeld(lock) ? 0 : token;
        add(new LockRequest(lock, session, number), granted);
        return granted;
    }

    private void add(LockRequest request, long token) {
        if (!isHeld(request.lock)) {
            names.add(request.lock);
        }
        queues.computeIfAbsent(request.lock, added -> new LinkedHashSet<>(2)).add(request);
        SessionRequests own = requestsOf(request.session);
        own.all.add(request);
        if (token != 0) {
            own.tokens.put(request, token);
        }
    }

    private SessionRequests requestsOf(long session) {
        return sessions.computeIfAbsent(session, added -> new SessionRequests());
    }

    void release(String lock, long session, long number, long nextToken) {
        LockRequest request = new LockRequest(lock, session, number);
        SessionRequests own = sessions.get(session);
        if (own != null && own.all.remove(request)) {
            own.tokens.remove(request);
            dequeue(request);
            grant(lock, nextToken);
        }
    }

    void releaseAll(long session, long nextToken) {
        SessionRequests own = sessions.remove(session);
        if (own != null) {
            own.all.forEach(this::dequeue);
            own.tokens.keySet().forEach(held -> grant(held.lock, nextToken));
        }
    }

    private void dequeue(LockRequest request) {
        SequencedSet<LockRequest> queue = queues.get(request.lock);
        if (queue != null && queue.remove(request) && queue.isEmpty()) {
            queues.remove(request.lock);
            names.remove(request.lock);
        }
    }

    private void grant(String lock, long token) {
        SequencedSet<LockRequest> queue = queues.get(lock);
        if (queue != null) {
            LockRequest next = queue.getFirst();
            if (requestsOf(next.session).tokens.putIfAbsent(next, token) == null) {
                listener.granted(next.session, next.number, token);
            }
        }
    }

    boolean isHeld(String lock) {
        return queues.containsKey(lock);
    }

    /** {@return the token of a request, 0 while it waits, or -1 if it is unknown} */
    long token(String lock, long session, long number) {
        LockRequest request = new LockRequest(lock, session, number);
        SessionRequests own = sessions.get(session);
        return own == null || !own.all.contains(request) ? -1 : own.tokens.getOrDefault(request, 0L);
    }

    /** {@return the tokens of a session's locks by request id; empty if it holds as many as expected} */
    Map<Long, Long> tokensUnlessCountIs(long session, long expected) {
        SessionRequests own = sessions.get(session);
        Map<Long, Long> tokens = new LinkedHashMap<>();
        if (own != null && own.tokens.size() != expected) {
            own.tokens.forEach((request, token) -> tokens.put(request.number, token));
        }
        return tokens;
    }

    int count() {
        return queues.size();
    }

    /** Adds a page to {@code rows}, and returns whether more follow. {@code owner} gives the member of a session. */
    boolean list(ListingQuery query, LongFunction<String> owner, List<Listing.Row> rows) {
        return names.page(
                query,
                (label, lock) -> {
                    SequencedSet<LockRequest> queue = Objects.requireNonNull(queues.get(lock));
                    LockRequest first = queue.getFirst();
                    return new Listing.Row(
                            label,
                            owner.apply(first.session),
                            queue.size() - 1,
                            token(lock, first.session, first.number));
                },
                rows);
    }

    void snapshot(Consumer<StateMachineSnapshotEntry> records) {
        queues.forEach((lock, queue) -> queue.forEach(request -> {
            long token = token(lock, request.session, request.number);
            records.accept(new LockEntry(lock, request.session, request.number, token));
        }));
    }

    void restore(LockEntry request) {
        add(new LockRequest(request.lock(), request.session(), request.requestId()), request.token());
    }
}
