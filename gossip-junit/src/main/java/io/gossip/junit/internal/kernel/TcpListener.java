/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.kernel;

import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Queue;

/** A listening TCP port. The kernel completes handshakes whether or not its process runs. */
public final class TcpListener {
    private final Machine machine;
    private final InetSocketAddress local;
    private final Service service;
    private final Runnable onAcceptable;
    private final Queue<TcpSocket> backlog = new ArrayDeque<>();

    /** Binds a port. {@code onAcceptable} is called whenever a connection has been established. */
    public TcpListener(Machine machine, InetSocketAddress wanted, Service service, Runnable onAcceptable)
            throws BindException {
        this.machine = machine;
        this.local = machine.claim(wanted, machine.tcpPorts());
        this.service = service;
        this.onAcceptable = onAcceptable;
        machine.listen(this);
    }

    public InetSocketAddress local() {
        return local;
    }

    Service service() {
        return service;
    }

    /** Queues an established connection. Returns false if the port has been closed since the handshake began. */
    boolean offer(TcpSocket socket) {
        if (!equals(machine.tcpPorts().get(local.getPort()))) {
            return false;
        }
        backlog.add(socket);
        onAcceptable.run();
        return true;
    }

    public boolean isAcceptable() {
        return !backlog.isEmpty();
    }

    /** Takes the next connection. The port must be {@linkplain #isAcceptable acceptable}. */
    public TcpSocket accept() {
        return backlog.remove();
    }

    /** Closes the port, and resets the connections that were not accepted. */
    public void close() {
        machine.tcpPorts().remove(local.getPort(), this);
        backlog.forEach(TcpSocket::abort);
        backlog.clear();
    }
}
