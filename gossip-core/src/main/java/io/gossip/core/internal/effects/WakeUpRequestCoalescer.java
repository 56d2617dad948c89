/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.effects;

import java.util.concurrent.TimeUnit;

/**
 * The single wake-up timer of an engine. Its components request wake-ups again in each step while they need one, and
 * the earliest request wins. With a timer per component, each wake-up would run all components and each would start
 * another timer, so the timers would multiply.
 */
final class WakeUpRequestCoalescer {
    /** The tolerance for timers that fire slightly early, and for differences between clocks. */
    private static final long NEAR_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private boolean isSet;
    private long setNanos;
    private boolean isWanted;
    private long wantedNanos;

    void want(long atNanos) {
        if (!isWanted || atNanos - wantedNanos < 0) {
            isWanted = true;
            wantedNanos = atNanos;
        }
    }

    void fired(long nowNanos) {
        if (nowNanos + NEAR_NANOS - setNanos >= 0) {
            isSet = false;
        }
    }

    /** {@return whether a new timer is needed, because none fires by {@link #wantedNanos}} */
    boolean isDueSooner() {
        boolean isSooner = isWanted && (!isSet || wantedNanos - setNanos < 0);
        if (isSooner) {
            isSet = true;
            setNanos = wantedNanos;
        }
        isWanted = false;
        return isSooner;
    }

    long wantedNanos() {
        return wantedNanos;
    }
}
