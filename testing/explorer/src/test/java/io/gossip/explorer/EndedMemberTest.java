/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import org.junit.jupiter.api.Test;

/** A process that has lost power closes no connection. Its successor shows that it has ended. */
class EndedMemberTest {
    private static Member start(Simulation simulation, Host host, Host seed, String nodeId) {
        Member member = host.start(new GossipNodeOptions().setNodeId(nodeId).addSeedNode(seed.gossipAddress()));
        simulation.await(member.ready());
        return member;
    }

    @Test
    void aMemberIsDeadOnceAnotherIsLiveAtItsAddress() {
        Simulation.run(1, simulation -> {
            Host seed = simulation.addHost("seed");
            Host rebooted = simulation.addHost("rebooted");
            Member observer = start(simulation, seed, seed, "observer");
            start(simulation, rebooted, seed, "former");

            rebooted.powerOff();
            Member successor = start(simulation, rebooted, seed, "successor");
            simulation.sleep(ofMillis(500));

            assertThat(observer.manager().getNodes())
                    .as("%s", simulation.timeline())
                    .containsExactlyInAnyOrder(
                            observer.manager().getNodeId(), successor.manager().getNodeId());
        });
    }

    @Test
    void aMemberStaysDeadWhenItsSuccessorLeaves() {
        Simulation.run(1, simulation -> {
            Host seed = simulation.addHost("seed");
            Host lost = simulation.addHost("lost");
            Member observer = start(simulation, seed, seed, "observer");
            start(simulation, lost, seed, "moving");

            lost.powerOff();
            simulation.await(
                    start(simulation, simulation.addHost("new"), seed, "moving").stop());
            simulation.sleep(ofSeconds(2));

            assertThat(observer.manager().getNodes())
                    .as("%s", simulation.timeline())
                    .containsExactly(observer.manager().getNodeId());
        });
    }
}
