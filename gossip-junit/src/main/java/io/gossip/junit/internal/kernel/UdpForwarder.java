/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.kernel;

import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Forwards a UDP port as a load balancer or NAT does. Each address and port of a client gets a port of its own and keeps its backend,
 * and replies come from the forwarded port.
 */
public final class UdpForwarder {
    private final Machine machine;
    private final UnaryOperator<InetSocketAddress> chooseBackend;
    private final UdpSocket front;
    private final Map<InetSocketAddress, UdpSocket> clients = new HashMap<>();
    private final Map<InetSocketAddress, InetSocketAddress> backends = new HashMap<>();

    private UdpForwarder(Machine machine, int port, UnaryOperator<InetSocketAddress> chooseBackend) {
        this.machine = machine;
        this.chooseBackend = chooseBackend;
        this.front = bind(port, this::forward);
    }

    /** Makes a machine forward a port for the rest of the simulation. The function gets each new client. */
    public static void start(Machine machine, int port, UnaryOperator<InetSocketAddress> chooseBackend) {
        var _ = new UdpForwarder(machine, port, chooseBackend); // its socket keeps it
    }

    private void forward() {
        UdpSocket.Datagram request = front.read();
        UdpSocket back = clients.computeIfAbsent(request.sender(), client -> bind(0, () -> reply(client)));
        send(back, request.bytes(), backends.computeIfAbsent(request.sender(), chooseBackend));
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
