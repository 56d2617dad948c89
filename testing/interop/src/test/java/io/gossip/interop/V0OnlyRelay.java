/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.wire.ProtocolVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A UDP relay that makes a member look like a release that predates protocol V1. It silently drops all incoming
 * datagrams that are not V0, and forwards the others and their responses. Thread-safe.
 */
final class V0OnlyRelay implements AutoCloseable {
    private static final int VERSION_OFFSET = 2;
    private static final int MAX_DATAGRAM = 65_507;

    private final DatagramSocket front;
    private volatile @Nullable SocketAddress member;
    private final Map<SocketAddress, DatagramSocket> upstreams = new HashMap<>();
    private final AtomicInteger passed = new AtomicInteger();
    private final AtomicInteger lost = new AtomicInteger();

    V0OnlyRelay() {
        try {
            front = new DatagramSocket(new InetSocketAddress(InetAddress.getByName(NetworkVariant.V0_IPV4.host), 0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        pump(front, this::asked);
    }

    /** Starts forwarding to a member on the loopback interface. */
    void forwardTo(GossipAddress listening) {
        member = new InetSocketAddress(front.getLocalAddress(), listening.port());
    }

    GossipAddress address() {
        return GossipAddress.parse(NetworkVariant.V0_IPV4.host + ":" + front.getLocalPort());
    }

    /** Returns the number of V0 datagrams that were forwarded. */
    int passed() {
        return passed.get();
    }

    /** Returns the number of datagrams in other versions that were dropped. */
    int lost() {
        return lost.get();
    }

    private interface Handler {
        void handle(DatagramPacket packet) throws IOException;
    }

    private static void pump(DatagramSocket socket, Handler handler) {
        Thread thread = new Thread(
                () -> {
                    while (!socket.isClosed()) {
                        try {
                            DatagramPacket packet = new DatagramPacket(new byte[MAX_DATAGRAM], MAX_DATAGRAM);
                            socket.receive(packet);
                            handler.handle(packet);
                        } catch (IOException e) {
                            // The socket is closed or the member is gone, so the datagram is dropped.
                        }
                    }
                },
                "old program");
        thread.setDaemon(true);
        thread.start();
    }

    private void asked(DatagramPacket packet) throws IOException {
        if (packet.getLength() <= VERSION_OFFSET || packet.getData()[VERSION_OFFSET] != ProtocolVersion.V0.code()) {
            lost.incrementAndGet();
            return;
        }
        SocketAddress target = member;
        if (target != null) {
            passed.incrementAndGet();
            behind(packet.getSocketAddress()).send(new DatagramPacket(packet.getData(), packet.getLength(), target));
        }
    }

    private synchronized DatagramSocket behind(SocketAddress client) throws IOException {
        DatagramSocket known = upstreams.get(client);
        if (known != null) {
            return known;
        }
        if (front.isClosed()) {
            throw new IOException("closed");
        }
        DatagramSocket made = new DatagramSocket(new InetSocketAddress(front.getLocalAddress(), 0));
        upstreams.put(client, made);
        pump(made, answer -> front.send(new DatagramPacket(answer.getData(), answer.getLength(), client)));
        return made;
    }

    @Override
    public synchronized void close() {
        front.close();
        List<DatagramSocket> all = new ArrayList<>(upstreams.values());
        all.forEach(DatagramSocket::close);
    }
}
