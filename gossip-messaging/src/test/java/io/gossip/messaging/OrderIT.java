/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static io.gossip.messaging.MessagingCluster.inbox;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.messaging.frame.PeerId;
import io.gossip.testkit.Waiting;
import io.gossip.transport.HostPort;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that messages are delivered once and in order despite losses. */
class OrderIT {
    private final MessagingCluster cluster = new MessagingCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void sendsMessageQueuedBeforeConnectOnce() {
        MessageNode a = cluster.start("a", MessagingCluster.longTimeoutOptions());
        MessageNode b = cluster.start("b", MessagingCluster.longTimeoutOptions());
        cluster.awaitPeers(1);
        inbox(b);

        Waiting.result(a.direct("b", Buffer.buffer("opens the connection")));
        Waiting.result(a.direct("b", Buffer.buffer("comes after any repetition")));

        assertThat(Waiting.result(b.statistics()).repeated()).isZero();
    }

    @Test
    void keepsOrderWhenProxyLosesMessages() {
        MessageProxy proxy = cluster.startProxy("p");
        FaultyTcpRelay relay = new FaultyTcpRelay(
                cluster.vertx, HostPort.parse("proxy", proxy.address()).port());
        MessageNode a = cluster.start("a", MessagingCluster.options().setProxies(List.of(proxy.address())));
        MessageNode b = cluster.start("b", MessagingCluster.options().setProxies(List.of("127.0.0.1:" + relay.port())));
        List<String> delivered = inbox(b);
        cluster.awaitPeers(1);
        Waiting.result(a.direct("b", Buffer.buffer("0")));
        int count = 300;
        List<Future<?>> sent = Collections.synchronizedList(new ArrayList<>());
        AtomicInteger next = new AtomicInteger(1);
        cluster.vertx.setPeriodic(10, timer -> {
            int number = next.getAndIncrement();
            if (number == 50) {
                relay.cut();
            }
            sent.add(a.direct("b", Buffer.buffer("" + number)));
            if (number == count) {
                cluster.vertx.cancelTimer(timer);
            }
        });

        Waiting.until(() -> sent.size() == count, () -> sent.size() + " sent");
        Waiting.result(Future.join(List.copyOf(sent)));

        assertThat(delivered).containsExactlyElementsOf(numbers(0, count + 1));
    }

    @Test
    void deliversAllMessagesOfSendersNewSession() {
        MessageNode a = cluster.start("a");
        List<String> delivered = inbox(cluster.start("b"));
        cluster.awaitPeers(1);
        for (int i = 0; i < 5; i++) {
            Waiting.result(a.direct("b", Buffer.buffer("" + i)));
        }

        Waiting.result(a.close());
        MessageNode again = Waiting.result(MessageNode.join(cluster.vertx, "a", MessagingCluster.options()));
        Waiting.until(() -> again.peers().current().size() == 1, () -> "no peer found");
        for (int i = 5; i < 12; i++) {
            Waiting.result(again.direct("b", Buffer.buffer("" + i)));
        }

        assertThat(delivered).containsExactlyElementsOf(numbers(0, 12));
    }

    @Test
    void newSessionReceivesNoMessagesOfPreviousSession() {
        MessageNode a = cluster.start("a");
        MessageNode b = cluster.start("b"); // has no handler
        cluster.awaitPeers(1);
        PeerId former = RawFrameClient.id(a, "b");
        Future<Void> toFormer = a.direct("b", Buffer.buffer("before"));

        Waiting.result(b.close());
        MessageNode again = Waiting.result(MessageNode.join(cluster.vertx, "b", MessagingCluster.options()));
        List<String> delivered = inbox(again);
        Waiting.until(
                () -> a.peers().current().size() == 1 && !a.peers().current().containsKey(former),
                () -> "" + a.peers().current());
        Waiting.result(a.direct("b", Buffer.buffer("after")));

        assertThat(Waiting.failure(toFormer))
                .isInstanceOfSatisfying(
                        DeliveryException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(DeliveryException.Reason.PEER_GONE));
        assertThat(delivered).containsExactly("after");
    }

    @Test
    void relayBehindProxyDoesNotBlockItsOwnAcknowledgements() {
        String proxy = cluster.startProxy("p").address();
        MessagingOptions options =
                MessagingCluster.options().setProxies(List.of(proxy)).setMaxIncomingMessages(10);
        MessageNode a = cluster.start("a", options);
        MessageNode b = cluster.start("b", options);
        List<String> delivered = inbox(cluster.start("c", options));
        cluster.awaitPeers(2);
        b.incoming().pause();
        b.incoming()
                .handler(message -> b.direct("c", message.payload())
                        .onComplete(done -> b.incoming().fetch(1)));
        b.incoming().fetch(1);

        for (int i = 0; i < 300; i++) {
            a.direct("b", Buffer.buffer("" + i));
        }

        Waiting.until(() -> delivered.size() >= 300, () -> delivered.size() + " relayed");
        assertThat(delivered).containsExactlyElementsOf(numbers(0, 300));
    }

    @Test
    void stalledReceiverCausesNoDuplicatesForOthers() {
        String proxy = cluster.startProxy("p").address();
        MessagingOptions options = MessagingCluster.options()
                .setProxies(List.of(proxy))
                .setMaxIncomingMessages(10)
                .setResendDelay(Duration.ofSeconds(2)); // with a shorter delay, a machine stall sends duplicates to c
        MessageNode a = cluster.start("a", options);
        MessageNode c = cluster.start("c", options);
        cluster.start("deaf", options);
        List<String> delivered = inbox(c);
        cluster.awaitPeers(2);
        cluster.awaitRoute(c, a); // if c connected later, it would ask for a retransmission

        for (int i = 0; i < 500; i++) {
            a.broadcast(Buffer.buffer("" + i));
        }

        Waiting.until(() -> delivered.size() >= 500, () -> delivered.size() + " delivered");
        Waiting.until(() -> Waiting.result(a.statistics()).resent() >= 3 * 16, () -> "" + a.statistics());
        Waiting.result(a.direct("c", Buffer.buffer("500"))); // arrives after all earlier retransmissions
        assertThat(delivered).containsExactlyElementsOf(numbers(0, 501));
        // If c acknowledges slowly it may get some retransmissions of its own, but never all of them.
        long repeated = Waiting.result(c.statistics()).repeated();
        assertThat(repeated).isLessThan(Waiting.result(a.statistics()).resent());
    }

    @Test
    void dropOldestKeepsOrderOfRemainingMessages() {
        MessageNode a = cluster.start(
                "a",
                MessagingCluster.options()
                        .setFullQueuePolicy(FullQueuePolicy.DROP_OLDEST)
                        .setMaxUnconfirmedMessages(10)
                        .setProxies(List.of(cluster.startProxy("p").address())));
        List<String> delivered = inbox(cluster.start("b"));
        cluster.awaitPeers(1);
        List<Future<Void>> sent = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            sent.add(a.direct("b", Buffer.buffer("" + i)));
        }

        Waiting.result(sent.get(4_999));

        Waiting.until(() -> sent.stream().allMatch(Future::isComplete), () -> "some sends never complete");
        assertThat(sent)
                .filteredOn(Future::failed)
                .extracting(Future::cause)
                .allSatisfy(cause -> assertThat(cause)
                        .isInstanceOfSatisfying(
                                DeliveryException.class,
                                dropped -> assertThat(dropped.reason()).isEqualTo(DeliveryException.Reason.DROPPED)));
        assertThat(delivered)
                .doesNotHaveDuplicates()
                .isSortedAccordingTo((x, y) -> Integer.compare(Integer.parseInt(x), Integer.parseInt(y)));
    }

    @Test
    void closesConnectionOfPeerThatIsNoLongerLive() {
        MessageNode a = cluster.start("a", MessagingCluster.longTimeoutOptions());
        List<String> delivered =
                inbox(cluster.start("b", MessagingCluster.longTimeoutOptions())); // the raw client sends only a hello
        cluster.start("c");
        cluster.awaitPeers(2);
        RawFrameClient client = new RawFrameClient(cluster.vertx, RawFrameClient.port(a, "b"));
        PeerId c = RawFrameClient.id(a, "c");
        client.write(RawFrameClient.hello(c));
        client.awaitHello();

        cluster.stop("c");

        assertThat(client.awaitClose()).contains("the connecting member is no longer live");
        assertThat(delivered).isEmpty();
    }

    private static List<String> numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(Integer::toString).toList();
    }
}
