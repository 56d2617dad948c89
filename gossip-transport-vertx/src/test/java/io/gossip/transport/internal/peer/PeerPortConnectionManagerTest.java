/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.testkit.Waiting;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.security.ConnectionSecurity;
import io.gossip.transport.internal.security.MutualTlsConnectionSecurity;
import io.gossip.transport.internal.security.SecretDerivedTlsCredentials;
import io.gossip.transport.internal.security.SharedSecret;
import io.netty.buffer.ByteBufUtil;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the peer port over real sockets. */
class PeerPortConnectionManagerTest {
    abstract static class Sockets {
        private static final GossipAddress ANY_PORT = GossipAddress.parse("127.0.0.1:0");

        private final NodeIdentity caller = member("a", 1);
        private final NodeIdentity called = member("b", -1);
        private final Vertx vertx;
        private final Function<Vertx, ConnectionSecurity> security;
        private final PeerPortConnectionManager port;

        /** A field, because Vert.x closes the sockets of a client that has become unreachable. */
        private final NetClient client;

        /** {@code security} creates the connection security of one member. */
        Sockets(boolean preferNative, Function<Vertx, ConnectionSecurity> security) {
            this.security = security;
            vertx = Vertx.vertx(
                    new VertxOptions().setPreferNativeTransport(preferNative).setEventLoopPoolSize(1));
            port = open(called);
            client = vertx.createNetClient();
        }

        @AfterEach
        void close() {
            get(vertx.close());
        }

        @Test
        void bothEndsIdentifyThemselvesAndSeeTheClose() {
            RecordingListener incoming = accepting();
            RecordingListener outgoing = new RecordingListener();

            PeerPortConnectionHandle connection = connect(port.number(), PeerIdentityFrame.Purpose.LIVENESS, outgoing);
            assertThat(outgoing.next()).isEqualTo(called);
            assertThat(incoming.next()).isEqualTo(caller);

            vertx.runOnContext(ignored -> connection.close());
            assertThat(incoming.next()).isEqualTo(PeerPortConnectionHandle.End.CLOSED);
        }

        @Test
        void bothEndsSeeKeepAlive() {
            RecordingListener incoming = accepting();
            RecordingListener outgoing = new RecordingListener();
            PeerPortConnectionHandle connection = connect(port.number(), PeerIdentityFrame.Purpose.LIVENESS, outgoing);
            assertThat(outgoing.next()).isEqualTo(called);
            assertThat(incoming.next()).isEqualTo(caller);

            vertx.runOnContext(ignored -> connection.keepAlive());

            assertThat(outgoing.next()).isEqualTo(called);
            assertThat(incoming.next()).isEqualTo(caller);
        }

        /** Simulates a rejecting firewall. The other end is a plain socket, so the connection does not use TLS. */
        @Test
        void aResetInResponseToAKeepAliveIsNoSignOfDeath() throws IOException {
            PeerPortConnectionManager plain =
                    get(onLoop(() -> PeerPortConnectionManager.open(vertx, caller, ANY_PORT, ConnectionSecurity.NONE)));
            RecordingListener outgoing = new RecordingListener();
            try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                GossipAddress target = GossipAddress.parse("127.0.0.1:" + server.getLocalPort());
                PeerPortConnectionHandle connection = get(onLoop(() ->
                        Future.succeededFuture(plain.connect(target, PeerIdentityFrame.Purpose.LIVENESS, outgoing))));
                try (Socket socket = server.accept()) {
                    int frameBytes = PeerIdentityFrame.HEAD_BYTES + caller.wireLength();
                    socket.getInputStream().readNBytes(frameBytes);
                    vertx.runOnContext(ignored -> connection.keepAlive());
                    socket.getInputStream().readNBytes(frameBytes);
                    socket.setSoLinger(true, 0);
                }
            }

            assertThat(outgoing.next()).isEqualTo(PeerPortConnectionHandle.End.FAILED);
        }

        @Test
        void probeDistinguishesClosedUdpPortFromUnreadOne() throws IOException {
            GossipAddress target;
            try (DatagramSocket unread = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
                target = GossipAddress.parse("127.0.0.1:" + unread.getLocalPort());
                assertThat(port.probe(target).finish()).isFalse();
            }

            // Only Linux responds during the send, so each probe stays open until the next poll.
            var probe = new AtomicReference<>(port.probe(target));
            Waiting.until(() -> probe.getAndSet(port.probe(target)).finish(), () -> target);
            Objects.requireNonNull(probe.get()).finish();
        }

        @Test
        void peerSeesDeliberateRelease() {
            RecordingListener incoming = accepting();
            RecordingListener outgoing = new RecordingListener();
            PeerPortConnectionHandle connection = connect(port.number(), PeerIdentityFrame.Purpose.LIVENESS, outgoing);
            assertThat(outgoing.next()).isEqualTo(called);

            vertx.runOnContext(ignored -> connection.release());

            assertThat(incoming.next()).isEqualTo(caller);
            assertThat(incoming.next()).isEqualTo(PeerPortConnectionHandle.End.RELEASED);
        }

        @Test
        void identityRequestOpensNoLivenessConnection() {
            RecordingListener incoming = accepting();
            RecordingListener probe = new RecordingListener();

            connect(port.number(), PeerIdentityFrame.Purpose.IDENTIFY, probe);

            assertThat(probe.next()).isEqualTo(called);
            assertThat(incoming.events).isEmpty();
        }

        @Test
        void reportsConnectToClosedPort() {
            int number = port.number();
            get(onLoop(() -> {
                port.close();
                return vertx.timer(1, TimeUnit.MILLISECONDS);
            }));
            RecordingListener outgoing = new RecordingListener();

            connect(number, PeerIdentityFrame.Purpose.LIVENESS, outgoing);

            assertThat(outgoing.next()).isEqualTo(PeerPortConnectionHandle.End.REFUSED);
        }

        @Test
        void deliversMessagesOfAnySizeInOrder() {
            BlockingQueue<byte[]> read = new LinkedBlockingQueue<>();
            get(onLoop(() -> Future.succeededFuture(port.openChannel((sender, message) -> {
                assertThat(sender).isEqualTo(caller);
                read.add(message);
            }))));
            PeerPortConnectionManager from = open(caller);
            vertx.runOnContext(ignored -> {
                BestEffortPeerChannel channel = from.openChannel((sender, message) -> {});
                for (int i = 0; i < 100; i++) {
                    channel.send(called, port.number(), new byte[i * 1_000]);
                }
            });

            for (int i = 0; i < 100; i++) {
                assertThat(take(read)).hasSize(i * 1_000);
            }
        }

        @Test
        void dropsMessagesForFormerMember() {
            BlockingQueue<byte[]> read = new LinkedBlockingQueue<>();
            get(onLoop(() -> Future.succeededFuture(port.openChannel((sender, message) -> read.add(message)))));
            PeerPortConnectionManager from = open(caller);
            vertx.runOnContext(ignored -> {
                BestEffortPeerChannel channel = from.openChannel((sender, message) -> {});
                channel.send(member("former", 0), port.number(), new byte[1]);
                channel.send(called, port.number(), new byte[2]);
            });

            assertThat(take(read)).hasSize(2);
        }

        @Test
        void closesConnectionWithOversizedMessage() {
            get(onLoop(() -> Future.succeededFuture(port.openChannel((sender, message) -> {}))));
            BlockingQueue<String> events = new LinkedBlockingQueue<>();
            NetSocket socket = get(client.connect(port.number(), "127.0.0.1"));
            socket.closeHandler(closed -> events.add("closed"));
            socket.handler(answer -> socket.write(Buffer.buffer().appendInt(BestEffortPeerChannel.MAX_BYTES + 1)));
            socket.write(Buffer.buffer(ByteBufUtil.getBytes(
                    PeerIdentityFrame.write(PeerIdentityFrame.Purpose.ACKNOWLEDGED_CHANNEL, caller))));
            assertThat(take(events)).isEqualTo("closed");
        }

        @Test
        void tunnelCarriesTheLargestDatagramAndClosesAtALongerOne() {
            BlockingQueue<Object> events = new LinkedBlockingQueue<>();
            get(onLoop(() ->
                    Future.succeededFuture(port.openTunnel((sender, bytes) -> events.add(bytes.length), () -> false))));
            PeerPortConnectionManager from = open(caller);

            NettyPeerPortConnection connection = dialTunnel(from, events);
            assertThat(take(events)).isEqualTo(called);
            vertx.runOnContext(ignored -> connection.send(new byte[65_507], Long.MAX_VALUE));
            assertThat(takeOther(events, called)).isEqualTo(65_507);

            vertx.runOnContext(ignored -> connection.send(new byte[65_508], Long.MAX_VALUE));
            assertThat(takeOther(events, called)).isEqualTo(PeerPortConnectionHandle.End.CLOSED);
        }

        @ParameterizedTest
        @ValueSource(booleans = {false, true})
        void tunnelAcceptsASenderThatClaimsAnotherHostOnlyIfAllAreAuthenticated(boolean isAuthenticated) {
            BlockingQueue<Object> events = new LinkedBlockingQueue<>();
            get(onLoop(() -> Future.succeededFuture(
                    port.openTunnel((sender, bytes) -> events.add(sender), () -> isAuthenticated))));
            NodeIdentity elsewhere = new NodeIdentity("c", 1, GossipAddress.parse("192.0.2.1:7280"));

            NettyPeerPortConnection connection = dialTunnel(open(elsewhere), events);
            assertThat(take(events)).isEqualTo(called);
            vertx.runOnContext(ignored -> connection.send(new byte[1], Long.MAX_VALUE));

            assertThat(takeOther(events, called))
                    .isEqualTo(isAuthenticated ? elsewhere : PeerPortConnectionHandle.End.CLOSED);
        }

        private NettyPeerPortConnection dialTunnel(PeerPortConnectionManager from, BlockingQueue<Object> events) {
            GossipAddress target = GossipAddress.parse("127.0.0.1:" + port.number());
            return get(onLoop(() -> Future.succeededFuture(
                    from.dial(target, PeerIdentityFrame.Purpose.TUNNEL, new RecordingListener(events)))));
        }

        @Test
        void closesConnectionWithAnotherProtocol() {
            accepting();
            for (String words : new String[] {"GET / HTTP/1.1\r\n\r\n", "life\0\1x", "what\0\0", "life\0\0"}) {
                BlockingQueue<String> events = new LinkedBlockingQueue<>();
                NetSocket socket = get(client.connect(port.number(), "127.0.0.1"));
                socket.closeHandler(closed -> events.add("closed"));
                socket.write(Buffer.buffer(words));
                assertThat(take(events)).as(words).isEqualTo("closed");
            }
        }

        @Test
        void evictsIdleSocketsButNoLivenessConnection() throws IOException {
            RecordingListener incoming = accepting();
            PeerPortConnectionHandle first =
                    connect(port.number(), PeerIdentityFrame.Purpose.LIVENESS, new RecordingListener());
            assertThat(incoming.next()).isEqualTo(caller);
            List<Socket> silent = new ArrayList<>();
            try {
                for (int i = 0; i < 256; i++) {
                    silent.add(new Socket(InetAddress.getByAddress(ANY_PORT.ip()), port.number()));
                }
                RecordingListener probe = new RecordingListener();
                connect(port.number(), PeerIdentityFrame.Purpose.IDENTIFY, probe);
                assertThat(probe.next()).isEqualTo(called);

                vertx.runOnContext(ignored -> first.release());
                assertThat(incoming.next()).isEqualTo(PeerPortConnectionHandle.End.RELEASED);
            } finally {
                for (Socket socket : silent) {
                    socket.close();
                }
            }
        }

        private RecordingListener accepting() {
            RecordingListener incoming = new RecordingListener();
            get(onLoop(() -> Future.succeededFuture(port.acceptWith(connection -> incoming))));
            return incoming;
        }

        private PeerPortConnectionManager open(NodeIdentity self) {
            return get(onLoop(() -> PeerPortConnectionManager.open(vertx, self, ANY_PORT, security.apply(vertx))));
        }

        private PeerPortConnectionHandle connect(
                int number, PeerIdentityFrame.Purpose purpose, PeerPortConnectionHandle.Listener listener) {
            PeerPortConnectionManager from = open(caller);
            GossipAddress target = GossipAddress.parse("127.0.0.1:" + number);
            return get(onLoop(() -> Future.succeededFuture(from.connect(target, purpose, listener))));
        }

        private <T> Future<T> onLoop(Supplier<Future<T>> task) {
            Promise<T> promise = Promise.promise();
            vertx.runOnContext(ignored -> task.get().onComplete(promise));
            return promise.future();
        }
    }

    @Nested
    class OnNio extends Sockets {
        OnNio() {
            super(false, vertx -> ConnectionSecurity.NONE);
        }
    }

    @Nested
    class OnNativeTransport extends Sockets {
        OnNativeTransport() {
            super(true, vertx -> ConnectionSecurity.NONE);
        }
    }

    @Nested
    class WithTls extends Sockets {
        private static final List<SharedSecret> SECRETS = List.of(SharedSecret.of("0123456789abcdef0123456789abcdef"));

        WithTls() {
            super(true, WithTls::tls);
        }

        static MutualTlsConnectionSecurity tls(Vertx vertx) {
            return new MutualTlsConnectionSecurity(
                    new SecretDerivedTlsCredentials("cluster", SECRETS),
                    Environment.of(vertx),
                    System.getLogger("tls"));
        }
    }

    /** Some members send TLS and others plaintext, and all accept both. */
    @Nested
    class DuringTlsRollout extends Sockets {
        private static final AtomicInteger MEMBERS = new AtomicInteger();

        DuringTlsRollout() {
            super(false, vertx -> {
                boolean sendsPlaintext = MEMBERS.incrementAndGet() % 2 == 0;
                MutualTlsConnectionSecurity tls = WithTls.tls(vertx);
                tls.setPlaintextPolicy(true, sendsPlaintext);
                return tls;
            });
        }
    }

    /** Records the events of a connection. */
    private static final class RecordingListener implements PeerPortConnectionHandle.Listener {
        final BlockingQueue<Object> events;

        RecordingListener() {
            this(new LinkedBlockingQueue<>());
        }

        RecordingListener(BlockingQueue<Object> events) {
            this.events = events;
        }

        @Override
        public void identified(NodeIdentity other) {
            events.add(other);
        }

        @Override
        public void ended(PeerPortConnectionHandle.End how) {
            events.add(how);
        }

        Object next() {
            return take(events);
        }
    }

    private static NodeIdentity member(String nodeId, long generation) {
        return new NodeIdentity(nodeId, generation, GossipAddress.parse("127.0.0.1:" + (1_000 + nodeId.charAt(0))));
    }

    /** Skips the acknowledgements, which repeat the identity of the receiver. */
    private static Object takeOther(BlockingQueue<Object> events, NodeIdentity receiver) {
        Object next = take(events);
        return next.equals(receiver) ? takeOther(events, receiver) : next;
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
