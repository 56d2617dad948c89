/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.ConsistentData;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rolling update of a group in memory leaves two voters for a while, and one of them crashes. */
@Tag("slow")
class CrashDuringJoinTest {
    /** The follower has responded within the election timeout, so only its detected crash can keep the leader from adding a learner. */
    @ParameterizedTest
    @ValueSource(ints = {500, 100})
    void thePairRecoversIfTheFollowerCrashesJustBeforeTheThirdMemberStarts(int leadMillis) {
        Simulation.run(1, simulation -> {
            List<Host> hosts = List.of(simulation.addHost("a"), simulation.addHost("b"), simulation.addHost("c"));
            IntFunction<Member> start = index -> hosts.get(index)
                    .start(new GossipNodeOptions()
                            .setNodeId("n" + index)
                            .setExpectedMembers(3)
                            .setSeedNodes(
                                    hosts.stream().map(Host::gossipAddress).toList()));
            List<Member> members = List.of(start.apply(0), start.apply(1), start.apply(2));
            members.forEach(member -> simulation.await(member.ready()));
            simulation.await(members.get(0)
                    .call(vertx -> ConsistentData.of(vertx).counter("orders").addAndGet(7)));
            simulation.sleep(ofSeconds(6));
            simulation.await(members.get(2).stop());
            simulation.sleep(ofSeconds(8));
            String leaderName = simulation
                    .await(members.get(0).call(vertx -> ConsistentData.of(vertx).status()))
                    .leader();
            int leader = Objects.requireNonNull(leaderName).startsWith("n0") ? 0 : 1;

            members.get(1 - leader).kill();
            simulation.sleep(ofMillis(leadMillis));
            Member third = start.apply(2);
            simulation.sleep(ofSeconds(10));
            Member restarted = start.apply(1 - leader);
            simulation.sleep(ofSeconds(30));

            for (Member member : List.of(members.get(leader), restarted, third)) {
                long orders = simulation.await(member.call(
                        vertx -> ConsistentData.of(vertx).counter("orders").get()));
                assertThat(orders).isEqualTo(7);
            }
        });
    }
}
