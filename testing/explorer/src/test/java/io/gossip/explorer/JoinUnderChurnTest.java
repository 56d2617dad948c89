/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.EngineStats;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyMutation;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member joins over a slow link, while consumers come and go at a member that has many addresses. */
@Tag("slow")
class JoinUnderChurnTest {
    private static final int ADDRESSES = 20_000;
    private static final long BYTES_PER_SECOND = 250_000;
    private static final Duration GRACE = ofSeconds(30);

    /** The join begins before any tombstone is old, just before the first collection, and after many. A disturbed one loses packets, and overlaps with another. */
    @ParameterizedTest
    @CsvSource({"2, 5, false", "1, 29, false", "2, 45, false", "4, 59, true"})
    void aJoinUnderChurnTransfersAtMostTwiceTheBytesOfACalmOne(int members, int seconds, boolean isDisturbed) {
        long calm = Simulation.call(1, simulation -> bytesOfJoin(simulation, members, seconds, isDisturbed, false));
        long churning = Simulation.call(1, simulation -> bytesOfJoin(simulation, members, seconds, isDisturbed, true));
        assertThat(calm).as("a transfer that outlasts a round").isGreaterThan(BYTES_PER_SECOND);
        assertThat(churning).isLessThanOrEqualTo(2 * calm);
    }

    private static long bytesOfJoin(
            Simulation simulation, int members, int seconds, boolean isDisturbed, boolean churns) {
        Host seed = simulation.addHost("owner");
        GossipNodeOptions options =
                new GossipNodeOptions().addSeedNode(seed.gossipAddress()).setTombstoneGraceMillis(GRACE.toMillis());
        Member owner = seed.start(options);
        simulation.await(owner.ready());
        for (int i = 1; i < members; i++) {
            simulation.await(simulation.addHost("relay" + i).start(options).ready());
        }
        SplittableRandom random = simulation.random("addresses");
        simulation.await(owner.call(vertx -> Future.all(IntStream.range(0, ADDRESSES)
                .mapToObj(i -> consumer(vertx, random).completion())
                .toList())));
        Host host = simulation.addHost("joiner");
        simulation.network().throttle(host, BYTES_PER_SECOND);
        long visitors = simulation.await(owner.call(vertx -> Future.succeededFuture(vertx.setPeriodic(200, timer -> {
            if (churns) {
                MessageConsumer<?> visitor = consumer(vertx, random);
                visitor.completion().onComplete(known -> visitor.unregister());
            }
        }))));
        simulation.sleep(ofSeconds(seconds));

        if (isDisturbed) {
            simulation.network().lose(host, 1);
            Host second = simulation.addHost("second");
            simulation.after(ofSeconds(1), () -> second.start(options));
        }
        Member joiner = host.start(options);
        assertThat(simulation.runUntil(joiner.ready()::succeeded, GRACE))
                .as("has joined")
                .isTrue();
        EngineStats stats = simulation.await(
                joiner.call(vertx -> requireNonNull(joiner.node()).stats()));

        simulation.await(owner.call(vertx -> Future.succeededFuture(vertx.cancelTimer(visitors))));
        simulation.sleep(ofSeconds(10));
        NodeIdentity identity = requireNonNull(owner.node()).self();
        assertThat(keys(simulation, joiner, identity)).isEqualTo(keys(simulation, owner, identity));
        return stats.received().values().stream()
                .mapToLong(EngineStats.Traffic::bytes)
                .sum();
    }

    private static MessageConsumer<?> consumer(Vertx vertx, SplittableRandom random) {
        return vertx.eventBus().consumer("user-" + new UUID(random.nextLong(), random.nextLong()), message -> {});
    }

    private static List<KeyMutation> keys(Simulation simulation, Member reader, NodeIdentity owner) {
        return simulation.await(
                reader.call(vertx -> requireNonNull(reader.node()).withState(access -> access.keys(owner, ""))));
    }
}
