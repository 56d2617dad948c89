/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.effects;

import io.gossip.core.engine.Effect;
import java.util.EnumMap;
import java.util.Map;

/**
 * Limits the notices of each kind to a few per minute. Some are issued once per address or name, and an attacker can
 * invent any number of those.
 */
final class NoticeRateLimiter {
    static final int PER_PERIOD = 5;
    static final long PERIOD_NANOS = 60_000_000_000L;

    /** The decision about one notice. */
    enum Verdict {
        EMIT,
        EMIT_AS_LAST,
        COUNT
    }

    private static final class Period {
        private final long beganNanos;
        private int emitted;

        Period(long beganNanos) {
            this.beganNanos = beganNanos;
        }
    }

    private final Map<Effect.Notice.Kind, Period> periods = new EnumMap<>(Effect.Notice.Kind.class);

    /**
     * Decides about a notice. The period of a kind starts with its first notice, and restarts with the last one
     * allowed.
     */
    Verdict decide(Effect.Notice.Kind kind, long nowNanos) {
        Period period = periods.get(kind);
        if (period == null || nowNanos - period.beganNanos >= PERIOD_NANOS) {
            period = new Period(nowNanos);
            periods.put(kind, period);
        }
        if (period.emitted >= PER_PERIOD) {
            return Verdict.COUNT;
        }
        period.emitted++;
        if (period.emitted < PER_PERIOD) {
            return Verdict.EMIT;
        }
        Period silent = new Period(nowNanos);
        silent.emitted = PER_PERIOD;
        periods.put(kind, silent);
        return Verdict.EMIT_AS_LAST;
    }
}
