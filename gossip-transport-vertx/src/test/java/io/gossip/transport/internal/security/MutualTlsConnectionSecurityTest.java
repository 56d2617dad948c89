/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.gossip.testkit.CapturedWarnings;
import io.gossip.transport.internal.environment.Environment;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.X509EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests TLS over real sockets, against an echo server. */
@Timeout(180)
class MutualTlsConnectionSecurityTest {
    private static final String OLD = "0123456789abcdef0123456789abcdef";
    private static final String NEW = "fedcba9876543210fedcba9876543210";
    private static final String CLUSTER = "a-cluster-of-ours";
    private static final String HOST = "127.0.0.1";
    private static final String CLOSED = "(closed)";

    private final Vertx vertx = Vertx.vertx();
    private final NetClient client = vertx.createNetClient();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final MutualTlsConnectionSecurity server = member(CLUSTER, OLD);

    @AfterEach
    void close() {
        get(vertx.close());
    }

    @Test
    void eavesdropperSeesNoPlaintext() throws InterruptedException {
        int port = serve(server);
        List<String> seen = new CopyOnWriteArrayList<>();
        int tap = get(vertx.createNetServer()
                        .connectHandler(near -> {
                            near.pause();
                            client.connect(port, HOST).onSuccess(far -> {
                                pass(near, far, seen);
                                pass(far, near, seen);
                            });
                        })
                        .listen(0, HOST))
                .actualPort();

        Call call = call(member(CLUSTER, OLD), tap);

        assertThat(call.echo("blue-as-the-sky")).isEqualTo("blue-as-the-sky");
        assertThat(call.socket.sslSession().getProtocol()).isEqualTo("TLSv1.3");
        assertThat(String.join("", seen)).isNotEmpty().doesNotContain("blue-as", CLUSTER, "gossip");
    }

    private static void pass(NetSocket from, NetSocket to, List<String> seen) {
        from.handler(bytes -> {
                    seen.add(bytes.toString(StandardCharsets.ISO_8859_1));
                    to.write(bytes);
                })
                .resume();
    }

    @Test
    void deliversLargeWriteMadeBeforeTheHandshakeCompletes() throws InterruptedException {
        String much = "x".repeat(100 * TlsHandshakeReadLimiter.MAX_BYTES);
        assertThat(call(member(CLUSTER, OLD), serve(server)).echo(much)).hasSameSizeAs(much);
    }

    @Test
    void readingPausesWhileTooMuchWaitsForAHandshake() {
        EmbeddedChannel channel = new EmbeddedChannel();
        TlsHandshakeReadLimiter limit = new TlsHandshakeReadLimiter(channel);
        channel.pipeline().addFirst(limit);
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[TlsHandshakeReadLimiter.MAX_BYTES + 1]));
        assertThat(channel.config().isAutoRead()).isFalse();
        limit.lift();
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    /** Netty reports success if the peer sends close_notify during the handshake. */
    @Test
    void abortedHandshakeClosesTheConnection() throws Exception {
        SSLEngine engine = member(CLUSTER, OLD).credentials().engine(true);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), serve(server))) {
            socket.setSoTimeout(20_000);
            InputStream in = socket.getInputStream();
            sendAll(engine, socket);
            byte[] head = in.readNBytes(5);
            byte[] hello = in.readNBytes(ByteBuffer.wrap(head).getShort(3));
            engine.unwrap(ByteBuffer.allocate(1 << 16).put(head).put(hello).flip(), ByteBuffer.allocate(1 << 16));
            engine.getDelegatedTask().run();

            engine.closeOutbound();
            sendAll(engine, socket);

            assertThatCode(in::readAllBytes).doesNotThrowAnyException();
        }
    }

    @Test
    void warnsAboutAnotherSecretButNotAboutACancelledHandshake() throws Exception {
        int port = serve(server);
        SSLEngine engine = member(CLUSTER, OLD).credentials().engine(true);
        try (CapturedWarnings warnings = new CapturedWarnings("tls");
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            sendAll(engine, socket);
            assertThat(socket.getInputStream().read()).isNotNegative();

            engine.closeOutbound(); // before it has seen the ServerHello, so the alert is not encrypted
            sendAll(engine, socket);
            socket.getInputStream().readAllBytes();
            assertThat(warnings.lines()).isEmpty();

            assertThat(call(member(CLUSTER, NEW), port).echo("let me in")).isEqualTo(CLOSED);
            assertThat(warnings.await("TLS failed")).contains("compare the secret files");
        }
    }

    private static void sendAll(SSLEngine engine, Socket socket) throws IOException {
        ByteBuffer records = ByteBuffer.allocate(1 << 16);
        while (engine.wrap(ByteBuffer.allocate(0), records.clear()).bytesProduced() > 0) {
            socket.getOutputStream().write(records.array(), 0, records.position());
        }
    }

    @Test
    void exchangesNoDataWithUnauthenticatedPeers() throws InterruptedException {
        int port = serve(server);
        // The last outsider trusts the member, so only the member rejects the connection.
        for (MutualTlsConnectionSecurity outsider :
                List.of(member(CLUSTER, NEW), member("another", OLD), member(CLUSTER, NEW, OLD))) {
            assertThat(call(outsider, port).echo("let me in")).isEqualTo(CLOSED);
            assertThat(call(server, serve(outsider)).echo("for members")).isEqualTo(CLOSED);
        }
        assertThat(call(ConnectionSecurity.NONE, port).echo("in plain")).isEqualTo(CLOSED);
        ConnectOptions withoutCertificate = new ConnectOptions()
                .setHost(HOST)
                .setPort(port)
                .setSsl(true)
                .setSslOptions(new ClientSSLOptions().setTrustAll(true).setHostnameVerificationAlgorithm(""));
        assertThat(open(() -> client.connect(withoutCertificate)).echo("nobody"))
                .isEqualTo(CLOSED);
        assertThat(received).isEmpty();
    }

    @Test
    void acceptsPlaintextAndTlsUntilPlaintextIsDisabled() throws InterruptedException {
        server.setPlaintextPolicy(true, true);
        int port = serve(server);
        Call in = call(ConnectionSecurity.NONE, port);
        Call out = call(server, serve(ConnectionSecurity.NONE));
        Call secure = call(member(CLUSTER, OLD), port);
        for (Call call : List.of(in, out, secure)) {
            assertThat(call.echo("one")).isEqualTo("one");
        }

        server.setPlaintextPolicy(false, false);

        assertThat(in.responses.take()).isEqualTo(CLOSED);
        assertThat(out.responses.take()).isEqualTo(CLOSED);
        assertThat(secure.echo("two")).isEqualTo("two");
    }

    @Test
    void keyRotationClosesOnlyConnectionsOfPeersWithoutCurrentSecret() throws InterruptedException {
        int port = serve(server);
        MutualTlsConnectionSecurity staying = member(CLUSTER, OLD);
        MutualTlsConnectionSecurity former = member(CLUSTER, OLD);
        Call stays = call(staying, port);
        Call ends = call(former, port);
        assertThat(List.of(stays.echo("one"), ends.echo("one"))).containsOnly("one");

        staying.rotateKeys(staying.credentials().with(secrets(NEW, OLD)));
        server.rotateKeys(server.credentials().with(secrets(NEW)));
        server.closeUntrusted(Stream.of(staying, former)
                .flatMap(member -> member.credentials().serials().stream())
                .collect(Collectors.toSet()));

        assertThat(ends.responses.take()).isEqualTo(CLOSED);
        assertThat(stays.echo("two")).isEqualTo("two");
        assertThat(call(staying, port).echo("three")).isEqualTo("three");
        assertThat(call(former, port).echo("three")).isEqualTo(CLOSED);
    }

    /** Every JDK must derive the same authority. The values were computed with OpenSSL. */
    @Test
    void certificatesAreAsDocumented() throws Exception {
        SecretDerivedCertificateAuthority authority = new SecretDerivedCertificateAuthority(
                SharedSecret.of("000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f"), "cluster-a");
        PublicKey key = KeyFactory.getInstance("Ed25519")
                .generatePublic(
                        new X509EncodedKeySpec(
                                HexFormat.of()
                                        .parseHex(
                                                "302a300506032b6570032100accd0d55eb43dbe1ceafb215d2f76568fee6c25f01393eee2efe17410ea0b7e6")));

        X509Certificate certificate = authority.issue(key);

        certificate.verify(key);
        certificate.checkValidity();
        assertThat(certificate.getIssuerX500Principal().getName()).isEqualTo("CN=gossip secret 16f9083d");
        assertThat(certificate.getSerialNumber().toString(16)).isEqualTo("ffe7e695f3ae29f238c62b129ff00f5d");
    }

    private static List<SharedSecret> secrets(String... texts) {
        return Stream.of(texts).map(SharedSecret::of).toList();
    }

    private MutualTlsConnectionSecurity member(String cluster, String... secrets) {
        return new MutualTlsConnectionSecurity(
                new SecretDerivedTlsCredentials(cluster, secrets(secrets)),
                Environment.of(vertx),
                System.getLogger("tls"));
    }

    private int serve(ConnectionSecurity security) {
        return get(vertx.createNetServer()
                        .connectHandler(socket -> security.incoming(socket).handler(bytes -> {
                            received.add(bytes.toString());
                            socket.write(bytes);
                        }))
                        .listen(0, HOST))
                .actualPort();
    }

    private Call call(ConnectionSecurity security, int port) {
        return open(() -> client.connect(port, HOST).compose(socket -> security.outgoing(socket)));
    }

    // Connects on the event loop, so that no close event is missed.
    private Call open(Supplier<Future<NetSocket>> connector) {
        return get(Future.<Call>future(opened ->
                vertx.runOnContext(now -> connector.get().map(Call::new).onComplete(opened))));
    }

    private static final class Call {
        final NetSocket socket;
        final BlockingQueue<String> responses = new LinkedBlockingQueue<>();

        Call(NetSocket socket) {
            this.socket = socket;
            socket.handler(RecordParser.newDelimited("\n", line -> responses.add(line.toString())));
            socket.exceptionHandler(broken -> {}).closeHandler(closed -> responses.add(CLOSED));
        }

        String echo(String line) throws InterruptedException {
            socket.write(line + "\n");
            return responses.take();
        }
    }

    private static <T> T get(Future<T> future) {
        return future.await();
    }
}
