/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.junit.ClusterTest;
import io.gossip.junit.TestCluster;
import io.gossip.junit.TestMember;
import io.vertx.core.eventbus.EventBus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

class HealingTest {
    @ClusterTest(failOnUnhandled = true)
    void messagesArriveSomeTimeAfterTheHealing(TestCluster cluster) {
        List<TestMember> members = cluster.start();
        EventBus bus = members.get(0).vertx().eventBus();
        List<String> received = new ArrayList<>();
        cluster.await(members.get(1)
                .vertx()
                .eventBus()
                .<String>consumer("orders", message -> received.add(message.body()))
                .completion());
        bus.send("orders", "before");
        cluster.await(() -> received.contains("before"));
        cluster.partition(members.get(1));
        bus.send("orders", "during");
        cluster.runFor(Duration.ofSeconds(28));

        cluster.heal();
        bus.send("orders", "after");
        cluster.await(() -> received.contains("after"), Duration.ofMinutes(2));

        assertEquals(List.of("before", "during", "after"), received);
    }
}
