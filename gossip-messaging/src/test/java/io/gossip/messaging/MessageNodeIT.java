/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.testkit.Waiting;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
class MessageNodeIT {
    private final MessagingCluster cluster = new MessagingCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void deliversAndAcknowledgesDirectMessage() {
        MessageNode a = cluster.start("a");
        List<String> delivered = inbox(cluster.start("b"));
        cluster.awaitPeers(1);

        Waiting.result(a.direct("b", Buffer.buffer("hello")));

        assertThat(delivered).containsExactly("a: hello");
        assertThat(Waiting.result(a.statistics()).totalUnconfirmed()).isZero();
    }

    @Test
    void broadcastReachesAllOtherMembersOnce() {
        List<List<String>> inboxes = new ArrayList<>();
        for (String name : List.of("a", "b", "c", "d")) {
            inboxes.add(inbox(cluster.start(name)));
        }
        cluster.awaitPeers(3);

        Delivery delivery = Waiting.result(cluster.node("a").broadcast(Buffer.buffer("news")));

        assertThat(delivery.isComplete()).isTrue();
        assertThat(delivery.confirmed()).extracting("nodeId").containsExactlyInAnyOrder("b", "c", "d");
        assertThat(inboxes.get(0)).isEmpty();
        inboxes.subList(1, 4).forEach(delivered -> assertThat(delivered).containsExactly("a: news"));
    }

    @Test
    void manyMessagesOfBothKindsArriveOnceAndInOrder() {
        int count = 10_000;
        MessageNode a = cluster.start("a", MessagingCluster.options().setMaxUnconfirmedMessages(3 * count));
        List<String> toB = inbox(cluster.start("b"));
        List<String> toC = inbox(cluster.start("c"));
        cluster.awaitPeers(2);

        List<Future<?>> sent = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            sent.add(a.direct("b", Buffer.buffer("d" + i)));
            sent.add(a.broadcast(Buffer.buffer("n" + i)));
        }
        Waiting.result(Future.join(sent));

        List<String> both = new ArrayList<>();
        List<String> news = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            both.add("a: d" + i);
            both.add("a: n" + i);
            news.add("a: n" + i);
        }
        assertThat(toB).isEqualTo(both);
        assertThat(toC).isEqualTo(news);
        MessageStatistics statistics = Waiting.result(a.statistics());
        assertThat(statistics.dataSent()).isEqualTo(3L * count);
        assertThat(statistics.acksReceived()).isEqualTo(3L * count);
        assertThat(statistics.totalUnconfirmed()).isZero();
    }

    @Test
    void aRequestGetsItsReply() {
        MessageNode a = cluster.start("a");
        answering(cluster.start("b"));
        cluster.awaitPeers(1);

        Buffer reply = Waiting.result(a.request("b", Buffer.buffer("2+2"), Duration.ofMinutes(2)));

        assertThat(reply).hasToString("re: 2+2");
    }

    @Test
    void collectsRepliesFromAllMembers() {
        MessageNode a = cluster.start("a");
        answering(cluster.start("b"));
        answering(cluster.start("c"));
        cluster.awaitPeers(2);

        Replies replies = Waiting.result(a.ask(Buffer.buffer("who"), Duration.ofMinutes(2)));

        assertThat(replies.isComplete()).isTrue();
        assertThat(replies.received())
                .hasSize(2)
                .allSatisfy((peer, reply) -> assertThat(reply).hasToString("re: who"));
    }

    @Test
    void rejectsUnknownPeerAndOversizedPayload() {
        MessageNode a = cluster.start("a", MessagingCluster.options().setMaxPayloadBytes(10));
        cluster.start("b");
        cluster.awaitPeers(1);

        assertThat(Waiting.failure(a.direct("nobody", Buffer.buffer("x"))))
                .isInstanceOfSatisfying(
                        DeliveryException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(DeliveryException.Reason.NO_SUCH_PEER));
        assertThat(Waiting.failure(a.direct("b", Buffer.buffer("eleven long"))))
                .hasMessageContaining("11 bytes, at most 10")
                .isInstanceOfSatisfying(
                        DeliveryException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(DeliveryException.Reason.TOO_LARGE));
    }

    @Test
    void stalledReceiverDoesNotBlockOthers() {
        MessageNode a = cluster.start("a", MessagingCluster.options().setMaxUnconfirmedMessages(100));
        cluster.start("deaf", MessagingCluster.options().setMaxIncomingMessages(10));
        List<String> delivered = inbox(cluster.start("c"));
        cluster.awaitPeers(2);

        List<Delivery> outcomes = Collections.synchronizedList(new ArrayList<>());
        Buffer payload = Buffer.buffer(new byte[10_000]);
        for (int i = 0; i < 500; i++) {
            a.broadcast(payload).onSuccess(outcomes::add);
            int sent = i + 1;
            Waiting.until(() -> delivered.size() == sent, () -> delivered.size() + " of " + sent);
        }

        // The last message may be delivered but not yet acknowledged.
        Waiting.until(
                () -> Waiting.result(a.statistics()).unconfirmed().size() == 1,
                () -> "" + Waiting.result(a.statistics()).unconfirmed());
        MessageStatistics statistics = Waiting.result(a.statistics());
        assertThat(statistics.totalUnconfirmed()).isEqualTo(100);
        assertThat(statistics.refused()).isEqualTo(400);
        Waiting.until(() -> outcomes.size() == 400, () -> "" + outcomes.size());
        assertThat(outcomes)
                .allSatisfy(outcome -> assertThat(outcome.failed().values())
                        .singleElement()
                        .satisfies(failure ->
                                assertThat(failure.reason()).isEqualTo(DeliveryException.Reason.QUEUE_FULL)));
    }

    @Test
    void countersOfBothEndsAgreeAndAreMetered() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        MessageNode a = cluster.start("a", MessagingCluster.options(), registry);
        MessageNode b = cluster.start("b", MessagingCluster.options(), registry);
        inbox(a);
        inbox(b);
        cluster.awaitPeers(1);
        List<Future<?>> sent = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            sent.add(a.direct("b", Buffer.buffer("" + i)));
            sent.add(b.broadcast(Buffer.buffer("" + i)));
        }
        Waiting.result(Future.join(sent));
        cluster.awaitAcknowledged();

        MessageStatistics ofA = Waiting.result(a.statistics());
        MessageStatistics ofB = Waiting.result(b.statistics());
        assertThat(ofA.dataSent()).isEqualTo(100).isEqualTo(ofB.dataReceived()).isEqualTo(ofB.acksSent());
        assertThat(ofB.dataSent()).isEqualTo(100).isEqualTo(ofA.dataReceived()).isEqualTo(ofA.acksSent());
        assertThat(ofA)
                .hasToString("LiveNodes: 2 of 2, Unconfirmed: 0, Data sent: 100, Data received: 100, Ack sent: 100, "
                        + "Ack received: 100");
        assertThat(registry.get("gossip.messages")
                        .tag("node", "a")
                        .tag("direction", "sent")
                        .functionCounter()
                        .count())
                .isEqualTo(100);
        assertThat(registry.get("gossip.messages.queue")
                        .tag("node", "a")
                        .tag("channel", "outgoing")
                        .gauge()
                        .value())
                .isZero();
        Waiting.result(a.close());
        assertThat(registry.getMeters())
                .isNotEmpty()
                .allSatisfy(meter -> assertThat(meter.getId().getTag("node")).isEqualTo("b"));
        Waiting.result(b.close());
        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void startRegistersGossipAndMessagingMeters() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        GossipOptions gossip = new GossipOptions();
        gossip.getNode().setNodeId("n").setListenAddress("127.0.0.1:0");

        MessageNode node = Waiting.result(
                MessageNode.start(cluster.vertx, new MessageNodeOptions(gossip, MessagingCluster.options()), registry));

        assertThat(registry.find("gossip.messages.queue").gauges()).hasSize(2);
        assertThat(registry.getMeters())
                .as("those of the gossip as well")
                .anySatisfy(meter -> assertThat(meter.getId().getName()).doesNotContain("messages"));
        Waiting.result(node.close());
        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void failsMessagesToMemberThatLeaves() {
        MessageNode a = cluster.start("a");
        cluster.start("b"); // has no handler
        cluster.awaitPeers(1);
        Future<Void> sent = a.direct("b", Buffer.buffer("hello"));

        cluster.stop("b");

        assertThat(Waiting.failure(sent))
                .isInstanceOfSatisfying(
                        DeliveryException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(DeliveryException.Reason.PEER_GONE));
        assertThat(Waiting.result(a.statistics()).unconfirmed()).isEqualTo(Map.of());
    }

    private static List<String> inbox(MessageNode node) {
        List<String> delivered = Collections.synchronizedList(new ArrayList<>());
        node.incoming().handler(message -> delivered.add(message.sender().nodeId() + ": " + message.payload()));
        return delivered;
    }

    @Test
    void failedSecondJoinKeepsAdvertisement() {
        cluster.start("a");
        cluster.start("b");
        cluster.awaitPeers(1);

        Throwable refused = Waiting.failure(
                MessageNode.join(cluster.vertx, "b", MessagingCluster.options().setAdvertiseAddress("0.0.0.0:0")));
        cluster.start("c"); // sees only the current advertisements

        assertThat(refused).hasMessageContaining("set advertiseAddress");
        cluster.awaitPeers(2);
    }

    @Test
    void throwingCallbackDoesNotBlockOtherMessages() {
        MessageNode a = cluster.start("a");
        MessageNode b = cluster.start("b");
        List<String> delivered = inbox(b);
        b.incoming().pause();
        cluster.awaitPeers(1);
        List<Future<Void>> sent = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            sent.add(a.direct("b", Buffer.buffer("" + i)).onSuccess(result -> {
                throw new IllegalStateException("a mistake of the application, as this test wants it");
            }));
        }
        Waiting.until(() -> Waiting.result(b.statistics()).incoming() == 50, () -> "not all there");

        b.incoming().resume(); // acknowledges all messages in one batch

        Waiting.result(Future.join(sent));
        Waiting.result(a.direct("b", Buffer.buffer("one more")));
        assertThat(delivered).hasSize(51);
    }

    private static void answering(MessageNode node) {
        node.incoming().handler(message -> message.reply(Buffer.buffer("re: " + message.payload())));
    }
}
