/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import io.gossip.consistent.internal.group.RaftFailureMessages;
import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import io.gossip.consistent.internal.group.RaftMemberSettings;
import io.gossip.consistent.internal.group.RaftMessageRoute;
import io.gossip.consistent.internal.group.RejectedOperationException;
import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.message.ConsistentDataMessage.Outcome;
import io.gossip.consistent.internal.state.ClientRequest;
import io.gossip.consistent.internal.state.EncodedResponse;
import io.gossip.consistent.internal.state.StateMachineOperation;
import io.gossip.consistent.internal.state.StateMachineOperation.Acquire;
import io.gossip.consistent.internal.state.StateMachineOperation.EndSession;
import io.gossip.consistent.internal.state.StateMachineOperation.GetCounter;
import io.gossip.consistent.internal.state.StateMachineOperation.OpenSession;
import io.gossip.consistent.internal.state.StateMachineOperation.Release;
import io.gossip.consistent.internal.state.StateMachineResponse;
import io.gossip.consistent.internal.state.StateMachineResponse.AcquireResult;
import io.gossip.consistent.internal.state.StateMachineResponse.Renewal;
import io.gossip.consistent.internal.state.StateMachineResponse.StateFull;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends this member's requests to the leader, and repeats them until their outcome is known. A session deduplicates the
 * writes.
 *
 * <p>Only a window of requests is in flight, and the others wait in a FIFO queue. A burst therefore cannot fill the
 * leader's log or delay keep-alives, which bypass the window. A request is repeated when the route to the leader
 * changes, when the leader asks for it, and after an exponential back-off, because the peer channel does not report a
 * lost connection.
 *
 * <p>A write with {@link WaitLimit#FULL} that is in flight when its session expires becomes an <i>orphan</i>. It is repeated in that
 * session until the leader reports its original response, or proves that it was never applied. Only with that proof does it move to
 * the next session; any other answer fails it. The queue waits for all orphans, which keeps the writes in order.
 *
 * <p>A failure is a {@link RejectedOperationException} only if every attempt is known to have had no effect.
 *
 * <p><b>Threads:</b> not thread-safe. The leader may be this member, so a response can arrive during {@code send}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the outcome is handled in the callback
public final class RaftGroupClient {
    public static final long NO_TIMEOUT = Long.MAX_VALUE;

    /** The time that every call gets. Operations get more by their {@link WaitLimit}, and the member repeats its own calls. */
    public static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    public static final int WINDOW_CALLS = 512;
    private static final long WINDOW_CHARACTERS = 2_000_000;

    /** A leader that responds to nothing for this long may be gone. That fails no call, and any response ends the suspicion. */
    private static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long FIRST_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(4);

    /** A timeout is blamed on load, not on the quorum, if the group has responded within this time. It causes none. */
    private static final long RESPONSIVE_MILLIS = 1_000;

    /** The replicas keep each response, including the previous value, until a later write of the session settles it. */
    private static final long MAX_UNSETTLED_CHARACTERS = 100_000;

    /** Renewing a session for this long costs much more than ending it and opening another. No call is unfinished then. */
    private static final long UNUSED_SESSION_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final StateMachineOperation<?> NO_OP = new Release("", 0);
    private static final StateMachineOperation<?> PROBE = new GetCounter("");

    /** One operation, from its submission to its outcome. */
    public static final class Call<R extends StateMachineResponse> {
        public final CompletableFuture<R> response = new CompletableFuture<>();
        private final long timeoutNanos;
        private StateMachineOperation<R> command;
        private long startNanos;
        private boolean isWindowed;
        private WaitLimit limit = WaitLimit.BRIEF;

        /** The start of {@code operation-timeout}, which includes the time in the queue. */
        private long queuedNanos;

        /** Whether the leader has proved that its session ended without applying it. */
        private boolean isNeverApplied;

        /** The request number, or 0 while the call is queued. */
        private long number;

        private long session;
        private @Nullable RaftMessageRoute route;
        private long sentNanos;
        private long backoffNanos = FIRST_BACKOFF_NANOS;
        private boolean isDue = true;

        /** The attempts that may have had an effect, or may yet have one. */
        private int openAttempts;

        /** The session of the first attempt. A response may belong to any attempt, so a lease counts from the first. */
        private long firstSession;

        private long firstSentNanos;

        private Call(StateMachineOperation<R> command, long timeoutNanos, long nowNanos) {
            this.command = command;
            this.timeoutNanos = timeoutNanos;
            this.startNanos = nowNanos;
            this.queuedNanos = nowNanos;
        }

        /** {@return the session in which it was sent, or 0 before that} */
        long session() {
            return session;
        }

        boolean isQueued() {
            return number == 0 && !response.isDone();
        }

        /** Replaces the command, which is only allowed while the call is queued. */
        void replace(StateMachineOperation<R> replacement) {
            command = replacement;
        }

        private void becomeUnsent() {
            number = 0;
            session = 0;
            route = null;
            openAttempts = 0;
            backoffNanos = FIRST_BACKOFF_NANOS;
            isNeverApplied = false;
        }

        private boolean hadNoEffect() {
            return openAttempts == 0 || isNeverApplied || command.verb().isRead();
        }

        private boolean isOverdue(long nowNanos) {
            return timeoutNanos != NO_TIMEOUT && nowNanos - startNanos >= timeoutNanos;
        }
    }

    private final String self;
    private final RaftMemberEnvironment environment;
    private final BiConsumer<RaftMessageRoute, ConsistentDataMessage> sender;
    private final ClientSessionLease lease;
    private final LongConsumer sessionListener;
    private final Supplier<String> bootstrapStatus;
    private final LeaderLocator locator;
    private final Deque<Call<?>> queue = new ArrayDeque<>();
    /** By request number, in ascending order. */
    private final Map<Long, Call<?>> inFlight = new LinkedHashMap<>();

    /** In the order of their numbers. They stay in flight, so the window bounds them. */
    private final List<Call<?>> orphans = new ArrayList<>();

    private final LastPause pause;
    private long operationNanos;
    private BooleanSupplier mustNotWait = () -> false;

    /** The first request number after the loss of a lock, or 0 if the outage that caused the loss is over. */
    private long numberAfterLoss;

    private int windowCalls;
    private long windowCharacters;
    private long unsettledCharacters;
    private String group = "";
    private long nextNumber = ClientRequest.PROBE_NUMBER + 1;
    private long session;

    /** Whether a session is being opened, or an unused one is being ended. */
    private boolean isChangingSession;

    private boolean hasEndedUnusedSession;
    private long submittedNanos;
    private boolean isFilling;
    private long leaderHeardNanos;

    /** In running time, so that a member that was paused asks again before it concludes anything. */
    private long silentMillis;

    /**
     * Creates a client.
     *
     * @param sessionListener is given the id of a session that has ended, before the calls of that session fail
     * @param bootstrapStatus explains why there is no group yet, for the calls that time out before the bootstrap
     */
    public RaftGroupClient(
            String self,
            RaftMemberEnvironment environment,
            BiConsumer<RaftMessageRoute, ConsistentDataMessage> sender,
            ClientSessionLease lease,
            LongConsumer sessionListener,
            Supplier<String> bootstrapStatus) {
        this.self = self;
        this.environment = environment;
        this.sender = sender;
        this.lease = lease;
        this.sessionListener = sessionListener;
        this.bootstrapStatus = bootstrapStatus;
        this.locator = new LeaderLocator(self, this::probe);
        this.pause = new LastPause(environment.nanoTime());
    }

    /** Sets {@code operation-timeout}. While {@code mustNotWait} holds, it applies to no operation, not even a waiting one. */
    public void setOperationTimeout(long millis, BooleanSupplier mustNotWait) {
        this.operationNanos = TimeUnit.MILLISECONDS.toNanos(millis);
        this.mustNotWait = mustNotWait;
    }

    /** Sends a request without effect, to which every member of the group responds. */
    public void probe(RaftMessageRoute route) {
        sender.accept(
                route,
                new ConsistentDataMessage.Call(group, new ClientRequest(0, ClientRequest.PROBE_NUMBER, 0, PROBE)));
    }

    /** Sets the group and the voters to ask for its leader. */
    public void setGroup(String name, List<String> voters) {
        if (!group.equals(name)) {
            group = name;
            locator.reset();
            // Another group cannot prove what became of a write.
            allCalls(call -> call.session != 0).forEach(call -> call.limit = WaitLimit.BRIEF);
            failOrphans();
            // In another group, the number may belong to the session of another member.
            allCalls(call -> call.command instanceof EndSession)
                    .forEach(call -> fail(call, new IllegalStateException(RaftFailureMessages.SESSION_ENDED)));
        }
        locator.setVoters(voters);
    }

    /** Stops sending to or through a member that gossip has declared dead. */
    public void memberLost(String member) {
        RaftMessageRoute route = locator.leader();
        if (route != null && (member.equals(route.member()) || member.equals(route.relay()))) {
            locator.suspectLeader();
        }
    }

    /** {@return the number of the session, or 0 if there is none} */
    public long session() {
        return session;
    }

    /** {@return the member that requests are sent to, or null if it is unknown} */
    public @Nullable String leader() {
        RaftMessageRoute route = locator.leader();
        return route == null ? null : route.member();
    }

    /** {@return whether calls are waiting, and none has completed while this member ran for this long} */
    public boolean isSilentFor(long nanos) {
        return hasCalls() && TimeUnit.MILLISECONDS.toNanos(silentMillis) > nanos;
    }

    /** {@return whether the leader has responded to a call recently} */
    public boolean isResponsive() {
        return silentMillis < RESPONSIVE_MILLIS && locator.leader() != null;
    }

    /** {@return whether the leader is responding through another member} */
    public boolean isForwarding() {
        RaftMessageRoute route = locator.leader();
        return route != null && route.relay() != null && isResponsive();
    }

    /** {@return whether no call is unfinished, and no direct route to the leader is being looked for} */
    public boolean isIdle() {
        return !hasCalls() && !isForwarding();
    }

    /** {@return whether a call still waits for the reply with this number} */
    public boolean awaits(long number) {
        return inFlight.containsKey(number);
    }

    /** {@return whether an acquire or a release has no outcome yet} */
    boolean hasLockCalls() {
        return !allCalls(call -> call.command instanceof Acquire || call.command instanceof Release)
                .isEmpty();
    }

    private boolean hasCalls() {
        return !queue.isEmpty() || !inFlight.isEmpty();
    }

    /** Queues a call. To withdraw a queued call, complete its response. */
    public <R extends StateMachineResponse> Call<R> submit(StateMachineOperation<R> command, long timeoutNanos) {
        Call<R> call = new Call<>(command, timeoutNanos, environment.nanoTime());
        if (command instanceof Release) {
            call.session = session; // it means nothing in a later one
        }
        return enqueue(call);
    }

    /** Queues an operation of the application. */
    public <R extends StateMachineResponse> CompletableFuture<R> call(
            StateMachineOperation<R> command, WaitLimit limit) {
        return enqueue(newCall(command, limit)).response;
    }

    private <R extends StateMachineResponse> Call<R> newCall(StateMachineOperation<R> command, WaitLimit limit) {
        Call<R> call = new Call<>(command, TIMEOUT_NANOS, environment.nanoTime());
        call.limit = operationNanos == 0 ? WaitLimit.BRIEF : limit;
        return call;
    }

    private <R extends StateMachineResponse> Call<R> enqueue(Call<R> call) {
        submittedNanos = call.startNanos;
        queue.add(call);
        fillWindow();
        return call;
    }

    /** Sends a call ahead of the queue. Only for calls without a session, of which few exist at a time. */
    public <R extends StateMachineResponse> CompletableFuture<R> callUrgently(StateMachineOperation<R> command) {
        return callUrgently(command, WaitLimit.BRIEF);
    }

    <R extends StateMachineResponse> CompletableFuture<R> callUrgently(
            StateMachineOperation<R> command, WaitLimit limit) {
        Call<R> call = newCall(command, limit);
        call.number = nextNumber++;
        inFlight.put(call.number, call);
        RaftMessageRoute route = locator.leader();
        if (route == null) {
            locator.probe();
        } else {
            send(call, route);
        }
        return call.response;
    }

    private void fillWindow() {
        if (isFilling) {
            return;
        }
        isFilling = true;
        try {
            if (!queue.isEmpty()) {
                locator.probe();
            }
            while (startNext()) {
                // A call may complete before the next one starts.
            }
        } finally {
            isFilling = false;
        }
    }

    /** {@return whether the head of the queue was removed} */
    private boolean startNext() {
        if (!orphans.isEmpty() && !requeueOrphans()) {
            return false;
        }
        Call<?> call = queue.peek();
        if (call == null || locator.leader() == null) {
            return false;
        }
        if (call.response.isDone()) {
            queue.remove();
            return true;
        }
        boolean needsSession = call.command.verb().needsSession();
        if (needsSession && session == 0) {
            openSession();
            return session != 0;
        }
        RaftMessageRoute route = locator.leader();
        if (route == null || windowCalls >= WINDOW_CALLS || windowCharacters >= WINDOW_CHARACTERS) {
            return false;
        }
        queue.remove();
        call.session = needsSession ? session : 0;
        call.number = nextNumber++;
        call.isWindowed = true;
        windowCalls++;
        windowCharacters += call.command.length();
        inFlight.put(call.number, call);
        send(call, route);
        return true;
    }

    /** {@return whether all orphans are settled} Those that were never applied then return to the head of the queue. */
    private boolean requeueOrphans() {
        if (!orphans.stream().allMatch(call -> call.isNeverApplied || call.response.isDone())) {
            return false;
        }
        while (!orphans.isEmpty()) {
            Call<?> call = orphans.remove(orphans.size() - 1);
            if (!call.response.isDone()) {
                remove(call);
                call.becomeUnsent();
                queue.addFirst(call);
            }
        }
        return true;
    }

    private void failOrphans() {
        List<Call<?>> calls = List.copyOf(orphans);
        orphans.clear();
        calls.forEach(this::remove);
        calls.forEach(call -> fail(call, new IllegalStateException(RaftFailureMessages.SESSION_ENDED)));
    }

    private void send(Call<?> call, RaftMessageRoute route) {
        long sessionToSend = call.command.verb().needsSession() ? call.session : session;
        call.sentNanos = environment.nanoTime();
        if (call.route == null) {
            call.firstSession = sessionToSend;
            call.firstSentNanos = call.sentNanos;
            // A call that waited behind others gets its full timeout, so that load does not leave its outcome unknown.
            call.startNanos = isResponsive() ? call.sentNanos : call.startNanos;
        }
        call.route = route;
        call.isDue = false;
        call.openAttempts++;
        long oldest = inFlight.keySet().iterator().next();
        ClientRequest request = new ClientRequest(sessionToSend, call.number, oldest, call.command);
        sender.accept(route, new ConsistentDataMessage.Call(group, request));
    }

    private void openSession() {
        if (isChangingSession) {
            return;
        }
        isChangingSession = true;
        callUrgently(new OpenSession(self, lease.millis())).whenComplete((response, failure) -> {
            isChangingSession = false;
            if (failure == null) {
                session = response.session();
                hasEndedUnusedSession = false;
            }
        });
    }

    /** Sends the calls that are due, and those that were last sent to another member. */
    private void resend() {
        for (Call<?> call : List.copyOf(inFlight.values())) {
            RaftMessageRoute route = locator.leader();
            if (route != null && inFlight.containsKey(call.number) && (call.isDue || !isSentTo(call, route))) {
                send(call, route);
            }
        }
    }

    private static boolean isSentTo(Call<?> call, RaftMessageRoute route) {
        return call.route != null && call.route.member().equals(route.member());
    }

    public void replied(RaftMessageRoute from, ConsistentDataMessage.Reply reply) {
        Call<?> call = inFlight.get(reply.number());
        boolean isProbe = reply.number() == ClientRequest.PROBE_NUMBER;
        if (call == null && !isProbe) {
            return;
        }
        RaftMessageRoute before = locator.leader();
        if (reply.outcome() == Outcome.RETRY || reply.outcome() == Outcome.DECLINED) {
            locator.redirected(from, reply.leader());
        } else {
            locator.confirmed(from);
        }
        RaftMessageRoute after = locator.leader();
        boolean hasFoundLeader =
                after != null && (before == null || !before.member().equals(after.member()));
        if (hasFoundLeader || (after != null && after.member().equals(from.member()))) {
            leaderHeardNanos = environment.nanoTime();
        }
        if (call != null) {
            settle(call, from, reply);
        } else if (hasFoundLeader) {
            inFlight.values().forEach(lost -> lost.isDue = true); // the probe has overtaken them
        }
        if (hasFoundLeader) {
            resend();
        }
        fillWindow();
    }

    private void settle(Call<?> call, RaftMessageRoute from, ConsistentDataMessage.Reply reply) {
        EncodedResponse response = reply.response();
        switch (reply.outcome()) {
            case SUCCESS -> {
                if (response != null) {
                    completed(call, from, response);
                }
            }
            case SESSION_ENDED -> settleInEndedSession(call, from, response);
            case RETRY -> call.isDue |= isSentTo(call, from);
            case DECLINED -> {
                call.openAttempts--;
                call.isDue |= isSentTo(call, from);
            }
            case STATE_FULL -> {
                StateFull full = response == null ? new StateFull(0, null) : StateFull.decode(response);
                fail(
                        call,
                        RaftFailureMessages.stateLimit(full.limitBytes(), full.contents(), --call.openAttempts == 0));
            }
            case LOCK_HELD -> {
                if (call.command instanceof Acquire acquire) {
                    lockHeld(call, acquire);
                }
            }
        }
    }

    private void settleInEndedSession(Call<?> call, RaftMessageRoute from, @Nullable EncodedResponse outcome) {
        sessionExpired(call.session);
        if (!orphans.contains(call) || call.isNeverApplied) {
            return;
        }
        if (outcome == null) {
            fail(call, new IllegalStateException(RaftFailureMessages.SESSION_ENDED));
        } else if (outcome.equals(EncodedResponse.NEVER_APPLIED)) {
            call.isNeverApplied = true;
        } else {
            completed(call, from, outcome);
        }
    }

    @SuppressWarnings("unchecked") // the command's type fixes that of the response
    private void lockHeld(Call<?> rejected, Acquire acquire) {
        Call<AcquireResult> call = (Call<AcquireResult>) rejected;
        if (--call.openAttempts == 0) {
            remove(call);
            call.response.complete(AcquireResult.REJECTED);
        } else {
            // Another attempt may still be queued at the leader, and only the log can decide.
            call.command = new Acquire(acquire.lock(), acquire.requestId(), false);
            call.isDue = true;
        }
    }

    private <R extends StateMachineResponse> void completed(
            Call<R> call, RaftMessageRoute from, EncodedResponse encoded) {
        R response;
        try {
            response = call.command.decode(encoded);
        } catch (NumberFormatException malformed) {
            environment.malformedMessage(from.member(), "it has a malformed decimal number");
            return;
        }
        silentMillis = 0;
        if (call.number >= numberAfterLoss) {
            numberAfterLoss = 0;
        }
        if (call.command.verb().needsSession()) {
            unsettledCharacters += call.command.length() + encoded.length();
        }
        if (confirmsSession(call, response)) {
            lease.renew(call.firstSentNanos);
        }
        remove(call);
        call.response.complete(response);
    }

    /** {@return whether a response proves that the current session was alive after the call was first sent} */
    private boolean confirmsSession(Call<?> call, StateMachineResponse response) {
        boolean needsLiveSession =
                call.command.verb().needsSession() || (response instanceof Renewal renewal && renewal.isSessionAlive());
        return needsLiveSession && session != 0 && call.firstSession == session;
    }

    private void remove(Call<?> call) {
        if (inFlight.remove(call.number) != null && call.isWindowed) {
            windowCalls--;
            windowCharacters -= call.command.length();
        }
    }

    private void fail(Call<?> call, Throwable failure) {
        remove(call);
        call.response.completeExceptionally(failure);
    }

    /** Ends a session, unless another one has replaced it. Its calls in flight may or may not have been applied. */
    public void endSession(long ended) {
        sessionExpired(ended);
        failOrphans();
    }

    /** Like {@link #endSession(long)}, but goes on asking the group for the outcome of the writes that may wait. */
    public void sessionExpired(long expired) {
        endSession(expired, RaftFailureMessages.SESSION_ENDED);
    }

    /** Notes that this member has lost a lock, or has given it up for lack of contact. */
    void lockLost() {
        numberAfterLoss = nextNumber;
    }

    /** {@return whether this member has lost a lock, and is still trying to reach the group} */
    boolean isCutOffSinceLoss() {
        return numberAfterLoss != 0;
    }

    /**
     * Abandons the session if no call has completed for this running time, so that lock releases do not pile up. One request
     * replaces them, and ends the session in the group. Its locks would otherwise stay held for a lease after the last of its
     * requests has arrived, and TCP can deliver those many seconds after a partition has healed.
     */
    public void endSilentSession(long millis) {
        long abandoned = session;
        if (abandoned != 0 && silentMillis > millis) {
            endSession(abandoned, RaftFailureMessages.noQuorum(false));
            submit(new EndSession(abandoned), NO_TIMEOUT);
        }
    }

    /**
     * Ends a session that has not been used for a while, so that it needs no keep-alives. The member must neither hold nor await a lock.
     * No write of the session is repeated afterwards. The next session is opened only when this one has ended in the log, so that a
     * late copy of a write that timed out cannot follow later writes.
     */
    public void endUnusedSession() {
        long unused = session;
        if (unused != 0
                && !hasOperations()
                && isResponsive()
                && environment.nanoTime() - submittedNanos >= UNUSED_SESSION_NANOS) {
            endSession(unused);
            hasEndedUnusedSession = true;
            isChangingSession = true;
            submit(new EndSession(unused), NO_TIMEOUT)
                    .response
                    .whenComplete((ended, failure) -> isChangingSession = false);
        }
    }

    /** {@return whether a leaving member has a session to close, or operations that followed the end of an unused one} */
    public boolean delaysLeave() {
        return session != 0 || (hasEndedUnusedSession && hasOperations());
    }

    private boolean hasOperations() {
        return windowCalls > 0 || !queue.isEmpty();
    }

    private void endSession(long ended, String reason) {
        if (ended == 0 || ended != session) {
            return;
        }
        session = 0;
        long nowNanos = environment.nanoTime();
        orphans.addAll(allCalls(call -> call.session == ended && call.limit == WaitLimit.FULL));
        // What only the lease has kept waiting must not reach the next session, which may open before the next tick.
        Predicate<Call<?>> endsToo = call -> (call.session == ended && call.limit != WaitLimit.FULL)
                || (call.limit == WaitLimit.LEASE && call.isOverdue(nowNanos));
        List<Call<?>> calls = allCalls(endsToo);
        queue.removeIf(endsToo);
        endWaitsUnderLease();
        calls.forEach(this::remove);
        sessionListener.accept(ended);
        IllegalStateException failure = new IllegalStateException(reason);
        calls.forEach(call -> fail(call, failure));
    }

    private void endWaitsUnderLease() {
        allCalls(call -> call.limit == WaitLimit.LEASE).forEach(call -> call.limit = WaitLimit.BRIEF);
    }

    private List<Call<?>> allCalls(Predicate<Call<?>> condition) {
        return Stream.concat(inFlight.values().stream(), queue.stream())
                .filter(condition)
                .toList();
    }

    /** {@return the failure of an operation that has timed out} {@code isCertain} says that it had no effect. */
    IllegalStateException timeoutFailure(boolean isCertain, long startNanos) {
        if (isResponsive()) {
            long pausedMillis = pause.millisSince(startNanos, environment.nanoTime());
            if (pausedMillis > 0) {
                return RaftFailureMessages.paused(pausedMillis, isCertain);
            }
            return isCertain
                    ? RaftFailureMessages.overloaded(
                            "the Raft group is working, but had no capacity for this operation in time")
                    : new IllegalStateException(RaftFailureMessages.SLOW_UNKNOWN_OUTCOME);
        }
        return new IllegalStateException(
                group.isEmpty() ? bootstrapStatus.get() : RaftFailureMessages.noQuorum(isCertain));
    }

    /** Must be called every {@link RaftMemberSettings#TICK_MILLIS}, with the running time since the last call. */
    public void tick(long elapsedMillis) {
        boolean needsGroup = hasCalls() || session != 0;
        silentMillis = needsGroup ? silentMillis + elapsedMillis : 0;
        numberAfterLoss = needsGroup ? numberAfterLoss : 0;
        long nowNanos = environment.nanoTime();
        pause.tick(nowNanos);
        if (operationNanos != 0 && session != 0 && lease.remainingMillis() <= 0) {
            endWaitsUnderLease();
        }
        failOverdueCalls(nowNanos);
        for (Call<?> call : inFlight.values()) {
            long waitedNanos = call.isDue ? 0 : nowNanos - call.sentNanos;
            if (waitedNanos > SILENCE_NANOS && nowNanos - leaderHeardNanos > SILENCE_NANOS) {
                locator.suspectLeader();
            }
            if (waitedNanos > call.backoffNanos) {
                call.backoffNanos = Math.min(2 * call.backoffNanos, MAX_BACKOFF_NANOS);
                call.isDue = true;
            }
        }
        locator.tick();
        if (hasCalls()) {
            locator.probe();
        }
        resend();
        fillWindow();
        if (unsettledCharacters > MAX_UNSETTLED_CHARACTERS && windowCalls == 0 && session != 0) {
            unsettledCharacters = 0;
            submit(NO_OP, TIMEOUT_NANOS);
        }
    }

    /** {@return whether {@code operation-timeout} is set} */
    public boolean hasOperationTimeout() {
        return operationNanos > 0;
    }

    /** {@return whether {@code operation-timeout} is set, and applies now} */
    public boolean isPatient() {
        return hasOperationTimeout() && !mustNotWait.getAsBoolean();
    }

    /** Starts the timeouts of the queued calls again; {@return whether there are any that can time out} */
    public boolean restartTimeouts() {
        long nowNanos = environment.nanoTime();
        for (Call<?> call : queue) {
            call.startNanos = nowNanos;
            call.queuedNanos = nowNanos;
        }
        silentMillis = 0;
        return queue.stream().anyMatch(call -> call.timeoutNanos != NO_TIMEOUT);
    }

    /** {@return whether an operation that began at {@code sinceNanos} is within its {@code operation-timeout}} */
    boolean mayWait(long sinceNanos) {
        return environment.nanoTime() - sinceNanos < allowedNanos();
    }

    private long allowedNanos() {
        return isPatient() ? operationNanos : 0;
    }

    private void failOverdueCalls(long nowNanos) {
        long allowedNanos = allowedNanos();
        List<Call<?>> overdue = allCalls(call -> call.isOverdue(nowNanos)
                && (call.limit == WaitLimit.BRIEF || nowNanos - call.queuedNanos >= allowedNanos));
        if (!overdue.isEmpty()) {
            IllegalStateException withoutEffect = timeoutFailure(true, overdue.get(0).startNanos);
            IllegalStateException unknown = timeoutFailure(false, overdue.get(0).startNanos);
            for (Call<?> call : overdue) {
                fail(call, call.hadNoEffect() ? withoutEffect : unknown);
            }
        }
        queue.removeIf(call -> call.response.isDone());
    }

    /** Fails all calls. */
    public void stop() {
        session = 0;
        List<Call<?>> calls = allCalls(call -> true);
        queue.clear();
        orphans.clear();
        IllegalStateException failure = new IllegalStateException(RaftFailureMessages.LEFT);
        calls.forEach(call -> fail(call, failure));
    }
}
