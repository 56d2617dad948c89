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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends this member's requests to the leader, and repeats them until their outcome is known. A {@link ClientSession} deduplicates the
 * writes. Each {@link Call} passes through the {@link CallWindow}, and the writes that outlive their session become {@link Orphans}.
 *
 * <p>A request is repeated when the route to the leader changes, when the leader asks for it, and after a back-off.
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

    /** A leader that responds to nothing for this long may be gone. That fails no call, and any response ends the suspicion. */
    private static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A timeout is blamed on load, not on the quorum, if the group has responded within this time. It causes none. */
    private static final long RESPONSIVE_MILLIS = 1_000;

    private static final StateMachineOperation<?> NO_OP = new Release("", 0);
    private static final StateMachineOperation<?> PROBE = new GetCounter("");

    private final String self;
    private final RaftMemberEnvironment environment;
    private final BiConsumer<RaftMessageRoute, ConsistentDataMessage> sender;
    private final ClientSessionLease lease;
    private final LongConsumer sessionListener;
    private final Supplier<String> bootstrapStatus;
    private final LeaderLocator locator;
    private final CallWindow window = new CallWindow();
    private final Orphans orphans = new Orphans(window);
    private final ClientSession session = new ClientSession();
    private final LastPause pause;
    private OperationTimeout operationTimeout = OperationTimeout.NONE;

    /** The first request number after the loss of a lock, or 0 if the outage that caused the loss is over. */
    private long numberAfterLoss;

    private String group = "";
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
        operationTimeout = new OperationTimeout(millis, mustNotWait);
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
            window.calls(call -> call.session() != 0).forEach(call -> call.deadline.becomeBrief());
            failOrphans();
            // In another group, the number may belong to the session of another member.
            window.calls(call -> call.command() instanceof EndSession)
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
        return session.id();
    }

    /** {@return the member that requests are sent to, or null if it is unknown} */
    public @Nullable String leader() {
        RaftMessageRoute route = locator.leader();
        return route == null ? null : route.member();
    }

    /** {@return whether calls are waiting, and none has completed while this member ran for this long} */
    public boolean isSilentFor(long nanos) {
        return window.hasCalls() && TimeUnit.MILLISECONDS.toNanos(silentMillis) > nanos;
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
        return !window.hasCalls() && !isForwarding();
    }

    /** {@return whether a call still waits for the reply with this number} */
    public boolean awaits(long number) {
        return window.inFlight(number) != null;
    }

    /** {@return whether an acquire or a release has no outcome yet} */
    boolean hasLockCalls() {
        return !window.calls(call -> call.command() instanceof Acquire || call.command() instanceof Release)
                .isEmpty();
    }

    /** Queues a call. To withdraw a queued call, complete its response. */
    public <R extends StateMachineResponse> Call<R> submit(StateMachineOperation<R> command, long timeoutNanos) {
        long boundSession = command instanceof Release ? session.id() : 0; // it means nothing in a later one
        return enqueue(
                new Call<>(command, boundSession, new Deadline(timeoutNanos, WaitLimit.BRIEF, environment.nanoTime())));
    }

    /** Queues an operation of the application. */
    public <R extends StateMachineResponse> CompletableFuture<R> call(
            StateMachineOperation<R> command, WaitLimit limit) {
        return enqueue(newCall(command, limit)).response;
    }

    private <R extends StateMachineResponse> Call<R> newCall(StateMachineOperation<R> command, WaitLimit limit) {
        return new Call<>(command, 0, operationTimeout.deadline(limit, environment.nanoTime()));
    }

    private <R extends StateMachineResponse> Call<R> enqueue(Call<R> call) {
        session.used(call.deadline.startNanos());
        window.enqueue(call);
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
        window.admitUrgently(call);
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
            if (window.head() != null) {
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
        if (!orphans.requeueIfSettled()) {
            return false;
        }
        Call<?> call = window.head();
        RaftMessageRoute route = locator.leader();
        if (call == null || route == null) {
            return false;
        }
        if (call.response.isDone()) {
            window.dropHead();
            return true;
        }
        boolean needsSession = call.command().verb().needsSession();
        if (needsSession && !session.isOpen()) {
            openSession();
            return session.isOpen();
        }
        if (window.isFull()) {
            return false;
        }
        window.admitHead(needsSession ? session.id() : 0);
        send(call, route);
        return true;
    }

    private void failOrphans() {
        List<Call<?>> calls = orphans.abandon();
        calls.forEach(window::release);
        calls.forEach(call -> fail(call, new IllegalStateException(RaftFailureMessages.SESSION_ENDED)));
    }

    private void send(Call<?> call, RaftMessageRoute route) {
        long sessionToSend = call.command().verb().needsSession() ? call.session() : session.id();
        long nowNanos = environment.nanoTime();
        if (call.attempts().state() == Attempts.State.UNSENT && isResponsive()) {
            // A call that waited behind others gets its full timeout, so that load does not leave its outcome unknown.
            call.deadline.extend(nowNanos);
        }
        call.attempts().sent(route, sessionToSend, nowNanos);
        ClientRequest request = new ClientRequest(sessionToSend, call.number(), window.oldestNumber(), call.command());
        sender.accept(route, new ConsistentDataMessage.Call(group, request));
    }

    private void openSession() {
        if (session.beginOpening()) {
            callUrgently(new OpenSession(self, lease.millis())).whenComplete((response, failure) -> {
                session.changeEnded();
                if (failure == null) {
                    session.opened(response.session());
                }
            });
        }
    }

    /** Sends the calls that are due, and those that were last sent to another member. */
    private void resend() {
        for (Call<?> call : List.copyOf(window.inFlight())) {
            RaftMessageRoute route = locator.leader();
            if (route != null && awaits(call.number()) && call.attempts().isDueAt(route)) {
                send(call, route);
            }
        }
    }

    public void replied(RaftMessageRoute from, ConsistentDataMessage.Reply reply) {
        Call<?> call = window.inFlight(reply.number());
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
            window.inFlight().forEach(lost -> lost.attempts().becomeDue()); // the probe has overtaken them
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
            case RETRY -> call.attempts().turnedAwayBy(from);
            case DECLINED -> {
                call.attempts().closeOne();
                call.attempts().turnedAwayBy(from);
            }
            case STATE_FULL -> {
                StateFull full = response == null ? new StateFull(0, null) : StateFull.decode(response);
                call.attempts().closeOne();
                boolean isCertain = !call.attempts().areAnyOpen();
                fail(call, RaftFailureMessages.stateLimit(full.limitBytes(), full.contents(), isCertain));
            }
            case LOCK_HELD -> {
                if (call.command() instanceof Acquire acquire) {
                    lockHeld(call, acquire);
                }
            }
        }
    }

    private void settleInEndedSession(Call<?> call, RaftMessageRoute from, @Nullable EncodedResponse outcome) {
        sessionExpired(call.session());
        if (!orphans.awaitsOutcome(call)) {
            return;
        }
        if (outcome == null) {
            fail(call, new IllegalStateException(RaftFailureMessages.SESSION_ENDED));
        } else if (outcome.equals(EncodedResponse.NEVER_APPLIED)) {
            call.becomeNeverApplied();
        } else {
            completed(call, from, outcome);
        }
    }

    @SuppressWarnings("unchecked") // the command's type fixes that of the response
    private void lockHeld(Call<?> rejected, Acquire acquire) {
        Call<AcquireResult> call = (Call<AcquireResult>) rejected;
        call.attempts().closeOne();
        if (call.attempts().areAnyOpen()) {
            // Another attempt may still be queued at the leader, and only the log can decide.
            call.replace(new Acquire(acquire.lock(), acquire.requestId(), false));
            call.attempts().becomeDue();
        } else {
            window.release(call);
            call.response.complete(AcquireResult.REJECTED);
        }
    }

    private <R extends StateMachineResponse> void completed(
            Call<R> call, RaftMessageRoute from, EncodedResponse encoded) {
        R response;
        try {
            response = call.command().decode(encoded);
        } catch (NumberFormatException malformed) {
            environment.malformedMessage(from.member(), "it has a malformed decimal number");
            return;
        }
        silentMillis = 0;
        if (call.number() >= numberAfterLoss) {
            numberAfterLoss = 0;
        }
        if (call.command().verb().needsSession()) {
            session.addUnsettled(call.command().length() + encoded.length());
        }
        if (confirmsSession(call, response)) {
            lease.renew(call.attempts().firstSentNanos());
        }
        window.release(call);
        call.response.complete(response);
    }

    /** {@return whether a response proves that the current session was alive after the call was first sent} */
    private boolean confirmsSession(Call<?> call, StateMachineResponse response) {
        boolean needsLiveSession = call.command().verb().needsSession()
                || (response instanceof Renewal renewal && renewal.isSessionAlive());
        return needsLiveSession && session.is(call.attempts().firstSession());
    }

    private void fail(Call<?> call, Throwable failure) {
        window.release(call);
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
        numberAfterLoss = window.nextNumber();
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
        long abandoned = session.id();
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
        long unused = session.id();
        if (unused != 0 && !hasOperations() && isResponsive() && session.isUnused(environment.nanoTime())) {
            endSession(unused);
            session.beginEndingUnused();
            submit(new EndSession(unused), NO_TIMEOUT).response.whenComplete((ended, failure) -> session.changeEnded());
        }
    }

    /** {@return whether a leaving member has a session to close, or operations that followed the end of an unused one} */
    public boolean delaysLeave() {
        return session.isOpen() || (session.hasEndedUnused() && hasOperations());
    }

    private boolean hasOperations() {
        return window.isInUse() || window.head() != null;
    }

    private void endSession(long ended, String reason) {
        if (!session.is(ended)) {
            return;
        }
        session.ended();
        long nowNanos = environment.nanoTime();
        orphans.adopt(ended);
        // What only the lease has kept waiting must not reach the next session, which may open before the next tick.
        Predicate<Call<?>> endsToo = call -> (call.session() == ended && call.deadline.limit() != WaitLimit.FULL)
                || (call.deadline.limit() == WaitLimit.LEASE && call.deadline.isOverdue(nowNanos));
        List<Call<?>> calls = window.calls(endsToo);
        window.dropQueued(endsToo);
        endWaitsUnderLease();
        calls.forEach(window::release);
        sessionListener.accept(ended);
        IllegalStateException failure = new IllegalStateException(reason);
        calls.forEach(call -> fail(call, failure));
    }

    private void endWaitsUnderLease() {
        window.calls(call -> call.deadline.limit() == WaitLimit.LEASE).forEach(call -> call.deadline.becomeBrief());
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
        boolean needsGroup = window.hasCalls() || session.isOpen();
        silentMillis = needsGroup ? silentMillis + elapsedMillis : 0;
        numberAfterLoss = needsGroup ? numberAfterLoss : 0;
        long nowNanos = environment.nanoTime();
        pause.tick(nowNanos);
        if (operationTimeout.isSet() && session.isOpen() && lease.remainingMillis() <= 0) {
            endWaitsUnderLease();
        }
        failOverdueCalls(nowNanos);
        for (Call<?> call : window.inFlight()) {
            if (call.attempts().waitedNanos(nowNanos) > SILENCE_NANOS && nowNanos - leaderHeardNanos > SILENCE_NANOS) {
                locator.suspectLeader();
            }
            call.attempts().tick(nowNanos);
        }
        locator.tick();
        if (window.hasCalls()) {
            locator.probe();
        }
        resend();
        fillWindow();
        if (session.needsSettling() && !window.isInUse()) {
            session.settled();
            submit(NO_OP, TIMEOUT_NANOS);
        }
    }

    /** {@return whether {@code operation-timeout} is set} */
    public boolean hasOperationTimeout() {
        return operationTimeout.isSet();
    }

    /** {@return whether {@code operation-timeout} is set, and applies now} */
    public boolean isPatient() {
        return operationTimeout.appliesNow();
    }

    /** Starts the timeouts of the queued calls again; {@return whether there are any that can time out} */
    public boolean restartTimeouts() {
        long nowNanos = environment.nanoTime();
        window.queued().forEach(call -> call.deadline.restart(nowNanos));
        silentMillis = 0;
        return window.queued().stream().anyMatch(call -> call.deadline.isFinite());
    }

    /** {@return whether an operation that began at {@code sinceNanos} is within its {@code operation-timeout}} */
    boolean mayWait(long sinceNanos) {
        return environment.nanoTime() - sinceNanos < operationTimeout.allowedNanos();
    }

    private void failOverdueCalls(long nowNanos) {
        long allowedNanos = operationTimeout.allowedNanos();
        List<Call<?>> overdue = window.calls(call -> call.deadline.hasExpired(nowNanos, allowedNanos));
        if (!overdue.isEmpty()) {
            IllegalStateException withoutEffect =
                    timeoutFailure(true, overdue.get(0).deadline.startNanos());
            IllegalStateException unknown =
                    timeoutFailure(false, overdue.get(0).deadline.startNanos());
            for (Call<?> call : overdue) {
                fail(call, call.hadNoEffect() ? withoutEffect : unknown);
            }
        }
        window.dropQueued(call -> call.response.isDone());
    }

    /** Fails all calls. */
    public void stop() {
        session.ended();
        List<Call<?>> calls = window.calls(call -> true);
        window.dropQueued(call -> true);
        orphans.abandon();
        IllegalStateException failure = new IllegalStateException(RaftFailureMessages.LEFT);
        calls.forEach(call -> fail(call, failure));
    }
}
