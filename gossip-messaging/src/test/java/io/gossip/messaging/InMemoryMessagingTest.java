/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.testkit.Waiting;
import io.gossip.transport.InMemoryNetwork;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests messaging over in-memory streams, without sockets. */
class InMemoryMessagingTest {
    private final Vertx vertx = Vertx.vertx();
    private final InMemoryNetwork network = new InMemoryNetwork(new Random(1));
    private final List<MessageNode> nodes = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        Waiting.result(vertx.close());
    }

    private static MessageNodeOptions options(int group) {
        MessageNodeOptions options = new MessageNodeOptions(
                MessageNodeOptions.nodeAddress(group),
                MessageNodeOptions.gossipAddress(group),
                "node-" + group,
                List.of(MessageNodeOptions.gossipAddress(1)));
        options.gossip().setAddressPrefix("node-" + group);
        options.gossip().getNode().setGossipIntervalMillis(20).setPhiThreshold(1_000);
        return options;
    }

    private Future<MessageNode> start(MessageNodeOptions options) {
        return MessageNode.start(vertx, options, network.transportWithStreams(), null, ChannelMetrics.NONE)
                .onSuccess(nodes::add);
    }

    private MessageNode start(int group) {
        MessageNodeOptions options = options(group);
        options.messaging().setTls(null);
        return Waiting.result(start(options));
    }

    private void awaitPeers() {
        Waiting.until(
                () -> nodes.stream().allMatch(node -> node.peers().current().size() == nodes.size() - 1),
                () -> "the members did not meet");
    }

    @Test
    void aRequestIsAnsweredWhileTheTcpPortIsTaken() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            MessageNodeOptions options = options(2);
            options.messaging().setTls(null).setListenAddress("127.0.0.1:" + taken.getLocalPort());
            MessageNode one = start(1);
            Waiting.result(start(options)).incoming().handler(message -> message.reply(message.payload()));
            awaitPeers();

            assertThat(Waiting.result(one.request("node-2", Buffer.buffer("ping"), Duration.ofMinutes(1))))
                    .isEqualTo(Buffer.buffer("ping"));
        }
    }

    @Test
    void messagesArriveOnceAndInOrderAcrossAPartition() {
        MessageNode one = start(1);
        List<Integer> received = new CopyOnWriteArrayList<>();
        start(2).incoming().handler(message -> {
            if (received.size() == 50) {
                network.cut(gossipAddress(1), gossipAddress(2));
                vertx.setTimer(50, timer -> network.heal());
            }
            received.add(message.payload().getInt(0));
        });
        awaitPeers();

        Waiting.result(Future.all(IntStream.range(0, 200)
                .mapToObj(i ->
                        one.direct("node-2", Buffer.buffer(new byte[10_000]).setInt(0, i)))
                .toList()));

        assertThat(received).isEqualTo(IntStream.range(0, 200).boxed().toList());
    }

    private static GossipAddress gossipAddress(int group) {
        return GossipAddress.parse(MessageNodeOptions.gossipAddress(group));
    }

    @Test
    void tlsIsRejectedRatherThanIgnored() {
        assertThat(Waiting.failure(start(options(1)))).hasMessageContaining("setTls(null)");
    }
}
