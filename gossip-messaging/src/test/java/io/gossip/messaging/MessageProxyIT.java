/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MessageProxyIT {
    private final MessagingCluster cluster = new MessagingCluster();
    private final Map<String, List<String>> inboxes = new TreeMap<>();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void broadcastsReachProxiedAndDirectMembers() {
        String proxy = cluster.startProxy("p").address();
        start("a", proxy);
        start("b", proxy);
        start("c");
        cluster.awaitPeers(2);

        broadcastFromAll();

        expectEachBroadcastDeliveredOnce();
    }

    @Test
    void broadcastsCrossTwoProxies() {
        String first = cluster.startProxy("p1").address();
        String second = cluster.startProxy("p2").address();
        start("a", first);
        start("b", second);
        start("c", first, second);
        start("d");
        cluster.awaitPeers(3);

        broadcastFromAll();

        expectEachBroadcastDeliveredOnce();
    }

    @Test
    void directMessagesAndRequestsCrossTwoProxies() {
        String first = cluster.startProxy("p1").address();
        String second = cluster.startProxy("p2").address();
        MessageNode a = start("a", first);
        MessageNode b = cluster.start("b", MessagingCluster.options().setProxies(List.of(second)));
        List<String> delivered = start("b2", second) == null ? List.of() : inboxes.get("b2");
        b.incoming().handler(message -> message.reply(Buffer.buffer("re: " + message.payload())));
        cluster.awaitPeers(2);

        Waiting.result(a.direct("b2", Buffer.buffer("hello")));
        Buffer reply = Waiting.result(a.request("b", Buffer.buffer("2+2"), Duration.ofMinutes(2)));

        assertThat(delivered).containsExactly("a: hello");
        assertThat(reply).hasToString("re: 2+2");
        assertThat(inboxes.get("a")).isEmpty();
    }

    @Test
    void logsForwardedFramesWithoutPayload() {
        Queue<String> lines = new ConcurrentLinkedQueue<>();
        Handler collector = new Handler() {
            @Override
            public void publish(LogRecord line) {
                lines.add(line.getMessage());
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        Logger log = Logger.getLogger(ProxySideFrameForwarder.class.getName());
        log.addHandler(collector);
        log.setLevel(Level.FINE);
        try {
            String proxy = cluster.startProxy("p").address();
            MessageNode a = start("a", proxy);
            start("b", proxy);
            cluster.awaitPeers(1);

            Waiting.result(a.direct("b", Buffer.buffer("secret")));

            assertThat(lines)
                    .anyMatch(line -> line.startsWith("Forwarding ") && line.contains(" to b@"))
                    .noneMatch(line -> line.contains("secret"));
        } finally {
            log.removeHandler(collector);
            log.setLevel(null);
        }
    }

    @Test
    void retransmitsThroughNextProxy() {
        String first = cluster.startProxy("p1").address();
        String second = cluster.startProxy("p2").address();
        MessageNode a = start("a", first, second);
        start("b", first, second);
        cluster.awaitPeers(1);
        int count = 2_000;
        List<Future<?>> sent = new ArrayList<>();
        for (int i = 0; i < count / 2; i++) {
            sent.add(a.direct("b", Buffer.buffer("" + i)));
        }

        cluster.stopProxy("p1");
        for (int i = count / 2; i < count; i++) {
            sent.add(a.direct("b", Buffer.buffer("" + i)));
        }
        Waiting.result(Future.join(sent));

        List<String> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            all.add("a: " + i);
        }
        assertThat(inboxes.get("b")).containsExactlyElementsOf(all);
    }

    private MessageNode start(String name, String... proxies) {
        MessageNode node = cluster.start(name, MessagingCluster.options().setProxies(List.of(proxies)));
        List<String> delivered = Collections.synchronizedList(new ArrayList<>());
        node.incoming().handler(message -> delivered.add(message.sender().nodeId() + ": " + message.payload()));
        inboxes.put(name, delivered);
        return node;
    }

    private void broadcastFromAll() {
        List<Future<Delivery>> all = new ArrayList<>();
        inboxes.keySet().forEach(name -> all.add(cluster.node(name).broadcast(Buffer.buffer("this is " + name))));
        all.forEach(one -> assertThat(Waiting.result(one).failed()).isEmpty());
        cluster.awaitAcknowledged();
    }

    private void expectEachBroadcastDeliveredOnce() {
        inboxes.forEach((name, delivered) -> {
            List<String> others = inboxes.keySet().stream()
                    .filter(other -> !other.equals(name))
                    .map(other -> other + ": this is " + other)
                    .toList();
            assertThat(delivered).as("inbox of %s", name).containsExactlyInAnyOrderElementsOf(others);
        });
    }
}
