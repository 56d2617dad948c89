/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Polls an assertion until it passes or a timeout expires. */
final class Await {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private Await() {}

    /** An assertion that throws while its condition does not hold. */
    interface Assertion {
        void check() throws Exception;
    }

    /** Waits until the assertion passes. After 90 s, fails with its last failure. */
    static void until(Assertion assertion) {
        until(TIMEOUT, assertion);
    }

    static void until(Duration timeout, Assertion assertion) {
        long start = System.nanoTime();
        Throwable failure = failureOf(assertion);
        while (failure != null) {
            if (System.nanoTime() - start > timeout.toNanos()) {
                throw new AssertionError("not within " + timeout + ": " + failure.getMessage(), failure);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
            failure = failureOf(assertion);
        }
    }

    private static @Nullable Throwable failureOf(Assertion assertion) {
        try {
            assertion.check();
            return null;
        } catch (AssertionError | Exception failure) {
            return failure;
        }
    }
}
