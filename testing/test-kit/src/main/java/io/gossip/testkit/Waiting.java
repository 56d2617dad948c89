/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Blocks a test's thread until a future completes or a condition holds. A timeout is an {@link AssertionError}. */
public final class Waiting {
    /** The longest wait of the methods that take no timeout. It is generous because only a failing test waits that long. */
    public static final int TIMEOUT_SECONDS = 180;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(10);

    /** A check that throws while its condition does not hold. */
    public interface Check {
        void run() throws Exception;
    }

    private Waiting() {}

    /** Returns the result of a future that must succeed. */
    public static <T> T result(Future<T> future) {
        try {
            return await(future);
        } catch (ExecutionException e) {
            throw new AssertionError("Expected success, but got " + e.getCause(), e.getCause());
        }
    }

    /** Returns the result of a JDK future that must succeed. {@code what} names it after a failure. */
    public static <T> T result(Duration timeout, String what, java.util.concurrent.Future<T> future) {
        try {
            return future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new AssertionError("Failed: " + what + ": " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new AssertionError(timeoutMessage(timeout, what), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("Interrupted: " + what, e);
        }
    }

    /** Returns the cause of a future that must fail. */
    public static Throwable failure(Future<?> future) {
        try {
            throw new AssertionError("Expected a failure, but got " + await(future));
        } catch (ExecutionException e) {
            return Objects.requireNonNull(e.getCause());
        }
    }

    /** Starts an asynchronous task on a Vert.x context, and returns its future. */
    public static <T> Future<T> onContext(Vertx vertx, Supplier<Future<T>> task) {
        Promise<T> promise = Promise.promise();
        vertx.runOnContext(ignored ->
                Future.succeededFuture().compose(started -> task.get()).onComplete(promise));
        return promise.future();
    }

    /** Polls a condition until it holds. {@code details} describes the state after a timeout. */
    public static void until(BooleanSupplier condition, Supplier<?> details) {
        Duration timeout = Duration.ofSeconds(TIMEOUT_SECONDS);
        if (!poll(timeout, POLL_INTERVAL, condition)) {
            throw new AssertionError(timeoutMessage(timeout, details.get()));
        }
    }

    /** Polls an asynchronous condition on a Vert.x context until it holds. A poll starts after the previous one has ended. */
    public static void until(Vertx vertx, Supplier<Future<Boolean>> condition) {
        until(() -> result(onContext(vertx, condition)), () -> "the condition does not hold");
    }

    /** Repeats an assertion until it holds, and reports its last failure after the timeout. An exception ends the wait at once. */
    public static void untilAsserted(Duration timeout, Duration interval, Runnable assertion) {
        AtomicReference<AssertionError> lastFailure = new AtomicReference<>();
        boolean passed = poll(timeout, interval, () -> {
            try {
                assertion.run();
                return true;
            } catch (AssertionError failure) {
                lastFailure.set(failure);
                return false;
            }
        });
        if (!passed) {
            AssertionError failure = Objects.requireNonNull(lastFailure.get());
            throw new AssertionError(timeoutMessage(timeout, failure.getMessage()), failure);
        }
    }

    /** Repeats a check until it passes. Unlike {@link #untilAsserted}, it also tries again after an exception. */
    public static void untilPasses(Duration timeout, Check check) {
        untilAsserted(timeout, CHECK_INTERVAL, () -> {
            try {
                check.run();
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
    }

    /** Evaluates a condition at least once, and returns whether it held before the wait timed out. Anything that it throws ends the wait. */
    private static boolean poll(Duration timeout, Duration interval, BooleanSupplier condition) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            LockSupport.parkNanos(interval.toNanos());
        }
        return true;
    }

    private static String timeoutMessage(Duration timeout, @Nullable Object details) {
        return "Timed out after " + timeout.toSeconds() + " s: " + details;
    }

    private static <T> T await(Future<T> future) throws ExecutionException {
        try {
            return future.toCompletionStage().toCompletableFuture().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | InterruptedException e) {
            throw new AssertionError("The future did not complete within " + TIMEOUT_SECONDS + " s", e);
        }
    }
}
