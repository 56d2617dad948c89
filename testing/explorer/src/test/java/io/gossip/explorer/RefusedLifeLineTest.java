/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A life line that is refused from the start, because of an early crash or of a firewall. */
@Tag("slow")
class RefusedLifeLineTest {
    private final List<Host> hosts = new ArrayList<>();
    private final List<ClusterEvent> deaths = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"2, 1", "5, 4"})
    void aCrashBeforeTheLifeLineHasConnectedIsDetected(int size, int withinSeconds) {
        Simulation.run(1, simulation -> {
            addHosts(simulation, size);
            Host last = hosts.remove(size - 1);
            List<Member> observers = startAll(simulation);
            simulation.sleep(ofSeconds(5));
            simulation.network().delay(last, ofMillis(10));
            Member victim = start(simulation, last);
            while (liveCount(simulation, observers.get(0)) < size) {
                simulation.sleep(ofMillis(1));
            }

            victim.kill();
            simulation.sleep(ofSeconds(withinSeconds));

            assertThat(observers).allMatch(observer -> liveCount(simulation, observer) == size - 1);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void aPauseBehindARejectingFirewallIsNoCrash(int size) {
        Simulation.run(1, simulation -> {
            addHosts(simulation, size);
            hosts.forEach(host -> hosts.forEach(client -> host.reject(client, Port.PEER)));
            List<Member> members = startAll(simulation);
            simulation.sleep(ofSeconds(2));

            for (int i = 0; i < 20; i++) {
                members.get(1).pause().endAfter(ofSeconds(3));
                simulation.sleep(ofMillis(7_170));
            }

            assertThat(deaths).isEmpty();
            assertThat(members).allMatch(member -> liveCount(simulation, member) == size);
        });
    }

    @Test
    void neighboursThatRejectAllPacketsOfEachOtherStayLiveThroughAThirdMember() {
        Simulation.run(1, simulation -> {
            addHosts(simulation, 3);
            for (Port port : Port.values()) {
                hosts.get(1).reject(hosts.get(2), port);
                hosts.get(2).reject(hosts.get(1), port);
            }
            List<Member> members = startAll(simulation);

            simulation.sleep(ofMinutes(5));

            assertThat(deaths).isEmpty();
            assertThat(members).allMatch(member -> liveCount(simulation, member) == 3);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aPartitionByARejectingFirewallDoesNotShortenTheNodeLeftDelay(int size) {
        Simulation.run(1, simulation -> {
            addHosts(simulation, size);
            rejectBetweenTheLastHostAndTheOthers(Port.PEER);
            List<Member> members = hosts.stream()
                    .map(host -> host.start(new GossipNodeOptions()
                            .addSeedNode(hosts.get(0).gossipAddress())
                            .setNodeLeftDelay(ofMinutes(5))))
                    .toList();
            simulation.sleep(ofSeconds(5));

            rejectBetweenTheLastHostAndTheOthers(Port.GOSSIP);
            simulation.sleep(ofSeconds(30));

            assertThat(members).allSatisfy(member -> {
                assertThat(member.reachable()).hasSizeLessThan(size);
                assertThat(member.manager().getNodes()).hasSize(size);
            });
        });
    }

    private void rejectBetweenTheLastHostAndTheOthers(Port port) {
        Host last = hosts.get(hosts.size() - 1);
        for (Host other : hosts.subList(0, hosts.size() - 1)) {
            last.reject(other, port);
            other.reject(last, port);
        }
    }

    private void addHosts(Simulation simulation, int size) {
        IntStream.range(0, size).forEach(number -> hosts.add(simulation.addHost("m" + number)));
    }

    private List<Member> startAll(Simulation simulation) {
        return hosts.stream().map(host -> start(simulation, host)).toList();
    }

    private Member start(Simulation simulation, Host host) {
        Member member =
                host.startNode(new GossipNodeOptions().addSeedNode(hosts.get(0).gossipAddress()));
        simulation.await(member.ready());
        simulation.await(member.call(vertx -> node(member).observe(first -> {}, this::noteDeaths)));
        return member;
    }

    private void noteDeaths(List<ClusterEvent> events) {
        events.stream().filter(ClusterEvent.MemberDead.class::isInstance).forEach(deaths::add);
    }

    private static int liveCount(Simulation simulation, Member observer) {
        return simulation
                .await(observer.call(vertx -> node(observer).liveNodes()))
                .size();
    }

    private static GossipNode node(Member member) {
        return Objects.requireNonNull(member.node());
    }
}
