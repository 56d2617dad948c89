/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

/**
 * The clocks of a member: a monotonic clock that can drift and jump forward, and a wall clock that can jump either way.
 */
final class SimulatedMemberClock {
    private long trueBaseNanos;
    private long localBaseNanos;
    private double rate = 1;
    private long wallOffsetMillis;

    SimulatedMemberClock(long localNanos) {
        localBaseNanos = localNanos;
    }

    long localNanos(long trueNanos) {
        long elapsed = trueNanos - trueBaseNanos;
        return localBaseNanos + (rate == 1 ? elapsed : (long) (elapsed * rate));
    }

    /** {@return the virtual time that passes while this clock advances by {@code localNanos}} */
    long trueDelay(long localNanos) {
        return rate == 1 ? localNanos : Math.max(1, (long) (localNanos / rate));
    }

    long wallMillis(long trueNanos) {
        return 1_700_000_000_000L + trueNanos / 1_000_000 + wallOffsetMillis;
    }

    void drift(double factor, long trueNanos) {
        rebase(trueNanos);
        rate = factor;
    }

    void jump(long byNanos, long trueNanos) {
        rebase(trueNanos);
        localBaseNanos += byNanos;
    }

    void wallJump(long byMillis) {
        wallOffsetMillis += byMillis;
    }

    private void rebase(long trueNanos) {
        localBaseNanos = localNanos(trueNanos);
        trueBaseNanos = trueNanos;
    }
}
