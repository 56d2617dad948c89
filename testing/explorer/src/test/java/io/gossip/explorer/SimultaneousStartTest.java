/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.transport.GossipNodeOptions;
import io.gossip.virtual.Host;
import io.gossip.virtual.Member;
import io.gossip.virtual.Simulation;
import io.vertx.core.Future;
import io.vertx.core.eventbus.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that start simultaneously, each with all of them as seed nodes. */
class SimultaneousStartTest {
    private static final int ROUNDS = 50;

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void allMembersKnowAllConsumersWhenTheLastIsReady(int size) {
        for (int round = 0; round < ROUNDS; round++) {
            List<String> replies = Simulation.call(round, simulation -> askEachOther(simulation, size));

            assertThat(replies)
                    .as("the replies with seed %s", round)
                    .hasSize(size * size)
                    .containsOnly("here");
        }
    }

    private static List<String> askEachOther(Simulation simulation, int size) {
        List<Host> hosts = IntStream.range(0, size)
                .mapToObj(number -> simulation.addHost("m" + number))
                .toList();
        GossipNodeOptions options = new GossipNodeOptions()
                .setSeedNodes(hosts.stream().map(Host::gossipAddress).toList());
        List<Member> members = hosts.stream().map(host -> host.start(options)).toList();
        simulation.await(Future.all(
                members.stream().map(SimultaneousStartTest::addConsumer).toList()));

        List<Future<String>> replies = new ArrayList<>();
        for (Member from : members) {
            for (Member to : members) {
                replies.add(from.call(vertx ->
                        vertx.eventBus().<String>request(to.toString(), "").map(Message::body)));
            }
        }
        return simulation.await(Future.all(replies)).list();
    }

    private static Future<Void> addConsumer(Member member) {
        return member.ready()
                .compose(ready -> member.call(vertx -> vertx.eventBus()
                        .consumer(member.toString(), request -> request.reply("here"))
                        .completion()));
    }
}
