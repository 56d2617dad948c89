/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gossip.cluster.GossipSessionStore;
import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.junit.ClusterTest;
import io.gossip.junit.TestCluster;
import io.gossip.junit.TestMember;
import io.vertx.core.Future;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.SessionStore;
import java.util.ArrayList;
import java.util.List;

class FailoverTest {
    @ClusterTest(failOnUnhandled = true)
    void theSingletonMovesAndTheSessionSurvives(TestCluster cluster) {
        List<TestMember> members = cluster.start();
        List<TestMember> elected = new ArrayList<>();
        cluster.deploy(member -> new ClusterSingleton(
                ConsistentData.of(member.vertx()),
                "job",
                token -> context -> Future.succeededFuture(elected.add(member))));
        cluster.await(() -> elected.size() == 1);

        cluster.partition(elected.get(0));
        cluster.await(() -> elected.size() == 2);
        assertNotEquals(elected.get(0), elected.get(1));
        cluster.heal();

        SessionStore first = GossipSessionStore.create(members.get(0).vertx());
        Session session = first.createSession(60_000).put("user", "alice");
        cluster.await(first.put(session));
        members.get(0).kill();
        SessionStore second = GossipSessionStore.create(members.get(1).vertx());
        assertEquals("alice", cluster.await(second.get(session.id())).get("user"));
    }
}
