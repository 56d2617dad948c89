/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The limit for a join: a new JVM reads the values from a socket into one array each, and keeps them. */
public final class SocketCopy {
    private static final int BUFFER_BYTES = 1 << 20;

    private SocketCopy() {}

    /**
     * Receives the values, and confirms that with one byte.
     *
     * @param args the sender's port on the loopback, and the number of values
     * @throws IOException if the connection fails
     */
    public static void main(String[] args) throws IOException {
        byte[][] values = new byte[Integer.parseInt(args[1])][];
        ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES).flip();
        try (SocketChannel sender = SocketChannel.open(loopback(Integer.parseInt(args[0])))) {
            for (int i = 0; i < values.length; i++) {
                while (buffer.remaining() < SessionServer.VALUE_BYTES) {
                    if (sender.read(buffer.compact()) < 0) {
                        throw new EOFException("The sender closed the connection after " + i + " values");
                    }
                    buffer.flip();
                }
                values[i] = new byte[SessionServer.VALUE_BYTES];
                buffer.get(values[i]);
            }
            sender.write(ByteBuffer.wrap(values[values.length - 1], 0, 1));
        }
    }

    /** Starts a receiver with the flags of a member, and returns the seconds until it has all values. */
    static double measure(RunSettings settings, Deadline deadline) throws IOException {
        try (ServerSocketChannel server = ServerSocketChannel.open().bind(loopback(0))) {
            List<String> command = SessionServerProcess.javaCommand(Side.GOSSIP, settings);
            command.addAll(List.of(
                    "-cp",
                    BenchmarkPaths.CLASSES.toString(),
                    SocketCopy.class.getName(),
                    Integer.toString(server.socket().getLocalPort()),
                    Integer.toString(settings.entries())));
            long startNanos = System.nanoTime();
            Process receiver = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(BenchmarkPaths.LOGS.resolve("copy.log").toFile())
                    .start();
            try {
                deadline.await(CompletableFuture.runAsync(
                        () -> send(server, (long) settings.entries() * SessionServer.VALUE_BYTES)));
                return (System.nanoTime() - startNanos) / 1e9;
            } finally {
                receiver.destroyForcibly().onExit().join();
            }
        }
    }

    private static void send(ServerSocketChannel server, long bytes) {
        ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        try (SocketChannel receiver = server.accept()) {
            long left = bytes;
            while (left > 0) {
                left -= receiver.write(buffer.clear().limit((int) Math.min(left, BUFFER_BYTES)));
            }
            if (receiver.read(buffer.clear()) < 0) {
                throw new EOFException("The receiver did not confirm the copy");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
