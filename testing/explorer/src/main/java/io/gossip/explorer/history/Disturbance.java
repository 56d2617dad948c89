/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

import io.gossip.explorer.scenario.Step;

/** A timed fault that took effect. */
public final class Disturbance {
    private final Step step;
    private final double from;
    private double to;

    public Disturbance(Step step, double from) {
        this.step = step;
        this.from = from;
        this.to = from + step.millis();
    }

    public Step step() {
        return step;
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
