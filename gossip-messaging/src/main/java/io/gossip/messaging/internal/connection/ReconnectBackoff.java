/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.transport.HostPort;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Exponential backoff with jitter for each address. The state of an address outlives the links to it, so that
 * recreating a link does not bypass the backoff.
 *
 * <p>Confined to one event loop.
 */
public final class ReconnectBackoff {
    private static final long FIRST_DELAY_NANOS = 50_000_000;
    private static final int MAX_DOUBLINGS = 20;

    // An attempt can take seconds to fail, and the failure count must survive until it has.
    private static final long MAX_ATTEMPT_NANOS = 15_000_000_000L;

    private final Supplier<MessagingLimitsSnapshot> limits;
    private final RandomGenerator random;
    private final Map<HostPort, Delay> delays = new HashMap<>();

    private record Delay(int failures, long endNanos) {}

    /** Creates a backoff with no recorded failures. */
    public ReconnectBackoff(Supplier<MessagingLimitsSnapshot> limits, RandomGenerator random) {
        this.limits = limits;
        this.random = random;
    }

    /** Records a failed attempt or a closed connection. */
    void failed(HostPort address, long nowNanos) {
        long maxDelay = TimeUnit.MILLISECONDS.toNanos(limits.get().maxReconnectMillis());
        long retention = maxDelay + MAX_ATTEMPT_NANOS;
        delays.values().removeIf(current -> nowNanos - current.endNanos > retention);
        Delay previous = delays.get(address);
        int failures = previous == null ? 0 : previous.failures;
        long delay = Math.min(maxDelay, FIRST_DELAY_NANOS << Math.min(failures, MAX_DOUBLINGS));
        long jittered = delay - (long) (random.nextDouble() * delay / 2);
        delays.put(address, new Delay(failures + 1, nowNanos + jittered));
    }

    /** Resets the backoff of an address. */
    void forget(HostPort address) {
        delays.remove(address);
    }

    /** Returns the milliseconds until an address may be tried again, or 0 if it may be tried now. */
    long remainingMillis(HostPort address, long nowNanos) {
        Delay current = delays.get(address);
        return current == null ? 0 : Math.max(0, (current.endNanos - nowNanos + 999_999) / 1_000_000);
    }

    int size() {
        return delays.size();
    }
}
