/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.consistent.ConsistentData;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.junit.internal.simulation.Timeline;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.StartHold;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows with whole members what {@code start-hold} saves, and what it costs. All times are virtual. */
@Tag("slow")
class StartHoldTest {
    private static final String SESSIONS = "vertx-web.sessions";

    @ParameterizedTest
    @ValueSource(ints = {4, 20})
    void aRollingUpdateKeepsTheQuorumAlthoughAVoterIsCutOff(int seconds) {
        run(cluster -> {
            cluster.form();
            cluster.stop(0);
            cluster.cutOff(2).endAfter(ofSeconds(seconds));

            assertThat(cluster.secondsUntilReady(cluster.start(3))).isGreaterThanOrEqualTo(seconds);
            for (int old = 1; old < 3; old++) {
                cluster.stop(old);
                cluster.secondsUntilReady(cluster.start(3 + old));
            }

            cluster.assertDataAt(cluster.member(5));
        });
    }

    @Test
    void membersThatCannotReachTheClusterAreHeldAndBootstrapNoRival() {
        run(cluster -> {
            cluster.form();
            Fault partition = cluster.cutOff(0, 1, 2);
            List<Member> added = List.of(cluster.start(3), cluster.start(4));
            cluster.sleep(330);

            for (Member member : added) {
                assertThat(member.ready().isComplete()).isFalse();
                assertThat(kinds(member)).contains(Kind.START_HELD).noneMatch(Kind::needsRestart);
                assertThat(GroupAdmin.status(cluster.simulation, member).group())
                        .isNull();
            }
            partition.end();

            assertThat(cluster.secondsUntilReady(added.get(0))).isLessThan(10);
            cluster.assertDataAt(added.get(0));
        });
    }

    @Test
    void aMemberStaysHeldWhileItsSeedNodesAreLiveWithoutTheirKeys() {
        run(cluster -> {
            cluster.listSeeds(4);
            Member plain = cluster.hosts.get(3).startNode(new GossipNodeOptions(cluster.options));
            cluster.form();
            cluster.simulation.await(plain.stop());
            Fault partition = cluster.cutOff(3);
            Member added = cluster.start(3);
            cluster.sleep(4);
            List<Fault> cuts = cluster.hosts.stream()
                    .limit(3)
                    .map(old -> cluster.simulation.network().cut(added.host(), old))
                    .toList();
            partition.end();

            assertThat(cluster.becomesReady(added, 15)).isFalse();
            cuts.forEach(Fault::end);

            assertThat(cluster.secondsUntilReady(added)).isLessThan(10);
            cluster.assertDataAt(added);
        });
    }

    @Test
    void aHeldMemberThatMeetsTheClusterWaitsForAllEntries() {
        run(cluster -> {
            cluster.options.setExpectedMembers(null);
            IntStream.range(0, 3).forEach(cluster::start);
            cluster.sleep(5);
            cluster.hosts.get(3).block(Port.PEER);
            Fault partition = cluster.cutOff(3);
            Member added = cluster.start(3);
            assertThat(cluster.becomesReady(added, 10)).isFalse();
            IntStream.range(0, 100).forEach(i -> cluster.put(SESSIONS, "session" + i, "user"));
            partition.end();

            assertThat(cluster.secondsUntilReady(added)).isLessThan(30);
            assertThat(cluster.sessionsAt(added)).isEqualTo(100);
        });
    }

    @Test
    void aVoterThatNeedsLongForTheStateIsReadyOnlyWhenItVotes() {
        run(cluster -> {
            cluster.form();
            for (int i = 0; i < 120; i++) {
                cluster.put("large", "key" + i, "x".repeat(100_000));
            }
            cluster.stop(0);
            cluster.simulation.network().throttle(cluster.hosts.get(3), 750_000);

            assertThat(cluster.secondsUntilReady(cluster.start(3))).isBetween(12.0, 200.0);
            cluster.member(1).kill();
            cluster.sleep(5);

            cluster.assertDataAt(cluster.member(2));
        });
    }

    @Test
    void aNewMemberIsHeldThroughAnOutageOfTheNameServer() {
        run(cluster -> {
            cluster.form();
            Fault outage = cluster.simulation.nameServer().fail("members.test");
            Member added = cluster.start(3);
            cluster.sleep(330);
            assertThat(reason(added)).contains("[members.test:7280] fail");

            outage.end();

            assertThat(cluster.secondsUntilReady(added)).isLessThan(10);
            cluster.assertDataAt(added);
        });
    }

    /** With one lite member, the old members have as many live peers as seed nodes, so their rounds contact no silent one. */
    @Test
    void aMemberWithAWrongSeedNameIsFoundAndHeldUntilTheNameHasAddresses() {
        run(cluster -> {
            cluster.form();
            cluster.hosts.get(5).start(new GossipNodeOptions(cluster.options).setLiteMember(true));
            cluster.sleep(5);
            cluster.options.setSeedNodes(List.of("wrong.test:7280"));
            Member added = cluster.start(3);

            assertThat(cluster.becomesReady(added, 90)).isFalse();
            assertThat(reason(added)).contains("[wrong.test:7280] find no address", "correct seed");
            cluster.simulation.nameServer().put("wrong.test", () -> cluster.hosts.subList(0, 4));

            assertThat(cluster.secondsUntilReady(added)).isLessThan(10);
            cluster.assertDataAt(added);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNameWithoutAddressesDoesNotHoldAMemberThatReturns(boolean hasDirectory) {
        run(cluster -> {
            cluster.options.setConsistentDataDir(hasDirectory ? "/data" : null);
            cluster.form();
            cluster.member(2).kill();
            cluster.options.setSeedNodes(List.of("wrong.test:7280"));

            assertThat(cluster.secondsUntilReady(cluster.start(2))).isLessThan(20);
            cluster.assertDataAt(cluster.member(3));
        });
    }

    /** Only a member with a hold searches. */
    @Test
    void theSearchForNewMembersSkipsTheSecondAddressesOfDualStackSeeds() {
        long withoutSearch = idleDatagramsWithDualStackSeeds(StartHold.OFF);

        assertThat(idleDatagramsWithDualStackSeeds(StartHold.MEMBERS)).isLessThan(withoutSearch * 105 / 100);
    }

    private static long idleDatagramsWithDualStackSeeds(StartHold level) {
        AtomicLong sent = new AtomicLong();
        run(level, cluster -> {
            List<String> seeds = IntStream.range(0, 3)
                    .boxed()
                    .flatMap(i -> Stream.of(cluster.hosts.get(i).gossipAddress(), "[2001:db8::" + i + "]:7280"))
                    .toList();
            cluster.options
                    .setExpectedMembers(null)
                    .setListenAddress("[::]:7280")
                    .setSeedNodes(List.of())
                    .setSeedSource(vertx -> Future.succeededFuture(seeds));
            for (int i = 0; i < 3; i++) {
                cluster.options.setAdvertiseAddress(cluster.hosts.get(i).gossipAddress());
                cluster.start(i);
            }
            cluster.members.forEach(cluster::secondsUntilReady);
            cluster.sleep(30);
            long before = cluster.sentDatagrams();
            cluster.sleep(60);
            sent.set(cluster.sentDatagrams() - before);
        });
        return sent.get();
    }

    @Test
    void aHeldMemberLogsItsReasonEachHalfMinute() {
        run(cluster -> {
            cluster.form();
            cluster.cutOff(3);
            Member added = cluster.start(3);
            cluster.sleep(100);

            assertThat(cluster.log(added, "START_HELD"))
                    .hasSize(4)
                    .allSatisfy(line -> assertThat(line.text())
                            .endsWith(reason(added))
                            .contains(cluster.hosts.get(0).gossipAddress(), "network", "start-hold=off"));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aMemberWithAWrongClusterIdIsHeldAndSaysSo(int seeds) {
        run(cluster -> {
            cluster.form();
            cluster.listSeeds(seeds);
            cluster.options.setClusterId("other");
            Member added = cluster.start(3);

            assertThat(cluster.becomesReady(added, 90)).isFalse();
            assertThat(reason(added)).contains("cluster id has been rejected", "cluster-id");
        });
    }

    @Test
    void aRestartOfTheGroupEndsTheHoldOfADurableSurvivor() {
        run(cluster -> {
            cluster.listSeeds(3);
            cluster.options.setConsistentDataDir("/data");
            cluster.form();
            cluster.sleep(2);
            cluster.hosts.subList(0, 3).forEach(Host::powerOff);
            Member survivor = cluster.start(0);
            assertThat(cluster.becomesReady(survivor, 60)).isFalse();

            GroupAdmin.restart(cluster.simulation, survivor);

            assertThat(cluster.secondsUntilReady(survivor)).isLessThan(3);
            assertThat(cluster.increment(survivor)).isEqualTo(2);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostQuorumLeavesOneMemberInService(boolean crashes) {
        run(cluster -> {
            cluster.form();
            cluster.loseQuorum();
            Member added = cluster.start(3);
            cluster.sleep(30); // the maps wait 35 s for the two lost machines
            assertThat(isReady(added)).isFalse();
            assertThat(isReady(cluster.member(2))).isTrue();

            if (crashes) {
                cluster.member(2).kill();
            } else {
                cluster.member(2).stop();
            }

            assertThat(cluster.secondsUntilReady(added)).isLessThan(2);
        });
    }

    @Test
    void aReplacementAfterALostDurableQuorumWaitsUntilTheGroupIsRestarted() {
        run(cluster -> {
            cluster.options.setConsistentDataDir("/data");
            cluster.form();
            cluster.loseQuorum();
            Member added = cluster.start(3);
            assertThat(cluster.becomesReady(added, 330)).isFalse();
            assertThat(reason(added)).contains(cluster.hosts.get(0).gossipAddress(), "gossip group restart");

            cluster.simulation.await(
                    cluster.member(2).call(vertx -> ConsistentData.of(vertx).restart(false)));

            assertThat(cluster.secondsUntilReady(added)).isLessThan(10);
            cluster.assertDataAt(added);
        });
    }

    @Test
    void aMemberThatCannotReachTheVotersIsHeldHoweverOftenItIsRestarted() {
        run(cluster -> {
            cluster.form();
            Fault firewall = cluster.hosts.get(3).block(Port.PEER);
            for (int attempt = 0; attempt < 7; attempt++) {
                Member added = cluster.start(3);
                assertThat(cluster.becomesReady(added, 60)).isFalse();
                added.kill();
            }
            firewall.end();

            assertThat(cluster.secondsUntilReady(cluster.start(3))).isLessThan(10);
        });
    }

    @Test
    void aMemberThatHasBeenReadyIsNeverHeld() {
        run(StartHold.STRICT, cluster -> {
            cluster.form();
            cluster.cutOff(0);

            assertThat(cluster.simulation.runUntil(
                            () -> kinds(cluster.member(0)).contains(Kind.START_HELD), ofSeconds(40)))
                    .isFalse();
            assertThat(isReady(cluster.member(0))).isTrue();
        });
    }

    /** Both a first start and the restart of the last listed host look like this. */
    @ParameterizedTest
    @ValueSource(strings = {"refusing", "oneOff"})
    void aMemberThatExpectsOthersWaitsForOneOfThem(String seeds) {
        run(cluster -> {
            cluster.seeds(seeds);
            Member first = cluster.start(0);
            assertThat(cluster.becomesReady(first, 70)).isFalse();
            assertThat(cluster.log(first, "START_HELD").getLast().text())
                    .contains(
                            cluster.hosts.get(1).gossipAddress(),
                            "without waiting for this one",
                            "last of the listed hosts",
                            "start-hold=off");

            cluster.start(1);

            assertThat(cluster.members).allMatch(member -> cluster.becomesReady(member, 10));
        });
    }

    /** The old member hands its session over as soon as the two meet, and has left before the hold can end. */
    @Test
    void aHeldMemberServesWhenItsOnlySeedNodeHasLeft() {
        run(cluster -> {
            cluster.secondsUntilReady(cluster.start(0));
            cluster.put(SESSIONS, "session", "user");
            cluster.listSeeds(1);
            cluster.cutOff(1).endAfter(ofSeconds(15));
            Member added = cluster.start(1);
            assertThat(cluster.becomesReady(added, 10)).isFalse();

            cluster.stop(0);

            assertThat(isReady(added)).isFalse();
            assertThat(cluster.secondsUntilReady(added)).isLessThan(10);
            assertThat(cluster.sessionsAt(added)).isEqualTo(1);
        });
    }

    @Test
    void aMemberWhoseHoldHasEndedCountsAsServing() {
        run(cluster -> {
            cluster.options.setExpectedMembers(null);
            cluster.seeds("oneOff");

            assertThat(cluster.secondsUntilReady(cluster.start(0))).isBetween(30.0, 35.0);
            assertThat(cluster.log(cluster.member(0), "starts alone")).hasSize(1);
            assertThat(cluster.secondsUntilReady(cluster.start(1))).isLessThan(1);
        });
    }

    @Test
    void aMemberThatAnnouncesNoHoldCountsAsServing() {
        run(StartHold.OFF, cluster -> {
            cluster.form();
            cluster.loseQuorum();
            cluster.options.setStartHold(StartHold.MEMBERS);

            assertThat(cluster.becomesReady(cluster.start(3), 20)).isFalse();
        });
    }

    @Test
    void aStrictStartWaitsUntilEverySeedNodeRuns() {
        run(StartHold.STRICT, cluster -> {
            cluster.seeds("refusing");
            Member first = cluster.start(0);
            cluster.start(1);
            cluster.sleep(70);
            assertThat(first.ready().isComplete()).isFalse();

            cluster.start(2);

            assertThat(cluster.members).allMatch(member -> cluster.becomesReady(member, 10));
        });
    }

    @ParameterizedTest
    @CsvSource({"name, 3, 3", "self, 3, 3", "unknown, 3, 33", "refusing, , 3", "refusing, 1, 3", "oneOff, , 33"})
    void seedsThatLookLikeAFirstStartDelayTheFirstMemberByALimitedTime(
            String seeds, @Nullable Integer expectedMembers, double seconds) {
        run(cluster -> {
            cluster.options.setExpectedMembers(expectedMembers);
            cluster.seeds(seeds);

            assertThat(cluster.secondsUntilReady(cluster.start(0))).isBetween(seconds, seconds + 0.5);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "MEMBERS, twoOff",
        "MEMBERS, stale",
        "MEMBERS, outage",
        "MEMBERS, ipv6",
        "SEEDS, unknown",
        "STRICT, oneOff"
    })
    void otherSeedsHoldItUntilItIsStartedWithoutAHold(StartHold level, String seeds) {
        run(level, cluster -> {
            cluster.seeds(seeds);
            Member first = cluster.start(0);
            assertThat(cluster.becomesReady(first, 330)).isFalse();

            first.kill();
            cluster.options.setStartHold(StartHold.OFF);

            assertThat(cluster.secondsUntilReady(cluster.start(0))).isLessThan(4);
        });
    }

    @ParameterizedTest
    @CsvSource({"MEMBERS, true", "SEEDS, false"})
    void aMajorityOfTheSeedNodesEndsTheDefaultHold(StartHold level, boolean isReady) {
        run(level, cluster -> {
            cluster.seeds("twoOff");
            List<Member> two = List.of(cluster.start(0), cluster.start(1));
            assertThat(cluster.becomesReady(two.get(0), 60)).isFalse();

            cluster.start(2);

            assertThat(cluster.members).allMatch(member -> cluster.becomesReady(member, 10) == isReady);
        });
    }

    @Test
    void plainSeedNodesMakeNoMajority() {
        run(cluster -> {
            cluster.seeds("twoOff");
            cluster.hosts.subList(1, 3).forEach(host -> host.startNode(new GossipNodeOptions(cluster.options)));

            assertThat(cluster.becomesReady(cluster.start(0), 60)).isFalse();
        });
    }

    private static void run(Consumer<Cluster> body) {
        run(GossipNodeOptions.DEFAULT_START_HOLD, body);
    }

    private static String reason(Member member) {
        return Health.holdReason(Objects.requireNonNull(member.node())).orElse("");
    }

    private static void run(StartHold level, Consumer<Cluster> body) {
        Simulation.run(1, simulation -> body.accept(new Cluster(simulation, level)));
    }

    private static List<Problem> problems(Member member) {
        return Health.problems(Objects.requireNonNull(member.node()));
    }

    private static List<Kind> kinds(Member member) {
        return problems(member).stream().map(Problem::kind).toList();
    }

    private static boolean isReady(Member member) {
        return member.ready().succeeded() && Health.isReady(problems(member));
    }

    private static final class Cluster {
        final Simulation simulation;
        final GossipNodeOptions options =
                new GossipNodeOptions().setExpectedMembers(3).addSeedNode("members.test:7280");
        final List<Host> hosts;
        final List<Host> stale = new ArrayList<>();
        final List<Member> members = new ArrayList<>();

        Cluster(Simulation simulation, StartHold level) {
            this.simulation = simulation;
            options.setStartHold(level);
            hosts = IntStream.range(0, 6)
                    .mapToObj(i -> simulation.addHost("m" + i))
                    .toList();
            simulation
                    .nameServer()
                    .put(
                            "members.test",
                            () -> Stream.concat(
                                            stale.stream(),
                                            members.stream()
                                                    .filter(member -> !member.hasEnded())
                                                    .map(Member::host))
                                    .toList());
        }

        void seeds(String kind) {
            List<Host> lost = hosts.subList(3, 5);
            lost.forEach(Host::powerOff);
            switch (kind) {
                case "name" -> {}
                case "self" -> listSeeds(1);
                case "refusing" -> listSeeds(3);
                case "oneOff" -> listSeeds(4);
                case "twoOff" -> listSeeds(5);
                case "unknown" -> options.setSeedNodes(List.of("unknown.test:7280"));
                case "ipv6" ->
                    options.setAdvertiseAddress(hosts.get(0).gossipAddress())
                            .setListenAddress("[::]:7280")
                            .setSeedNodes(List.of("[2001:db8::1]:7280", "[2001:db8::2]:7280"));
                case "stale" -> stale.addAll(lost);
                case "outage" -> simulation.nameServer().fail("members.test");
                default -> throw new IllegalArgumentException(kind);
            }
        }

        void listSeeds(int count) {
            options.setSeedNodes(
                    hosts.stream().limit(count).map(Host::gossipAddress).toList());
        }

        /** Starts three members, and gives them a session and a counter. */
        void form() {
            IntStream.range(0, 3).forEach(this::start);
            sleep(8);
            put(SESSIONS, "session", "user");
            assertThat(increment(member(0))).isEqualTo(1);
        }

        long sentDatagrams() {
            return members.stream()
                    .map(member -> simulation.await(member.call(
                            vertx -> Objects.requireNonNull(member.node()).withState(ClusterAccess::stats))))
                    .flatMap(stats -> stats.sent().values().stream())
                    .mapToLong(traffic -> traffic.datagrams())
                    .sum();
        }

        int sessionsAt(Member member) {
            Future<Integer> sessions = member.call(
                    vertx -> vertx.sharedData().getAsyncMap(SESSIONS).compose(AsyncMap::size));
            return simulation.await(sessions);
        }

        void assertDataAt(Member member) {
            assertThat(sessionsAt(member)).isEqualTo(1);
            assertThat(increment(member)).isEqualTo(2);
        }

        void put(String map, String key, String value) {
            simulation.await(member(0)
                    .call(vertx -> vertx.sharedData().getAsyncMap(map).compose(found -> found.put(key, value))));
        }

        long increment(Member member) {
            return simulation.await(member.call(
                    vertx -> vertx.sharedData().getCounter("counter").compose(Counter::incrementAndGet)));
        }

        Member start(int host) {
            Member member = hosts.get(host).start(new GossipNodeOptions(options));
            members.add(member);
            return member;
        }

        List<Timeline.Entry> log(Member member, String text) {
            return simulation.timeline().entries().stream()
                    .filter(entry -> member.toString().equals(entry.member())
                            && entry.text().contains(text))
                    .toList();
        }

        Member member(int index) {
            return members.get(index);
        }

        void stop(int index) {
            simulation.await(member(index).stop());
        }

        Fault cutOff(int... side) {
            return simulation
                    .network()
                    .partition(IntStream.of(side).mapToObj(hosts::get).toList());
        }

        void loseQuorum() {
            hosts.subList(0, 2).forEach(Host::powerOff);
            sleep(10);
        }

        void sleep(int seconds) {
            simulation.sleep(ofSeconds(seconds));
        }

        boolean becomesReady(Member member, int seconds) {
            for (int i = 0; i < 20 * seconds && !isReady(member); i++) {
                simulation.sleep(ofMillis(50));
            }
            return isReady(member);
        }

        double secondsUntilReady(Member member) {
            long startNanos = simulation.nowNanos();
            assertThat(becomesReady(member, 400))
                    .as(() -> simulation.timeline().toString())
                    .isTrue();
            return (simulation.nowNanos() - startNanos) / 1e9;
        }
    }
}
