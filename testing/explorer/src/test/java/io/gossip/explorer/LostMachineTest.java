/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.KeyChange;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.run.Tolerance;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The detection of a machine that has fallen silent, and what must not be mistaken for one. */
@Tag("slow")
class LostMachineTest {
    private static final Duration SETTLED = ofSeconds(30);
    private static final int MEMBERS = Integer.getInteger("gossip.members", 8);

    @ParameterizedTest
    @CsvSource({"2, 2", "2, 30", "3, 2", "3, 30", "20, 2", "20, 30"})
    void allDetectALostMachineWithinFourSeconds(int size, int ageSeconds) {
        List<Duration> times = IntStream.range(0, 5)
                .mapToObj(seed -> Simulation.call(seed, simulation -> {
                    Cluster cluster = new Cluster(simulation, size - 1, new GossipNodeOptions());
                    Member lost = cluster.join();
                    simulation.sleep(ofSeconds(ageSeconds));
                    cluster.isolate(lost);
                    return cluster.timeUntil(() -> cluster.isDeadForAll(lost));
                }))
                .sorted()
                .toList();

        assertThat(times.get(2)).as("the median of %s", times).isLessThanOrEqualTo(ofSeconds(4));
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 10, 60})
    void aMemberThatReturnsIsLiveAgainAndNeverCountedAsEnded(int stallSeconds) {
        run(20, cluster -> {
            Member stalled = cluster.members.get(7);
            Fault stall = cluster.isolate(stalled);
            cluster.simulation.sleep(ofSeconds(stallSeconds));
            cluster.simulation.await(() -> !cluster.deaths.isEmpty());

            stall.end();

            assertThat(cluster.timeUntil(() -> cluster.dead.stream().noneMatch(death -> death.subject() == stalled)))
                    .isLessThanOrEqualTo(ofSeconds(3));
            assertThat(cluster.written)
                    .extracting(KeyChange::key)
                    .contains(ReservedKeys.SILENT)
                    .doesNotContain(ReservedKeys.GONE);
        });
    }

    @Test
    void aMemberThatIsCutOffDoesNotBlameItsNeighbours() {
        run(6, cluster -> {
            Member stalled = cluster.members.get(3);

            cluster.isolate(stalled);
            cluster.simulation.sleep(ofSeconds(5));

            assertThat(cluster.deaths).hasSize(5).allMatch(death -> death.subject() == stalled);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 6})
    void aPausedProcessStaysLive(int size) {
        assertNoDeaths(size, ofSeconds(3), cluster -> cluster.members.get(1).pause());
    }

    /** The members of a small cluster hear of each other several times in a round, and the assumed interval fades. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void aPausedProcessStaysLiveInAnOldSmallCluster(int size) {
        for (long seed = 1; seed <= 3; seed++) {
            Simulation.run(seed, simulation -> {
                Cluster cluster = new Cluster(simulation, size, new GossipNodeOptions());
                for (Member member : cluster.members) {
                    simulation.sleep(ofMillis(300_370));
                    Fault pause = member.pause();
                    simulation.sleep(ofSeconds(3));
                    pause.end();
                }
                simulation.sleep(ofSeconds(3));

                assertThat(cluster.deaths).isEmpty();
            });
        }
    }

    @Test
    void aPausedProcessBehindABlockedPeerPortStaysLive() {
        run(6, cluster -> {
            Member paused = cluster.members.get(1);
            paused.host().block(Port.PEER);
            cluster.simulation.sleep(ofSeconds(10));

            cluster.repeat(ofSeconds(3), paused::pause);

            assertThat(cluster.deaths).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 6})
    void aLinkMayStallBriefly(int size) {
        assertNoDeaths(size, ofMillis(1_500), cluster -> cluster.isolate(cluster.members.get(1)));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 6})
    void packetLossCausesNoFalsePositive(int size) {
        run(size, cluster -> {
            // A packet passes two hosts, so a quarter of all is lost.
            cluster.members.forEach(member -> cluster.simulation.network().lose(member.host(), 14));

            cluster.simulation.sleep(ofMinutes(30));

            assertThat(cluster.deaths).isEmpty();
        });
    }

    @Test
    void twoMembersThatCannotReachEachOtherStayLiveThroughTheOthers() {
        run(6, cluster -> {
            Host one = cluster.members.get(1).host();
            Host other = cluster.members.get(2).host();

            cluster.simulation.network().cut(one, other);
            cluster.simulation.network().cut(other, one);
            cluster.simulation.sleep(ofMinutes(5));

            assertThat(cluster.deaths).isEmpty();
        });
    }

    @Test
    void theSettingsMakeTheCheckPatientOrTurnItOff() {
        assertThat(timeToDetect(new GossipNodeOptions().setPhiThreshold(40))).isBetween(ofSeconds(10), ofSeconds(20));
        assertThat(timeToDetect(new GossipNodeOptions().setPhiThreshold(100).setSilenceTimeoutMillis(8_000L)))
                .isBetween(ofSeconds(4), ofSeconds(8));
        assertThat(timeToDetect(new GossipNodeOptions().setPhiThreshold(100).setSilenceTimeoutMillis(0L)))
                .isGreaterThan(ofSeconds(20));
    }

    /** Of three adjacent members, the middle one has no running neighbour. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void withAPauseTimeoutLongPausesCauseNoFalsePositive(int together) {
        Simulation.run(1, simulation -> {
            Cluster cluster = new Cluster(simulation, MEMBERS, new GossipNodeOptions());
            for (int seconds : List.of(14, 10, 6)) {
                cluster.members
                        .subList(2, 2 + together)
                        .forEach(member -> member.pause().endAfter(ofSeconds(seconds)));
                simulation.sleep(ofSeconds(seconds).plusMillis(4_170));
            }

            assertThat(cluster.deaths).isEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource({"kill, 3, 1", "kill, 12, 1", "cut, 3, 4", "cut, 9, 4", "nothing, 14, 5"})
    void aPauseEndsInDeathAfterACrashALossOrTheTimeout(String fault, int pausedSeconds, int withinSeconds) {
        Simulation.run(1, simulation -> {
            Cluster cluster = new Cluster(simulation, 6, new GossipNodeOptions());
            Member member = cluster.members.get(2);
            member.pause();
            simulation.sleep(ofSeconds(pausedSeconds));
            assertThat(cluster.deaths).isEmpty();
            if (fault.equals("kill")) {
                member.kill();
            } else if (fault.equals("cut")) {
                cluster.isolate(member);
            }

            assertThat(cluster.timeUntil(() -> cluster.isDeadForAll(member)))
                    .isLessThanOrEqualTo(ofSeconds(withinSeconds));
        });
    }

    @Test
    @Tag("long")
    void withAPauseTimeoutLossesAndCrashesAreDetectedAsQuickly() {
        List<Duration> without = meanTimesBesideAPause(Tolerance.NONE.applyTo(new GossipNodeOptions()));
        List<Duration> with = meanTimesBesideAPause(new GossipNodeOptions());
        System.out.println(MEMBERS + " members detect a loss and a crash in " + with
                + ", and without a pause timeout in " + without);

        for (int i = 0; i < with.size(); i++) {
            assertThat(with.get(i))
                    .isLessThanOrEqualTo(without.get(i).multipliedBy(11).dividedBy(10));
        }
    }

    /** {@return the mean times until all running members have detected a lost machine and a crash, while another member pauses} */
    private static List<Duration> meanTimesBesideAPause(GossipNodeOptions options) {
        int rounds = Math.max(12, 480 / MEMBERS); // single times vary by more than a tenth
        return Simulation.call(1, simulation -> {
            Cluster cluster = new Cluster(simulation, MEMBERS, options);
            Duration losses = Duration.ZERO;
            Duration crashes = Duration.ZERO;
            for (int round = 1; round <= rounds; round++) {
                Member lost = cluster.members.get(2 * round);
                Member killed = cluster.members.get(2 * round + 1);
                Fault pause = cluster.members.get(1).pause();
                lost.host().powerOff();
                losses = losses.plus(cluster.timeUntil(() -> cluster.isDeadForAllRunning(lost)));
                killed.kill();
                crashes = crashes.plus(cluster.timeUntil(() -> cluster.isDeadForAllRunning(killed)));
                pause.end();
                cluster.join();
                cluster.join();
                simulation.sleep(ofMillis(6_170));
            }
            return List.of(losses.dividedBy(rounds), crashes.dividedBy(rounds));
        });
    }

    private static Duration timeToDetect(GossipNodeOptions options) {
        return Simulation.call(1, simulation -> {
            Cluster cluster = new Cluster(simulation, 3, options);
            Member lost = cluster.members.get(1);
            cluster.isolate(lost);
            return cluster.timeUntil(() -> cluster.isDeadForAll(lost));
        });
    }

    private static void assertNoDeaths(int size, Duration duration, Function<Cluster, Fault> fault) {
        run(size, cluster -> {
            cluster.repeat(duration, () -> fault.apply(cluster));

            assertThat(cluster.deaths).isEmpty();
        });
    }

    private static void run(int size, Consumer<Cluster> test) {
        Simulation.run(1, simulation -> test.accept(new Cluster(simulation, size, new GossipNodeOptions())));
    }

    private record Death(Member observer, Member subject) {}

    /** Plain nodes that have run for a while, and what they have concluded about each other. */
    private static final class Cluster {
        final Simulation simulation;
        final List<Member> members = new ArrayList<>();
        final List<Death> deaths = new ArrayList<>();
        final Set<Death> dead = new HashSet<>();
        final List<KeyChange> written = new ArrayList<>();
        private final GossipNodeOptions options;

        Cluster(Simulation simulation, int size, GossipNodeOptions options) {
            this.simulation = simulation;
            this.options = options;
            IntStream.range(0, size).forEach(number -> join());
            simulation.sleep(SETTLED);
        }

        Member join() {
            Host host = simulation.addHost("m" + members.size());
            Host seed = members.isEmpty() ? host : members.get(0).host();
            Member member = host.startNode(new GossipNodeOptions(options).setSeedNodes(List.of(seed.gossipAddress())));
            members.add(member);
            simulation.await(member.ready());
            simulation.await(member.call(vertx ->
                    node(member).observe(first -> {}, events -> events.forEach(event -> note(member, event)))));
            return member;
        }

        private static GossipNode node(Member member) {
            return Objects.requireNonNull(member.node());
        }

        private void note(Member observer, ClusterEvent event) {
            switch (event) {
                case ClusterEvent.KeysChanged keys -> written.addAll(keys.changes());
                case ClusterEvent.MemberDead _ -> {
                    deaths.add(death(observer, event));
                    dead.add(death(observer, event));
                }
                case ClusterEvent.MemberAlive _ -> dead.remove(death(observer, event));
                case ClusterEvent.MemberJoined _, ClusterEvent.MemberLeft _, ClusterEvent.MemberRemoved _ -> {}
            }
        }

        private Death death(Member observer, ClusterEvent event) {
            String address = event.identity().gossipAddress().toString();
            return new Death(
                    observer,
                    members.stream()
                            .filter(member -> member.host().gossipAddress().equals(address))
                            .findFirst()
                            .orElseThrow());
        }

        Fault isolate(Member member) {
            return simulation.network().partition(List.of(member.host()));
        }

        boolean isDeadForAll(Member subject) {
            return dead.size() >= members.size() - 1
                    && dead.stream().filter(death -> death.subject() == subject).count() == members.size() - 1;
        }

        boolean isDeadForAllRunning(Member subject) {
            return members.stream()
                    .allMatch(member ->
                            member.hasEnded() || member.isPaused() || dead.contains(new Death(member, subject)));
        }

        /** Causes a fault twenty times, at different moments of a gossip round. */
        void repeat(Duration duration, Supplier<Fault> fault) {
            for (int i = 0; i < 20; i++) {
                fault.get().endAfter(duration);
                simulation.sleep(duration.plusMillis(6_170));
            }
        }

        Duration timeUntil(BooleanSupplier condition) {
            long startNanos = simulation.nowNanos();
            simulation.await(condition);
            return Duration.ofNanos(simulation.nowNanos() - startNanos);
        }
    }

    @Test
    void withoutTheLifeLineAMemberThatWasAloneNoticesTheCrashOfAllItsNewPeers() {
        Scenario scenario = Scenario.of(1, 3, Seeds.NAME)
                .withoutConsistentData()
                .with(Trait.NO_LIFE_LINE)
                .startAll()
                .sleep(20_000)
                .stop(1)
                .stop(2)
                .sleep(10_000)
                .start(1)
                .start(2)
                .awaitReady(1)
                .awaitReady(2)
                .kill(1)
                .kill(2)
                .sleep(45_000);

        Expect.passes(scenario, Checker.AVAILABILITY);
    }
}
