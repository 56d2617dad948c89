/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.explorer.run.Tolerance;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.shareddata.AsyncMap;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member does not wait for something that cannot respond, and still waits for what can. All times are virtual. */
@Tag("slow")
class NeedlessWaitTest {
    private static List<Member> cluster(Simulation simulation, int size, GossipNodeOptions options) {
        List<Host> hosts = IntStream.range(0, size)
                .mapToObj(i -> simulation.addHost("m" + i))
                .toList();
        options.setSeedNodes(hosts.stream().map(Host::gossipAddress).toList());
        List<Member> members = hosts.stream().map(host -> host.start(options)).toList();
        members.forEach(member -> simulation.await(member.ready()));
        simulation.sleep(ofSeconds(15));
        simulation.await(call(members.get(0), map -> map.put("session", "alice")));
        return members;
    }

    private static List<Member> pair(Simulation simulation) {
        return cluster(simulation, 2, new GossipNodeOptions());
    }

    private static <T extends @Nullable Object> Future<T> call(
            Member member, Function<AsyncMap<String, String>, Future<T>> operation) {
        return member.call(vertx -> vertx.sharedData()
                .<String, String>getAsyncMap("vertx-web.sessions")
                .compose(operation));
    }

    private static Future<Void> write(Member member) {
        return call(member, map -> map.put("session", "bob"));
    }

    private static Future<String> read(Member member) {
        return call(member, map -> map.get("session"));
    }

    private static <T extends @Nullable Object> T within(Simulation simulation, Duration limit, Future<T> operation) {
        assertThat(simulation.runUntil(operation::isComplete, limit))
                .as("complete within %s", limit)
                .isTrue();
        return simulation.await(operation);
    }

    private static void awaitMembers(Simulation simulation, Member observer, int count) {
        simulation.await(() -> observer.reachable().size() == count);
    }

    @Test
    void aWriteDoesNotWaitForAMemberThatWasDeclaredDead() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 3, new GossipNodeOptions());
            members.get(1).host().powerOff();
            awaitMembers(simulation, members.get(0), 2);

            within(simulation, ofMillis(100), write(members.get(0)));
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "NONE"})
    void aNewMemberDoesNotMakeOneThatResumesWaitForALostMachine(Tolerance tolerance) {
        Simulation.run(1, simulation -> {
            GossipNodeOptions options = tolerance.applyTo(new GossipNodeOptions());
            List<Member> members = cluster(simulation, 3, options);
            members.get(2).host().powerOff();
            awaitMembers(simulation, members.get(1), 2);
            Fault stall = members.get(1).stallNode();
            simulation.sleep(ofSeconds(10));

            stall.end();
            simulation.sleep(ofMillis(200));
            simulation.addHost("new").start(options);

            assertThat(within(simulation, ofMillis(1_700), read(members.get(1))))
                    .isEqualTo("alice");
        });
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void aMemberThatReturnsDoesNotMakeOneThatResumesWaitForALostMachine(long seed) {
        Simulation.run(seed, simulation -> {
            List<Member> members = cluster(simulation, 3, new GossipNodeOptions());
            members.get(2).host().powerOff();
            Fault isolation =
                    simulation.network().partition(List.of(members.get(0).host()));
            simulation.sleep(ofSeconds(30));
            simulation.await(write(members.get(0)));
            Fault stall = members.get(1).stallNode();
            isolation.end();
            simulation.sleep(ofSeconds(10));

            stall.end();

            assertThat(within(simulation, ofMillis(2_500), read(members.get(1))))
                    .isEqualTo("bob");
        });
    }

    @Test
    void aPausedMemberDelaysRegistrationsOnceAndIsReportedUntilItHasThem() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 3, new GossipNodeOptions().setPhiThreshold(1_000));
            Member owner = members.get(0);
            Member paused = members.get(2);
            for (String round : List.of("a", "b")) {
                Fault pause = paused.pause();
                Future<MessageConsumer<String>> first = register(owner, round + 1);
                assertThat(simulation.runUntil(first::isComplete, ofSeconds(4))).isFalse();
                MessageConsumer<String> consumer = within(simulation, ofSeconds(2), first);

                within(simulation, ofMillis(100), owner.call(vertx -> consumer.unregister()));
                within(simulation, ofMillis(100), register(owner, round + 2));
                simulation.await(members.get(1).call(vertx -> vertx.eventBus().request(round + 2, "")));
                simulation.sleep(ofSeconds(2));
                assertThat(problems(simulation, owner)).contains(Kind.UNCONFIRMED_REGISTRATIONS);

                pause.end();
                simulation.sleep(ofSeconds(2));
                assertThat(problems(simulation, owner)).doesNotContain(Kind.UNCONFIRMED_REGISTRATIONS);
                simulation.await(paused.call(vertx -> vertx.eventBus().request(round + 2, "")));
            }
        });
    }

    private static Future<MessageConsumer<String>> register(Member member, String address) {
        return member.call(vertx -> {
            MessageConsumer<String> consumer = vertx.eventBus().consumer(address, message -> message.reply(""));
            return consumer.completion().map(consumer);
        });
    }

    private static List<Kind> problems(Simulation simulation, Member member) {
        return simulation
                .await(member.call(
                        vertx -> Future.succeededFuture(Health.problems(Objects.requireNonNull(member.node())))))
                .stream()
                .map(problem -> problem.kind())
                .toList();
    }

    @Test
    void aWriteWaitsForADeadMemberWhoseConnectionWorks() {
        Simulation.run(1, simulation -> {
            List<Member> members = pair(simulation);
            members.forEach(member -> member.host().block(Port.GOSSIP));
            awaitMembers(simulation, members.get(0), 1);

            assertReadsItsWrite(simulation, members);
        });
    }

    @Test
    void writesWaitAgainForAMemberThatReturns() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 3, new GossipNodeOptions());
            Fault pause = members.get(1).pause();
            awaitMembers(simulation, members.get(0), 2);
            within(simulation, ofMillis(100), call(members.get(0), map -> map.put("missed", "value")));
            pause.end();
            awaitMembers(simulation, members.get(0), 3);
            simulation.sleep(ofSeconds(1));

            assertReadsItsWrite(simulation, members);
        });
    }

    private static void assertReadsItsWrite(Simulation simulation, List<Member> members) {
        simulation.network().delay(members.get(1).host(), ofMillis(100));
        within(simulation, ofMillis(900), write(members.get(0)));
        assertThat(simulation.await(read(members.get(1)))).isEqualTo("bob");
    }

    @Test
    void aNodeClosesWhileItsCallerIsBlocked() {
        assertLeavesWhileBlocked(member -> Objects.requireNonNull(member.node()).close());
    }

    @Test
    void aNodeLeavesWhileItsCallerIsBlocked() {
        assertLeavesWhileBlocked(member -> Objects.requireNonNull(member.node()).leave());
    }

    @Test
    void aClusterManagerLeavesWhileItsCallerIsBlocked() {
        assertLeavesWhileBlocked(member -> Future.future(member.manager()::leave));
    }

    private static void assertLeavesWhileBlocked(Function<Member, Future<Void>> leave) {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 3, new GossipNodeOptions().setExpectedMembers(3));
            Member leaving = members.get(0);
            Future<Void> left = simulation.await(leaving.call(vertx -> Future.succeededFuture(leave.apply(leaving))));
            Fault blocked = leaving.stallApplication();

            awaitMembers(simulation, members.get(1), 2);

            blocked.end();
            simulation.await(left);
        });
    }
}
