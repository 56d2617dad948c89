/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.view;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The pending calls of {@code ClusterView.await}, with their timeouts. It is confined to the view's context. */
final class PendingAwaitTracker {
    private static final Duration MAX_TIMEOUT = Duration.ofDays(36_500); // does not overflow in milliseconds

    private final Vertx vertx;
    private final Supplier<Optional<ClusterPicture>> current;
    private final List<Waiter> waiters = new ArrayList<>();
    private boolean closed;

    PendingAwaitTracker(Vertx vertx, Supplier<Optional<ClusterPicture>> current) {
        this.vertx = vertx;
        this.current = current;
    }

    /** Completes the promise on the view's context, possibly before this method returns. */
    void await(Predicate<? super ClusterPicture> condition, Duration timeout, Promise<ClusterPicture> promise) {
        Waiter waiter = new Waiter(condition, promise);
        if (closed) {
            settle(waiter, Future.failedFuture(closedFailure()));
        } else {
            waiters.add(waiter);
            long millis = (timeout.compareTo(MAX_TIMEOUT) < 0 ? timeout : MAX_TIMEOUT).toMillis();
            waiter.timer = TimerHandleFactory.setTimer(vertx, millis, () -> timeOut(waiter, millis));
            current.get().ifPresent(picture -> check(waiter, picture));
        }
    }

    void check(ClusterPicture picture) {
        // Iterates over a copy, because a callback can add another waiter.
        List.copyOf(waiters).forEach(waiter -> check(waiter, picture));
    }

    /** Fails all pending and future waiters. */
    void close() {
        closed = true;
        List.copyOf(waiters).forEach(waiter -> settle(waiter, Future.failedFuture(closedFailure())));
    }

    private void check(Waiter waiter, ClusterPicture picture) {
        try {
            if (!waiter.condition.test(picture)) {
                return;
            }
        } catch (RuntimeException | AssertionError | StackOverflowError failure) {
            settle(waiter, Future.failedFuture(failure));
            return;
        }
        settle(waiter, Future.succeededFuture(picture));
    }

    private void timeOut(Waiter waiter, long millis) {
        settle(
                waiter,
                Future.failedFuture(new TimeoutException("the condition did not hold within " + millis
                        + " ms; check that the expected members and keys exist, or wait longer; last seen: "
                        + current.get()
                                .map(SnapshotSummaryFormatter::brief)
                                .orElse("nothing, because no GossipVerticle has started"))));
    }

    private void settle(Waiter waiter, Future<ClusterPicture> result) {
        waiters.remove(waiter);
        waiter.timer.cancel();
        result.onComplete(waiter.promise);
    }

    private static IllegalStateException closedFailure() {
        return new IllegalStateException(
                "the ClusterView is closed, or its verticle was undeployed; create a new one with ClusterView.follow");
    }

    private static final class Waiter {
        private final Predicate<? super ClusterPicture> condition;
        private final Promise<ClusterPicture> promise;
        private TimerHandle timer = TimerHandle.NONE;

        private Waiter(Predicate<? super ClusterPicture> condition, Promise<ClusterPicture> promise) {
            this.condition = condition;
            this.promise = promise;
        }
    }
}
