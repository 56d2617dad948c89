/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.security.SharedSecret;
import io.gossip.transport.internal.security.SharedSecretTls;
import io.gossip.transport.internal.security.TlsCredentials;
import io.gossip.transport.tls.ConnectionSecurity;
import io.netty.buffer.ByteBufUtil;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Connections of the life line through real sockets. */
class PeerPortTest {
    abstract static class Sockets {
        private static final GossipAddress ANY_PORT = GossipAddress.parse("127.0.0.1:0");

        private final NodeIdentity caller = member("a", 1);
        private final NodeIdentity called = member("b", -1);
        private final Vertx vertx;
        private final Supplier<ConnectionSecurity> security;
        private final PeerPort port;

        /** {@code security} makes that of one member. */
        Sockets(boolean preferNative, Supplier<ConnectionSecurity> security) {
            this.security = security;
            vertx = Vertx.vertx(
                    new VertxOptions().setPreferNativeTransport(preferNative).setEventLoopPoolSize(1));
            port = open(called);
        }

        @AfterEach
        void close() {
            get(vertx.close());
        }

        @Test
        void bothEndsOfALineSayWhoTheyAreAndHearOfItsEnd() {
            Ends guest = accepting();
            Ends line = new Ends();

            PeerPortConnection connection = connect(port.number(), GreetingFrame.Purpose.LINE, line);
            assertThat(line.next()).isEqualTo(called);
            assertThat(guest.next()).isEqualTo(caller);

            vertx.runOnContext(ignored -> connection.close());
            assertThat(guest.next()).isEqualTo(PeerPortConnection.End.CLOSED);
        }

        @Test
        void bothEndsHearAKeepAlive() {
            Ends guest = accepting();
            Ends line = new Ends();
            PeerPortConnection connection = connect(port.number(), GreetingFrame.Purpose.LINE, line);
            assertThat(line.next()).isEqualTo(called);
            assertThat(guest.next()).isEqualTo(caller);

            vertx.runOnContext(ignored -> connection.keepAlive());

            assertThat(line.next()).isEqualTo(called);
            assertThat(guest.next()).isEqualTo(caller);
        }

        /** What a rejecting firewall does. The other end is a plain socket, so the line is plain too. */
        @Test
        void aResetInResponseToAKeepAliveIsNoSignOfDeath() throws IOException {
            PeerPort plain = get(onLoop(() -> PeerPort.open(vertx, caller, ANY_PORT, ConnectionSecurity.NONE)));
            Ends line = new Ends();
            try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                GossipAddress target = GossipAddress.parse("127.0.0.1:" + server.getLocalPort());
                PeerPortConnection connection = get(
                        onLoop(() -> Future.succeededFuture(plain.connect(target, GreetingFrame.Purpose.LINE, line))));
                try (Socket socket = server.accept()) {
                    int frameBytes = GreetingFrame.HEAD_BYTES + caller.wireLength();
                    socket.getInputStream().readNBytes(frameBytes);
                    vertx.runOnContext(ignored -> connection.keepAlive());
                    socket.getInputStream().readNBytes(frameBytes);
                    socket.setSoLinger(true, 0);
                }
            }

            assertThat(line.next()).isEqualTo(PeerPortConnection.End.FAILED);
        }

        @Test
        void aProbeTellsAClosedUdpPortFromOneThatNobodyReads() throws IOException {
            GossipAddress target;
            try (DatagramSocket unread = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
                target = GossipAddress.parse("127.0.0.1:" + unread.getLocalPort());
                assertThat(port.probe(target).finish()).isFalse();
            }

            assertThat(IntStream.range(0, 1_000)
                            .anyMatch(attempt -> port.probe(target).finish()))
                    .isTrue();
        }

        @Test
        void aLineThatIsLetGoSaysSo() {
            Ends guest = accepting();
            Ends line = new Ends();
            PeerPortConnection connection = connect(port.number(), GreetingFrame.Purpose.LINE, line);
            assertThat(line.next()).isEqualTo(called);

            vertx.runOnContext(ignored -> connection.release());

            assertThat(guest.next()).isEqualTo(caller);
            assertThat(guest.next()).isEqualTo(PeerPortConnection.End.RELEASED);
        }

        @Test
        void aQuestionIsAnsweredAndIsNoLine() {
            Ends guest = accepting();
            Ends question = new Ends();

            connect(port.number(), GreetingFrame.Purpose.QUESTION, question);

            assertThat(question.next()).isEqualTo(called);
            assertThat(guest.told).isEmpty();
        }

        @Test
        void aPortThatIsClosedRefuses() {
            int number = port.number();
            get(onLoop(() -> {
                port.close();
                return vertx.timer(1, TimeUnit.MILLISECONDS);
            }));
            Ends line = new Ends();

            connect(number, GreetingFrame.Purpose.LINE, line);

            assertThat(line.next()).isEqualTo(PeerPortConnection.End.REFUSED);
        }

        @Test
        void bringsLettersOfAnySizeInOrder() {
            BlockingQueue<byte[]> read = new LinkedBlockingQueue<>();
            get(onLoop(() -> Future.succeededFuture(port.openChannel((sender, letter) -> {
                assertThat(sender).isEqualTo(caller);
                read.add(letter);
            }))));
            PeerPort from = open(caller);
            vertx.runOnContext(ignored -> {
                PeerChannel mail = from.openChannel((sender, letter) -> {});
                for (int i = 0; i < 100; i++) {
                    mail.send(called, port.number(), new byte[i * 1_000]);
                }
            });

            for (int i = 0; i < 100; i++) {
                assertThat(take(read)).hasSize(i * 1_000);
            }
        }

        @Test
        void losesLettersToWhoIsNotThereAnyMore() {
            BlockingQueue<byte[]> read = new LinkedBlockingQueue<>();
            get(onLoop(() -> Future.succeededFuture(port.openChannel((sender, letter) -> read.add(letter)))));
            PeerPort from = open(caller);
            vertx.runOnContext(ignored -> {
                PeerChannel mail = from.openChannel((sender, letter) -> {});
                mail.send(member("former", 0), port.number(), new byte[1]);
                mail.send(called, port.number(), new byte[2]);
            });

            assertThat(take(read)).hasSize(2);
        }

        @Test
        void whoAnnouncesMoreThanAnyLetterHasIsCutOff() {
            get(onLoop(() -> Future.succeededFuture(port.openChannel((sender, letter) -> {}))));
            BlockingQueue<String> told = new LinkedBlockingQueue<>();
            NetSocket socket = get(vertx.createNetClient().connect(port.number(), "127.0.0.1"));
            socket.closeHandler(closed -> told.add("closed"));
            socket.handler(answer -> socket.write(Buffer.buffer().appendInt(PeerChannel.MOST_BYTES + 1)));
            socket.write(Buffer.buffer(ByteBufUtil.getBytes(GreetingFrame.write(GreetingFrame.Purpose.MAIL, caller))));
            assertThat(take(told)).isEqualTo("closed");
        }

        @Test
        void whoSpeaksAnotherLanguageIsCutOff() {
            accepting();
            for (String words : new String[] {"GET / HTTP/1.1\r\n\r\n", "life\0\1x", "what\0\0", "life\0\0"}) {
                BlockingQueue<String> told = new LinkedBlockingQueue<>();
                NetSocket socket = get(vertx.createNetClient().connect(port.number(), "127.0.0.1"));
                socket.closeHandler(closed -> told.add("closed"));
                socket.write(Buffer.buffer(words));
                assertThat(take(told)).as(words).isEqualTo("closed");
            }
        }

        @Test
        void silentSocketsMakeRoomForAMemberAndEndNoLine() throws IOException {
            Ends guest = accepting();
            PeerPortConnection first = connect(port.number(), GreetingFrame.Purpose.LINE, new Ends());
            assertThat(guest.next()).isEqualTo(caller);
            List<Socket> silent = new ArrayList<>();
            try {
                for (int i = 0; i < 256; i++) {
                    silent.add(new Socket(InetAddress.getByAddress(ANY_PORT.ip()), port.number()));
                }
                Ends question = new Ends();
                connect(port.number(), GreetingFrame.Purpose.QUESTION, question);
                assertThat(question.next()).isEqualTo(called);

                vertx.runOnContext(ignored -> first.release());
                assertThat(guest.next()).isEqualTo(PeerPortConnection.End.RELEASED);
            } finally {
                for (Socket socket : silent) {
                    socket.close();
                }
            }
        }

        private Ends accepting() {
            Ends guest = new Ends();
            get(onLoop(() -> Future.succeededFuture(port.acceptWith(connection -> guest))));
            return guest;
        }

        private PeerPort open(NodeIdentity self) {
            return get(onLoop(() -> PeerPort.open(vertx, self, ANY_PORT, security.get())));
        }

        private PeerPortConnection connect(int number, GreetingFrame.Purpose purpose, PeerPortConnection.Owner owner) {
            PeerPort from = open(caller);
            GossipAddress target = GossipAddress.parse("127.0.0.1:" + number);
            return get(onLoop(() -> Future.succeededFuture(from.connect(target, purpose, owner))));
        }

        private <T> Future<T> onLoop(Supplier<Future<T>> task) {
            Promise<T> promise = Promise.promise();
            vertx.runOnContext(ignored -> task.get().onComplete(promise));
            return promise.future();
        }
    }

    @Nested
    class OfTheJdk extends Sockets {
        OfTheJdk() {
            super(false, () -> ConnectionSecurity.NONE);
        }
    }

    @Nested
    class OfTheSystem extends Sockets {
        OfTheSystem() {
            super(true, () -> ConnectionSecurity.NONE);
        }
    }

    @Nested
    class Sealed extends Sockets {
        private static final List<SharedSecret> SECRETS = List.of(SharedSecret.of("0123456789abcdef0123456789abcdef"));

        Sealed() {
            super(true, Sealed::tls);
        }

        static SharedSecretTls tls() {
            return new SharedSecretTls(new TlsCredentials("cluster", SECRETS), System.getLogger("tls"));
        }
    }

    /** Some have begun to seal and others have not; all take both. */
    @Nested
    class OnTheWayToTheSeal extends Sockets {
        private static final AtomicInteger MEMBERS = new AtomicInteger();

        OnTheWayToTheSeal() {
            super(false, () -> {
                boolean speaksPlain = MEMBERS.incrementAndGet() % 2 == 0;
                SharedSecretTls tls = Sealed.tls();
                tls.setPlaintextPolicy(true, speaksPlain);
                return tls;
            });
        }
    }

    /** Keeps what it is told. */
    private static final class Ends implements PeerPortConnection.Owner {
        final BlockingQueue<Object> told = new LinkedBlockingQueue<>();

        @Override
        public void greeted(NodeIdentity other) {
            told.add(other);
        }

        @Override
        public void ended(PeerPortConnection.End how) {
            told.add(how);
        }

        Object next() {
            return take(told);
        }
    }

    private static NodeIdentity member(String nodeId, long generation) {
        return new NodeIdentity(nodeId, generation, GossipAddress.parse("127.0.0.1:" + (1_000 + nodeId.charAt(0))));
    }

    private static <T> T take(BlockingQueue<T> queue) {
        try {
            T next = queue.poll(120, TimeUnit.SECONDS);
            if (next == null) {
                throw new AssertionError("nothing within two minutes");
            }
            return next;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static <T> T get(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(120, TimeUnit.SECONDS)
                .join();
    }
}
