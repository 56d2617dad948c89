/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.kernel;

/** One TCP connection as a stateful firewall sees it. A direction that has been dropped stays so, and neither end is told. */
public final class Flow {
    private final TcpSocket opener;
    private final Machine client;
    private final Machine server;
    private final Service service;
    private final long openedNanos;
    private long lastPacketNanos;
    private long deliveredBytes;
    private boolean dropsToServer;
    private boolean dropsToClient;

    Flow(TcpSocket opener, Machine client, Machine server, Service service) {
        this.opener = opener;
        this.client = client;
        this.server = server;
        this.service = service;
        this.openedNanos = client.fabric().scheduler().nowNanos();
        this.lastPacketNanos = openedNanos;
    }

    /** {@return when the server's kernel accepted it} */
    public long openedNanos() {
        return openedNanos;
    }

    /** {@return the number of the client's port} */
    public int clientPort() {
        return opener.local().getPort();
    }

    public Machine client() {
        return client;
    }

    public Machine server() {
        return server;
    }

    public Service service() {
        return service;
    }

    public int serverPort() {
        return opener.remote().getPort();
    }

    /** {@return whether the client still uses the connection} */
    public boolean isOpen() {
        return opener.isOpen();
    }

    /** {@return the payload that has passed in both directions, including retransmissions} */
    public long deliveredBytes() {
        return deliveredBytes;
    }

    public void drop(boolean toServer, boolean toClient) {
        dropsToServer |= toServer;
        dropsToClient |= toClient;
    }

    public void reset() {
        opener.resetBothEnds();
    }

    boolean isDropped() {
        return dropsToServer && dropsToClient;
    }

    long lastPacketNanos() {
        return lastPacketNanos;
    }

    /** Takes note of a packet, and returns whether it gets through. */
    boolean passes(TcpSocket target, int bytes) {
        client.fabric().forgetIfIdle(this);
        if (target.equals(opener) ? dropsToClient : dropsToServer) {
            return false;
        }
        lastPacketNanos = client.fabric().scheduler().nowNanos();
        deliveredBytes += bytes;
        return true;
    }

    @Override
    public String toString() {
        return client + ":" + clientPort() + " to " + server + ":" + serverPort();
    }
}
