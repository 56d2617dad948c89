/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

/** One process of a member, from its start to its end. Times that have not come are {@link History#NEVER}. */
public final class Life {
    /** How a process has ended. */
    public enum Ending {
        /** It still runs. */
        NONE,
        /** It closed Vert.x. */
        STOPPED,
        /** It was killed, or lost power. */
        CRASHED,
        /** Its start failed. */
        FAILED
    }

    public final int member;
    public final String name;
    public final String address;
    public final double started;
    public double ready = History.NEVER;

    /** When its verticles had started. */
    public double deployed = History.NEVER;

    /** When it was told to stop, or else when it ended. From then on it gets no new requests. */
    public double leaving = History.NEVER;

    public double ended = History.NEVER;
    public Ending ending = Ending.NONE;

    /** Whether it logged, while it stopped, that entries may be lost. */
    public boolean hasReportedLoss;

    public Life(int member, String name, String address, double started) {
        this.member = member;
        this.name = name;
        this.address = address;
        this.started = started;
    }

    public void end(double now, Ending how) {
        leaving = Math.min(leaving, now);
        ended = now;
        ending = how;
    }

    /** {@return whether it was ready, and not leaving, for the whole interval} */
    public boolean serves(double from, double to) {
        return ready <= from && leaving > to;
    }

    @Override
    public String toString() {
        return name;
    }
}
