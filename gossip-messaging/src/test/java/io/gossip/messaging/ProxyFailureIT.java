/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static io.gossip.messaging.MessagingCluster.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.internal.service.MessagingAdvertiser;
import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.frame.FrameCodec;
import io.gossip.messaging.internal.frame.Role;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.gossip.transport.HostPort;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how a proxy treats slow readers, and how messages survive its failure. */
class ProxyFailureIT {
    private static final int LIMIT_BYTES = 1 << 20;

    private final MessagingCluster cluster = new MessagingCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void disconnectsStalledReaderWithoutBlockingOthers() throws IOException {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        MessageProxy proxy =
                cluster.startProxy("p", MessagingCluster.options().setMaxUnconfirmedBytes(LIMIT_BYTES), registry);
        MessagingOptions behind = MessagingCluster.options()
                .setProxies(List.of(proxy.address()))
                .setMaxUnconfirmedMessages(65_536)
                .setMaxUnconfirmedBytes(256 << 20);
        MessageNode a = cluster.start("a", behind);
        List<String> delivered = inbox(cluster.start("c", behind));
        cluster.gossip("deaf");
        Waiting.result(MessagingAdvertiser.of(cluster.vertx, "deaf")
                .serveMessages("{\"address\":\"127.0.0.1:1\",\"run\":5,\"proxies\":[\"" + proxy.address() + "\"]}"));
        cluster.awaitPeers(2);
        int count = 400;
        Socket deaf = subscribe(proxy, RawFrameClient.id(a, "deaf"));
        try (deaf) {
            for (int i = 0; i < count; i++) {
                a.broadcast(payload(i));
            }

            Waiting.until(() -> delivered.size() >= count, () -> delivered.size() + " delivered");
        }
        assertThat(delivered).containsExactlyElementsOf(numbers(count));
        Waiting.until(() -> proxy.statistics().connectionsCut() > 0, () -> "" + proxy.statistics());
        assertThat(proxy.statistics().mostWaitingBytes())
                .as("bytes kept for one connection")
                .isBetween(LIMIT_BYTES / 2L, (long) LIMIT_BYTES);
        assertThat(registry.get("gossip.proxy.connections.cut")
                        .tag("node", "p")
                        .functionCounter()
                        .count())
                .isPositive();
        assertThat(registry.get("gossip.proxy.frames")
                        .tag("outcome", "forwarded")
                        .functionCounter()
                        .count())
                .isGreaterThanOrEqualTo(count);
        Waiting.result(proxy.close());
        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void survivesRestartOfMemberAndOnlyProxy() {
        String listen = "127.0.0.1:" + FreePorts.next();
        MessagingOptions proxyOptions = MessagingCluster.options().setListenAddress(listen);
        cluster.startProxy("p", proxyOptions);
        MessagingOptions behind =
                MessagingCluster.options().setProxies(List.of(listen)).setMaxUnconfirmedMessages(20_000);
        MessageNode a = cluster.start("a", behind);
        List<String> delivered = inbox(cluster.start("b", behind));
        List<String> deliveredBeforeRestart = inbox(cluster.start("c", behind));
        cluster.awaitPeers(2);
        int count = 4_000;
        List<Future<Delivery>> sent = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            sent.add(a.broadcast(Buffer.buffer("" + i)));
            if (i == count / 4) {
                cluster.kill("c");
            }
            if (i == count / 2) {
                cluster.killProxy("p");
                cluster.startProxy("p", proxyOptions);
            }
        }
        List<String> deliveredAfterRestart = inbox(cluster.start("c", behind));
        sent.forEach(Waiting::result);

        assertThat(delivered).containsExactlyElementsOf(numbers(count));
        assertThat(deliveredBeforeRestart).doesNotHaveDuplicates();
        cluster.awaitPeers(2);
        Waiting.result(a.direct("c", Buffer.buffer("welcome back")));
        assertThat(deliveredAfterRestart).doesNotHaveDuplicates().contains("welcome back");
        cluster.awaitAcknowledged();
        MessageStatistics statistics = Waiting.result(a.statistics());
        assertThat(statistics.acksReceived() + statistics.givenUp()).isEqualTo(statistics.dataSent());
    }

    @Test
    void failsOverToSecondProxyAndBack() {
        String first = "127.0.0.1:" + FreePorts.next();
        String second = "127.0.0.1:" + FreePorts.next();
        cluster.startProxy("p1", MessagingCluster.options().setListenAddress(first));
        cluster.startProxy("p2", MessagingCluster.options().setListenAddress(second));
        MessagingOptions options = MessagingCluster.options().setMaxUnconfirmedMessages(20_000);
        MessageNode a = cluster.start("a", new MessagingOptions(options).setProxies(List.of(first, second)));
        MessageNode b = cluster.start("b", new MessagingOptions(options).setProxies(List.of(second, first)));
        MessageNode c = cluster.start("c", options);
        List<List<String>> inboxes = List.of(inbox(a), inbox(b), inbox(c));
        cluster.awaitPeers(2);
        int count = 3_000;
        List<Future<Delivery>> sent = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            for (MessageNode node : List.of(a, b, c)) {
                sent.add(node.broadcast(Buffer.buffer("" + i)));
            }
            if (i == count / 3) {
                cluster.killProxy("p1");
            }
            if (i == 2 * count / 3) {
                cluster.startProxy("p1", MessagingCluster.options().setListenAddress(first));
            }
        }
        sent.forEach(one -> assertThat(Waiting.result(one).failed()).isEmpty());

        inboxes.forEach(delivered -> assertThat(delivered).hasSize(2 * count));
        cluster.killProxy("p2");
        Waiting.result(a.direct("b", Buffer.buffer("through the first again")));
        assertThat(inboxes.get(1)).last().isEqualTo("through the first again");
    }

    /** Connects until the proxy accepts the member, which it does once it has that member's advertisement. */
    private static Socket subscribe(MessageProxy proxy, PeerId member) {
        InetSocketAddress address = new InetSocketAddress(
                InetAddress.getLoopbackAddress(),
                HostPort.parse("proxy", proxy.address()).port());
        Buffer hello = FrameCodec.encode(new Frame.Hello(Role.SUBSCRIBER, "test", member));
        Promise<Socket> accepted = Promise.promise();
        Waiting.untilPasses(Duration.ofSeconds(Waiting.TIMEOUT_SECONDS), () -> {
            Socket socket = new Socket();
            try {
                socket.setReceiveBufferSize(4_096);
                socket.setSoTimeout(60_000);
                socket.connect(address);
                socket.getOutputStream().write(hello.getBytes());
                assertThat(Buffer.buffer(socket.getInputStream().readNBytes(9)).toString())
                        .as("the start of the proxy's hello")
                        .endsWith("GMSG");
                accepted.complete(socket);
            } catch (IOException | AssertionError rejected) {
                socket.close();
                throw rejected;
            }
        });
        return Waiting.result(accepted.future());
    }

    private static Buffer payload(int number) {
        return Buffer.buffer(new byte[20_000]).setInt(0, number);
    }

    private static List<String> inbox(MessageNode node) {
        List<String> delivered = Collections.synchronizedList(new ArrayList<>());
        node.incoming()
                .handler(message -> delivered.add(
                        message.payload().length() == 20_000
                                ? "" + message.payload().getInt(0)
                                : message.payload().toString()));
        return delivered;
    }
}
