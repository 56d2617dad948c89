/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

/** Packs a scheduled event into one {@code long}: its kind, a member number and one detail. */
final class ScheduledEventEncoding {
    /** The kinds of scheduled events. */
    enum Kind {
        /** A member starts for the first time. */
        START(0),
        /** A member's next round is due. The detail is the member's run. */
        ROUND(1),
        /** A datagram arrives at a member. The payload is a {@link SimulatedDatagram}. */
        DELIVER(2),
        /** A paused member resumes. The detail is the member's run. */
        RESUME(3),
        /** A slow member processes its next datagram. The detail is the member's run. */
        DRAIN(4),
        /** A member stops after a graceful leave. The detail is the member's run. */
        STOP(5),
        /** A task is due. The payload is a {@link Runnable}. */
        TASK(6),
        /** A member's engine is woken, for example to push updates. The detail is the member's run. */
        PUSH(7);

        private final long code;

        Kind(int code) {
            this.code = (long) code << 56;
        }
    }

    private static final Kind[] KINDS = Kind.values();

    private ScheduledEventEncoding() {}

    static long of(Kind kind, int member, int detail) {
        return kind.code | (long) member << 32 | detail;
    }

    static Kind kind(long code) {
        return KINDS[(int) (code >>> 56)];
    }

    static int member(long code) {
        return (int) (code >>> 32) & 0xffffff;
    }

    static int detail(long code) {
        return (int) code;
    }
}
