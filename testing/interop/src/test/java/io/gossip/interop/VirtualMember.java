/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import java.time.Duration;
import java.util.List;

/** A member whose clock and network are controlled by the test. It is deterministic apart from its random numbers. */
interface VirtualMember extends InteropMember {
    /** Delivers a datagram, and returns the datagrams that the member sends in response. */
    List<GossipPacket> receive(GossipPacket packet);

    /**
     * Advances the clock, and returns the datagrams that the member sends meanwhile.
     *
     * @param step the duration of one step, at most one gossip interval
     * @param times the number of steps
     */
    List<GossipPacket> advance(Duration step, int times);
}
