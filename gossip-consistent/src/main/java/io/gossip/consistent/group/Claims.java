/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

import io.gossip.consistent.message.Message;
import io.gossip.consistent.state.Command;
import io.gossip.transport.context.TimerHandle;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * This member's claims on locks. A lock that was waited for comes with a message of the leader; as that may be lost with the
 * leader, whoever waits also asks now and then. Confined.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a release is repeated until it is confirmed
final class Claims {
    private static final long ASK_MILLIS = 1_000;

    private static final long ASK_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** However little patience there is, a free lock is had: the group gets so long to say whether it is free. */
    private static final long FIRST_ANSWER_MILLIS = 2_000;

    private final Calls calls;
    private final Lease lease;
    private final Environment environment;
    private final Map<Long, Claim> claims = new HashMap<>();
    private long nextClaim = 1;

    Claims(Calls calls, Lease lease, Environment environment) {
        this.lease = lease;
        this.calls = calls;
        this.environment = environment;
    }

    private final class Claim implements HeldLock {
        final String lock;
        final long number = nextClaim++;
        final CompletableFuture<HeldLock> held = new CompletableFuture<>();
        final CompletableFuture<Void> lost = new CompletableFuture<>();
        private boolean isAnswered;
        private boolean isOverdue;
        private long token;
        private TimerHandle timeout = TimerHandle.NONE;
        private TimerHandle question = TimerHandle.NONE;

        Claim(String lock) {
            this.lock = lock;
        }

        void begin(long patienceMillis) {
            claims.put(number, this);
            timeout = environment.setTimer(Math.max(1, patienceMillis), () -> {
                isOverdue = true;
                if (isAnswered || patienceMillis >= FIRST_ANSWER_MILLIS) {
                    timeOut();
                } else {
                    timeout = environment.setTimer(FIRST_ANSWER_MILLIS - Math.max(1, patienceMillis), this::timeOut);
                }
            });
            calls.call(Command.acquire(lock, number), GroupMember.PATIENCE_NANOS)
                    .whenComplete((answer, failure) -> {
                        isAnswered = true;
                        if (!claims.containsKey(number)) {
                            sendRelease();
                        } else if (failure != null) {
                            giveUp(failure);
                        } else if (isOverdue && answer.number() <= 0) {
                            timeOut();
                        } else {
                            granted(answer.number());
                        }
                    });
        }

        private void timeOut() {
            String text = "Timed out waiting to get lock " + lock;
            giveUp(
                    isAnswered
                            ? new TimeoutException(text)
                            : new IllegalStateException(text + ": " + calls.whySilent()));
        }

        private void ask() {
            if (isWaiting()) {
                calls.call(Command.claim(lock, number), ASK_TIMEOUT_NANOS).whenComplete((answer, failure) -> {
                    if (failure == null && answer.number() < 0) {
                        giveUp(new IllegalStateException("the claim on lock " + lock + " was lost"));
                    } else {
                        granted(failure == null ? answer.number() : 0);
                    }
                });
            }
        }

        void granted(long given) {
            if (!isWaiting()) {
                return;
            }
            if (given > 0 && lease.isFresh(environment.nanoTime())) {
                token = given;
                stopWaiting();
                held.complete(this);
            } else {
                question.cancel();
                question = environment.setTimer(given > 0 ? 1 : ASK_MILLIS, this::ask);
            }
        }

        private boolean isWaiting() {
            return !held.isDone();
        }

        private void stopWaiting() {
            timeout.cancel();
            question.cancel();
        }

        private void giveUp(Throwable reason) {
            if (isWaiting()) {
                stopWaiting();
                release();
                held.completeExceptionally(reason);
            }
        }

        @Override
        public long token() {
            return token;
        }

        @Override
        public void release() {
            // A claim that is still being repeated could come after its release.
            if (claims.remove(number) != null && isAnswered) {
                sendRelease();
            }
        }

        // Must not be given up: the lock would stay taken. Without a session there is nothing left to release.
        private void sendRelease() {
            if (calls.session() != 0) {
                calls.call(Command.release(lock, number), Calls.FOR_EVER);
            }
        }

        @Override
        public CompletableFuture<Void> lost() {
            return lost.copy();
        }
    }

    /** Waits for a lock, for {@code patienceMillis} at most. */
    CompletableFuture<HeldLock> acquire(String lock, long patienceMillis) {
        Claim claim = new Claim(lock);
        claim.begin(patienceMillis);
        return claim.held;
    }

    void granted(Message.Granted granted) {
        Claim claim = claims.get(granted.claim());
        if (claim != null && granted.session() == calls.session()) {
            claim.granted(granted.token());
        }
    }

    /**
     * Reports all held locks as lost if the lease has expired. Waiting claims stay queued. The session may yet survive, so the
     * locks are also released, but only after the application has had the lease's margin to stop using them.
     */
    void checkLease() {
        if (claims.isEmpty() || !lease.isExpired(environment.nanoTime())) {
            return;
        }
        for (Claim claim : List.copyOf(claims.values())) {
            if (claim.token > 0 && claim.lost.complete(null)) {
                environment.setTimer(Math.max(1, lease.marginMillis()), claim::release);
            }
        }
    }

    /** All locks are free for others; {@code reason} is told to who waits for one. */
    void sessionEnded(String reason) {
        List<Claim> all = List.copyOf(claims.values());
        claims.clear();
        for (Claim claim : all) {
            claim.giveUp(new IllegalStateException(reason));
            claim.lost.complete(null);
        }
    }
}
