/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.eventbus.Message;
import io.vertx.core.shareddata.AsyncMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that start simultaneously, each with all of them as seed nodes. */
@Tag("slow")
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

    /** The others may relay its heartbeat before any of them has its keys, which say that it is a cluster manager. */
    @Test
    void noneIsReadyWithoutTheSeedThatWasRunningBefore() {
        for (int round = 350; round < 350 + ROUNDS; round++) { // about one in 400 has that order
            List<String> values = Simulation.call(round, SimultaneousStartTest::readAtOnce);

            assertThat(values).as("the values with seed %s", round).hasSize(3).containsOnly("value");
        }
    }

    private static List<String> readAtOnce(Simulation simulation) {
        List<Host> hosts = addHosts(simulation, 4);
        GossipNodeOptions options = new GossipNodeOptions()
                .setSeedNodes(hosts.stream().map(Host::gossipAddress).toList());
        Member first = hosts.get(0).start(options);
        simulation.await(withMap(first, map -> map.put("key", "value")));
        simulation.sleep(Duration.ofSeconds(2));
        SplittableRandom random = simulation.random("latency");
        hosts.forEach(host ->
                simulation.network().delay(host, Duration.ofMillis(random.nextInt(3) * (long) random.nextInt(20))));
        return simulation
                .await(Future.all(hosts.stream()
                        .skip(1)
                        .map(host -> withMap(
                                host.start(options), map -> map.get("key").map(String::valueOf)))
                        .toList()))
                .list();
    }

    private static <T> Future<T> withMap(Member member, Function<AsyncMap<String, String>, Future<T>> action) {
        return member.ready()
                .compose(ready -> member.call(vertx ->
                        vertx.sharedData().<String, String>getAsyncMap("map").compose(action)));
    }

    private static List<Host> addHosts(Simulation simulation, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> simulation.addHost("m" + number))
                .toList();
    }

    private static List<String> askEachOther(Simulation simulation, int size) {
        List<Host> hosts = addHosts(simulation, size);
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
