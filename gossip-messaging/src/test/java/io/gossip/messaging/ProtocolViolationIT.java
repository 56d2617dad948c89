/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static io.gossip.messaging.MessagingCluster.inbox;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.connection.FrameConnection;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.frame.FrameCodec;
import io.gossip.messaging.internal.frame.Role;
import io.gossip.testkit.Waiting;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a member handles peers that violate the connection protocol. */
class ProtocolViolationIT {

    private final MessagingCluster cluster = new MessagingCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void ignoresFramesAfterRejectedHello() {
        MessageNode a = cluster.start("a");
        MessageNode b = cluster.start("b");
        List<String> delivered = inbox(b);
        cluster.awaitPeers(1);
        RawFrameClient client = new RawFrameClient(cluster.vertx, RawFrameClient.port(a, "b"));
        PeerId idOfA = RawFrameClient.id(b, "a");
        PeerId idOfB = RawFrameClient.id(a, "b");

        client.write(FrameCodec.encode(new Frame.Hello(Role.MEMBER, "elsewhere", idOfA))
                .appendBuffer(RawFrameClient.data(idOfA, idOfB, 1, Buffer.buffer("forged"))));

        assertThat(client.awaitClose()).contains("not 'elsewhere'");
        Waiting.result(a.direct("b", Buffer.buffer("true")));
        assertThat(delivered).containsExactly("true");
    }

    @Test
    void ignoresFramesAfterHelloThatContradictsCertificate(@TempDir Path folder) {
        TestCertificateAuthority authority = new TestCertificateAuthority(folder);
        MessageNode a = cluster.start("a", MessagingCluster.options().setTls(authority.issue("a", "a")));
        MessageNode b = cluster.start("b", MessagingCluster.options().setTls(authority.issue("b", "b")));
        List<String> delivered = inbox(b);
        cluster.awaitPeers(1);
        MessagingTls files = authority.issue("mallory", "mallory");
        NetClientOptions options = new NetClientOptions().setSsl(true).setHostnameVerificationAlgorithm("");
        options.setKeyCertOptions(
                new PemKeyCertOptions().addCertPath(files.certificatePath()).addKeyPath(files.keyPath()));
        options.setTrustOptions(new PemTrustOptions().addCertPath(files.trustPath()));
        RawFrameClient mallory = new RawFrameClient(cluster.vertx, RawFrameClient.port(a, "b"), options);

        PeerId idOfA = RawFrameClient.id(b, "a");
        Buffer forged = RawFrameClient.data(idOfA, RawFrameClient.id(a, "b"), 1, Buffer.buffer("forged by mallory"));
        mallory.socket.write(RawFrameClient.hello(idOfA).appendBuffer(forged));

        assertThat(mallory.awaitClose()).contains("does not name 'a'");
        Waiting.result(a.direct("b", Buffer.buffer("true")));
        assertThat(delivered).containsExactly("true");
    }

    @Test
    void discardsTruncatedFrame() {
        MessageNode a = cluster.start("a");
        List<String> delivered = inbox(cluster.start("b", MessagingCluster.longTimeoutOptions()));
        cluster.start("c");
        cluster.awaitPeers(2);
        int port = RawFrameClient.port(a, "b");
        Buffer whole = RawFrameClient.data(
                RawFrameClient.id(a, "c"), RawFrameClient.id(a, "b"), 1, Buffer.buffer("0123456789"));
        RawFrameClient first = new RawFrameClient(cluster.vertx, port);
        first.write(RawFrameClient.hello(RawFrameClient.id(a, "c")));
        first.awaitHello();

        first.write(whole.getBuffer(0, whole.length() - 5));
        first.close();
        RawFrameClient second = new RawFrameClient(cluster.vertx, port);
        second.write(RawFrameClient.hello(RawFrameClient.id(a, "c")));
        second.awaitHello();
        second.write(whole);

        Waiting.until(() -> !delivered.isEmpty(), () -> "nothing delivered");
        assertThat(delivered).containsExactly("0123456789");
    }

    @Test
    void aFrameMayTakeLongerThanTheSilenceTimeout() {
        MessageNode a = cluster.start("a");
        List<String> delivered =
                inbox(cluster.start("b", MessagingCluster.options().setSilenceTimeout(Duration.ofSeconds(4))));
        cluster.start("c");
        cluster.awaitPeers(2);
        RawFrameClient slow = new RawFrameClient(cluster.vertx, RawFrameClient.port(a, "b"));
        Buffer frame = RawFrameClient.data(
                RawFrameClient.id(a, "c"), RawFrameClient.id(a, "b"), 1, Buffer.buffer("0123456789".repeat(2)));
        slow.write(RawFrameClient.hello(RawFrameClient.id(a, "c")));
        int pieces = 60;

        cluster.vertx.setPeriodic(150, new Handler<>() {
            private int sent;

            @Override
            public void handle(Long timer) {
                int from = frame.length() * sent / pieces;
                int to = frame.length() * ++sent / pieces;
                slow.socket.write(frame.getBuffer(from, to));
                if (sent == pieces) {
                    cluster.vertx.cancelTimer(timer);
                }
            }
        });

        Waiting.until(() -> !delivered.isEmpty(), () -> "nothing delivered");
    }

    @Test
    void rejectsLargeFrameBeforeHello() {
        MessageNode a = cluster.start("a");
        cluster.start("b");
        cluster.awaitPeers(1);
        RawFrameClient client = new RawFrameClient(cluster.vertx, RawFrameClient.port(a, "b"));

        client.write(Buffer.buffer().appendInt(5_000));

        assertThat(client.awaitClose()).contains("1 to 4096 are allowed");
    }

    @Test
    void detectsFrozenPeerWithFullBuffers() throws IOException {
        MessageNode a =
                cluster.start("a", MessagingCluster.shortSilenceOptions().setMaxUnconfirmedBytes(64 << 20));
        List<Socket> accepted = new CopyOnWriteArrayList<>();
        try (ServerSocket blackHole = new ServerSocket()) {
            blackHole.setReceiveBufferSize(4_096);
            blackHole.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            cluster.start("b", MessagingCluster.options().setAdvertiseAddress("127.0.0.1:" + blackHole.getLocalPort()));
            cluster.awaitPeers(1);
            Buffer hello = RawFrameClient.hello(RawFrameClient.id(a, "b"));
            Thread greeter = new Thread(() -> sendHelloToAll(blackHole, accepted, hello));
            greeter.start();

            for (int i = 0; i < 30; i++) {
                a.direct("b", Buffer.buffer(new byte[1 << 20]));
            }

            Waiting.until(() -> accepted.size() > 1, () -> "still waits for the first connection");
        }
    }

    private static void sendHelloToAll(ServerSocket server, List<Socket> accepted, Buffer hello) {
        try {
            while (true) {
                Socket socket = server.accept();
                try {
                    socket.getOutputStream().write(hello.getBytes());
                    accepted.add(socket);
                } catch (IOException reset) { // this thread was late, and the member will connect again
                    socket.close();
                }
            }
        } catch (IOException closed) {
            for (Socket socket : accepted) {
                try {
                    socket.close();
                } catch (IOException failure) {
                    throw new UncheckedIOException(failure);
                }
            }
        }
    }

    @Test
    void closingDoesNotWaitForAReaderThatNeverReads() throws IOException {
        Promise<String> result = Promise.promise();
        Promise<Void> gone = Promise.promise();
        Buffer piece =
                RawFrameClient.data(new PeerId("a", 1, 1), new PeerId("b", 1, 1), 1, Buffer.buffer(new byte[100_000]));
        NetServer server = cluster.vertx.createNetServer().connectHandler(socket -> {
            FrameConnection connection = new FrameConnection(
                    cluster.vertx, socket, MessagingCluster.options()::limits, new CloseRecorder(result));
            for (int i = 0; i < 200; i++) {
                connection.send(piece);
            }
            connection.close("enough");
            connection.close("once more");
            // The connection owns the socket's close handler, so a failing write is used to detect the close.
            cluster.vertx.setPeriodic(
                    20,
                    timer -> socket.write(Buffer.buffer("x")).onFailure(closed -> {
                        cluster.vertx.cancelTimer(timer);
                        gone.tryComplete();
                    }));
        });
        int port = Waiting.result(server.listen(0, "127.0.0.1")).actualPort();
        try (Socket deaf = new Socket()) {
            deaf.setReceiveBufferSize(4_096);
            deaf.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));

            assertThat(Waiting.result(result.future())).isEqualTo("was closed by this member: enough");
            Waiting.result(gone.future());
        }
    }

    /** A listener that records only the close reason. */
    private record CloseRecorder(Promise<String> end) implements FrameConnection.Listener {
        @Override
        public void helloReceived(FrameConnection connection) {}

        @Override
        public void received(FrameConnection connection, Frame frame) {}

        @Override
        public void writable(FrameConnection connection) {}

        @Override
        public void closed(FrameConnection connection, String reason) {
            end.complete(reason);
        }
    }
}
