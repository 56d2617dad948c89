/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.eventbus.internal.vertx.LastingContext;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the health check of an offer. The check runs on the application's context, and its timers on that of the offers, so a check
 * also fails if it cannot start.
 *
 * <p><b>Threads:</b> confined to the context of the offers.
 */
final class OfferCheck {
    private static final Logger LOG = VertxAwareLoggerFactory.of(OfferCheck.class);
    private static final long PERIOD_MILLIS = 1_000;
    private static final long TIMEOUT_MILLIS = 2_000;

    private enum State {
        UNCHECKED,
        PASSING,
        FAILED_ONCE,
        FAILING
    }

    private final LastingContext loop;
    private final Context application;
    private final Supplier<? extends Future<?>> check;
    private final OfferKey offer;
    private State state = State.UNCHECKED;
    private volatile boolean isStopped;

    OfferCheck(LastingContext loop, Context application, Supplier<? extends Future<?>> check, OfferKey offer) {
        this.loop = loop;
        this.application = application;
        this.check = check;
        this.offer = offer;
    }

    boolean passes() {
        return state == State.PASSING || state == State.FAILED_ONCE;
    }

    /** Starts the checks, and completes with the first. {@code afterEach} follows each later one. */
    Future<Void> start(boolean wasListed, Runnable afterEach) {
        state = wasListed ? State.PASSING : State.UNCHECKED;
        return run(afterEach);
    }

    void stop() {
        isStopped = true;
    }

    private Future<Void> run(Runnable afterEach) {
        Promise<Void> attempt = Promise.promise();
        Future<Void> outcome = loop.within(TIMEOUT_MILLIS, attempt.future());
        try {
            application.runOnContext(now -> {
                if (!isStopped && !outcome.isComplete()) {
                    Future.succeededFuture()
                            .compose(begun -> Objects.requireNonNull(check.get(), "the check returned null")
                                    .<Void>mapEmpty())
                            .onComplete(attempt);
                } else {
                    attempt.complete();
                }
            });
        } catch (RejectedExecutionException ended) {
            attempt.fail(ended);
        }
        Future<Void> judged = outcome.andThen(result -> judge(result.cause())).otherwiseEmpty();
        loop.delay(PERIOD_MILLIS).compose(due -> judged).onSuccess(due -> {
            if (!isStopped) {
                run(afterEach).onSuccess(done -> afterEach.run());
            }
        });
        return judged;
    }

    private void judge(@Nullable Throwable failure) {
        if (isStopped) {
            return;
        }
        State before = state;
        State failed = before == State.PASSING ? State.FAILED_ONCE : State.FAILING;
        state = failure == null ? State.PASSING : failed;
        if (state == State.FAILING && before != State.FAILING) {
            LOG.log(
                    Level.WARNING,
                    "The check of " + offer + " fails, so it is not listed until the check passes: " + failure);
        } else if (state == State.PASSING && before == State.FAILING) {
            LOG.log(Level.INFO, "The check of " + offer + " passes, so it is listed");
        }
    }
}
