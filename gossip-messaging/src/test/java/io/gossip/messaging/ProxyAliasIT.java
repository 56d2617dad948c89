/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static io.gossip.messaging.MessagingCluster.inbox;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Waiting;
import io.gossip.transport.HostPort;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a proxy that is reachable at two addresses: the one that it advertises, and that of a relay. */
class ProxyAliasIT {
    private final MessagingCluster cluster = new MessagingCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void keepsOneConnectionToProxyListedTwice() {
        String proxy =
                cluster.startProxy("p", MessagingCluster.longTimeoutOptions()).address();
        FaultyTcpRelay relay = new FaultyTcpRelay(cluster.vertx, port(proxy));
        String name = "127.0.0.1:" + relay.port();
        MessageNode a = cluster.start("a", MessagingCluster.longTimeoutOptions().setProxies(List.of(name, proxy)));
        MessageNode b = cluster.start("b", MessagingCluster.longTimeoutOptions().setProxies(List.of(proxy)));
        cluster.awaitPeers(1);
        cluster.awaitRoute(a, b);
        List<String> deliveredToA = inbox(a);
        List<String> deliveredToB = inbox(b);
        int whileJoining = relay.connections(); // rejected until gossip has spread the advertisements

        exchangeMessages(a, b);

        assertThat(relay.connections() - whileJoining)
                .as("connections under the second name")
                .isLessThanOrEqualTo(2);
        assertThat(deliveredToA).hasSize(ROUNDS).doesNotHaveDuplicates();
        assertThat(deliveredToB).hasSize(ROUNDS).doesNotHaveDuplicates();
    }

    @Test
    void membersMayUseDifferentAliasesOfOneProxy() {
        String proxy =
                cluster.startProxy("p", MessagingCluster.longTimeoutOptions()).address();
        FaultyTcpRelay relay = new FaultyTcpRelay(cluster.vertx, port(proxy));
        MessageNode a = cluster.start("a", MessagingCluster.longTimeoutOptions());
        MessageNode b = cluster.start(
                "b", MessagingCluster.longTimeoutOptions().setProxies(List.of("127.0.0.1:" + relay.port())));
        MessageNode c = cluster.start("c", MessagingCluster.longTimeoutOptions().setProxies(List.of(proxy)));
        List<String> deliveredToB = inbox(b);
        List<String> deliveredToC = inbox(c);
        cluster.awaitPeers(2);
        cluster.awaitRoute(b, a);
        inbox(a);
        int whileJoining = relay.connections(); // rejected until gossip has spread the advertisements

        exchangeMessages(a, b);
        exchangeMessages(a, c);

        assertThat(relay.connections() - whileJoining)
                .as("of a and b, under the second name")
                .isLessThanOrEqualTo(4);
        assertThat(deliveredToB).hasSize(ROUNDS).doesNotHaveDuplicates();
        assertThat(deliveredToC).hasSize(ROUNDS).doesNotHaveDuplicates();
    }

    @Test
    void failsOverToOtherAlias() {
        String proxy =
                cluster.startProxy("p", MessagingCluster.longTimeoutOptions()).address();
        FaultyTcpRelay relay = new FaultyTcpRelay(cluster.vertx, port(proxy));
        FaultyTcpRelay other = new FaultyTcpRelay(cluster.vertx, port(proxy));
        MessageNode a = cluster.start(
                "a",
                MessagingCluster.longTimeoutOptions()
                        .setProxies(List.of("127.0.0.1:" + relay.port(), "127.0.0.1:" + other.port())));
        MessageNode b = cluster.start("b", MessagingCluster.longTimeoutOptions().setProxies(List.of(proxy)));
        List<String> delivered = inbox(b);
        inbox(a);
        cluster.awaitPeers(1);
        exchangeMessages(a, b);

        relay.close();
        Waiting.result(a.direct("b", Buffer.buffer("one name is left")));
        exchangeMessages(a, b);

        assertThat(delivered).hasSize(2 * ROUNDS + 1);
        assertThat(delivered.get(ROUNDS)).isEqualTo("one name is left");
    }

    @Test
    void proxyRecognizesItsOwnAliases() {
        String proxy =
                cluster.startProxy("p", MessagingCluster.longTimeoutOptions()).address();
        FaultyTcpRelay relay = new FaultyTcpRelay(cluster.vertx, port(proxy));
        MessageNode a = cluster.start(
                "a", MessagingCluster.longTimeoutOptions().setProxies(List.of("127.0.0.1:" + relay.port())));
        MessageNode b = cluster.start(
                "b", MessagingCluster.longTimeoutOptions().setProxies(List.of("localhost:" + port(proxy))));
        cluster.awaitPeers(1);
        cluster.awaitRoute(a, b);
        inbox(a);
        inbox(b);
        int whileJoining = relay.connections(); // rejected until gossip has spread the advertisements

        exchangeMessages(a, b);

        assertThat(relay.connections() - whileJoining)
                .as("of a, and of the proxy once")
                .isLessThanOrEqualTo(2);
    }

    private static final int ROUNDS = 40;

    // The rounds together last much longer than a reconnection, so a reconnect loop would show in the count.
    private void exchangeMessages(MessageNode a, MessageNode b) {
        AtomicInteger rounds = new AtomicInteger();
        List<Future<?>> sent = Collections.synchronizedList(new ArrayList<>());
        cluster.vertx.setPeriodic(Duration.ofMillis(40).toMillis(), timer -> {
            int round = rounds.getAndIncrement();
            if (round < ROUNDS) {
                sent.add(a.direct(nodeId(b), Buffer.buffer("" + round)));
                sent.add(b.direct(nodeId(a), Buffer.buffer("" + round)));
            } else {
                cluster.vertx.cancelTimer(timer);
            }
        });
        Waiting.until(() -> rounds.get() > ROUNDS, () -> rounds + " rounds");
        Waiting.result(Future.join(List.copyOf(sent)));
    }

    private String nodeId(MessageNode node) {
        return cluster.name(node);
    }

    private static int port(String address) {
        return HostPort.parse("proxy", address).port();
    }
}
