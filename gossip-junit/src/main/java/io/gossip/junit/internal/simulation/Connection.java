/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import io.gossip.junit.internal.kernel.Flow;
import java.util.List;

/** An established TCP connection. The client is the end that opened it. */
public final class Connection {
    /** The packets that a fault affects. */
    public enum Direction {
        TO_SERVER,
        TO_CLIENT,
        BOTH
    }

    private final Timeline timeline;
    private final Flow flow;

    Connection(Timeline timeline, Flow flow) {
        this.timeline = timeline;
        this.flow = flow;
    }

    /** Drops its packets from now on and for good, without telling either end. Other connections, and new ones, work. */
    public void drop(Direction direction) {
        timeline.note("drop the " + this + " (" + direction + ")");
        flow.drop(direction != Direction.TO_CLIENT, direction != Direction.TO_SERVER);
    }

    /** Resets both ends at once. Data that is on its way is lost. */
    public void reset() {
        timeline.note("reset the " + this);
        flow.reset();
    }

    /** {@return whether the client still uses it} */
    public boolean isOpen() {
        return flow.isOpen();
    }

    /** {@return whether it leads to that kind of port} */
    public boolean leadsTo(Port port) {
        return flow.service() == port.service();
    }

    /** {@return the IP addresses of the client and the server} */
    public List<String> addresses() {
        return List.of(
                flow.client().address().getHostAddress(),
                flow.server().address().getHostAddress());
    }

    /** {@return when the server's kernel accepted it} */
    public long openedNanos() {
        return flow.openedNanos();
    }

    /** {@return the number of the client's port} */
    public int clientPort() {
        return flow.clientPort();
    }

    /** {@return the number of the server's port} */
    public int serverPort() {
        return flow.serverPort();
    }

    /** {@return the payload that has arrived at both ends, including retransmissions} */
    public long deliveredBytes() {
        return flow.deliveredBytes();
    }

    @Override
    public String toString() {
        return flow.service() + " connection from " + flow;
    }
}
