/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.transport.GossipNodeOptions;
import io.gossip.virtual.Host;
import io.gossip.virtual.Member;
import io.gossip.virtual.Port;
import io.gossip.virtual.Simulation;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The eventually consistent maps of whole members, in cases that need their own settings, data or times to live. */
class MapTest {
    private static final String KILOBYTE = "x".repeat(1_000);

    private static List<Member> cluster(Simulation simulation, int size, UnaryOperator<GossipNodeOptions> settings) {
        List<Host> hosts = IntStream.range(0, size)
                .mapToObj(i -> simulation.addHost("m" + i))
                .toList();
        simulation.nameServer().put("members.test", () -> hosts);
        List<Member> members = hosts.stream().map(host -> start(host, settings)).toList();
        members.forEach(member -> simulation.await(member.ready()));
        simulation.sleep(ofSeconds(10));
        return members;
    }

    private static Member start(Host host, UnaryOperator<GossipNodeOptions> settings) {
        return host.start(settings.apply(new GossipNodeOptions().addSeedNode("members.test:7280")));
    }

    private static <T extends @Nullable Object> Future<T> call(
            Member member, Function<AsyncMap<String, String>, Future<T>> operation) {
        return member.call(vertx ->
                vertx.sharedData().<String, String>getAsyncMap("sessions").compose(operation));
    }

    private static Future<?> forKeys(int count, Function<String, Future<?>> operation) {
        return Future.all(IntStream.range(0, count)
                .mapToObj(i -> operation.apply("key " + i))
                .toList());
    }

    @Test
    void aClearThatTimesOutHasRemovedEveryKeyAtTheWriter() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, options -> options.setPhiThreshold(1_000));
            Member writer = members.get(0);
            simulation.await(call(writer, map -> forKeys(2_500, key -> map.put(key, KILOBYTE))));
            members.get(1).pause();

            Future<Void> clear = call(writer, AsyncMap::clear);
            simulation.await(clear::isComplete);

            assertThat(clear.cause()).isInstanceOf(TimeoutException.class);
            int left = simulation.await(call(writer, AsyncMap::size));
            assertThat(left).isZero();
        });
    }

    @Test
    void aJoiningMemberWithABlockedPeerPortFailsItselfAndNoWriteOfTheOthers() {
        Simulation.run(1, simulation -> {
            UnaryOperator<GossipNodeOptions> settings = options -> options.setMaxStateBytes(2L << 20);
            Member writer = cluster(simulation, 1, settings).get(0);
            simulation.await(call(writer, map -> forKeys(2_000, key -> map.put(key, KILOBYTE))));
            Host blocked = simulation.addHost("blocked");
            blocked.block(Port.PEER);
            writer.host().block(Port.PEER);

            Member joining = start(blocked, settings);
            for (int i = 0; i < 200; i++) {
                String key = "new " + i;
                simulation.await(call(writer, map -> map.put(key, KILOBYTE)));
                simulation.sleep(ofMillis(50));
            }

            simulation.await(joining.ended());
            assertThat(joining.ready().cause()).hasMessageContaining("peer-port");
        });
    }
}
