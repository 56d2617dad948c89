/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.MapFullException;
import io.gossip.common.internal.status.ManagerPort;
import io.gossip.common.internal.status.Ports;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.MapUsage;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.run.Runner;
import io.gossip.explorer.run.Tolerance;
import io.gossip.explorer.scenario.RandomScenario;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** {@return the result of a clear in several batches, just before which the other member of a pair is paused} */
    private static Future<Void> clearBesideAPausedPeer(Simulation simulation, List<Member> pair) {
        simulation.await(call(pair.get(0), map -> forKeys(2_500, key -> map.put(key, KILOBYTE))));
        pair.get(1).pause();
        Future<Void> clear = call(pair.get(0), AsyncMap::clear);
        simulation.await(clear::isComplete);
        return clear;
    }

    @Test
    void aClearThatNoPeerAcknowledgesRemovesEveryKeyInALongPartition() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, options -> options);

            assertThat(clearBesideAPausedPeer(simulation, members).cause()).isNull();

            int left = simulation.await(call(members.get(0), AsyncMap::size));
            assertThat(left).isZero();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "NONE"})
    void aClearThatLosesItsMajorityTimesOutAndDoesNotDenyItsEffect(Tolerance tolerance) {
        Simulation.run(1, simulation -> {
            List<Member> members =
                    cluster(simulation, 2, options -> tolerance.applyTo(options).setPhiThreshold(1_000));

            assertThat(clearBesideAPausedPeer(simulation, members).cause())
                    .isInstanceOf(TimeoutException.class)
                    .hasMessageNotContaining("had no effect");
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

    private static ManagerPort statusOf(Member member) {
        return Ports.manager(Objects.requireNonNull(member.node())).orElseThrow();
    }

    @Test
    void idleMembersWithManyMapsAndSessionsRest() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 3, options -> options);
            Member member = members.get(0);
            simulation.await(call(member, map -> forKeys(1_000, key -> map.put(key, "value", 70_000))));
            simulation.await(member.call(vertx -> forKeys(
                    1_000, name -> vertx.sharedData().getAsyncMap(name).compose(map -> map.put("key", "value")))));
            simulation.sleep(ofSeconds(1));
            List<MapUsage> listed = statusOf(member).status().maps();
            Set<ClusterManagerStatus> snapshots = Collections.newSetFromMap(new IdentityHashMap<>());
            AtomicInteger events = new AtomicInteger();

            simulation.runUntil(
                    () -> {
                        events.incrementAndGet();
                        snapshots.add(statusOf(member).summary());
                        return false;
                    },
                    ofSeconds(60));

            assertThat(events.get() / 60 / members.size())
                    .as("events per second and member")
                    .isBetween(1, 36);
            assertThat(snapshots).as("only anti-entropy renews the status").hasSizeLessThan(20);
            assertThat(statusOf(member).status().maps()).hasSize(1_001).isSameAs(listed);
            simulation.sleep(ofSeconds(10));
            assertThat(statusOf(member).status().maps()).as("after the expiry").hasSize(1_000);
        });
    }

    @Test
    void aMemberThatPausesAtAnyPointOfItsRestServesNoRemovedSession() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 3, options -> options.setPhiThreshold(1_000));
            Member paused = members.get(2);
            for (int offsetMillis = 0; offsetMillis < 500; offsetMillis += 50) {
                simulation.await(call(members.get(0), map -> map.put("session", "alice")));
                simulation.sleep(ofMillis(3_000 + offsetMillis));
                Fault pause = paused.pause();
                simulation.await(call(members.get(0), map -> map.remove("session")));

                Future<String> waiting = call(paused, map -> map.get("session"));
                pause.end();

                assertThat(simulation.<String>await(waiting)).isNull();
                simulation.sleep(ofSeconds(1));
            }
        });
    }

    private static @Nullable String read(Simulation simulation, Member member, String key) {
        return simulation.await(call(member, map -> map.get(key)));
    }

    private static List<Kind> problems(Member member) {
        return statusOf(member).status().problems().stream().map(Problem::kind).toList();
    }

    /** Writes two sessions behind a partition, and then removes one of them on the other side. */
    private static Fault logOutDuringAPartition(Simulation simulation, Member remover, Member away) {
        Fault partition = simulation.network().partition(List.of(away.host()));
        simulation.sleep(ofSeconds(20));
        simulation.await(call(away, map -> map.put("logged out", "alice")));
        simulation.await(call(away, map -> map.put("logged in", "bob")));
        simulation.sleep(ofSeconds(1));
        simulation.await(call(remover, map -> map.remove("logged out")));
        return partition;
    }

    private static void assertOnlyTheLogoutHolds(Simulation simulation, List<Member> members) {
        simulation.await(
                () -> members.stream().allMatch(member -> member.reachable().size() == members.size()));
        simulation.sleep(ofSeconds(3));
        for (Member member : members) {
            assertThat(read(simulation, member, "logged out")).isNull();
            assertThat(read(simulation, member, "logged in")).isEqualTo("bob");
        }
    }

    @Test
    void aLogoutSurvivesAPartitionInWhichItsTombstoneIsDisplaced() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, options -> options.setMaxMapBytes(1L << 20));
            Member remover = members.get(0);
            Fault partition = logOutDuringAPartition(simulation, remover, members.get(1));
            simulation.await(call(remover, map -> forKeys(4_000, map::remove)));
            simulation.sleep(ofSeconds(5));
            assertThat(problems(remover)).doesNotContain(Kind.REMOVALS_FORGOTTEN);

            partition.end();

            assertOnlyTheLogoutHolds(simulation, members);
        });
    }

    @Test
    void aLogoutSurvivesALongPartitionInWhichTheMemberThatMadeItIsReplaced() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, options -> options);
            Fault partition = logOutDuringAPartition(simulation, members.get(0), members.get(1));
            simulation.sleep(ofMinutes(11));
            Host host = simulation.addHost("successor");
            Member successor = start(host, options -> options);
            simulation.await(successor.ready());
            simulation.await(members.get(0).stop());
            simulation.sleep(ofSeconds(20));

            partition.end();

            assertOnlyTheLogoutHolds(simulation, List.of(successor, members.get(1)));
        });
    }

    @Test
    void forgottenRemovalsAreAProblemOnlyWhileAMemberThatMayBeRunningIsAway() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 4, options -> options.setMaxMapBytes(1L << 20));
            Member remover = members.get(0);
            simulation.await(members.get(2).stop());
            members.get(3).kill();
            simulation.sleep(ofSeconds(30));
            simulation.await(call(remover, map -> forKeys(10_000, map::remove)));
            simulation.sleep(ofSeconds(30));
            assertThat(problems(remover)).isEmpty();

            Fault partition = logOutDuringAPartition(simulation, remover, members.get(1));
            simulation.await(call(remover, map -> forKeys(10_000, map::remove)));
            simulation.sleep(ofSeconds(1));
            assertThat(problems(remover)).containsExactlyInAnyOrder(Kind.REMOVALS_FORGOTTEN, Kind.UNREACHABLE_MEMBERS);

            partition.end();
            simulation.await(() -> problems(remover).isEmpty());
            assertThat(read(simulation, remover, "logged in")).isEqualTo("bob");
        });
    }

    @ParameterizedTest(name = "{0} s")
    @ValueSource(ints = {4, 8, 25})
    void aPauseDoesNotProlongATimeToLive(int seconds) {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 3, options -> options);
            Member paused = members.get(2);
            paused.pause().endAfter(ofSeconds(seconds));
            call(members.get(0), map -> map.put("short", "value", 3_000));
            call(members.get(0), map -> map.put("long", "value", 40_000));

            simulation.sleep(ofSeconds(seconds));
            assertThat(read(simulation, paused, "short")).isNull();
            assertThat(read(simulation, paused, "long")).isEqualTo("value");
            simulation.sleep(ofSeconds(40 - seconds).plusMillis(100));
            assertThat(read(simulation, paused, "long")).isNull();
        });
    }

    @ParameterizedTest(name = "{0} s")
    @ValueSource(ints = {5, 40, 700})
    void membersThatWereSuspendedServeNoSessionThatHasEnded(int seconds) {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 3, options -> options);
            Member awake = members.get(0);
            List<Member> suspended = members.subList(1, 3);
            simulation.await(call(awake, map -> forKeys(3_000, key -> map.put(key, "value", 1_000L * (seconds + 20)))));
            simulation.await(call(awake, map -> map.put("timed out", "alice", 3_000)));
            simulation.await(call(awake, map -> map.put("logged out", "bob")));
            suspended.forEach(member -> member.host().suspend().endAfter(ofSeconds(seconds)));
            call(awake, map -> map.remove("logged out"));

            simulation.sleep(ofSeconds(seconds));
            List<Future<String>> firstReads = suspended.stream()
                    .flatMap(member ->
                            Stream.of("timed out", "logged out").map(key -> call(member, map -> map.get(key))))
                    .toList();

            firstReads.forEach(
                    read -> assertThat(simulation.<String>await(read)).isNull());
            assertThat(members).allMatch(member -> simulation.await(call(member, AsyncMap::size)) == 3_000);
            simulation.sleep(ofSeconds(21));
            assertThat(members).allMatch(member -> simulation.await(call(member, AsyncMap::size)) == 0);
        });
    }

    /** After 7 s, the writer's TCP next retransmits when the reader has stopped waiting. */
    @ParameterizedTest(name = "{0} s")
    @ValueSource(ints = {3, 7, 10, 13})
    void aMemberThatResumesDoesNotWaitForTheWritersTcpBackoff(int seconds) {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, options -> options);
            Member suspended = members.get(1);
            simulation.await(call(members.get(0), map -> map.put("logged out", "bob")));
            suspended.host().suspend().endAfter(ofSeconds(seconds));
            call(members.get(0), map -> map.remove("logged out"));

            simulation.sleep(ofSeconds(seconds));

            assertThat(read(simulation, suspended, "logged out")).isNull();
        });
    }

    @Test
    void aMemberWhoseClockWasSetBackDuringASuspendServesNoSessionThatHasEnded() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, options -> options);
            Member suspended = members.get(1);
            simulation.await(call(members.get(0), map -> map.put("logged out", "bob")));
            suspended.host().suspend().endAfter(ofSeconds(40));
            suspended.host().jumpClock(Duration.ofHours(-1));
            call(members.get(0), map -> map.remove("logged out"));

            simulation.sleep(ofSeconds(40));

            assertThat(read(simulation, suspended, "logged out")).isNull();
        });
    }

    @ParameterizedTest(name = "the last member never saw it live: {0}")
    @ValueSource(booleans = {false, true})
    void aMachineThatWasLostLongAgoFailsNoStopAndDelaysOnlyALastCopyThatHasMetIt(boolean isLastMemberNew) {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, options -> options);
            Member last = members.get(0);
            simulation.await(call(last, map -> map.put("session", "value")));
            members.get(1).host().powerOff();
            simulation.sleep(ofMinutes(2));
            if (isLastMemberNew) {
                last = start(simulation.addHost("successor"), options -> options);
                simulation.await(last.ready());
                simulation.sleep(ofSeconds(5));
                simulation.await(members.get(0).stop());
            }

            Future<Void> left = leave(last);
            simulation.sleep(ofSeconds(3));
            assertThat(left.succeeded()).isEqualTo(isLastMemberNew);

            simulation.sleep(ofSeconds(23));
            assertThat(left.succeeded()).isTrue();
        });
    }

    /** The partition and a blocked gossip port have hidden the other member of a pair for over a minute. */
    @Test
    void theLastCopyWaitsForAMemberBehindALongPartition() {
        Expect.passes(Runner.run(RandomScenario.of(149_567_176_809_843L, true)), Checker.DURABILITY);
    }

    private static Future<Void> leave(Member member) {
        return member.call(vertx -> Future.<Void>future(left -> member.manager().leave(left)));
    }

    /** The paused member does not acknowledge the leave, so the node runs on for 2 s. */
    @Test
    void aMemberAcceptsNoWriteAfterItsHandover() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, options -> options.setPhiThreshold(1_000));
            Member leaving = members.get(0);
            AsyncMap<String, String> sessions = simulation.await(call(leaving, Future::succeededFuture));
            members.get(1).pause();
            simulation.sleep(ofSeconds(15));

            Future<Void> left = leave(leaving);
            simulation.sleep(ofMillis(500));
            assertThat(left.isComplete()).isFalse();
            Future<Void> write = leaving.call(vertx -> sessions.put("session", "value"));
            simulation.await(write::isComplete);

            assertThat(write.cause()).isInstanceOf(IllegalStateException.class);
        });
    }

    /** Writes every 50 ms for 10 s. {@return the keys of the writes that succeeded} */
    private static List<String> keepWriting(Simulation simulation, Member member, AsyncMap<String, String> map) {
        List<String> acknowledged = new ArrayList<>();
        List<Future<Void>> writes = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            String key = "key " + i;
            writes.add(member.call(vertx -> map.put(key, "value")).onSuccess(done -> acknowledged.add(key)));
            simulation.sleep(ofMillis(50));
        }
        simulation.await(Future.join(writes)::isComplete);
        return acknowledged;
    }

    @Test
    void aMemberWhoseNodeHasLeftButRunsOnLosesNoAcknowledgedWrite() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, options -> options);
            Member leaving = members.get(0);
            AsyncMap<String, String> sessions = simulation.await(call(leaving, Future::succeededFuture));
            simulation.await(
                    leaving.call(vertx -> Objects.requireNonNull(leaving.node()).leave()));

            List<String> acknowledged = keepWriting(simulation, leaving, sessions);

            assertThat(acknowledged)
                    .isNotEmpty()
                    .isSubsetOf(simulation.<Set<String>>await(call(members.get(1), AsyncMap::keys)));
        });
    }

    /** {@return two members, of which the second has a limit of 1 MiB} */
    private static List<Member> largeAndSmall(Simulation simulation) {
        Member large = cluster(simulation, 1, options -> options).get(0);
        Member small = start(simulation.addHost("small"), options -> options.setMaxMapBytes(1L << 20));
        simulation.await(small.ready());
        simulation.sleep(ofSeconds(10));
        return List.of(large, small);
    }

    @Test
    void theSmallestLimitAppliesToAllMembers() {
        Simulation.run(1, simulation -> {
            List<Member> members = largeAndSmall(simulation);
            List<String> acknowledged = new ArrayList<>();

            Future<?> writes = call(
                    members.get(0),
                    map -> forKeys(2_000, key -> map.put(key, KILOBYTE).onSuccess(done -> acknowledged.add(key))));
            simulation.sleep(ofSeconds(30));
            simulation.await(leave(members.get(0)));

            assertThat(acknowledged).isNotEmpty().hasSize(simulation.await(call(members.get(1), AsyncMap::size)));
            assertThat(writes.cause()).isInstanceOf(MapFullException.class);
        });
    }

    @Test
    void aHandoverFailsIfTheOtherMemberCannotHoldTheEntries() {
        Simulation.run(1, simulation -> {
            List<Member> members = largeAndSmall(simulation);
            Member large = members.get(0);
            Fault pause = members.get(1).pause();
            simulation.sleep(ofSeconds(30));
            simulation.await(call(large, map -> forKeys(2_000, key -> map.put(key, KILOBYTE))));
            pause.end();
            simulation.sleep(ofSeconds(40));

            Future<Void> left = leave(large);
            simulation.await(left::isComplete);

            assertThat(left.cause()).isInstanceOf(TimeoutException.class).hasMessageContaining("max-map-bytes");
        });
    }

    @Test
    void aHandoverIncludesAWriteThatAPauseHasDelayed() {
        Simulation.run(1, simulation -> {
            List<Member> members = largeAndSmall(simulation);
            Member leaving = members.get(0);
            simulation.await(call(leaving, map -> map.put("session", "alice")));
            leaving.pause().endAfter(ofSeconds(2));
            simulation.sleep(ofMillis(2_010));
            Future<?> logout = call(leaving, map -> map.remove("session"));
            simulation.sleep(ofMillis(10));

            simulation.await(leave(leaving));

            simulation.await(logout);
            assertThat(read(simulation, members.get(1), "session")).isNull();
        });
    }

    @Test
    void aWriterThatNeverStopsDoesNotFailTheHandover() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, options -> options);
            Member leaving = members.get(0);
            AsyncMap<String, String> sessions = simulation.await(call(leaving, Future::succeededFuture));
            simulation.network().delay(leaving.host(), ofMillis(100));
            call(leaving, map -> map.put("before", "value"));
            simulation.sleep(ofMillis(1));

            Future<Void> left = leave(leaving);
            List<String> acknowledged = keepWriting(simulation, leaving, sessions);

            simulation.await(left);
            assertThat(acknowledged)
                    .isNotEmpty()
                    .isSubsetOf(simulation.<Set<String>>await(call(members.get(1), AsyncMap::keys)));
        });
    }

    @Test
    void closingTheNodeOfAClusterManagerHandsOverItsEntries() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, options -> options);
            Member leaving = members.get(0);
            Fault pause = members.get(1).pause();
            simulation.sleep(ofSeconds(30));
            simulation.await(call(leaving, map -> map.put("session", "alice")));

            pause.endAfter(ofSeconds(4));
            simulation.await(
                    leaving.call(vertx -> Objects.requireNonNull(leaving.node()).close()));
            simulation.sleep(ofSeconds(20));

            assertThat(read(simulation, members.get(1), "session")).isEqualTo("alice");
        });
    }

    @Test
    void aConflictAboutTheKindOfAMapEndsWhenTheMemberWithConsistentDataCrashes() {
        Simulation.run(1, simulation -> {
            Member plain = cluster(simulation, 1, options -> options).get(0);
            Member consistent = start(simulation.addHost("consistent"), options -> options.setExpectedMembers(3));
            simulation.await(consistent.ready());
            simulation.sleep(ofSeconds(1)); // only an open life line can confirm the crash
            Future<Void> rejected = call(plain, map -> map.put("key", "value"));
            simulation.await(rejected::isComplete);
            assertThat(rejected.cause()).isInstanceOf(IllegalStateException.class);

            consistent.kill();
            simulation.sleep(ofSeconds(1));

            simulation.await(call(plain, map -> map.put("key", "value")));
        });
    }

    @Test
    void suspendedMembersCorrectTheirLifetimesWhenTheyReachOneThatKeptRunning() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 3, options -> options);
            simulation.await(call(members.get(0), map -> map.put("session", "value", 200_000)));
            Fault partition =
                    simulation.network().partition(List.of(members.get(0).host()));
            members.subList(1, 3).forEach(member -> member.host().suspend().endAfter(ofSeconds(60)));
            simulation.sleep(ofMinutes(2));

            partition.end();
            simulation.sleep(ofSeconds(81));

            assertThat(members).allMatch(member -> read(simulation, member, "session") == null);
        });
    }

    @Test
    void aStepOfAllWallClocksExpiresNothing() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, options -> options);
            simulation.await(call(members.get(0), map -> map.put("session", "value", 30_000)));

            members.forEach(member -> member.host().jumpClock(Duration.ofHours(1)));
            simulation.sleep(ofSeconds(29));

            assertThat(members).allMatch(member -> "value".equals(read(simulation, member, "session")));
        });
    }
}
