/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.GossipLock;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lone leader of a rival group ends the locks of a working group only if it has a quorum. All times are virtual. */
@Tag("slow")
class RivalLeaderTest {
    private static final int RUNS = Integer.getInteger("gossip.runs", 1);

    private static List<Member> deploy(Simulation simulation, String... names) {
        List<Host> hosts = Stream.of(names).map(simulation::addHost).toList();
        GossipNodeOptions options = new GossipNodeOptions()
                .setSeedNodes(hosts.stream().map(Host::gossipAddress).toList())
                .setExpectedMembers(hosts.size());
        List<Member> members = hosts.stream().map(host -> host.start(options)).toList();
        members.forEach(member -> simulation.await(member.ready()));
        simulation.sleep(ofSeconds(5));
        return members;
    }

    /** {@return the loss of a new lock} */
    private static Future<Void> hold(Simulation simulation, Member member) {
        GossipLock lock =
                simulation.await(member.call(vertx -> ConsistentData.of(vertx).lock("lock", ofSeconds(90))));
        return member.call(vertx -> lock.lost());
    }

    private static void introduce(Simulation simulation, Member holder, Member rival) {
        int known = holder.manager().getNodes().size();
        holder.call(vertx -> Objects.requireNonNull(holder.node())
                .gossip(Objects.requireNonNull(rival.node()).self().gossipAddress()));
        simulation.await(() -> holder.manager().getNodes().size() > known);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_900, 4_000})
    void aFormerLeaderThatResumesAndPausesAgainCostsNoLock(int pauseMillis) {
        for (int randomSeed = 1; randomSeed <= RUNS; randomSeed++) {
            Simulation.run(randomSeed, simulation -> {
                List<Member> old = deploy(simulation, "old0", "old1");
                String leaderId = simulation
                        .await(old.get(0).call(vertx -> ConsistentData.of(vertx).status()))
                        .leader();
                int index = Objects.requireNonNull(old.get(0).node())
                                .self()
                                .nodeId()
                                .equals(leaderId)
                        ? 0
                        : 1;
                Member leader = old.get(index);
                Fault hang = leader.host().suspend();
                old.get(1 - index).host().powerOff();
                Member holder = deploy(simulation, "new0", "new1").get(0);
                Future<Void> loss = hold(simulation, holder);

                hang.end();
                introduce(simulation, holder, leader);
                leader.host().suspend().endAfter(ofMillis(pauseMillis));
                simulation.sleep(ofSeconds(15));

                assertThat(loss.isComplete()).isFalse();
            });
        }
    }

    @Test
    void aLoneLeaderWithAQuorumEndsTheLocksEvenIfItsPeerPortIsBlocked() {
        for (int randomSeed = 1; randomSeed <= RUNS; randomSeed++) {
            Simulation.run(randomSeed, simulation -> {
                Member rival = deploy(simulation, "rival").get(0);
                hold(simulation, rival);
                rival.host().block(Port.PEER);
                Member holder = deploy(simulation, "new0", "new1").get(0);
                Future<Void> loss = hold(simulation, holder);

                introduce(simulation, holder, rival);

                assertThat(simulation.runUntil(loss::isComplete, ofMillis(2_500)))
                        .isTrue();
            });
        }
    }
}
