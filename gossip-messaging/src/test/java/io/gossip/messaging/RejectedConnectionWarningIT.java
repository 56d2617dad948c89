/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.messaging.frame.Frame;
import io.gossip.messaging.frame.FrameCodec;
import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.frame.Role;
import io.gossip.testkit.CapturedWarnings;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

        Waiting.result(a.connectionSecurity().outgoing(client.socket));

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
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(60_000);
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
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
