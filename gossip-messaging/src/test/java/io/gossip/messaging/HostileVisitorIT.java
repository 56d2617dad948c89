/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static io.gossip.messaging.Talkers.inbox;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.messaging.frame.Frame;
import io.gossip.messaging.frame.FrameCodec;
import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.frame.Role;
import io.gossip.messaging.internal.connection.Connection;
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
class HostileVisitorIT {

    private final Talkers cluster = new Talkers();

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
        ForeignVisitor client = new ForeignVisitor(cluster.vertx, ForeignVisitor.port(a, "b"));
        PeerId idOfA = ForeignVisitor.id(b, "a");
        PeerId idOfB = ForeignVisitor.id(a, "b");

        client.write(FrameCodec.encode(new Frame.Hello(Role.MEMBER, "elsewhere", idOfA))
                .appendBuffer(ForeignVisitor.data(idOfA, idOfB, 1, Buffer.buffer("forged"))));

        assertThat(client.awaitClose()).contains("not 'elsewhere'");
        Waiting.result(a.direct("b", Buffer.buffer("true")));
        assertThat(delivered).containsExactly("true");
    }

    @Test
    void ignoresFramesAfterHelloThatContradictsCertificate(@TempDir Path folder) {
        Authority authority = new Authority(folder);
        MessageNode a = cluster.start("a", Talkers.options().setTls(authority.issue("a", "a")));
        MessageNode b = cluster.start("b", Talkers.options().setTls(authority.issue("b", "b")));
        List<String> delivered = inbox(b);
        cluster.awaitPeers(1);
        MessagingTls files = authority.issue("mallory", "mallory");
        NetClientOptions options = new NetClientOptions().setSsl(true).setHostnameVerificationAlgorithm("");
        options.setKeyCertOptions(
                new PemKeyCertOptions().addCertPath(files.certificatePath()).addKeyPath(files.keyPath()));
        options.setTrustOptions(new PemTrustOptions().addCertPath(files.trustPath()));
        ForeignVisitor mallory = new ForeignVisitor(cluster.vertx, ForeignVisitor.port(a, "b"), options);

        PeerId idOfA = ForeignVisitor.id(b, "a");
        Buffer forged = ForeignVisitor.data(idOfA, ForeignVisitor.id(a, "b"), 1, Buffer.buffer("forged by mallory"));
        mallory.socket.write(ForeignVisitor.hello(idOfA).appendBuffer(forged));

        assertThat(mallory.awaitClose()).contains("does not name 'a'");
        Waiting.result(a.direct("b", Buffer.buffer("true")));
        assertThat(delivered).containsExactly("true");
    }

    @Test
    void discardsTruncatedFrame() {
        MessageNode a = cluster.start("a");
        List<String> delivered = inbox(cluster.start("b", Talkers.longTimeoutOptions()));
        cluster.start("c");
        cluster.awaitPeers(2);
        int port = ForeignVisitor.port(a, "b");
        Buffer whole = ForeignVisitor.data(
                ForeignVisitor.id(a, "c"), ForeignVisitor.id(a, "b"), 1, Buffer.buffer("0123456789"));
        ForeignVisitor first = new ForeignVisitor(cluster.vertx, port);
        first.write(ForeignVisitor.hello(ForeignVisitor.id(a, "c")));
        first.awaitHello();

        first.write(whole.getBuffer(0, whole.length() - 5));
        first.close();
        ForeignVisitor second = new ForeignVisitor(cluster.vertx, port);
        second.write(ForeignVisitor.hello(ForeignVisitor.id(a, "c")));
        second.awaitHello();
        second.write(whole);

        Waiting.until(() -> !delivered.isEmpty(), () -> "nothing heard");
        assertThat(delivered).containsExactly("0123456789");
    }

    @Test
    void aFrameMayTakeLongerThanTheSilenceTimeout() {
        MessageNode a = cluster.start("a");
        List<String> delivered = inbox(cluster.start("b", Talkers.options().setSilenceTimeout(Duration.ofSeconds(4))));
        cluster.start("c");
        cluster.awaitPeers(2);
        ForeignVisitor slow = new ForeignVisitor(cluster.vertx, ForeignVisitor.port(a, "b"));
        Buffer frame = ForeignVisitor.data(
                ForeignVisitor.id(a, "c"), ForeignVisitor.id(a, "b"), 1, Buffer.buffer("0123456789".repeat(2)));
        slow.write(ForeignVisitor.hello(ForeignVisitor.id(a, "c")));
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

        Waiting.until(() -> !delivered.isEmpty(), () -> "nothing heard");
    }

    @Test
    void rejectsLargeFrameBeforeHello() {
        MessageNode a = cluster.start("a");
        cluster.start("b");
        cluster.awaitPeers(1);
        ForeignVisitor stranger = new ForeignVisitor(cluster.vertx, ForeignVisitor.port(a, "b"));

        stranger.write(Buffer.buffer().appendInt(5_000));

        assertThat(stranger.awaitClose()).contains("at most 4096 are allowed");
    }

    @Test
    void detectsFrozenPeerWithFullBuffers() throws IOException {
        MessageNode a = cluster.start("a", Talkers.shortSilenceOptions().setMaxUnconfirmedBytes(64 << 20));
        List<Socket> accepted = new CopyOnWriteArrayList<>();
        try (ServerSocket blackHole = new ServerSocket()) {
            blackHole.setReceiveBufferSize(4_096);
            blackHole.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            cluster.start("b", Talkers.options().setAdvertiseAddress("127.0.0.1:" + blackHole.getLocalPort()));
            cluster.awaitPeers(1);
            Buffer hello = ForeignVisitor.hello(ForeignVisitor.id(a, "b"));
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
                socket.getOutputStream().write(hello.getBytes());
                accepted.add(socket);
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
                ForeignVisitor.data(new PeerId("a", 1, 1), new PeerId("b", 1, 1), 1, Buffer.buffer(new byte[100_000]));
        NetServer server = cluster.vertx.createNetServer().connectHandler(socket -> {
            Connection connection =
                    new Connection(cluster.vertx, socket, Talkers.options()::limits, new CloseRecorder(result));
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

            assertThat(Waiting.result(result.future())).isEqualTo("enough");
            Waiting.result(gone.future());
        }
    }

    /** A listener that records only the close reason. */
    private record CloseRecorder(Promise<String> end) implements Connection.Listener {
        @Override
        public void helloReceived(Connection connection) {}

        @Override
        public void received(Connection connection, Frame frame) {}

        @Override
        public void writable(Connection connection) {}

        @Override
        public void closed(Connection connection, String reason) {
            end.complete(reason);
        }
    }
}
