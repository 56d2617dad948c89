/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.transport.GossipNode;

/**
 * The state of the queues of the clustered event bus.
 *
 * @param queuedBytes the size of the messages that wait for other members, as it counts towards the limit
 * @param rejectedMessages the number of messages that have failed at the limit, counted once for each recipient
 */
public record BusUsage(long queuedBytes, long rejectedMessages) {
    static final BusUsage NONE = new BusUsage(0, 0);

    /** {@return the current usage; zero without a cluster manager} */
    public static BusUsage of(GossipNode node) {
        return Ports.manager(node).map(ManagerPort::busUsage).orElse(NONE);
    }
}
