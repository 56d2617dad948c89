/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

import io.gossip.explorer.scenario.Step;
import java.util.Set;

/** A timed fault that took effect. */
public final class Disturbance {
    private final Step step;
    private final Set<String> addresses;
    private final double from;
    private double to;

    /** For a dropped connection: whether it carried the event bus. */
    public boolean isBusConnection;

    /** For a dropped connection: the address of the host that opened it. On the event bus, only that end sends messages. */
    public String client = "";

    /** For a partition: whether a firewall rejects the packets instead of dropping them. */
    public boolean rejects;

    /** For a pause: whether it is one of the many of a starved member. */
    public boolean isPartOfStarvation;

    /** @param addresses those of the hosts of the members that the step names, or of both ends of a connection; none for a disk */
    public Disturbance(Step step, Set<String> addresses, double from) {
        this.step = step;
        this.addresses = addresses;
        this.from = from;
        this.to = from + step.millis();
    }

    public Step step() {
        return step;
    }

    /** {@return whether it was applied to the host of a process} A member that has moved is outside a partition of its old host. */
    public boolean hits(Life life) {
        return addresses.contains(life.address);
    }

    public double from() {
        return from;
    }

    public double to() {
        return to;
    }

    /** Ends it early, because the process or the host that it affects is gone. */
    public void cutShort(double now) {
        to = Math.min(to, now);
    }

    public boolean overlaps(double start, double end) {
        return from <= end && to >= start;
    }
}
