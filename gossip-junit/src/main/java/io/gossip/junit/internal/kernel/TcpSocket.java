/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.kernel;

import io.gossip.junit.internal.kernel.TcpSender.Segment;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One end of a TCP connection, as the kernel keeps it. It acknowledges and buffers data whether or not its process runs, and outlives the
 * process until its data is delivered.
 *
 * <p>Packets refer to their target socket directly. A socket that has ended, or that a power failure has erased, answers with a reset,
 * as a kernel does for a connection that it does not know.
 */
public final class TcpSocket {
    private static final int SYN_RETRIES = 6;
    private static final Segment WINDOW_UPDATE = new Segment(-1, new byte[0], false, 0, 0);

    /** The other end, and the way to it. */
    private record Connection(TcpSocket peer, Link link, TcpSender sender, Flow flow) {}

    private final Machine machine;
    private final KeepAlive keepAlive;
    private final int powerFailures;
    private final InetSocketAddress local;
    private final InetSocketAddress remote;

    /** The port that this socket was accepted from; null at the client. */
    private final @Nullable TcpListener listener;

    private final Map<Long, Segment> outOfOrder = new HashMap<>();
    private final Queue<byte[]> received = new ArrayDeque<>();

    private @Nullable Connection connection;
    private Runnable onChange = () -> {};
    private long expectedNumber;
    private long readBytes;
    private long advertisedBytes;
    private boolean isOffered;
    private boolean hasFin;
    private boolean isClosed;
    private boolean hasEnded;
    private @Nullable IOException failure;

    private TcpSocket(
            Machine machine, InetSocketAddress local, InetSocketAddress remote, @Nullable TcpListener listener) {
        this.machine = machine;
        this.keepAlive = new KeepAlive(machine);
        this.powerFailures = machine.powerFailures();
        this.local = local;
        this.remote = remote;
        this.listener = listener;
    }

    /** Begins to connect. The attempt is over when the socket {@linkplain #isConnected is connected} or has a {@link #failure}. */
    public static TcpSocket connect(Machine machine, InetSocketAddress remote) {
        InetSocketAddress local =
                new InetSocketAddress(machine.sourceFor(remote.getAddress()), machine.freePort(machine.tcpPorts()));
        TcpSocket socket = new TcpSocket(machine, local, remote, null);
        socket.sendSyn(0);
        return socket;
    }

    /** Sets the action that runs when the socket may have become connected, readable or writable, or has failed. */
    public void onChange(Runnable action) {
        onChange = action;
    }

    public InetSocketAddress local() {
        return local;
    }

    public InetSocketAddress remote() {
        return remote;
    }

    public boolean isConnected() {
        return connection != null;
    }

    /** {@return why the connection could not be established, or has broken; null if neither has happened} */
    public @Nullable IOException failure() {
        return failure;
    }

    boolean isOpen() {
        return !isClosed && !isGone();
    }

    private boolean isGone() {
        return hasEnded || powerFailures != machine.powerFailures();
    }

    private void sendSyn(int retries) {
        if (isGone() || isConnected()) {
            return;
        }
        if (retries > SYN_RETRIES) {
            fail(new ConnectException("Connection timed out"));
            return;
        }
        Machine server = machine.route(remote.getAddress());
        if (server != null) {
            machine.linkTo(server).sendSegment(0, () -> answerSyn(server));
        }
        machine.at(machine.nanoTime() + TimeUnit.SECONDS.toNanos(1L << retries), () -> sendSyn(retries + 1));
    }

    private void answerSyn(Machine server) {
        if (server.blocksTcp(remote.getPort())) {
            return;
        }
        TcpListener port = server.tcpPorts().get(remote.getPort());
        if (port == null || !Machine.matches(port.local(), remote) || server.rejects(machine, port.service())) {
            server.linkTo(machine).sendSegment(0, () -> {
                if (!isConnected()) {
                    fail(new ConnectException("Connection refused"));
                }
            });
        } else {
            TcpSocket accepted = new TcpSocket(server, /* local= */ remote, /* remote= */ local, port);
            Flow flow = new Flow(this, machine, server, port.service());
            accepted.establish(this, flow).link().sendSegment(0, () -> {
                if (!isGone() && !isConnected()) {
                    machine.fabric().opened(flow);
                    establish(accepted, flow).sender().write(new byte[0]); // the last step of the handshake
                    onChange.run();
                }
            });
        }
    }

    private Connection establish(TcpSocket peer, Flow flow) {
        Link link = machine.linkTo(peer.machine);
        TcpSender sender = new TcpSender(
                machine,
                link,
                segment -> send(segment.bytes().length, () -> peer.receive(segment)),
                () -> fail(new SocketException("Connection timed out")));
        connection = new Connection(peer, link, sender, flow);
        return connection;
    }

    private Connection connection() {
        return Objects.requireNonNull(connection, "The socket is not connected");
    }

    private void send(int bytes, Runnable arrival) {
        if (!isGone()) {
            TcpSocket peer = connection().peer();
            connection().link().sendSegment(bytes, () -> {
                if (!reaches(peer, bytes)) {
                    return;
                }
                if (peer.isGone()) {
                    peer.reset(this);
                } else {
                    peer.keepAlive.heard();
                    arrival.run();
                }
            });
        }
    }

    /** Enables {@code SO_KEEPALIVE}. The socket must be connected. */
    public void keepAlive() {
        keepAlive.start(this);
    }

    void probe() {
        send(0, () -> connection().peer().send(0, () -> {}));
    }

    private boolean reaches(TcpSocket peer, int bytes) {
        return !peer.isBlocked() && connection().flow().passes(peer, bytes);
    }

    private boolean isBlocked() {
        return listener != null && machine.blocks(listener.service());
    }

    private void reset(TcpSocket peer) {
        machine.linkTo(peer.machine).sendSegment(0, () -> {
            if (isConnected() ? reaches(peer, 0) : !peer.isBlocked()) {
                peer.fail(new SocketException("Connection reset"));
            }
        });
    }

    private void receive(Segment segment) {
        boolean isUnwanted = isClosed && segment.number() >= expectedNumber && segment.bytes().length > 0;
        if (isUnwanted || (listener != null && !isOffered && !listener.offer(this))) {
            abort();
            return;
        }
        isOffered = true;
        if (segment.number() >= expectedNumber) {
            outOfOrder.put(segment.number(), segment);
        }
        for (Segment next; (next = outOfOrder.remove(expectedNumber)) != null; expectedNumber++) {
            hasFin |= next.isFin();
            if (next.bytes().length > 0) {
                received.add(next.bytes());
            }
        }
        acknowledge(segment);
        onChange.run();
    }

    private void acknowledge(Segment segment) {
        long read = readBytes;
        advertisedBytes = read;
        TcpSocket peer = connection().peer();
        send(0, () -> peer.acknowledged(segment, read));
    }

    private void acknowledged(Segment segment, long peerReadBytes) {
        TcpSender sender = connection().sender();
        boolean wasFull = sender.writableBytes() == 0;
        sender.acknowledged(segment, peerReadBytes);
        if (isClosed && sender.isIdle()) {
            end();
        } else if (wasFull) {
            onChange.run();
        }
    }

    /** {@return whether {@link #read} has data, or the input has ended} */
    public boolean isReadable() {
        return !received.isEmpty() || isInputOver();
    }

    /** {@return whether all data has been read, and no more will come} */
    public boolean isInputOver() {
        return received.isEmpty() && (hasFin || failure != null);
    }

    /** {@return whether the peer closed the connection in an orderly way, even if a reset followed} */
    public boolean hasFin() {
        return hasFin;
    }

    /** {@return the next bytes; null if there are none now} */
    public byte @Nullable [] read() {
        byte[] bytes = received.poll();
        if (bytes != null) {
            readBytes += bytes.length;
            if (readBytes - advertisedBytes >= TcpSender.BUFFER_BYTES / 4) {
                acknowledge(WINDOW_UPDATE);
            }
        }
        return bytes;
    }

    /** {@return how many bytes the next write may have; 0 while the send buffer is full} */
    public int writableBytes() throws IOException {
        if (failure != null) {
            throw new IOException("Broken pipe");
        }
        return connection().sender().writableBytes();
    }

    public void write(byte[] bytes) {
        // The event bus puts random reply addresses into its messages, so only their length is traced.
        TcpListener port = listener != null ? listener : connection().peer().listener;
        if (port != null && port.service() == Service.PEER) {
            machine.fabric().trace().add(bytes);
        }
        connection().sender().write(bytes);
    }

    /** Closes the socket as a process or its exit does: with a FIN after the written data, or with a reset if input is unread. */
    public void close() {
        keepAlive.stop();
        if (isClosed || isGone()) {
            return;
        }
        isClosed = true;
        onChange = () -> {};
        if (isConnected() && received.isEmpty()) {
            connection().sender().finish();
        } else {
            abort();
        }
    }

    /** Discards the unsent data and sends a reset, as a close with a linger time of 0 does. */
    public void abort() {
        if (isConnected() && !isGone()) {
            reset(connection().peer());
        }
        end();
    }

    /** Fails both ends, as the resets of a proxy or a firewall do. */
    void resetBothEnds() {
        fail(new SocketException("Connection reset"));
        connection().peer().fail(new SocketException("Connection reset"));
    }

    void fail(IOException cause) {
        if (!isGone()) {
            failure = cause;
            end();
            onChange.run();
        }
    }

    private void end() {
        keepAlive.stop();
        hasEnded = true;
        if (connection != null) {
            connection.sender().stop();
            if (listener == null) {
                machine.fabric().ended(connection.flow());
            }
        }
    }
}
