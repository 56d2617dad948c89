/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;

/**
 * Tests a UDP port by sending it a {@link PortProbeDatagram}. If no process holds the port, its machine responds with ICMP
 * "port unreachable", which only a connected socket gets to see. A paused process still holds its port, and later drops the
 * probe. Never blocks.
 */
final class UdpPortProbe implements Environment.PortProbe {
    private final DatagramChannel channel;

    private UdpPortProbe(DatagramChannel channel) {
        this.channel = channel;
    }

    static Environment.PortProbe start(InetSocketAddress target) {
        try {
            UdpPortProbe probe = new UdpPortProbe(DatagramChannel.open());
            try {
                probe.channel.configureBlocking(false);
                probe.channel.connect(target).write(ByteBuffer.wrap(PortProbeDatagram.bytes()));
                return probe;
            } catch (IOException | RuntimeException e) {
                probe.channel.close();
                throw e;
            }
        } catch (IOException | RuntimeException e) {
            return () -> false; // without the evidence, the caller waits longer
        }
    }

    @Override
    public boolean finish() {
        try (channel) {
            channel.read(ByteBuffer.allocate(1));
            return false;
        } catch (IOException e) {
            return e instanceof PortUnreachableException;
        }
    }
}
