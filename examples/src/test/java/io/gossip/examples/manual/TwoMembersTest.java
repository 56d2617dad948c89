/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.QuorumRecovery;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The choices that {@code getting-started/migrating.md} gives to an application with two members. */
@Tag("slow")
class TwoMembersTest {
    enum Choice {
        NONE,
        EVENTUAL_MAP,
        THIRD_MEMBER,
        AVAILABLE
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, false, false, true",
        "EVENTUAL_MAP, true, true, true",
        "THIRD_MEMBER, true, true, false",
        "AVAILABLE, false, true, false"
    })
    void aMachineIsLostAndReplaced(Choice choice, boolean worksMeanwhile, boolean worksAfterwards, boolean isHeld) {
        Simulation.run(1, simulation -> {
            List<Host> hosts = Stream.of("survivor", "lost", "third")
                    .limit(choice == Choice.THIRD_MEMBER ? 3 : 2)
                    .map(simulation::addHost)
                    .toList();
            GossipNodeOptions options = new GossipNodeOptions()
                    .setExpectedMembers(hosts.size())
                    .setSeedNodes(hosts.stream().map(Host::gossipAddress).toList())
                    .setQuorumRecovery(choice == Choice.AVAILABLE ? QuorumRecovery.AVAILABLE : QuorumRecovery.SAFE);
            Function<Host, Member> start = host -> {
                Member member = host.start(new GossipNodeOptions(options).setNodeId(host.toString()));
                member.manager().setEventualMaps(choice == Choice.EVENTUAL_MAP ? Set.of("stock") : Set.of());
                return member;
            };
            Member survivor = hosts.stream().map(start).toList().get(0);
            simulation.sleep(Duration.ofSeconds(20));
            assertThat(writes(simulation, survivor)).isTrue();

            hosts.get(1).powerOff();
            simulation.sleep(Duration.ofSeconds(20));
            assertThat(writes(simulation, survivor)).as("while it is missing").isEqualTo(worksMeanwhile);

            Member replacement = start.apply(simulation.addHost("replacement"));
            if (isHeld) {
                simulation.sleep(Duration.ofSeconds(30));
                assertThat(replacement.ready().isComplete()).isFalse();
            }
            simulation.await(replacement.ready());
            simulation.sleep(Duration.ofSeconds(20));
            assertThat(writes(simulation, survivor))
                    .as("beside its replacement")
                    .isEqualTo(worksAfterwards);
        });
    }

    private static boolean writes(Simulation simulation, Member member) {
        return simulation.await(member.call(vertx -> vertx.sharedData()
                .getAsyncMap("stock")
                .compose(stock -> stock.put("tea", 7))
                .map(true)
                .otherwise(false)));
    }
}
