/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static io.gossip.messaging.MessagingCluster.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.frame.FrameCodec;
import io.gossip.messaging.internal.frame.Role;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.RandomSeed;
import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FaultyNetworkIT {
    private static final int CLOSE_WITHIN_MILLIS = 60_000;

    private final MessagingCluster cluster = new MessagingCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void deliversExactlyOnceWhenConnectionsBreak() {
        MessageNode a = cluster.start("a", MessagingCluster.options().setMaxUnconfirmedMessages(50_000));
        RelayedMember b = startRelayed("b");
        cluster.awaitPeers(1);
        int count = 20_000;
        List<Future<?>> sent = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            sent.add(a.direct("b", Buffer.buffer("" + i)));
            if (i % 4_000 == 3_999) {
                int enough = i / 2;
                Waiting.until(() -> b.delivered.size() > enough, () -> b.delivered.size() + " of " + enough);
                b.relay.cut();
            }
        }

        Waiting.result(Future.join(sent));

        assertThat(b.delivered).containsExactlyElementsOf(numbers(count));
        assertThat(b.relay.connections()).as("connections").isGreaterThanOrEqualTo(3);
    }

    @Test
    void replacesHalfOpenConnection() {
        MessageNode a = cluster.start("a", MessagingCluster.shortSilenceOptions());
        RelayedMember b = startRelayed("b");
        cluster.awaitPeers(1);
        Waiting.result(a.direct("b", Buffer.buffer("0")));

        b.relay.stall();
        Future<Void> lost = a.direct("b", Buffer.buffer("1"));
        int before = b.relay.connections();
        Waiting.until(() -> b.relay.connections() > before, () -> "no new connection");
        b.relay.recover();
        Waiting.result(lost);

        assertThat(b.delivered).containsExactly("0", "1");
    }

    @Test
    void keepsOrderOnSlowNetwork() {
        MessageNode a = cluster.start("a");
        RelayedMember b = startRelayed("b");
        b.relay.delay(20);
        cluster.awaitPeers(1);
        List<Future<?>> sent = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            sent.add(a.direct("b", Buffer.buffer("" + i)));
        }

        Waiting.result(Future.join(sent));

        assertThat(b.delivered).containsExactlyElementsOf(numbers(1_000));
    }

    @Test
    void survivesGarbageOnItsPort() throws IOException {
        Random random = new Random(RandomSeed.get());
        MessageNode a = cluster.start("a");
        RelayedMember b = startRelayed(
                "b", MessagingCluster.shortSilenceOptions()); // some garbage looks like an incomplete frame
        cluster.awaitPeers(1);

        for (int i = 0; i < 200; i++) {
            byte[] garbage = new byte[1 + random.nextInt(2_000)];
            random.nextBytes(garbage);
            if (i % 2 == 0) { // half of the inputs get a valid length prefix
                garbage = Buffer.buffer()
                        .appendInt(garbage.length)
                        .appendBytes(garbage)
                        .getBytes();
            }
            sendAndAwaitClose(b.port, Buffer.buffer(garbage));
        }

        Waiting.result(a.direct("b", Buffer.buffer("still here")));
        assertThat(b.delivered).containsExactly("still here");
    }

    @Test
    void rejectsNonMembers() throws IOException {
        cluster.start("a");
        RelayedMember b = startRelayed("b");
        cluster.awaitPeers(1);

        Buffer hello = FrameCodec.encode(new Frame.Hello(Role.MEMBER, "test", new PeerId("stranger", 1, 0)));
        String answer = sendAndAwaitClose(b.port, hello);

        assertThat(answer).contains("stranger@1 is not a live messaging peer");
        Buffer other = FrameCodec.encode(new Frame.Hello(Role.MEMBER, "elsewhere", new PeerId("a", 1, 0)));
        assertThat(sendAndAwaitClose(b.port, other)).contains("is in cluster 'test', not 'elsewhere'");
    }

    @Test
    void disconnectsMemberThatImpersonatesAnother() throws IOException {
        MessageNode a = cluster.start("a");
        cluster.start("c");
        RelayedMember b = startRelayed("b");
        cluster.awaitPeers(2);
        PeerId impostor = RawFrameClient.id(a, "c");
        PeerId victim = new PeerId("a", 1, 0);

        Buffer bytes = FrameCodec.encode(new Frame.Hello(Role.PROXY, "test", impostor))
                .appendBuffer(FrameCodec.encode(new Frame.Data(
                        victim, null, true, 1, 0, Frame.Kind.PLAIN, 0, 0, false, Buffer.buffer("I am a"))));
        String answer = sendAndAwaitClose(b.port, bytes);

        assertThat(answer).contains("c@2 sent a frame on behalf of a@1");
        assertThat(b.delivered).isEmpty();
    }

    // Uses a blocking socket, which only this method closes.
    private static String sendAndAwaitClose(int port, Buffer bytes) throws IOException {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(CLOSE_WITHIN_MILLIS);
            socket.getOutputStream().write(bytes.getBytes());
            byte[] piece = new byte[4_096];
            for (int count = socket.getInputStream().read(piece);
                    count >= 0;
                    count = socket.getInputStream().read(piece)) {
                answer.write(piece, 0, count);
            }
        } catch (SocketException reset) {
            // A peer that closes with unread input resets the connection, which counts as closing it.
        }
        return answer.toString(StandardCharsets.ISO_8859_1);
    }

    /** A member whose incoming connections all pass through a faulty relay. */
    private record RelayedMember(MessageNode node, int port, FaultyTcpRelay relay, List<String> delivered) {}

    private RelayedMember startRelayed(String name) {
        return startRelayed(name, MessagingCluster.options());
    }

    private RelayedMember startRelayed(String name, MessagingOptions options) {
        int port = FreePorts.next();
        FaultyTcpRelay relay = new FaultyTcpRelay(cluster.vertx, port);
        MessageNode node = cluster.start(
                name,
                options.setListenAddress("127.0.0.1:" + port)
                        .setAdvertiseAddress("127.0.0.1:" + relay.port())
                        .setDeadPeerTimeout(Duration.ofMinutes(5)));
        List<String> delivered = Collections.synchronizedList(new ArrayList<>());
        node.incoming().handler(message -> delivered.add(message.payload().toString()));
        return new RelayedMember(node, port, relay, delivered);
    }
}
