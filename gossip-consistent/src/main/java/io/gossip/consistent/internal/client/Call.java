/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import io.gossip.consistent.internal.state.StateMachineOperation;
import io.gossip.consistent.internal.state.StateMachineResponse;
import java.util.concurrent.CompletableFuture;

/**
 * One operation, from its submission to its outcome. In every state, completing the {@link #response} ends it. Not thread-safe.
 *
 * <pre>
 * QUEUED -&gt; URGENT
 * QUEUED -&gt; WINDOWED -&gt; ORPHANED -&gt; NEVER_APPLIED -&gt; QUEUED
 * </pre>
 */
public final class Call<R extends StateMachineResponse> {
    enum State {
        /** It has no request number, and has had no effect. */
        QUEUED,
        /** It is in flight beside the window, without a session. */
        URGENT,
        /** It is in flight, and takes room in the window. */
        WINDOWED,
        /** Its session has ended, and it is repeated there to learn its outcome. */
        ORPHANED,
        /** The leader has proved that its session ended without applying it. */
        NEVER_APPLIED
    }

    public final CompletableFuture<R> response = new CompletableFuture<>();
    final Deadline deadline;

    private StateMachineOperation<R> command;
    private State state = State.QUEUED;
    private long number;
    private long session;
    private Attempts attempts = new Attempts();

    /** {@code session} binds a call to that session while it is queued, unless it is 0. */
    Call(StateMachineOperation<R> command, long session, Deadline deadline) {
        this.command = command;
        this.session = session;
        this.deadline = deadline;
    }

    StateMachineOperation<R> command() {
        return command;
    }

    State state() {
        return state;
    }

    /** {@return the request number, or 0 while the call is queued} */
    long number() {
        return number;
    }

    /** {@return the session that it belongs to, or 0} */
    long session() {
        return session;
    }

    /** {@return the attempts under its current number} */
    Attempts attempts() {
        return attempts;
    }

    boolean isQueued() {
        return state == State.QUEUED && !response.isDone();
    }

    boolean takesRoom() {
        return state != State.QUEUED && state != State.URGENT;
    }

    boolean hadNoEffect() {
        return !attempts.areAnyOpen()
                || state == State.NEVER_APPLIED
                || command.verb().isRead();
    }

    /** Replaces the command. Once the call is in flight, both must have the same length. */
    void replace(StateMachineOperation<R> replacement) {
        command = replacement;
    }

    void becomeUrgent(long requestNumber) {
        state = State.URGENT;
        number = requestNumber;
    }

    void becomeWindowed(long requestNumber, long inSession) {
        state = State.WINDOWED;
        number = requestNumber;
        session = inSession;
    }

    void becomeOrphaned() {
        state = State.ORPHANED;
    }

    void becomeNeverApplied() {
        state = State.NEVER_APPLIED;
    }

    /** Starts again, for a later session. Only the deadline stays. */
    void becomeQueued() {
        state = State.QUEUED;
        number = 0;
        session = 0;
        attempts = new Attempts();
    }
}
