/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.effects;

import java.util.concurrent.TimeUnit;

/**
 * The one alarm of an engine. Several parts of it ask to be woken, and ask again in each step as long as they have to: of all
 * that they ask for the soonest counts. With an alarm each, whoever woke one would have woken all, and each of them would have
 * asked for another: twice as many timers each time.
 */
final class WakeUpTimer {
    /** Timers may ring a little early, and clocks differ. */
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

    void rings(long nowNanos) {
        if (nowNanos + NEAR_NANOS - setNanos >= 0) {
            isSet = false;
        }
    }

    /** {@return whether a timer is needed for {@link #wantedNanos}, because none rings by then} */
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
