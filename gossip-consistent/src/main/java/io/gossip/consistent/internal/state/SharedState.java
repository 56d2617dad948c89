/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The state that the voters of a group share. Each has a copy, and each applies the same entries in the same order.
 *
 * <p>A member repeats a request until it has an answer. The answers that it may still need are kept with its session, so
 * that nothing is done twice. A session is named by the index of the entry that opened it: who asks twice for one gets two, and a
 * session that has ended can never come back. Indexes, and the tokens of locks with them, go on from the time at which the group was
 * founded, in microseconds: so they grow also from one group to the next, which knows nothing of it.
 *
 * <p>Confined.
 */
public final class SharedState {
    /** The heap that an entry, a counter or a map takes beside its text, in the state and in a snapshot, roughly. */
    public static final long ENTRY_OVERHEAD_BYTES = 200;

    /** In characters; whoever comes late gets a snapshot in pieces of this size. */
    private static final int PIECE_LENGTH = 128 * 1024;

    /** More entries than a group can have in a millisecond: so one that is founded later begins above all that others had. */
    private static final long INDEXES_PER_MILLI = 1_000;

    /** Entries that a voter may lack when the others are lost, should clocks not show that time has passed since. */
    private static final long MAX_MISSING = 1_000_000;

    private static final class Session {
        private final String member;
        private final long leaseMillis;
        private final TreeMap<Long, Answer> answers = new TreeMap<>();
        private long settledBelow;

        Session(String member, long leaseMillis, long settledBelow) {
            this.member = member;
            this.leaseMillis = leaseMillis;
            this.settledBelow = settledBelow;
        }

        void settleBelow(long number) {
            if (number > settledBelow) {
                settledBelow = number;
                while (!answers.isEmpty() && answers.firstKey() < number) {
                    answers.pollFirstEntry();
                }
            }
        }
    }

    /** Who is told that a claim which had to wait has got its lock. */
    public interface GrantListener {
        /** Called in the middle of an entry: must not change the state. */
        void granted(String member, long session, long claim, long token);
    }

    private final GrantListener listener;
    private Maps maps = new Maps();
    private Locks locks = newLocks();
    private final Map<String, Long> counters = new LinkedHashMap<>();
    private final Map<Long, Session> sessions = new LinkedHashMap<>();
    /** The one whose answers follow in a snapshot. */
    private Session restored = new Session("", 0, 0);

    private long nowMillis;
    /** What is added to each index of the log; 0 before the first entry. */
    private long offset;

    private long lastIndex;
    private long counterBytes;

    /** Empty. */
    public SharedState(GrantListener listener) {
        this.listener = listener;
    }

    private Locks newLocks() {
        return new Locks((session, claim, token) -> {
            Session owner = sessions.get(session);
            if (owner != null) {
                listener.granted(owner.member, session, claim, token);
            }
        });
    }

    /**
     * Applies an entry of the log.
     *
     * @param index its index, greater than that of all before
     * @return the answer; null if the session has ended, and nothing was done
     */
    public @Nullable Answer apply(long index, Entry entry) {
        if (offset == 0) {
            offset = entry.timeMillis() * INDEXES_PER_MILLI;
        }
        lastIndex = offset + index;
        return applyAt(lastIndex, entry);
    }

    private @Nullable Answer applyAt(long index, Entry entry) {
        nowMillis = Math.max(nowMillis, entry.timeMillis()); // a new leader's clock may be behind
        maps.expire(nowMillis);
        Request request = entry.request();
        Command command = request.command();
        if (command.verb().needsSession()) {
            Session session = sessions.get(request.session());
            return session == null ? null : applyOnce(index, request, session);
        }
        return switch (command.verb()) {
            case OPEN -> {
                sessions.put(index, new Session(command.name(), command.number(), 0));
                yield Answer.of(true, index);
            }
            case END -> {
                if (sessions.remove(command.number()) != null) {
                    locks.releaseAll(command.number(), index);
                }
                yield Answer.DONE;
            }
            default -> Answer.DONE;
        };
    }

    private Answer applyOnce(long index, Request request, Session session) {
        Answer known = session.answers.get(request.number());
        if (known != null) {
            return known;
        }
        if (request.number() < session.settledBelow) {
            return Answer.DONE; // a late copy, to whose answer nobody listens
        }
        session.settleBelow(request.settledBelow());
        Answer answer = perform(index, request);
        session.answers.put(request.number(), answer);
        return answer;
    }

    private Answer perform(long index, Request request) {
        Command command = request.command();
        String name = command.name();
        return switch (command.verb()) {
            case PUT, PUT_IF_ABSENT, PUT_IF_PRESENT, PUT_IF_EQUAL -> maps.put(command, nowMillis);
            case CLEAR -> {
                maps.clear(name);
                yield Answer.DONE;
            }
            case ADD -> Answer.of(true, setCounter(name, counters.getOrDefault(name, 0L) + command.number()));
            case SET_IF_EQUAL -> {
                boolean isEqual = Long.toString(counters.getOrDefault(name, 0L)).equals(command.expected());
                if (isEqual) {
                    setCounter(name, command.number());
                }
                yield Answer.of(isEqual, 0);
            }
            case ACQUIRE -> Answer.of(true, locks.acquire(name, request.session(), command.number(), index));
            case RELEASE -> {
                locks.release(name, request.session(), command.number(), index);
                yield Answer.DONE;
            }
            case GET, SIZE, ENTRIES, COUNT, CLAIM, PRESENCE, OPEN, END, TICK ->
                throw new IllegalArgumentException("needs no session: " + command.verb());
        };
    }

    private long setCounter(String name, long value) {
        if (counters.put(name, value) == null) {
            counterBytes += ENTRY_OVERHEAD_BYTES + name.length();
        }
        return value;
    }

    /** {@return what a command that changes nothing asks for} */
    public Answer read(Request request) {
        Command command = request.command();
        String name = command.name();
        return switch (command.verb()) {
            case GET -> Answer.ofText(true, maps.get(name, command.key()));
            case SIZE -> Answer.of(true, maps.size(name));
            case ENTRIES -> {
                Map<String, String> entries = new LinkedHashMap<>();
                maps.forEach(name, entries::put);
                yield new Answer(true, 0, null, entries);
            }
            case COUNT -> Answer.of(true, counters.getOrDefault(name, 0L));
            case CLAIM -> Answer.of(true, locks.token(name, request.session(), command.number()));
            default -> {
                long held = command.heldLocks();
                Map<String, String> tokens = held < 0 ? Map.of() : locks.tokensUnlessCountIs(request.session(), held);
                yield new Answer(sessions.containsKey(request.session()), 0, null, tokens);
            }
        };
    }

    /** Passes each key and value of a map to an action. */
    public void forEachEntry(String map, BiConsumer<String, String> action) {
        maps.forEach(map, action);
    }

    /** {@return the number of entries in a map} */
    public int size(String map) {
        return maps.size(map);
    }

    /** {@return whether a session holds a lock} */
    public boolean isHeld(String lock) {
        return locks.isHeld(lock);
    }

    /** {@return whether a request would change nothing, because it was applied before or its session has ended} */
    public boolean isSettled(Request request) {
        Session session = sessions.get(request.session());
        return session == null
                || request.number() < session.settledBelow
                || session.answers.containsKey(request.number());
    }

    /** {@return the approximate size of all maps and counters, counting one byte per character} */
    public long bytes() {
        return maps.bytes() + counterBytes;
    }

    /** {@return by how much a command would increase {@link #bytes()} now; 0 if it would not} */
    public long growth(Command command) {
        return switch (command.verb()) {
            case PUT, PUT_IF_ABSENT, PUT_IF_PRESENT, PUT_IF_EQUAL -> Math.max(0, maps.growth(command));
            case ADD, SET_IF_EQUAL ->
                counters.containsKey(command.name())
                        ? 0
                        : ENTRY_OVERHEAD_BYTES + command.name().length();
            default -> 0;
        };
    }

    /** {@return the time of the latest entry} */
    public long timeMillis() {
        return nowMillis;
    }

    /** {@return a number that no token granted so far exceeds} */
    public long highestToken() {
        return lastIndex;
    }

    /** {@return a bound on all tokens of this group, also those of entries that this replica lacks} */
    public long tokenBound() {
        return lastIndex + MAX_MISSING;
    }

    /** {@return a chunk that sets the time, and makes all later tokens greater than {@code floor}} */
    public static List<Fact> raiseTokens(long timeMillis, long floor) {
        return List.of(new Fact(Fact.Kind.TIME, "", "", null, timeMillis, floor));
    }

    /** {@return the lease with which a session was opened; 0 if 0.2.0 opened it or took a snapshot of it} */
    public long leaseMillis(long session) {
        Session known = sessions.get(session);
        return known == null ? 0 : known.leaseMillis;
    }

    /** {@return whether time has to go on before anything is read: an entry would have expired} */
    public boolean isBehind(long leaderMillis) {
        return maps.hasExpired(leaderMillis);
    }

    /** {@return whether any entry has a time to live} */
    public boolean hasExpiringEntries() {
        return maps.hasExpiringEntries();
    }

    /** {@return all sessions, not to be changed} */
    public Set<Long> sessions() {
        return sessions.keySet();
    }

    /** {@return whose session it is; null if it has ended} */
    public @Nullable String owner(long session) {
        Session known = sessions.get(session);
        return known == null ? null : known.member;
    }

    /**
     * {@return the chunks from which a new group continues} Its tokens are greater than those of this group. Sessions and locks
     * are included, so that their leases run out in the new group.
     *
     * @param timeMillis the time at which the new group continues
     */
    public List<List<Fact>> legacy(long timeMillis) {
        List<Fact> all = new ArrayList<>(raiseTokens(timeMillis, tokenBound()));
        addValues(all);
        addSessions(all);
        return pieces(all);
    }

    /** Applies a log entry that holds a chunk of a {@link #legacy} or of {@link #raiseTokens}. */
    public void inherit(long index, List<Fact> piece) {
        restore(piece);
        lastIndex = offset + index;
    }

    private void addValues(List<Fact> all) {
        maps.snapshot(all::add);
        counters.forEach((name, value) -> all.add(new Fact(Fact.Kind.COUNTER, name, "", null, value, 0)));
    }

    /** {@return the whole state in pieces, the same everywhere; they are not changed by what follows} */
    public List<List<Fact>> snapshot() {
        List<Fact> all = new ArrayList<>();
        all.add(new Fact(Fact.Kind.TIME, "", "", null, nowMillis, offset));
        addValues(all);
        addSessions(all);
        return pieces(all);
    }

    private void addSessions(List<Fact> all) {
        sessions.forEach((number, session) -> {
            String lease = Long.toString(session.leaseMillis);
            all.add(new Fact(Fact.Kind.SESSION, session.member, lease, null, number, session.settledBelow));
            session.answers.forEach((request, answer) -> all.add(new Fact(
                    Fact.Kind.ANSWER, "", Boolean.toString(answer.isDone()), answer.text(), request, answer.number())));
        });
        locks.snapshot(all::add);
    }

    private static List<List<Fact>> pieces(List<Fact> all) {
        List<List<Fact>> pieces = new ArrayList<>();
        int begin = 0;
        int length = 0;
        for (int i = 0; i < all.size(); i++) {
            length += all.get(i).length();
            if (length >= PIECE_LENGTH || i == all.size() - 1) {
                pieces.add(all.subList(begin, i + 1));
                begin = i + 1;
                length = 0;
            }
        }
        return pieces;
    }

    /** Takes over a snapshot, taken at an index of the log, in place of all that was here. */
    public void install(long index, List<List<Fact>> pieces) {
        offset = 0;
        maps = new Maps();
        locks = newLocks();
        counters.clear();
        counterBytes = 0;
        sessions.clear();
        pieces.forEach(this::restore);
        lastIndex = offset + index;
    }

    private void restore(List<Fact> piece) {
        for (Fact fact : piece) {
            switch (fact.kind()) {
                case TIME -> {
                    nowMillis = fact.number();
                    offset = Math.max(offset, fact.second());
                }
                case ENTRY -> maps.restore(fact);
                case COUNTER -> setCounter(fact.name(), fact.number());
                case CLAIM -> locks.restore(fact);
                case SESSION -> {
                    restored = new Session(
                            fact.name(), fact.key().isEmpty() ? 0 : Long.parseLong(fact.key()), fact.second());
                    sessions.put(fact.number(), restored);
                }
                case ANSWER ->
                    restored.answers.put(
                            fact.number(),
                            new Answer(Boolean.parseBoolean(fact.key()), fact.second(), fact.text(), Map.of()));
            }
        }
    }
}
