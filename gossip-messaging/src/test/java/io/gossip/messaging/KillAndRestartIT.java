/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Sends 10,000 direct messages and 10,000 broadcasts while one member is killed and another is restarted. */
class KillAndRestartIT {
    private static final int COUNT = 10_000;

    private final MessagingCluster cluster = new MessagingCluster();
    private final Map<String, List<String>> inboxes = new ConcurrentHashMap<>();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void survivorReceivesEverythingOnceAndCountersAgree() {
        MessagingOptions largeQueues = MessagingCluster.options().setMaxUnconfirmedMessages(3 * COUNT);
        MessageNode a = start("a", largeQueues);
        start("b", largeQueues);
        start("killed", largeQueues);
        start("restarted", largeQueues);
        cluster.awaitPeers(3);

        List<Future<Void>> direct = new ArrayList<>();
        List<Future<Delivery>> broadcasts = new ArrayList<>();
        for (int i = 0; i < COUNT; i++) {
            direct.add(a.direct("b", Buffer.buffer("d" + i)));
            broadcasts.add(a.broadcast(Buffer.buffer("n" + i)));
            if (i == COUNT / 3) {
                cluster.kill("killed");
                cluster.kill("restarted");
            }
            if (i == 2 * COUNT / 3) {
                start("restarted", largeQueues);
            }
        }
        direct.forEach(Waiting::result);
        broadcasts.forEach(Waiting::result);

        List<String> all = new ArrayList<>();
        for (int i = 0; i < COUNT; i++) {
            all.add("a d" + i);
            all.add("a n" + i);
        }
        assertThat(inboxes.get("b")).containsExactlyElementsOf(all);
        assertThat(inboxes.get("killed")).doesNotHaveDuplicates();
        assertThat(inboxes.get("restarted")).doesNotHaveDuplicates();
        cluster.awaitAcknowledged();
        MessageStatistics sent = Waiting.result(a.statistics());
        MessageStatistics received = Waiting.result(cluster.node("b").statistics());
        assertThat(received.dataReceived()).isEqualTo(2L * COUNT).isEqualTo(received.acksSent());
        assertThat(sent.acksReceived() + sent.givenUp()).isEqualTo(sent.dataSent());
        broadcasts.forEach(future ->
                assertThat(future.result().confirmed()).extracting("nodeId").contains("b"));
    }

    @Test
    void deliversToRestartedMember() {
        MessageNode a = start("a", MessagingCluster.options());
        start("b", MessagingCluster.options());
        cluster.awaitPeers(1);
        Waiting.result(a.direct("b", Buffer.buffer("before")));

        cluster.kill("b");
        start("b", MessagingCluster.options());
        Waiting.until(
                () -> a.peers().current().values().stream()
                        .anyMatch(peer -> peer.identity().generation() == 3),
                () -> "" + a.peers().current());
        Waiting.result(a.direct("b", Buffer.buffer("after")));

        assertThat(inboxes.get("b")).containsExactly("a before", "a after");
        assertThat(Waiting.result(a.statistics()).totalUnconfirmed()).isZero();
    }

    private MessageNode start(String name, MessagingOptions options) {
        MessageNode node = cluster.start(name, options);
        List<String> delivered = inboxes.computeIfAbsent(name, none -> Collections.synchronizedList(new ArrayList<>()));
        node.incoming().handler(message -> delivered.add(message.sender().nodeId() + " " + message.payload()));
        return node;
    }
}
