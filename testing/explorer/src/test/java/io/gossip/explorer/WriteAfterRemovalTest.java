/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new member's write wins against an earlier removal whose tombstone was displaced, whatever the clocks said. */
@Tag("slow")
class WriteAfterRemovalTest {
    private static <T extends @Nullable Object> Future<T> call(
            Member member, Function<AsyncMap<String, String>, Future<T>> operation) {
        return member.call(vertx -> vertx.sharedData()
                .<String, String>getAsyncMap("vertx-web.sessions")
                .compose(operation));
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "0, -1"})
    void theWriteSurvives(int firstWriterHours, int newMemberHours) {
        Simulation.run(1, simulation -> {
            Host oldHost = simulation.addHost("old");
            Host newHost = simulation.addHost("new");
            GossipNodeOptions options = new GossipNodeOptions()
                    .setSeedNodes(List.of(oldHost.gossipAddress()))
                    .setMaxMapBytes(1L << 20);
            Member old = oldHost.start(options);
            simulation.await(old.ready());
            Fault wrongClock = oldHost.jumpClock(ofHours(firstWriterHours));
            simulation.await(call(old, map -> map.put("cart", "old")));
            wrongClock.end();
            simulation.await(call(old, map -> map.remove("cart")));
            simulation.await(call(
                    old,
                    map -> Future.all(IntStream.range(0, 4_000)
                            .mapToObj(i -> map.remove("key " + i))
                            .toList())));
            newHost.jumpClock(ofHours(newMemberHours));
            Member writer = newHost.start(options);
            simulation.await(writer.ready());

            simulation.await(call(writer, map -> map.put("cart", "new")));
            simulation.sleep(ofSeconds(1));

            for (Member reader : List.of(old, writer)) {
                String value = simulation.await(call(reader, map -> map.get("cart")));
                assertThat(value).isEqualTo("new");
            }
        });
    }
}
