/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.kernel;

import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.Queue;

/** A bound UDP socket. The kernel fills its receive buffer whether or not its process runs, and drops what does not fit. */
public final class UdpSocket {
    /** The default of {@code net.core.rmem_max}, to which Linux lowers what a program asks for. */
    private static final int RECEIVE_BUFFER_BYTES = 212_992;

    private static final int MAX_DATAGRAM_BYTES = 65_507;

    /** The memory that a queued datagram takes besides its payload. */
    private static final int OVERHEAD_BYTES = 300;

    /** A received datagram. */
    public record Datagram(byte[] bytes, InetSocketAddress sender) {}

    private final Machine machine;
    private final InetSocketAddress local;
    private final Runnable onReadable;
    private final Queue<Datagram> received = new ArrayDeque<>();
    private int receivedBytes;
    private boolean wasRefused;

    /** Binds a socket. {@code onReadable} is called whenever a datagram has been queued. */
    public UdpSocket(Machine machine, InetSocketAddress wanted, Runnable onReadable) throws BindException {
        this.machine = machine;
        this.local = machine.claim(wanted, machine.udpPorts());
        this.onReadable = onReadable;
        machine.udpPorts().put(local.getPort(), this);
    }

    public InetSocketAddress local() {
        return local;
    }

    public void send(byte[] bytes, InetSocketAddress target) throws SocketException {
        if (bytes.length > MAX_DATAGRAM_BYTES) {
            throw new SocketException("Message too long");
        }
        Machine other = machine.route(target.getAddress());
        if (other == null) {
            return;
        }
        machine.fabric().trace().add(bytes);
        InetSocketAddress sender = new InetSocketAddress(machine.sourceFor(target.getAddress()), local.getPort());
        machine.linkTo(other).sendDatagram(bytes.length, () -> arrive(other, target, new Datagram(bytes, sender)));
    }

    private void arrive(Machine other, InetSocketAddress target, Datagram datagram) {
        if (other.blocks(Service.GOSSIP)) {
            return;
        }
        UdpSocket receiver = other.udpPorts().get(target.getPort());
        if (receiver == null || !Machine.matches(receiver.local, target) || other.rejects(machine, Service.GOSSIP)) {
            other.linkTo(machine).sendDatagram(0, () -> wasRefused = true);
        } else if (receiver.receivedBytes < RECEIVE_BUFFER_BYTES) {
            receiver.receivedBytes += datagram.bytes().length + OVERHEAD_BYTES;
            receiver.received.add(datagram);
            receiver.onReadable.run();
        }
    }

    /** {@return whether ICMP "port unreachable" has come back for a datagram} */
    public boolean wasRefused() {
        return wasRefused;
    }

    public boolean isReadable() {
        return !received.isEmpty();
    }

    /** Takes the next datagram. The socket must be {@linkplain #isReadable readable}. */
    public Datagram read() {
        Datagram datagram = received.remove();
        receivedBytes -= datagram.bytes().length + OVERHEAD_BYTES;
        return datagram;
    }

    public void close() {
        machine.udpPorts().remove(local.getPort(), this);
    }
}
