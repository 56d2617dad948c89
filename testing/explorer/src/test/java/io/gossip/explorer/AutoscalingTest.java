/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Workers come and go, half of them by a power cut. {@code -Dgossip.autoscaling=long} runs 500 beside ten members. */
@Tag("slow")
class AutoscalingTest {

    private static final boolean IS_LONG = "long".equals(System.getProperty("gossip.autoscaling"));
    private static final int MEMBERS = IS_LONG ? 10 : 4;
    private static final int WORKERS = IS_LONG ? 500 : 60;
    private static final int WAVE = IS_LONG ? 10 : 2;
    private static final int DATA_MEMBERS = 3;
    private static final int IDLE_SECONDS = 30;

    @Test
    void departedWorkersStayListedAndLeaveLittleTraffic() {
        assertThat(listedAfterChurn(WORKERS, new GossipNodeOptions())).isEqualTo(WORKERS);
    }

    @Test
    void departedWorkersKeepNoLiveOneOut() {
        int limit = IS_LONG ? 100 : 10;

        assertThat(listedAfterChurn(IS_LONG ? WORKERS : 12, new GossipNodeOptions().setMaxMembers(limit)))
                .isEqualTo(limit - MEMBERS - 1);
    }

    /** {@return the number of departed members that a data member lists after a last join} */
    private static int listedAfterChurn(int workers, GossipNodeOptions data) {
        return Simulation.call(Long.getLong("gossip.randomSeed", 1), simulation -> {
            List<Host> hosts = IntStream.range(0, MEMBERS + WAVE)
                    .mapToObj(i -> simulation.addHost("m" + i))
                    .toList();
            data.setSeedNodes(
                    hosts.stream().limit(DATA_MEMBERS).map(Host::gossipAddress).toList());
            GossipNodeOptions lite = new GossipNodeOptions(data).setLiteMember(true);
            List<Member> members = new ArrayList<>();
            for (int i = 0; i < MEMBERS; i++) {
                members.add(hosts.get(i).start(i < DATA_MEMBERS ? data : lite));
            }
            awaitJoined(simulation, members, MEMBERS);
            simulation.sleep(ofSeconds(30));
            long fresh = idleBytesPerSecond(simulation);

            for (int wave = 0; wave < workers / WAVE; wave++) {
                comeAndGo(simulation, hosts.subList(MEMBERS, hosts.size()), 8_000 + wave, lite);
                awaitJoined(simulation, members, MEMBERS);
            }
            simulation.sleep(ofMinutes(IS_LONG ? 10 : 1));

            long used = idleBytesPerSecond(simulation);
            System.out.printf("Idle bytes per second: %d at first, %d after %d workers%n", fresh, used, workers);
            assertThat(used).isLessThanOrEqualTo(2 * fresh);
            Member last = simulation.addHost("last").start(lite);
            members.add(last);
            awaitJoined(simulation, members, MEMBERS + 1);
            assertThat(departed(simulation, last)).as("relayed to a new member").isLessThanOrEqualTo(16);
            return departed(simulation, members.get(0));
        });
    }

    /** Each wave has its own port, so that no worker counts as replaced. */
    private static void comeAndGo(Simulation simulation, List<Host> hosts, int port, GossipNodeOptions lite) {
        List<Member> workers = hosts.stream()
                .map(host -> host.start(new GossipNodeOptions(lite).setListenAddress(host.address() + ":" + port)))
                .toList();
        awaitJoined(simulation, workers, MEMBERS + WAVE);
        simulation.sleep(ofSeconds(2));
        hosts.subList(0, WAVE / 2).forEach(Host::powerOff);
        workers.subList(WAVE / 2, WAVE).stream().map(Member::stop).toList().forEach(simulation::await);
    }

    private static void awaitJoined(Simulation simulation, List<Member> members, int size) {
        for (Member member : members) {
            simulation.await(member.ready());
            simulation.await(() -> member.reachable().size() == size);
        }
    }

    private static long idleBytesPerSecond(Simulation simulation) {
        long before = simulation.network().sentBytes();
        simulation.sleep(ofSeconds(IDLE_SECONDS));
        return (simulation.network().sentBytes() - before) / IDLE_SECONDS;
    }

    private static int departed(Simulation simulation, Member observer) {
        return simulation
                .await(observer.call(
                        vertx -> Objects.requireNonNull(observer.node()).withState(ClusterAccess::deadNodes)))
                .size();
    }
}
