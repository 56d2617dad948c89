/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static io.gossip.messaging.MessagingCluster.inbox;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Waiting;
import io.gossip.transport.HostPort;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Changes the receiver's connection to a proxy while the sender's stays open. The resend timer never fires. */
class ProxyReconnectIT {
    private final MessagingCluster cluster = new MessagingCluster();
    private final String proxy =
            cluster.startProxy("p", MessagingCluster.longTimeoutOptions()).address();
    private final MessageNode sender = start("sender", List.of(proxy));

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void acknowledgesMessageThatArrivedThroughReplacedAlias() {
        FaultyTcpRelay first = relay();
        FaultyTcpRelay second = relay();
        second.refuse(true);
        MessageNode receiver = startReceiver(first, second);
        cluster.awaitRoute(receiver, sender);
        Future<Void> sent = sender.direct("receiver", Buffer.buffer("once"));
        Waiting.until(() -> Waiting.result(receiver.statistics()).incoming() == 1, () -> "nothing received");

        first.refuse(true);
        second.refuse(false);
        Waiting.until(first::isIdle, () -> "the first connection was not replaced");
        List<String> delivered = inbox(receiver);

        Waiting.result(sent);
        assertThat(delivered).containsExactly("once");
    }

    @Test
    void deliversMessageThatReachedProxyBeforeReceiverConnected() {
        MessageNode witness = start("witness", List.of(proxy));
        FaultyTcpRelay relay = relay();
        relay.refuse(true);
        List<String> delivered = inbox(startReceiver(relay));
        cluster.awaitRoute(sender, witness);
        Future<Void> sent = sender.direct("receiver", Buffer.buffer("early"));
        cluster.awaitRoute(sender, witness); // the proxy handles the sender's frames in order

        relay.refuse(false);

        Waiting.result(sent);
        assertThat(delivered).containsExactly("early");
    }

    private FaultyTcpRelay relay() {
        return new FaultyTcpRelay(cluster.vertx, HostPort.parse("proxy", proxy).port());
    }

    private MessageNode startReceiver(FaultyTcpRelay... relays) {
        MessageNode receiver = start(
                "receiver",
                Stream.of(relays).map(relay -> "127.0.0.1:" + relay.port()).toList());
        cluster.awaitPeers(cluster.nodes().size() - 1);
        return receiver;
    }

    private MessageNode start(String name, List<String> proxies) {
        return cluster.start(name, MessagingCluster.longTimeoutOptions().setProxies(proxies));
    }
}
