/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import org.jspecify.annotations.Nullable;

/**
 * A datagram in the network or in a member's receive queue.
 *
 * @param bytes the payload
 * @param source the source address, which an attacker can forge
 * @param sender the member that sent the datagram, or null if an attacker did
 */
record SimulatedDatagram(
        byte[] bytes, GossipAddress source, @Nullable NodeIdentity sender) {}
