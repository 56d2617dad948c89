/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** The time limit of one side. Every wait goes through it, and throws {@link IllegalStateException} once it has passed. */
final class Deadline {
    private final int limitSeconds;
    private final long endNanos;

    Deadline(int limitSeconds) {
        this.limitSeconds = limitSeconds;
        this.endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(limitSeconds);
    }

    <T> T await(CompletableFuture<T> future) {
        try {
            return future.get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        } catch (TimeoutException e) {
            throw exceeded();
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    void pollUntil(Duration interval, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            sleep(interval);
        }
    }

    void sleep(Duration duration) {
        if (endNanos - System.nanoTime() < 0) {
            throw exceeded();
        }
        try {
            Thread.sleep(duration.toMillis());
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private IllegalStateException exceeded() {
        return new IllegalStateException("exceeded the time limit of " + limitSeconds + " s");
    }

    private static IllegalStateException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("interrupted", cause);
    }
}
