/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

import org.jspecify.annotations.Nullable;

/** The time during which an application believed that it held a lock, or ran a singleton. */
public final class Hold {
    public final String name;
    public final Life life;
    public final long token;
    public final double from;

    /** When it released the lock, was told of the loss, or had its singleton stopped. */
    public double released = History.NEVER;

    /** When its work ended. The holder of a lost lock works on until it calls {@code release()}. */
    public double finished = History.NEVER;

    /** Whether it was told of a loss, or had its singleton stopped. */
    public boolean wasRevoked;

    /** When the {@code stop()} of its singleton began. */
    public double stopping = History.NEVER;

    /** The Raft group that granted it; null if that is not certain. */
    public @Nullable String group;

    public Hold(String name, Life life, long token, double from) {
        this.name = name;
        this.life = life;
        this.token = token;
        this.from = from;
    }

    public double to() {
        return Math.min(released, life.ended);
    }

    @Override
    public String toString() {
        return life + " held '" + name + "' with token " + token + " from " + History.format(from) + " to "
                + History.format(to());
    }
}
