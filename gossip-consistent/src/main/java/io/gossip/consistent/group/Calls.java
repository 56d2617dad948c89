/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

import io.gossip.consistent.message.Message;
import io.gossip.consistent.state.Answer;
import io.gossip.consistent.state.Command;
import io.gossip.consistent.state.Request;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks the leader of a group, whoever that is, and asks again after any doubt, until the answer is sure. A session keeps what
 * is asked twice from being done twice. Only the leader itself is believed: what others say about it is where to ask next.
 * Confined.
 */
@SuppressWarnings("FutureReturnValueIgnored") // whoever waits is told by what is open
final class Calls {
    static final long FOR_EVER = Long.MAX_VALUE;

    /** A leader that is silent for so long may be gone: others are asked. */
    private static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final String NO_MAJORITY = Reasons.NO_MAJORITY + "; if it was under way, it may still be done";

    /** Two members may each take the other for the leader. */
    private static final int MOST_REDIRECTIONS = 3;

    private static final class Call {
        final Command command;
        final long number;
        final long deadlineNanos;
        final CompletableFuture<Answer> answer = new CompletableFuture<>();
        long session;
        long sentNanos;
        boolean isDue = true;

        /** The session of the first attempt; -1 before it. A response may belong to any attempt, so a lease counts from the first. */
        long firstSession = -1;

        long firstSentNanos;

        Call(Command command, long number, long deadlineNanos) {
            this.command = command;
            this.number = number;
            this.deadlineNanos = deadlineNanos;
        }
    }

    private final String self;
    private final Environment environment;
    private final BiConsumer<String, Message> sender;
    private final Lease lease;
    private final Runnable sessionEnd;
    private final TreeMap<Long, Call> open = new TreeMap<>();
    private String group = "";
    private List<String> voters = List.of();
    private @Nullable String leader;
    private @Nullable String suspect;
    private int nextVoter;
    private int redirections;
    private long nextNumber = 1;
    private long session;
    private boolean isOpening;
    /** Whether a voter is asked who leads: its answer is for all that wait. */
    private boolean isProbing;

    /** Since the group answered. Who sleeps does not tick, and asks first when it wakes up. */
    private int silentTicks;

    /** {@code sessionEnd} is run when the session has ended, and all locks with it. */
    Calls(String self, Environment environment, BiConsumer<String, Message> sender, Lease lease, Runnable sessionEnd) {
        this.self = self;
        this.environment = environment;
        this.sender = sender;
        this.sessionEnd = sessionEnd;
        this.lease = lease;
    }

    /** Whom to ask from now on. */
    void group(String name, List<String> members) {
        group = name;
        voters = members;
    }

    /** Whoever led is not there any more. */
    void leaderLost() {
        leader = null;
    }

    /** {@return the number of the session; 0 if there is none} */
    long session() {
        return session;
    }

    @Nullable
    String leader() {
        return leader;
    }

    /** {@return whether a question is open, and none was answered while this member was awake for so long} */
    boolean isSilentFor(long nanos) {
        return !open.isEmpty() && TimeUnit.MILLISECONDS.toNanos(silentTicks * GroupMember.TICK_MILLIS) > nanos;
    }

    /** Asks; {@code patienceNanos}: {@link #FOR_EVER} for what must not be given up. */
    CompletableFuture<Answer> call(Command command, long patienceNanos) {
        long nowNanos = environment.nanoTime();
        Call call = new Call(command, nextNumber++, patienceNanos == FOR_EVER ? FOR_EVER : nowNanos + patienceNanos);
        open.put(call.number, call);
        if (leader != null) {
            send(call, leader);
        } else if (!isProbing) {
            probe();
        }
        return call.answer;
    }

    private void send(Call call, String target) {
        if (call.command.verb().needsSession() && call.session == 0) {
            if (session == 0) {
                openSession();
                return;
            }
            call.session = session;
        }
        call.isDue = false;
        call.sentNanos = environment.nanoTime();
        long settledBelow = open.firstKey();
        long asked = call.command.verb().needsSession() ? call.session : session;
        if (call.firstSession < 0) {
            call.firstSession = asked;
            call.firstSentNanos = call.sentNanos;
        }
        sender.accept(target, new Message.Call(group, new Request(asked, call.number, settledBelow, call.command)));
    }

    private void openSession() {
        if (isOpening) {
            return;
        }
        isOpening = true;
        call(Command.open(self), TimeUnit.SECONDS.toNanos(5)).whenComplete((answer, failure) -> {
            isOpening = false;
            if (failure == null) {
                session = answer.number();
                sendDue();
            }
        });
    }

    private void sendDue() {
        for (Call call : List.copyOf(open.values())) {
            String target = leader;
            if (target != null && call.isDue && open.containsKey(call.number)) {
                send(call, target);
            }
        }
    }

    /** Asks the next voter, for one call only: its answer says where to go with all. */
    private void probe() {
        if (voters.isEmpty() || open.isEmpty()) {
            return;
        }
        String target = voters.get(Math.floorMod(nextVoter++, voters.size()));
        Optional<Call> first = open.values().stream()
                .filter(call -> session != 0 || !call.command.verb().needsSession())
                .findFirst();
        if (first.isPresent()) {
            isProbing = true;
            send(first.get(), target);
        } else {
            openSession();
        }
    }

    void replied(String from, Message.Reply reply) {
        Call call = open.get(reply.number());
        if (call == null) {
            return;
        }
        isProbing = false;
        switch (reply.outcome()) {
            case ANSWERED -> {
                suspect = null;
                silentTicks = 0;
                Answer answer = reply.answer();
                if (answer != null) {
                    if (confirmsSession(call, answer)) {
                        lease.renew(call.firstSentNanos);
                    }
                    open.remove(call.number);
                    lead(from);
                    call.answer.complete(answer);
                }
            }
            case SESSION_ENDED -> endSession(call.session);
            case ASK_AGAIN -> {
                call.isDue = true;
                String hint = reply.leader();
                if (hint == null && from.equals(leader)) {
                    leader = null;
                } else if (hint != null && !hint.equals(from) && !hint.equals(suspect)) {
                    if (redirections++ < MOST_REDIRECTIONS) {
                        lead(hint);
                    } else {
                        leader = null;
                    }
                }
            }
        }
    }

    /** {@return whether an answer proves that the current session was alive after the call was first sent} */
    private boolean confirmsSession(Call call, Answer answer) {
        Command.Verb verb = call.command.verb();
        boolean needsLiveSession = verb.needsSession()
                || (verb == Command.Verb.PRESENCE && answer.isDone())
                || (verb == Command.Verb.CLAIM && answer.number() >= 0);
        return needsLiveSession && session != 0 && call.firstSession == session;
    }

    private void lead(String member) {
        if (!member.equals(leader)) {
            leader = member;
            open.values().forEach(call -> call.isDue = true);
            sendDue();
        }
    }

    /** The session has ended: what was asked in it may have been done or not. */
    void endSession(long ended) {
        endSession(ended, Reasons.CUT_OFF + "; whether it was done is not known");
    }

    /** Gives the session up after so many ticks without an answer: others may have its locks, and what it would release piles up. */
    void endSilentSession(long ticks) {
        if (silentTicks > ticks) {
            endSession(session, NO_MAJORITY);
        }
    }

    private void endSession(long ended, String reason) {
        if (ended == 0 || ended != session) {
            return;
        }
        session = 0;
        for (Call call : List.copyOf(open.values())) {
            if (call.session == ended) {
                fail(call, reason);
            }
        }
        sessionEnd.run();
    }

    /** {@return what to tell somebody who has had no answer} */
    String whySilent() {
        return group.isEmpty() ? Reasons.NO_GROUP : NO_MAJORITY;
    }

    private void fail(Call call, String reason) {
        if (open.remove(call.number) != null) {
            call.answer.completeExceptionally(new IllegalStateException(reason));
        }
    }

    /** To be called every 100 ms or so. */
    void tick() {
        redirections = 0;
        isProbing = false;
        silentTicks = open.isEmpty() && session == 0 ? 0 : silentTicks + 1;
        long nowNanos = environment.nanoTime();
        for (Call call : List.copyOf(open.values())) {
            if (call.deadlineNanos != FOR_EVER && nowNanos - call.deadlineNanos >= 0) {
                fail(call, whySilent());
            } else if (!call.isDue && nowNanos - call.sentNanos > SILENCE_NANOS) {
                call.isDue = true;
                suspect = leader == null ? suspect : leader;
                leader = null;
            }
        }
        if (leader == null) {
            probe();
        } else {
            sendDue();
        }
    }

    /** Fails all that is open. */
    void stop() {
        session = 0;
        List.copyOf(open.values()).forEach(call -> fail(call, Reasons.LEFT));
    }
}
