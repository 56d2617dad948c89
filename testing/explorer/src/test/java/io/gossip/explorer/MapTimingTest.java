/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Operation;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.explorer.run.Tolerance;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.AsyncMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Cases of the maps whose result depends on a timeout. {@code MapReplicationRuntimeIT} and {@code LeavingIT} run
 * them on real sockets too, where they must allow for a machine that stalls.
 */
class MapTimingTest {
    /** Members, and the sessions that they should have. The values are incompressible. */
    private static final class Sessions {
        final Simulation simulation;
        final GossipNodeOptions options = new GossipNodeOptions();
        final List<Member> members = new ArrayList<>();
        private final Map<Integer, Buffer> expected = new HashMap<>();
        private final SplittableRandom random;

        Sessions(Simulation simulation) {
            this.simulation = simulation;
            random = simulation.random("values");
        }

        Member start(String name) {
            Host host = simulation.addHost(name);
            Member member = host.start(new GossipNodeOptions(options)
                    .setNodeId(host.toString())
                    .setListenAddress(host.gossipAddress())
                    .setSeedNodes(members.stream()
                            .map(seed -> seed.host().gossipAddress())
                            .toList()));
            simulation.await(member.ready());
            members.add(member);
            return member;
        }

        Buffer value(int length) {
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            return Buffer.buffer(bytes);
        }

        Future<Void> put(Member writer, int session, int length) {
            Buffer value = value(length);
            return call(writer, map -> map.put(session, value)).onSuccess(done -> expected.put(session, value));
        }

        /** Stores the first sessions, at each of the writers in turn. */
        void fill(List<Member> writers, int count) {
            for (int first = 0; first < count; first += 100) {
                simulation.await(Future.all(IntStream.range(first, first + 100)
                        .mapToObj(session -> put(writers.get(session % writers.size()), session, 1_000))
                        .toList()));
            }
        }

        void remove(Member writer, int session) {
            simulation.await(call(writer, map -> map.remove(session)));
            expected.remove(session);
        }

        void assertAllAt(Member member) {
            Map<Integer, Buffer> actual = simulation.await(call(member, AsyncMap::entries));
            assertThat(expected.keySet())
                    .filteredOn(session -> !Objects.equals(expected.get(session), actual.get(session)))
                    .as("missing or outdated at %s", member)
                    .isEmpty();
            assertThat(actual.keySet()).hasSameSizeAs(expected.keySet());
        }
    }

    private static <T extends @Nullable Object> Future<T> call(
            Member member, Function<AsyncMap<Integer, Buffer>, Future<T>> operation) {
        return member.call(vertx -> vertx.sharedData()
                .<Integer, Buffer>getAsyncMap("vertx-web.sessions")
                .compose(operation));
    }

    private static ClusterManagerStatus status(Member member) {
        return Health.managerSummary(Objects.requireNonNull(member.node())).orElseThrow();
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "NONE"})
    void reportsEveryTimeoutThatAFrozenMemberCauses(Tolerance tolerance) {
        Simulation.run(1, simulation -> {
            Sessions sessions = new Sessions(simulation);
            tolerance.applyTo(sessions.options).setPhiThreshold(1_000);
            Member writer = sessions.start("writer");
            sessions.start("other");
            Member frozen = sessions.start("frozen");
            Buffer value = sessions.value(10);
            Fault freeze = frozen.stallNode();

            Future<Void> registered = writer.call(
                    vertx -> vertx.eventBus().consumer("a", message -> {}).completion());
            Future<Void> write = call(writer, map -> map.put(1, value));
            simulation.await(write::isComplete);
            simulation.await(registered);

            assertThat(write.cause()).isNull();
            ClusterManagerStatus status = status(writer);
            assertThat(status.problems())
                    .extracting(Problem::kind)
                    .contains(Kind.LAGGING_MEMBERS, Kind.UNCONFIRMED_REGISTRATIONS);
            assertThat(status.laggingMembers()).containsExactly("frozen");
            assertThat(status.timeouts().get(Operation.WRITE)).isPositive();
            assertThat(status.timeouts().get(Operation.REGISTRATION)).isPositive();
            assertThat(status.isUp()).isTrue();

            freeze.end();
            simulation.await(() -> status(writer).problems().isEmpty());
            assertThat(simulation.<Buffer>await(call(frozen, map -> map.get(1))))
                    .isEqualTo(value);
        });
    }

    /** Only the node's loop stands still, so the application gets to read. In {@link MapTest}, the whole process pauses. */
    @Test
    void aReadDuringAPauseSeesTheRemovalThatCompletedWithoutTheMember() {
        Simulation.run(1, simulation -> {
            Sessions sessions = new Sessions(simulation);
            Member writer = sessions.start("writer");
            sessions.start("witness");
            Member paused = sessions.start("paused");
            simulation.await(sessions.put(writer, 1, 10));
            AsyncMap<Integer, Buffer> atPaused = simulation.await(call(paused, Future::succeededFuture));
            Fault pause = paused.stallNode();
            sessions.remove(writer, 1);

            Future<Buffer> read = paused.call(vertx -> atPaused.get(1));
            pause.endAfter(ofMillis(10));

            assertThat(simulation.await(read)).isNull();
        });
    }

    @Test
    @Tag("slow")
    void keepsSessionsWhenAllMembersLeaveButOneThatIsPausedForFiveSeconds() {
        Simulation.run(1, simulation -> {
            Sessions sessions = new Sessions(simulation);
            Member survivor = sessions.start("survivor");
            List<Member> leaving = List.of(sessions.start("first"), sessions.start("second"));
            sessions.fill(sessions.members, 100);

            survivor.pause().endAfter(ofSeconds(5));
            sessions.fill(leaving, 10_000);
            IntStream.range(50, 150).forEach(session -> sessions.remove(leaving.get(0), session));
            assertThat(survivor.isPaused())
                    .as("the handover begins in the pause")
                    .isTrue();
            simulation.await(Future.all(leaving.stream().map(Member::stop).toList()));

            sessions.assertAllAt(survivor);
        });
    }
}
