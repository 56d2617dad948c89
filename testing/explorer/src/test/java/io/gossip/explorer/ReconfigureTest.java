/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Changes the settings of running nodes that have the default phi threshold. */
class ReconfigureTest {
    @Test
    void noMemberFlapsWhenIntervalAndSeedNodeChangeUnderTraffic() {
        Simulation.run(1, simulation -> {
            List<Host> hosts = Stream.of("a", "b", "c").map(simulation::addHost).toList();
            List<Member> members = hosts.stream()
                    .map(host -> host.startNode(new GossipNodeOptions()
                            .setListenAddress(host.gossipAddress())
                            .addSeedNode(hosts.get(0).gossipAddress())
                            .setGossipIntervalMillis(50)))
                    .toList();
            members.forEach(member -> simulation.await(member.ready()));
            writeFor(simulation, members, 3);
            List<ClusterEvent> events = new ArrayList<>();
            atAll(simulation, members, node -> node.observe(first -> {}, events::addAll));

            List<String> seeds = List.of(hosts.get(1).gossipAddress());
            atAll(
                    simulation,
                    members,
                    node -> node.reconfigure(
                            node.options().setGossipIntervalMillis(400).setSeedNodes(seeds)));
            writeFor(simulation, members, 6);
            atAll(
                    simulation,
                    members,
                    node -> node.reconfigure(
                            node.options().setGossipIntervalMillis(20).setSamplingWindow(100)));
            writeFor(simulation, members, 2);

            assertThat(events)
                    .isNotEmpty()
                    .filteredOn(event -> !(event instanceof ClusterEvent.KeysChanged))
                    .isEmpty();
            atAll(simulation, members, node -> node.liveNodes().expecting(live -> live.size() == 3));
        });
    }

    private static void writeFor(Simulation simulation, List<Member> members, int seconds) {
        for (int i = 0; i < 20 * seconds; i++) {
            String value = Long.toString(simulation.nowNanos());
            atAll(simulation, members, node -> node.withState(state -> state.set("key", value)));
            simulation.sleep(ofMillis(50));
        }
    }

    private static void atAll(Simulation simulation, List<Member> members, Function<GossipNode, Future<?>> action) {
        for (Member member : members) {
            simulation.await(member.call(vertx -> action.apply(Objects.requireNonNull(member.node()))));
        }
    }

    @Test
    void aClusterManagerDerivesTheInitialIntervalOnlyIfItIsNotSet() {
        assertThat(initialIntervalMillis(new GossipNodeOptions())).isEqualTo(2_000);
        assertThat(initialIntervalMillis(new GossipNodeOptions().setInitialIntervalMillis(5_000)))
                .isEqualTo(5_000);
    }

    private static long initialIntervalMillis(GossipNodeOptions options) {
        return Simulation.call(1, simulation -> {
            Host host = simulation.addHost("a");
            Member member = host.start(options.setListenAddress(host.gossipAddress()));
            simulation.await(member.ready());
            return Objects.requireNonNull(member.node()).options().getInitialIntervalMillis();
        });
    }

    @Test
    void aCopyThroughJsonDoesNotSetTheInitialInterval() {
        assertThat(initialIntervalMillis(new GossipNodeOptions(new GossipNodeOptions().toJson())))
                .isEqualTo(2_000);
        assertThat(initialIntervalMillis(new GossipNodeOptions(JsonObject.of("initialIntervalMillis", 5_000))))
                .isEqualTo(5_000);
    }
}
