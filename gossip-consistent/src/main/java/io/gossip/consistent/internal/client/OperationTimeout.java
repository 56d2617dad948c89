/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The setting {@code operation-timeout}. While {@code mustNotWait} holds, it applies to no operation, not even a waiting one. */
record OperationTimeout(long millis, BooleanSupplier mustNotWait) {
    static final OperationTimeout NONE = new OperationTimeout(0, () -> false);

    boolean isSet() {
        return millis > 0;
    }

    boolean appliesNow() {
        return isSet() && !mustNotWait.getAsBoolean();
    }

    long allowedNanos() {
        return appliesNow() ? TimeUnit.MILLISECONDS.toNanos(millis) : 0;
    }

    /** {@return the deadline of an operation that begins now} */
    Deadline deadline(WaitLimit limit, long nowNanos) {
        return new Deadline(RaftGroupClient.TIMEOUT_NANOS, isSet() ? limit : WaitLimit.BRIEF, nowNanos);
    }
}
