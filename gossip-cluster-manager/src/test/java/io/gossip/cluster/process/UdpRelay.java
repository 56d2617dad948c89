/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import io.gossip.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A UDP relay on the loopback interface that can partition the gossip traffic between members. Each member advertises a
 * port of the relay, which forwards a datagram as if it came from the sender's advertised port. The event bus is not
 * partitioned, so a reply from the other side reveals a consumer that should have been removed.
 */
final class UdpRelay implements AutoCloseable {
    /** The relay's channel for a member, and the address on which the member itself listens. */
    private record Port(DatagramChannel channel, InetSocketAddress member) {}

    private final Selector selector;
    private final Map<String, Port> ports = new TreeMap<>();
    private final Set<String> isolated = ConcurrentHashMap.newKeySet();

    UdpRelay(List<String> nodeIds) throws IOException {
        selector = Selector.open();
        for (String nodeId : nodeIds) {
            DatagramChannel channel = bind();
            channel.configureBlocking(false);
            ports.put(
                    nodeId,
                    new Port(channel, new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.next())));
            channel.register(selector, SelectionKey.OP_READ, nodeId);
        }
        Thread forwarder = new Thread(this::forward, "relay");
        forwarder.setDaemon(true);
        forwarder.start();
    }

    private static DatagramChannel bind() throws IOException {
        return DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    private Port port(String nodeId) {
        return Objects.requireNonNull(ports.get(nodeId));
    }

    /** {@return the address on which a member must listen} */
    String listenAddress(String nodeId) {
        return "127.0.0.1:" + port(nodeId).member().getPort();
    }

    /** {@return the address that a member must advertise} */
    String address(String nodeId) {
        return "127.0.0.1:" + port(nodeId).channel().socket().getLocalPort();
    }

    /** {@return the advertised addresses of all members} */
    List<String> addresses() {
        return ports.keySet().stream().map(this::address).toList();
    }

    /** Drops all datagrams between these members and the others. */
    void partition(Set<String> nodeIds) {
        isolated.addAll(nodeIds);
    }

    void heal() {
        isolated.clear();
    }

    private void forward() {
        ByteBuffer datagram = ByteBuffer.allocate(65_535);
        while (selector.isOpen()) {
            try {
                selector.select(key -> forward(key, datagram));
            } catch (IOException | RuntimeException closed) {
                // Sending to a stopped member can fail. The loop ends when the selector is closed.
            }
        }
    }

    private void forward(SelectionKey key, ByteBuffer datagram) {
        String target = (String) key.attachment();
        try {
            datagram.clear();
            SocketAddress source = ((DatagramChannel) key.channel()).receive(datagram);
            for (Map.Entry<String, Port> sender : ports.entrySet()) {
                if (sender.getValue().member().equals(source)
                        && isolated.contains(sender.getKey()) == isolated.contains(target)) {
                    sender.getValue()
                            .channel()
                            .send(datagram.flip(), port(target).member());
                }
            }
        } catch (IOException undeliverable) {
            // The target has stopped, so the datagram is lost.
        }
    }

    @Override
    public void close() throws IOException {
        selector.close();
        for (Port port : ports.values()) {
            port.channel().close();
        }
    }
}
