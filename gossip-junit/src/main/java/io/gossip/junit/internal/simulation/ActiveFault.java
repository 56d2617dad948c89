/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import io.gossip.junit.Fault;
import java.time.Duration;

/** A fault that records its end in the timeline. */
final class ActiveFault implements Fault {
    private final Simulation simulation;
    private final String description;
    private final Runnable end;
    private boolean hasEnded;

    ActiveFault(Simulation simulation, String description, Runnable end) {
        this.simulation = simulation;
        this.description = description;
        this.end = end;
    }

    @Override
    public void end() {
        if (!hasEnded) {
            hasEnded = true;
            simulation.timeline().note("end of: " + description);
            end.run();
        }
    }

    @Override
    public void endAfter(Duration duration) {
        simulation.after(duration, this::end);
    }
}
