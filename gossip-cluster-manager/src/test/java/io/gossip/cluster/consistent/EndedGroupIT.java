/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.sessions.Await;
import io.gossip.testkit.Cluster;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.MemberJvm;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Real processes get a new group in memory after crashes, beside a plain seed node that remembers the former one. */
final class EndedGroupIT {
    private final Cluster<MemberHandle> cluster = new Cluster<>("consistent", "ended-group");
    private final String clusterId = String.valueOf(cluster.directory().getFileName());
    private final Vertx vertx = Vertx.vertx();
    private final String seed = newAddress();
    private final List<String> addresses =
            new ArrayList<>(Stream.generate(EndedGroupIT::newAddress).limit(3).toList());
    private final List<MemberHandle> members = new ArrayList<>();
    private int processes;
    private long token;

    @BeforeEach
    void form() {
        GossipNodeOptions options = new GossipNodeOptions()
                .setClusterId(clusterId)
                .setListenAddress(seed)
                .setPhiThreshold(1_000);
        Await.result(
                "the seed node",
                GossipNode.start(vertx, options).toCompletionStage().toCompletableFuture());
        addresses.forEach(address -> members.add(start(address)));
        awaitThreeVoters();
        token = members.get(2).acquire("job");
    }

    @AfterEach
    void close() {
        cluster.close();
        Await.result(
                "the end of the seed node", vertx.close().toCompletionStage().toCompletableFuture());
    }

    @Test
    void anEarlierCrashDoesNotBlockTheGroupAfterAFullRestart() {
        members.get(0).kill();
        members.set(0, start(newAddress()));
        awaitThreeVoters();

        members.forEach(MemberHandle::leave);
        members.forEach(MemberHandle::awaitEndNanos);
        members.replaceAll(former -> start(newAddress()));

        assertNewGroupWorks();
    }

    @Test
    void aRollingRestartRepairsAGroupThatHasLostTwoVoters() {
        String group = members.get(2).status().group();
        members.subList(0, 2).forEach(MemberHandle::kill);
        members.set(0, start(addresses.get(0)));
        members.set(1, start(addresses.get(1)));
        members.forEach(
                member -> Await.until(() -> assertThat(member.status().group()).isEqualTo(group)));

        for (int i = 0; i < members.size(); i++) {
            members.get(i).leave();
            members.get(i).awaitEndNanos();
            members.set(i, start(addresses.get(i)));
            members.get(i).nodeId();
        }

        assertNewGroupWorks();
    }

    private void assertNewGroupWorks() {
        awaitThreeVoters();
        assertThat(members.get(0).acquire("job")).isGreaterThan(token);
    }

    private void awaitThreeVoters() {
        List<String> ids = members.stream().map(MemberHandle::nodeId).toList();
        for (MemberHandle member : members) {
            Await.until(() -> {
                MemberHandle.Status status = member.status();
                assertThat(status.voters()).containsExactlyInAnyOrderElementsOf(ids);
                assertThat(status.leader()).isIn(ids);
            });
        }
    }

    private static String newAddress() {
        return "127.0.0.1:" + FreePorts.next();
    }

    private MemberHandle start(String address) {
        int index = processes++;
        String name = "member-" + index;
        List<String> options = List.of(
                "-Xmx256m",
                "-Dgossip.cluster-id=" + clusterId,
                "-Dgossip.gossip-addr=" + address,
                "-Dgossip.seed=" + seed,
                "-Dgossip.expected-members=3",
                "-Dgossip.phi-threshold=1000");
        List<String> command =
                MemberJvm.command(options, System.getProperty("java.class.path"), MemberProcess.class, List.of());
        return cluster.add(name, log -> new MemberHandle(name, index, command, log));
    }
}
