/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.frame.FrameCodec;
import io.gossip.messaging.internal.frame.Role;
import io.gossip.testkit.CapturedWarnings;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which incoming connections make the accepting member log a warning. */
class RejectedConnectionWarningIT {
    private static final String REJECTED = "rejected a messaging connection from 127.0.0.1:";
    private static final PeerId UNKNOWN = new PeerId("unknown", 1, 1);

    private final MessagingCluster cluster = new MessagingCluster();
    private final CapturedWarnings warnings = new CapturedWarnings("io.gossip");
    private final int port = FreePorts.next();

    @TempDir
    Path folder = Path.of("unset");

    @AfterEach
    void close() {
        warnings.close();
        cluster.close();
    }

    @Test
    void warnsOncePerCauseOnOneLine() {
        cluster.start("b", listening());
        Buffer hello = FrameCodec.encode(new Frame.Hello(Role.MEMBER, "else\nwhere", UNKNOWN));

        int clientPort = sendUntilClosed(hello);
        sendUntilClosed(hello);
        sendUntilClosed(Buffer.buffer("another protocol"));
        sendUntilClosed(Buffer.buffer("another protocol"));

        assertThat(rejections()).hasSize(2);
        assertThat(rejections().get(0))
                .contains(
                        "'b' " + REJECTED + clientPort + ": ",
                        "not 'else where'",
                        "check the address and the cluster id");
        assertThat(rejections().get(1)).contains(REJECTED, "invalid handshake", "TLS settings");
    }

    @Test
    void warnsAboutTheConnectionLimit() {
        MessageNode a = cluster.start("a");
        MessagingCluster.inbox(cluster.start("b", listening().setMaxConnections(1)));
        cluster.awaitPeers(1);
        Waiting.result(a.direct("b", Buffer.buffer("hello")));

        new RawFrameClient(cluster.vertx, port).awaitClose();

        assertThat(warnings.await(REJECTED)).contains("maxConnections (1)");
    }

    @Test
    void warnsAboutACertificateOfAnotherNodeId() {
        TestCertificateAuthority authority = new TestCertificateAuthority(folder);
        cluster.start("b", listening().setTls(authority.issue("b", "b")));

        sendFrom(authority.issue("a", "somebody-else"));

        assertThat(warnings.await("'b' " + REJECTED)).contains("does not name 'a'");
    }

    @Test
    void warnsAboutAnotherAuthorityAfterTheFilesWereReloaded() throws IOException {
        MessagingOptions options = listening().setTls(new TestCertificateAuthority(folder).issue("b", "b"));
        MessageNode b = cluster.start("b", options);
        Waiting.result(b.update(new MessageNodeOptions(new GossipOptions(), options)));

        sendFrom(new TestCertificateAuthority(Files.createDirectory(folder.resolve("other"))).issue("a", "a"));

        assertThat(warnings.await("'b' " + REJECTED)).contains("the TLS handshake failed", "trustPath");
    }

    @Test
    void warnsAboutPlaintextAtATlsPortButNotAboutAPortCheck() throws IOException {
        cluster.start("b", listening().setTls(new TestCertificateAuthority(folder).issue("b", "b")));
        checkPort();

        int clientPort = sendUntilClosed(RawFrameClient.hello(UNKNOWN));

        assertThat(warnings.await(REJECTED))
                .contains(REJECTED + clientPort + ": the peer does not use TLS")
                .doesNotContain("474d5347"); // the received bytes
        assertThat(rejections()).hasSize(1);
    }

    @Test
    void warnsAboutAnotherSecret() throws IOException {
        Path ofB = Files.writeString(folder.resolve("b"), "0123456789abcdef0123456789abcdef");
        Path ofA = Files.writeString(folder.resolve("a"), "fedcba9876543210fedcba9876543210");
        cluster.gossip("b", gossip -> gossip.setSecretFile(ofB.toString()));
        GossipNode a = cluster.gossip("a", gossip -> gossip.setSecretFile(ofA.toString()));
        Waiting.result(MessageNode.join(cluster.vertx, "b", listening(), null, ChannelMetrics.NONE));
        RawFrameClient client = new RawFrameClient(cluster.vertx, port);
        int clientPort = client.socket.localAddress().port();

        Waiting.result(NodeInternals.of(a).connectionSecurity().outgoing(client.socket));

        assertThat(warnings.await("rejected the connection with /127.0.0.1:" + clientPort + ":"))
                .contains("secret");
        client.awaitClose();
    }

    @Test
    void doesNotWarnAboutNormalEvents() throws IOException {
        MessageNode a = cluster.start("a");
        MessageNode b = cluster.start("b", listening().setSilenceTimeout(Duration.ofMillis(900)));
        cluster.awaitPeers(1);
        PeerId idOfA = RawFrameClient.id(b, "a");

        checkPort();
        new RawFrameClient(cluster.vertx, port).awaitClose(); // stays silent
        sendUntilClosed(FrameCodec.encode(new Frame.Goodbye("no route uses it any more")));
        sendUntilClosed(RawFrameClient.hello(UNKNOWN)); // gossip has not reported it yet
        sendUntilClosed(RawFrameClient.hello(new PeerId("a", idOfA.generation() - 1, idOfA.run()))); // restarted
        sendUntilClosed(RawFrameClient.hello(RawFrameClient.id(a, "b"))); // like a proxy that dials itself

        assertThat(rejections()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void doesNotWarnAboutAClientThatConnectsToATlsPortAndCloses(boolean resets) throws IOException {
        startWithTls();

        disconnect(connect(), resets);

        assertNoTlsWarning();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void doesNotWarnAboutAClientThatDisconnectsWithinItsClientHello(boolean resets) throws Exception {
        startWithTls();
        byte[] hello = nextRecords(tlsClient("TLSv1.3"));
        Socket socket = connect();

        socket.getOutputStream().write(hello, 0, hello.length / 2);
        disconnect(socket, resets);

        assertNoTlsWarning();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void doesNotWarnAboutAClientThatDisconnectsAfterTheServerHello(boolean resets) throws Exception {
        startWithTls();

        disconnect(beginHandshake(tlsClient("TLSv1.3")), resets);

        assertNoTlsWarning();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void doesNotWarnAboutAClientThatCancelsTheHandshake(String protocol) throws Exception {
        startWithTls();
        SSLEngine client = tlsClient(protocol);
        Socket socket = beginHandshake(client);

        client.closeOutbound();
        socket.getOutputStream().write(nextRecords(client));
        disconnect(socket, false);

        assertNoTlsWarning();
    }

    private void startWithTls() {
        cluster.start("b", listening().setTls(new TestCertificateAuthority(folder).issue("b", "b")));
    }

    /** Provokes a TLS warning, which the rate limit would suppress if an earlier connection had caused one. */
    private void assertNoTlsWarning() {
        int clientPort = sendUntilClosed(RawFrameClient.hello(UNKNOWN));
        assertThat(warnings.await(REJECTED)).contains(REJECTED + clientPort + ": the peer does not use TLS");
    }

    private static SSLEngine tlsClient(String protocol) throws GeneralSecurityException {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        engine.setEnabledProtocols(new String[] {protocol});
        return engine;
    }

    /** Returns all bytes that the engine has to send now. */
    private static byte[] nextRecords(SSLEngine engine) throws SSLException {
        ByteBuffer records = ByteBuffer.allocate(2 * engine.getSession().getPacketBufferSize());
        do {
            engine.wrap(ByteBuffer.allocate(0), records);
        } while (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP);
        return Arrays.copyOf(records.array(), records.position());
    }

    /** Sends the ClientHello, and waits for the first byte of the response. */
    private Socket beginHandshake(SSLEngine client) throws IOException {
        Socket socket = connect();
        socket.getOutputStream().write(nextRecords(client));
        assertThat(socket.getInputStream().read())
                .as("the type of a handshake record")
                .isEqualTo(22);
        return socket;
    }

    private MessagingOptions listening() {
        return MessagingCluster.options().setListenAddress("127.0.0.1:" + port);
    }

    private List<String> rejections() {
        return warnings.lines().stream()
                .filter(line -> line.contains("rejected"))
                .toList();
    }

    private void sendFrom(MessagingTls files) {
        MessageNode a = cluster.start("a", MessagingCluster.options().setTls(files));
        cluster.awaitPeers(1);
        a.direct("b", Buffer.buffer("hello"));
    }

    /** Connects, sends nothing, and waits until the member has closed its end too. */
    private void checkPort() throws IOException {
        disconnect(connect(), false);
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(60_000);
        return socket;
    }

    /** Resets the connection, or closes it in order and waits until the member has closed its end too. */
    private static void disconnect(Socket socket, boolean resets) throws IOException {
        try (socket) {
            if (resets) {
                socket.setSoLinger(true, 0);
            } else {
                socket.shutdownOutput();
                socket.getInputStream().readAllBytes();
            }
        }
    }

    /** Sends bytes, waits until the member closes the connection, and returns the client's port. */
    private int sendUntilClosed(Buffer bytes) {
        RawFrameClient client = new RawFrameClient(cluster.vertx, port);
        int clientPort = client.socket.localAddress().port();
        client.socket.write(bytes);
        client.awaitClose();
        return clientPort;
    }
}
