/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import io.gossip.junit.internal.kernel.Service;

/** A kind of port that a firewall can block. */
public enum Port {
    /** All UDP ports. */
    GOSSIP(Service.GOSSIP),
    /** The TCP peer port, which carries the life line, map replication and Raft. */
    PEER(Service.PEER),
    /** The TCP ports of the event bus, and of the application's servers. */
    BUS(Service.SERVER);

    private final Service service;

    Port(Service service) {
        this.service = service;
    }

    Service service() {
        return service;
    }
}
