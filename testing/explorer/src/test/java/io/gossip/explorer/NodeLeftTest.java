/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.run.Tolerance;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import io.gossip.junit.ClusterTest;
import io.gossip.junit.TestCluster;
import io.gossip.junit.TestMember;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.NodeListener;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code getNodes()} and a {@code NodeListener} say about a member that fails. */
class NodeLeftTest {
    private record Watch(TestMember observer, TestMember victim, String id, List<String> events)
            implements NodeListener {
        @Override
        public void nodeAdded(String nodeId) {
            events.add(nodeId.equals(id) ? "added" : "added another");
        }

        @Override
        public void nodeLeft(String nodeId) {
            events.add(nodeId.equals(id) ? "left" : "another left");
        }

        boolean isListed() {
            return observer.manager().getNodes().contains(id);
        }

        Future<NodeInfo> info() {
            return Future.future(info -> observer.manager().getNodeInfo(id, info));
        }
    }

    private static Watch start(TestCluster cluster, Tolerance tolerance) {
        tolerance.applyTo(cluster.options()).setExpectedMembers(null);
        List<TestMember> members = cluster.start();
        cluster.runFor(ofSeconds(10));
        Watch watch = new Watch(
                members.get(0), members.get(2), members.get(2).manager().getNodeId(), new ArrayList<>());
        watch.observer.manager().nodeListener(watch);
        return watch;
    }

    @ClusterTest
    void withoutKeptMessagesASilentMemberLosesItsRoutesButStaysListed(TestCluster cluster) {
        Watch watch = start(cluster, Tolerance.NO_WAITS);
        cluster.await(watch.victim
                .vertx()
                .eventBus()
                .consumer("echo", message -> message.reply(""))
                .completion());

        cluster.partition(watch.victim);
        cluster.runFor(ofSeconds(6));
        assertThat(cluster.await(watch.observer
                        .vertx()
                        .eventBus()
                        .request("echo", "")
                        .map("")
                        .otherwise(Object::toString)))
                .contains("NO_HANDLERS");
        cluster.runFor(ofSeconds(45));
        assertThat(watch.isListed()).isTrue();
        assertThat(cluster.await(watch.info())).isEqualTo(watch.victim.manager().getNodeInfo());

        cluster.heal();
        cluster.await(watch.observer.vertx().eventBus().request("echo", ""));
        cluster.runFor(ofSeconds(70));
        assertThat(watch.events).isEmpty();
    }

    @ClusterTest
    void aMemberLeavesAfterTheDelayAndMayStillReturn(TestCluster cluster) {
        Watch watch = start(cluster, Tolerance.FULL);

        cluster.partition(watch.victim);
        cluster.runFor(ofSeconds(60));
        assertThat(watch.events).isEmpty();
        cluster.runFor(ofSeconds(6));
        assertThat(watch.events).containsExactly("left");
        assertThat(watch.isListed()).isFalse();
        assertThat(cluster.awaitFailure(watch.info())).isInstanceOf(IllegalArgumentException.class);

        cluster.heal();
        cluster.runFor(ofSeconds(1));
        assertThat(watch.events).containsExactly("left", "added");
        assertThat(cluster.await(watch.info())).isEqualTo(watch.victim.manager().getNodeInfo());
    }

    @ClusterTest
    void withoutTheDelayAMemberLeavesWhenItIsDeclaredDead(TestCluster cluster) {
        Watch watch = start(cluster, Tolerance.NONE);

        cluster.partition(watch.victim);
        cluster.runFor(ofSeconds(6));

        assertThat(watch.events).containsExactly("left");
        assertThat(cluster.await(watch.info())).isEqualTo(watch.victim.manager().getNodeInfo());
    }

    @ClusterTest
    void aLeaveAndACrashAreReportedAtOnce(TestCluster cluster) {
        Watch watch = start(cluster, Tolerance.FULL);

        cluster.await(watch.victim.stop());
        cluster.runFor(ofSeconds(1));
        assertThat(watch.events).containsExactly("left");

        cluster.members().get(1).kill();
        cluster.runFor(ofSeconds(1));
        assertThat(watch.events).containsExactly("left", "another left");
    }

    @ClusterTest
    void aNewGenerationEndsTheWait(TestCluster cluster) {
        Watch watch = start(cluster, Tolerance.FULL);
        watch.victim.powerOff();
        cluster.heal();
        assertThat(watch.isListed()).isTrue();

        cluster.await(watch.victim.restart());
        cluster.runFor(ofSeconds(1));

        assertThat(watch.events).containsExactly("left", "added another");
    }

    @ClusterTest
    void aPauseOfTheObserverDoesNotUseUpTheDelay(TestCluster cluster) {
        Watch watch = start(cluster, Tolerance.FULL);
        cluster.partition(watch.victim);
        cluster.runFor(ofSeconds(10));

        watch.observer.pause();
        cluster.runFor(ofSeconds(70));
        cluster.heal();
        cluster.runFor(ofSeconds(5));

        assertThat(watch.events).isEmpty();
    }

    @Test
    void aRollingUpdateAdoptsTheDefaults() {
        Fleet.run(1, fleet -> {
            for (int i = 0; i < 3; i++) {
                Host host = fleet.newHost("data");
                fleet.data.add(host.start(
                        Tolerance.NONE.applyTo(new GossipNodeOptions(fleet.options).setNodeId(host.toString()))));
            }
            fleet.start(0, 0);
            for (int i = 0; i < 3; i++) {
                Member old = fleet.data.get(i);
                fleet.simulation.await(old.stop());
                Member updated = fleet.launch(old.host());
                fleet.data.set(i, updated);
                fleet.simulation.await(updated.ready());
                assertThat(fleet.increment(updated)).isEqualTo(i + 1);
            }

            fleet.simulation.network().partition(List.of(fleet.data.get(2).host()));
            fleet.simulation.sleep(ofSeconds(20));
            assertThat(fleet.data)
                    .allSatisfy(
                            member -> assertThat(member.manager().getNodes()).hasSize(3));
        });
    }

    /** Only the two neighbours are refused before the block. */
    @Test
    void aCrashWhosePeerPortIsBlockedAtOnceIsLeftToMissingHeartbeats() {
        Expect.passes(
                Scenario.of(1, 5, Seeds.ALL)
                        .withoutConsistentData()
                        .with(Trait.NO_WAITS)
                        .startAll()
                        .sleep(6_000)
                        .kill(1)
                        .sleep(6)
                        .blockPeerPort(1, 10_000)
                        .sleep(10_000),
                Checker.NODE_LEFT);
    }

    /** The cut keeps member 1 from confirming the end of the first process. */
    @Test
    void aPredecessorThatStillSeemsLiveDoesNotEndTheDelayOfItsSilentSuccessor() {
        Scenario scenario = Scenario.of(1, 3, Seeds.ALL)
                .withoutConsistentData()
                .with(Trait.NO_WAITS)
                .with(Trait.FULL_WORKLOAD)
                .startAll()
                .sleep(5_000)
                .kill(1)
                .start(1)
                .awaitReady(1)
                .cut(1, 3, 20_000)
                .sleep(300)
                .powerOff(3)
                .start(3)
                .sleep(2_500)
                .suspend(3, 10_000);

        // The seed decides which of the two processes is declared dead first.
        for (int seed = 1; seed <= 3; seed++) {
            Expect.passes(scenario.withRandomSeed(seed), Checker.NODE_LEFT);
        }
    }
}
