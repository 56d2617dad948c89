/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The holder and the FIFO queue of each lock. Acquiring and releasing take constant time, and ending a session takes time in
 * proportion to its own claims. Confined.
 */
final class Locks {
    /** A session's request for a lock. */
    private record Claim(String lock, long session, long number) {}

    /** The claims of one session, and the tokens of those that hold their lock. */
    private static final class SessionClaims {
        final Set<Claim> all = new LinkedHashSet<>();
        final Map<Claim, Long> tokens = new LinkedHashMap<>();
    }

    /** Is told when a waiting claim is granted its lock. */
    interface Listener {
        void granted(long session, long claim, long token);
    }

    /** The first claim of each queue holds the lock. */
    private final Map<String, Set<Claim>> queues = new LinkedHashMap<>();

    private final Map<Long, SessionClaims> sessions = new HashMap<>();
    private final Listener listener;

    Locks(Listener listener) {
        this.listener = listener;
    }

    /** {@return the token; 0 if the claim has to wait} */
    long acquire(String lock, long session, long number, long token) {
        long granted = isHeld(lock) ? 0 : token;
        add(new Claim(lock, session, number), granted);
        return granted;
    }

    private void add(Claim claim, long token) {
        queues.computeIfAbsent(claim.lock, added -> new LinkedHashSet<>(2)).add(claim);
        SessionClaims own = claimsOf(claim.session);
        own.all.add(claim);
        if (token != 0) {
            own.tokens.put(claim, token);
        }
    }

    private SessionClaims claimsOf(long session) {
        return sessions.computeIfAbsent(session, added -> new SessionClaims());
    }

    void release(String lock, long session, long number, long nextToken) {
        Claim claim = new Claim(lock, session, number);
        SessionClaims own = sessions.get(session);
        if (own != null && own.all.remove(claim)) {
            own.tokens.remove(claim);
            dequeue(claim);
            grant(lock, nextToken);
        }
    }

    void releaseAll(long session, long nextToken) {
        SessionClaims own = sessions.remove(session);
        if (own != null) {
            own.all.forEach(this::dequeue);
            own.tokens.keySet().forEach(held -> grant(held.lock, nextToken));
        }
    }

    private void dequeue(Claim claim) {
        Set<Claim> queue = queues.get(claim.lock);
        if (queue != null && queue.remove(claim) && queue.isEmpty()) {
            queues.remove(claim.lock);
        }
    }

    private void grant(String lock, long token) {
        Set<Claim> queue = queues.get(lock);
        if (queue != null) {
            Claim next = queue.iterator().next();
            if (claimsOf(next.session).tokens.putIfAbsent(next, token) == null) {
                listener.granted(next.session, next.number, token);
            }
        }
    }

    boolean isHeld(String lock) {
        return queues.containsKey(lock);
    }

    /** {@return the token of a claim; 0 while it waits, -1 if there is no such claim} */
    long token(String lock, long session, long number) {
        Claim claim = new Claim(lock, session, number);
        SessionClaims own = sessions.get(session);
        return own == null || !own.all.contains(claim) ? -1 : own.tokens.getOrDefault(claim, 0L);
    }

    /** {@return the tokens of a session's locks by claim number, both as text; empty if it holds as many as expected} */
    Map<String, String> tokensUnlessCountIs(long session, long expected) {
        SessionClaims own = sessions.get(session);
        Map<String, String> tokens = new LinkedHashMap<>();
        if (own != null && own.tokens.size() != expected) {
            own.tokens.forEach((claim, token) -> tokens.put(Long.toString(claim.number), Long.toString(token)));
        }
        return tokens;
    }

    void snapshot(Consumer<Fact> facts) {
        queues.forEach((lock, queue) -> queue.forEach(claim -> {
            String token = Long.toString(token(lock, claim.session, claim.number));
            facts.accept(new Fact(Fact.Kind.CLAIM, lock, token, null, claim.session, claim.number));
        }));
    }

    void restore(Fact claim) {
        add(new Claim(claim.name(), claim.number(), claim.second()), Long.parseLong(claim.key()));
    }
}
