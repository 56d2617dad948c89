/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.spi.cluster.NodeInfo;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members that act before gossip has told them who has joined or left. */
@Tag("slow")
class LateNewsTest {
    private static Member start(Simulation simulation, Host host, Host seed) {
        Member member = host.start(new GossipNodeOptions().addSeedNode(seed.gossipAddress()));
        simulation.await(member.ready());
        return member;
    }

    private static Future<NodeInfo> lookUp(Member member, String nodeId) {
        return member.call(vertx -> Future.future(result -> member.manager().getNodeInfo(nodeId, result)));
    }

    @Test
    void theSurvivorOfAScaleDownLearnsOfEveryLeave() {
        for (int round = 0; round < 40; round++) {
            Simulation.run(round, simulation -> {
                List<Host> hosts = IntStream.range(0, 6)
                        .mapToObj(number -> simulation.addHost("m" + number))
                        .toList();
                List<Member> members = hosts.stream()
                        .map(host -> start(simulation, host, hosts.get(0)))
                        .toList();

                simulation.await(
                        Future.all(members.stream().skip(1).map(Member::stop).toList()));
                simulation.sleep(ofMillis(100));

                assertThat(members.get(0).manager().getNodes())
                        .as("%s", simulation.timeline())
                        .hasSize(1);
            });
        }
    }

    @Test
    void membersThatJoinTogetherDoNotCountEachOtherInPlaceOfAServingOne() {
        for (int round : List.of(1, 4, 14)) {
            Simulation.run(round, simulation -> {
                List<Host> hosts = IntStream.range(0, 5)
                        .mapToObj(number -> simulation.addHost("m" + number))
                        .toList();
                GossipNodeOptions options = new GossipNodeOptions().setFanout(2).setPushPauseMillis(200);
                hosts.subList(0, 3).forEach(seed -> options.addSeedNode(seed.gossipAddress()));
                List<Member> serving = hosts.subList(2, 5).stream()
                        .map(host -> host.start(options))
                        .toList();
                simulation.sleep(ofSeconds(30));

                List<Future<List<String>>> views = hosts.subList(0, 2).stream()
                        .map(host -> host.start(options))
                        .map(member ->
                                member.ready().map(ready -> member.manager().getNodes()))
                        .toList();

                for (Future<List<String>> view : views) {
                    assertThat(simulation.await(view))
                            .containsAll(serving.stream()
                                    .map(member -> member.manager().getNodeId())
                                    .toList());
                }
            });
        }
    }

    @Test
    void theAddressOfAMemberIsAwaitedForALimitedTime() {
        Simulation.run(1, simulation -> {
            Host seed = simulation.addHost("seed");
            Host host = simulation.addHost("other");
            Fault partition = simulation.network().partition(List.of(seed));
            Member first = start(simulation, seed, seed);
            Member second = start(simulation, host, seed);

            Future<NodeInfo> late = lookUp(first, second.manager().getNodeId());
            Future<NodeInfo> unknown = lookUp(first, "nobody");
            simulation.sleep(ofMillis(100));
            partition.end();
            simulation.await(() -> late.isComplete() && unknown.isComplete());

            assertThat(late.result()).isEqualTo(second.manager().getNodeInfo());
            assertThat(unknown.cause()).isInstanceOf(IllegalArgumentException.class);
        });
    }

    @Test
    void aMemberThatLeavesWithRemovalsOnlyWarnsIfItHasNeverReachedItsSeedNode() {
        Simulation.run(1, simulation -> {
            Member member = start(simulation, simulation.addHost("member"), simulation.addHost("seed"));
            simulation.await(member.call(vertx -> vertx.sharedData()
                    .getAsyncMap("map")
                    .compose(map -> map.put("key", "value").compose(written -> map.remove("key")))));
            simulation.sleep(ofSeconds(1));

            simulation.await(member.stop());

            assertThat(simulation.timeline().toString()).contains("map entries may be lost");
        });
    }
}
