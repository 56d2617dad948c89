/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests members and proxies with different payload limits. */
class PayloadLimitIT {
    private static final Buffer LARGE = Buffer.buffer(new byte[10_000]);

    private final MessagingCluster cluster = new MessagingCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void oversizedBroadcastFailsOnlyForReceiverWithLowLimit() {
        MessageNode a = cluster.start("a");
        List<Integer> small = inbox(cluster.start("small", smallOptions()));
        List<Integer> large = inbox(cluster.start("large"));
        cluster.awaitPeers(2);

        expectTooLarge(a.direct("small", LARGE));
        Delivery delivery = Waiting.result(a.broadcast(LARGE));
        Waiting.result(a.broadcast(Buffer.buffer("short")));

        assertThat(delivery.confirmed()).extracting("nodeId").containsExactly("large");
        assertThat(reasons(delivery)).containsExactly(DeliveryException.Reason.TOO_LARGE);
        assertThat(small).containsExactly(5);
        assertThat(large).containsExactly(10_000, 5);
        assertThat(Waiting.result(a.statistics()).totalUnconfirmed()).isZero();
    }

    @Test
    void oversizedBroadcastThroughProxyDisconnectsNoReceiver() {
        String proxy =
                cluster.startProxy("p", MessagingCluster.longTimeoutOptions()).address();
        MessagingOptions options = MessagingCluster.longTimeoutOptions().setProxies(List.of(proxy));
        MessageNode a = cluster.start("a", options);
        List<Integer> small = inbox(cluster.start("small", new MessagingOptions(options).setMaxPayloadBytes(1_000)));
        List<Integer> large = inbox(cluster.start("large", options));
        cluster.awaitPeers(2);
        // A receiver that connects later would ask for a retransmission.
        cluster.awaitRoute(cluster.node("small"), a);
        cluster.awaitRoute(cluster.node("large"), a);

        Delivery delivery = Waiting.result(a.broadcast(LARGE));
        Waiting.result(a.broadcast(Buffer.buffer("short")));

        assertThat(reasons(delivery)).containsExactly(DeliveryException.Reason.TOO_LARGE);
        assertThat(small).containsExactly(5);
        assertThat(large).containsExactly(10_000, 5);
        assertThat(Waiting.result(a.statistics()).resent()).isZero();
    }

    @Test
    void proxyLimitAppliesOnlyToProxiedMessages() {
        String proxy = cluster.startProxy("p", smallOptions()).address();
        MessageNode a = cluster.start("a");
        List<Integer> behind =
                inbox(cluster.start("behind", MessagingCluster.options().setProxies(List.of(proxy))));
        List<Integer> beside = inbox(cluster.start("beside"));
        cluster.awaitPeers(2);

        expectTooLarge(a.direct("behind", LARGE));
        Waiting.result(a.direct("beside", LARGE));
        Waiting.result(a.direct("behind", Buffer.buffer("short")));

        assertThat(beside).containsExactly(10_000);
        assertThat(behind).containsExactly(5);
    }

    @Test
    void loweredLimitFailsQueuedMessages() {
        MessageNode a = cluster.start("a");
        MessageNode b = cluster.start("b"); // has no handler yet
        cluster.awaitPeers(1);
        Future<Void> waiting = a.direct("b", LARGE);
        Future<Void> shorter = a.direct("b", Buffer.buffer("short"));

        Waiting.result(b.update(new MessageNodeOptions(new GossipOptions(), smallOptions())));

        expectTooLarge(waiting);
        inbox(b);
        Waiting.result(shorter);
    }

    private static MessagingOptions smallOptions() {
        return MessagingCluster.options().setMaxPayloadBytes(1_000);
    }

    private static void expectTooLarge(Future<Void> sent) {
        assertThat(Waiting.failure(sent))
                .hasMessageContaining("10000 bytes, at most 1000 can reach")
                .isInstanceOfSatisfying(
                        DeliveryException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(DeliveryException.Reason.TOO_LARGE));
    }

    private static List<DeliveryException.Reason> reasons(Delivery delivery) {
        return delivery.failed().values().stream()
                .map(DeliveryException::reason)
                .collect(Collectors.toList());
    }

    private static List<Integer> inbox(MessageNode node) {
        List<Integer> delivered = Collections.synchronizedList(new ArrayList<>());
        node.incoming().handler(message -> delivered.add(message.payload().length()));
        return delivered;
    }
}
