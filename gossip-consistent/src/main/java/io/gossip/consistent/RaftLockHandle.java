/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.consistent.internal.client.HeldLock;
import io.gossip.consistent.internal.vertx.EventLoops;
import io.gossip.transport.internal.timer.TimerHandle;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A lock of the application, from the request to the release. Thread-safe.
 *
 * <p>The grant becomes the application's only when it arrives on the caller's context. Until then it can be {@linkplain #withdraw
 * withdrawn}, which releases it at once, because nobody has used it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes are handled in callbacks
final class RaftLockHandle implements GossipLock {
    private enum State {
        WAITING,
        WITHDRAWN,
        HELD,
        /** Released, failed, or lost with the lease. */
        ENDED
    }

    private final String name;
    private final Locks locks;
    private final @Nullable LockOwner owner;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private volatile State state = State.WAITING;
    private volatile @Nullable HeldLock held;

    /** One for each event loop on which {@link #lost} was called, so that none depends on another. */
    private final Map<Executor, TimerHandle> watches = new HashMap<>();

    /** Confined to the node's context. */
    private @Nullable CompletableFuture<HeldLock> request;

    /** {@code owner} is null if the caller is not a verticle. */
    RaftLockHandle(String name, Locks locks, @Nullable LockOwner owner) {
        this.name = name;
        this.locks = locks;
        this.owner = owner;
    }

    /** Requests the lock. {@code acquire} is called on the node's context. */
    Future<GossipLock> request(Supplier<CompletableFuture<HeldLock>> acquire) {
        if (owner != null) {
            owner.add(this);
        }
        Promise<HeldLock> grant = locks.callbacks().promise();
        Future<GossipLock> delivered = grant.future().transform(this::deliver);
        locks.operations().deliver(() -> start(acquire), grant, this::withdraw);
        return delivered;
    }

    private CompletableFuture<HeldLock> start(Supplier<CompletableFuture<HeldLock>> acquire) {
        request = state == State.WITHDRAWN ? CompletableFuture.failedFuture(withdrawn()) : acquire.get();
        return request;
    }

    private Future<GossipLock> deliver(AsyncResult<HeldLock> grant) {
        held = grant.result();
        if (!move(State.WAITING, grant.succeeded() ? State.HELD : State.ENDED)) {
            return Future.failedFuture(withdrawn());
        }
        if (grant.failed()) {
            return Future.failedFuture(grant.cause());
        }
        grant.result().whenLost(() -> move(State.HELD, State.ENDED));
        return Future.succeededFuture(this);
    }

    private IllegalStateException withdrawn() {
        return new IllegalStateException("Cannot get lock " + name + ": the verticle that requested it has been"
                + " undeployed. If it needs the lock, make its stop() wait for the request");
    }

    /** {@return whether the state was {@code from}, and has changed} */
    private synchronized boolean move(State from, State to) {
        if (state != from) {
            return false;
        }
        state = to;
        if (to != State.HELD) {
            watches.values().forEach(TimerHandle::cancel);
            if (owner != null) {
                owner.remove(this);
            }
        }
        return true;
    }

    /** Fails the request and frees the lock, unless the application has received it. */
    void withdraw() {
        if (move(State.WAITING, State.WITHDRAWN)) {
            locks.onNode(() -> {
                if (request != null && !request.cancel(false)) {
                    request.thenAccept(HeldLock::release);
                }
            });
        }
    }

    /** Tells the application to stop using the lock, which stays held. */
    void revoke() {
        if (isHeld()) {
            lost.complete(null);
        }
    }

    boolean isHeld() {
        return state == State.HELD;
    }

    String name() {
        return name;
    }

    private HeldLock held() {
        return Objects.requireNonNull(held);
    }

    @Override
    public long token() {
        return held().token();
    }

    @Override
    public void release() {
        move(State.HELD, State.ENDED);
        // The queue keeps the release behind the operations that the holder has already started.
        locks.onNode(held()::release);
    }

    @Override
    public Future<Void> lost() {
        Context caller = Vertx.currentContext();
        held().lost().thenRun(() -> lost.complete(null));
        checkLease(locks.lease().remainingMillis());
        watchLease(caller);
        return caller == null
                ? locks.callbacks().relay(Future.fromCompletionStage(lost))
                : Future.fromCompletionStage(lost, caller);
    }

    private synchronized void watchLease(@Nullable Context caller) {
        if (isHeld()) {
            Context context = caller == null ? locks.vertx().getOrCreateContext() : caller;
            watches.computeIfAbsent(
                    EventLoops.of(context), loop -> locks.lease().watch(context, 0, this::checkLease));
        }
    }

    private void checkLease(long remainingMillis) {
        if (remainingMillis <= 0 && move(State.HELD, State.ENDED)) {
            locks.onNode(held()::expire); // the node may yet renew the lease, but a loss is final
            lost.complete(null);
        }
    }
}
