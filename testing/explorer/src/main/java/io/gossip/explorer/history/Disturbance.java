/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

import io.gossip.explorer.scenario.Step;

/**
 * A timed fault that took effect.
 *
 * @param step the fault
 * @param from when it began
 */
public record Disturbance(Step step, double from) {
    public double to() {
        return from + step.millis();
    }

    public boolean overlaps(double start, double end) {
        return from <= end && to() >= start;
    }
}
