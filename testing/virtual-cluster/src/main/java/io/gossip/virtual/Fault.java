/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.virtual;

import java.time.Duration;

/** A fault that lasts until it is ended. Faults may overlap, and each ends on its own. */
public final class Fault {
    private final Simulation simulation;
    private final String description;
    private final Runnable end;
    private boolean hasEnded;

    Fault(Simulation simulation, String description, Runnable end) {
        this.simulation = simulation;
        this.description = description;
        this.end = end;
    }

    /** Ends the fault now. Idempotent. */
    public void end() {
        if (!hasEnded) {
            hasEnded = true;
            simulation.timeline().note("end of: " + description);
            end.run();
        }
    }

    /** Ends the fault when that much virtual time has passed. */
    public void endAfter(Duration duration) {
        simulation.after(duration, this::end);
    }
}
