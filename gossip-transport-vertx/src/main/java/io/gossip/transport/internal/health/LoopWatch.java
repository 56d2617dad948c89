/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.health;

import io.gossip.transport.internal.timer.TimerScheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Tells other threads whether a node's event loop still runs its periodic tasks.
 *
 * <p>Each task has a {@link Pulse}, which says when it is due next. An overdue pulse proves nothing yet, because the whole
 * process may just have resumed from a pause. So the reader that finds one watches it, in short steps on its own event loop,
 * and a late step counts little more than a punctual one. The sum is time in which the process ran and the task did not.
 * A healthy member has no timer for this.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class LoopWatch {
    /** The states of the loop, in the order in which a blocked one passes through them. */
    public enum State {
        /** The tasks run, or the node is closed. */
        RUNNING,
        /** A task is overdue, which a pause of the process may explain. */
        OVERDUE,
        /** The task has been watched for half a second. */
        BLOCKED,
        /** The task has been watched for 2 s. */
        STOPPED,
        /** The thread of the loop has ended. */
        ENDED
    }

    private static final long OVERDUE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Half of the time after which Vert.x Health Checks gives up on a procedure by default. */
    private static final long BLOCKED_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long STOPPED_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long STEP_MILLIS = 100;
    private static final long MAX_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(2 * STEP_MILLIS);

    private final LongSupplier nanoTime;
    private final BooleanSupplier hasEnded;
    private final TimerScheduler readerTimers;
    private final Logger logger;
    private final List<Pulse> pulses = new ArrayList<>();
    private boolean isClosed;
    private State state = State.RUNNING;
    private long watchedDueNanos;
    private long watchedNanos;
    private long lastReadNanos;
    private long lastStepNanos;

    /** Creates a watch without pulses. {@code readerTimers} must run its tasks on the context of the calling thread. */
    public LoopWatch(LongSupplier nanoTime, BooleanSupplier hasEnded, TimerScheduler readerTimers, Logger logger) {
        this.nanoTime = nanoTime;
        this.hasEnded = hasEnded;
        this.readerTimers = readerTimers;
        this.logger = logger;
    }

    /** The sign of life of one periodic task. */
    public final class Pulse {
        private volatile long dueNanos;

        private Pulse() {}

        /** Records that the task has run, and is due again within this time. */
        public void beat(long nextMillis) {
            dueNanos = nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(nextMillis);
        }
    }

    /** {@return the pulse of a task that first runs within this time, and then until the node closes} */
    public synchronized Pulse add(long firstMillis) {
        Pulse pulse = new Pulse();
        pulse.beat(firstMillis);
        pulses.add(pulse);
        return pulse;
    }

    /** Records that the node closes, so that its tasks and its loop may end. */
    public synchronized void close() {
        isClosed = true;
    }

    /** {@return the current state} Begins to watch a task that is overdue. */
    public synchronized State state() {
        long now = nanoTime.getAsLong();
        boolean isWatched = state != State.RUNNING && now - lastStepNanos <= MAX_STEP_NANOS;
        update(now);
        if (!isWatched) { // the timer of an earlier reader may have ended with that reader's verticle
            scheduleStep(now);
        }
        return state;
    }

    private void scheduleStep(long now) {
        if (state == State.OVERDUE || state == State.BLOCKED) {
            lastStepNanos = now;
            readerTimers.setTimer(STEP_MILLIS, () -> step(now));
        }
    }

    private synchronized void step(long scheduledNanos) {
        if (scheduledNanos == lastStepNanos) { // otherwise another reader has taken over
            long now = nanoTime.getAsLong();
            update(now);
            scheduleStep(now);
        }
    }

    private void update(long now) {
        long due = now;
        for (Pulse pulse : pulses) {
            long next = pulse.dueNanos;
            due = next - due < 0 ? next : due;
        }
        State before = state;
        if (isClosed) {
            state = State.RUNNING;
        } else if (hasEnded.getAsBoolean()) {
            state = State.ENDED;
        } else {
            state = now - due < OVERDUE_NANOS ? State.RUNNING : watch(due, now);
        }
        if (state != before && state == State.ENDED) {
            logger.log(Level.ERROR, "The event loop of the gossip node has ended. Restart the process");
        } else if (state != before && state == State.STOPPED) {
            logger.log(Level.ERROR, "The event loop of the gossip node does not run its timers. Take a thread dump");
        }
    }

    private State watch(long due, long now) {
        boolean isNew = state == State.RUNNING || due != watchedDueNanos;
        watchedNanos = isNew ? 0 : watchedNanos + Math.min(now - lastReadNanos, MAX_STEP_NANOS);
        watchedDueNanos = due;
        lastReadNanos = now;
        if (watchedNanos >= STOPPED_NANOS) {
            return State.STOPPED;
        }
        return watchedNanos >= BLOCKED_NANOS ? State.BLOCKED : State.OVERDUE;
    }

    /** {@return completes as soon as the state is not {@link State#OVERDUE}, which is at once in a healthy member} */
    public Future<Void> decided() {
        if (state() != State.OVERDUE) {
            return Future.succeededFuture();
        }
        Promise<Void> decided = Promise.promise();
        readerTimers.setTimer(STEP_MILLIS, () -> decided().onComplete(decided));
        return decided.future();
    }
}
