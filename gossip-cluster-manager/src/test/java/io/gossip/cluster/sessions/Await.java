/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import io.gossip.testkit.Waiting;
import java.time.Duration;
import java.util.concurrent.Future;

/**
 * Calls {@link Waiting} with the timeout of the selected {@link Scale}. The timeout only ends a test that hangs; it says nothing about how
 * fast the product must be.
 */
public final class Await {
    private static final Duration TIMEOUT = Duration.ofSeconds(Scale.of("timeoutSeconds", 120, 600));
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private Await() {}

    public static <T> T result(String what, Future<T> future) {
        return Waiting.result(TIMEOUT, what, future);
    }

    public static void until(Runnable assertion) {
        Waiting.untilAsserted(TIMEOUT, POLL_INTERVAL, assertion);
    }
}
