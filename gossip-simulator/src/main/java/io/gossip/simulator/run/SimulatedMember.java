/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import io.gossip.core.engine.Gossiper;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.util.ArrayDeque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A simulated member: its engine while it runs, its clocks and its receive queue. */
final class SimulatedMember {
    /** The number of datagrams that the socket buffer of a paused process holds. */
    static final int SOCKET_BUFFER_DATAGRAMS = 256;

    final int number;
    String nodeId;
    GossipAddress address;
    final SimulatedMemberClock clock;
    final ArrayDeque<SimulatedDatagram> inbox = new ArrayDeque<>();

    @Nullable
    Gossiper engine;

    @Nullable
    NodeIdentity identity;
    /** The number of starts so far. Events that were scheduled for an earlier run are ignored. */
    int run;
    /** The number of changes of address so far. Datagrams to an earlier address are lost. */
    int moves;

    boolean paused;
    boolean roundMissed;
    boolean pushMissed;
    boolean leaving;
    /** Whether a successor starts when the member has left. */
    boolean isBeingReplaced;

    boolean inBurst;
    double datagramsPerSecond;
    int queueLimit = SOCKET_BUFFER_DATAGRAMS;
    boolean draining;

    SimulatedMember(int number, String nodeId, GossipAddress address, SimulatedMemberClock clock) {
        this.number = number;
        this.nodeId = nodeId;
        this.address = address;
        this.clock = clock;
    }

    boolean isRunning() {
        return engine != null;
    }

    /** {@return whether the member is running and has not begun to leave} */
    boolean isStaying() {
        return engine != null && !leaving;
    }

    Gossiper engine() {
        return Objects.requireNonNull(engine);
    }

    NodeIdentity identity() {
        return Objects.requireNonNull(identity);
    }
}
