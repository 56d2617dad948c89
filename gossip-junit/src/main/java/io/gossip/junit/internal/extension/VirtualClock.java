/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.extension;

import io.gossip.junit.internal.kernel.Machine;
import io.gossip.junit.internal.simulation.Simulation;
import java.time.Instant;
import java.time.InstantSource;

/** The wall clock of a simulation. */
record VirtualClock(Simulation simulation) implements InstantSource {
    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(Machine.EPOCH_MILLIS).plusNanos(simulation.nowNanos());
    }
}
