/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.kernel;

import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.HashMap;
import java.util.Map;

/** Forwards a UDP port as a load balancer or NAT does: each client gets a port of its own, and replies come from the forwarded one. */
public final class UdpForwarder {
    private final Machine machine;
    private final InetSocketAddress target;
    private final UdpSocket front;
    private final Map<InetSocketAddress, UdpSocket> clients = new HashMap<>();

    private UdpForwarder(Machine machine, InetSocketAddress target) {
        this.machine = machine;
        this.target = target;
        this.front = bind(target.getPort(), this::forward);
    }

    /** Makes a machine forward the port of the target, for the rest of the simulation. */
    public static void start(Machine machine, InetSocketAddress target) {
        var _ = new UdpForwarder(machine, target); // its socket keeps it
    }

    private void forward() {
        UdpSocket.Datagram request = front.read();
        UdpSocket back = clients.computeIfAbsent(request.sender(), client -> bind(0, () -> reply(client)));
        send(back, request.bytes(), target);
    }

    private void reply(InetSocketAddress client) {
        UdpSocket back = clients.get(client);
        if (back != null) {
            send(front, back.read().bytes(), client);
        }
    }

    private UdpSocket bind(int port, Runnable onReadable) {
        try {
            return new UdpSocket(machine, new InetSocketAddress(machine.address(), port), onReadable);
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void send(UdpSocket socket, byte[] bytes, InetSocketAddress to) {
        try {
            socket.send(bytes, to);
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }
}
