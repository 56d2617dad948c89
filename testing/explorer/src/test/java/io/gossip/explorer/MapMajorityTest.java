/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.explorer.MapTraffic.Call;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Connection;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Network;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A read of an eventually consistent map sees every acknowledged write, or waits. All times are virtual. */
@Tag("slow")
class MapMajorityTest {
    /** A round trip takes at most 0.6 ms, and each change of threads 0.1 ms. */
    private static final long ROUND_TRIP_MILLIS = 2;

    private static final long BROKEN_LINK_MILLIS = 1_000;

    /** The longest time for which a write may wait for a silent member. */
    private static final long WRITE_MILLIS = 1_100;

    private static final int BEFORE_SECONDS = 2;
    private static final int AFTER_SECONDS = 4;

    /** What happens to the last member. */
    enum Trouble {
        FREEZE,
        SUSPEND,
        POWER_OFF,
        KILL,
        OUTAGE,
        BLOCKED_PORT,
        NOTHING_FROM_THE_FIRST,
        NOTHING_TO_THE_FIRST,
        FORGOTTEN_CONNECTION,
        LATENCY,
        LOSS_AT_ALL_HOSTS;

        List<Fault> begin(Fleet fleet) {
            Network network = fleet.simulation.network();
            Member victim = last(fleet);
            Host host = victim.host();
            Host first = fleet.data.get(0).host();
            return switch (this) {
                case FREEZE -> List.of(victim.pause());
                case SUSPEND -> List.of(host.suspend());
                case POWER_OFF -> forGood(host::powerOff);
                case KILL -> forGood(victim::kill);
                case OUTAGE -> List.of(network.partition(List.of(host)));
                case BLOCKED_PORT -> List.of(host.block(Port.PEER));
                case NOTHING_FROM_THE_FIRST -> List.of(network.cut(first, host));
                case NOTHING_TO_THE_FIRST -> List.of(network.cut(host, first));
                case FORGOTTEN_CONNECTION ->
                    forGood(() -> network.connections(host).stream()
                            .filter(connection -> connection.addresses().contains(first.address()))
                            .forEach(connection -> connection.drop(Connection.Direction.BOTH)));
                case LATENCY -> List.of(network.delay(host, ofMillis(400)));
                case LOSS_AT_ALL_HOSTS ->
                    fleet.data.stream()
                            .map(member -> network.lose(member.host(), 10))
                            .toList();
            };
        }

        private static List<Fault> forGood(Runnable fault) {
            fault.run();
            return List.of();
        }
    }

    private static void run(int size, Consumer<Fleet> body) {
        Fleet.run(Long.getLong("gossip.randomSeed", 1), fleet -> {
            fleet.options.setExpectedMembers(null);
            fleet.start(size, 0);
            body.accept(fleet);
        });
    }

    private static Member last(Fleet fleet) {
        return fleet.data.get(fleet.data.size() - 1);
    }

    /** {@return the operations before, during and after a fault, of which none has failed or read stale} */
    private static List<Call> survive(Fleet fleet, Trouble trouble, int seconds) {
        MapTraffic traffic = new MapTraffic(fleet, BEFORE_SECONDS + seconds + AFTER_SECONDS);
        traffic.run(BEFORE_SECONDS);
        List<Fault> faults = trouble.begin(fleet);
        traffic.run(seconds);
        faults.forEach(Fault::end);
        traffic.run(AFTER_SECONDS);

        List<Call> calls = traffic.finish();
        assertNone(calls, "failed", call -> call.result.failed());
        assertNone(calls, "stale", call -> !call.result.result());
        return calls;
    }

    private static void assertNone(List<Call> calls, String description, Predicate<Call> isWrong) {
        assertThat(calls.stream().filter(isWrong).limit(5)).as(description).isEmpty();
    }

    @ParameterizedTest(name = "{0} members, {1} for {2} s")
    @CsvSource({
        "3, FREEZE, 25",
        "3, SUSPEND, 10",
        "3, POWER_OFF, 38",
        "3, KILL, 3",
        "3, OUTAGE, 3",
        "3, OUTAGE, 10",
        "3, OUTAGE, 25",
        "3, OUTAGE, 30",
        "10, FREEZE, 10",
        "10, POWER_OFF, 10",
        "10, OUTAGE, 10"
    })
    void oneAbsentMemberDelaysTheReadsOfTheOthersByARoundTripAndTheirWritesByASecond(
            int size, Trouble trouble, int seconds) {
        run(size, fleet -> {
            long ended = fleet.simulation.nowNanos() / 1_000_000 + (BEFORE_SECONDS + seconds) * 1_000L;
            List<Call> ofOthers = survive(fleet, trouble, seconds).stream()
                    .filter(call -> !call.member.equals(last(fleet)))
                    .toList();

            assertNone(ofOthers, "slow write", call -> !call.isRead && call.millis > WRITE_MILLIS);
            // After an outage, TCP's backoff repairs the links one by one.
            assertNone(
                    ofOthers,
                    "slow read",
                    call -> call.isRead
                            && call.millis > (call.invokedMillis < ended ? ROUND_TRIP_MILLIS : BROKEN_LINK_MILLIS));
        });
    }

    @ParameterizedTest(name = "{0} members, {1}")
    @CsvSource({
        "3, NOTHING_FROM_THE_FIRST",
        "3, NOTHING_TO_THE_FIRST",
        "3, FORGOTTEN_CONNECTION",
        "10, NOTHING_FROM_THE_FIRST"
    })
    void aBrokenLinkDelaysReadsByAtMostASecond(int size, Trouble trouble) {
        run(
                size,
                fleet -> assertNone(
                        survive(fleet, trouble, 12), "slow", call -> call.isRead && call.millis > BROKEN_LINK_MILLIS));
    }

    @ParameterizedTest(name = "{0} for {1} s")
    @CsvSource({"LOSS_AT_ALL_HOSTS, 30", "LATENCY, 10", "BLOCKED_PORT, 25"})
    void aBadNetworkMakesNoReadStaleAndNoOperationFail(Trouble trouble, int seconds) {
        run(3, fleet -> survive(fleet, trouble, seconds));
    }

    @ParameterizedTest(name = "{0} for {1} s")
    @CsvSource({
        "FREEZE, 25",
        "SUSPEND, 10",
        "OUTAGE, 10",
        "OUTAGE, 30",
        "NOTHING_FROM_THE_FIRST, 12",
        "NOTHING_TO_THE_FIRST, 12"
    })
    void anAbsentPartnerMakesNoReadOfAPairStaleAndNoOperationFail(Trouble trouble, int seconds) {
        run(2, fleet -> survive(fleet, trouble, seconds));
    }

    private static <T extends @Nullable Object> Future<T> call(
            Member member, Function<AsyncMap<String, String>, Future<T>> operation) {
        return member.call(vertx ->
                vertx.sharedData().<String, String>getAsyncMap(Fleet.SESSIONS).compose(operation));
    }

    private static void put(Fleet fleet, Member member, String key) {
        fleet.simulation.await(call(member, map -> map.put(key, "value")));
    }

    private static List<Problem> problems(Member member) {
        return Health.problems(requireNonNull(member.node()));
    }

    private static boolean isReady(Member member) {
        return Health.isReady(problems(member));
    }

    /** TCP delivers the entry after the outage, with the time to live that it had before. */
    @ParameterizedTest(name = "{0} members, {1} s")
    @CsvSource({"3, 4", "3, 12", "3, 25", "2, 4", "2, 12"})
    void anEntryThatIsWrittenInAnOutageExpiresOnTime(int size, int seconds) {
        run(size, fleet -> {
            put(fleet, fleet.data.get(0), "with a lease, the next write begins at once");
            fleet.simulation.network().partition(List.of(last(fleet).host())).endAfter(ofSeconds(seconds));
            call(fleet.data.get(0), map -> map.put("code", "493817", 10_000));
            fleet.simulation.sleep(ofMillis(10_100));

            List<Future<String>> reads = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                reads.add(call(last(fleet), map -> map.get("code")));
                fleet.simulation.sleep(ofMillis(200));
            }

            assertThat(reads.stream()
                            .filter(read -> !read.succeeded() || read.result() != null)
                            .limit(5))
                    .isEmpty();
        });
    }

    @Test
    void inAnOutageTheHolderOfALockFailsItsWritesButNotItsReads() {
        Fleet.run(1, fleet -> {
            fleet.start(3, 0);
            Member holder = last(fleet);
            fleet.at(holder, vertx -> vertx.sharedData().getLock("lock"));
            fleet.simulation.network().partition(List.of(holder.host())).endAfter(ofSeconds(25));
            put(fleet, fleet.data.get(0), "of the others");

            Future<String> before = call(holder, map -> map.get("of the others"));
            Future<Void> write = call(holder, map -> map.put("of the holder", "value"));
            Future<String> after = call(holder, map -> map.get("of the others"));
            fleet.simulation.sleep(ofSeconds(9));

            assertThat(write.cause()).isInstanceOf(TimeoutException.class);
            assertThat(fleet.simulation.await(before)).isEqualTo("value");
            assertThat(fleet.simulation.await(after)).isEqualTo("value");
            assertThat(fleet.data).allMatch(member -> fleet.size(member, Fleet.SESSIONS) == 1);
        });
    }

    @ParameterizedTest(name = "{1} of {0} members, maps in use: {2}")
    @CsvSource({"3, 1, true", "3, 1, false", "5, 2, true", "4, 2, true"})
    void onlyAMemberWithoutAMajorityIsUnready(int size, int cutOff, boolean isInUse) {
        run(size, fleet -> {
            put(fleet, last(fleet), "key");
            List<Member> minority = fleet.data.subList(0, cutOff);
            Fault partition = fleet.simulation
                    .network()
                    .partition(minority.stream().map(Member::host).toList());
            for (int second = 1; second <= 30; second++) {
                if (isInUse) {
                    fleet.data.forEach(member -> call(member, map -> map.get("key")));
                }
                fleet.simulation.sleep(ofSeconds(1));
                if (second >= 4) {
                    assertThat(fleet.data.stream().filter(MapMajorityTest::isReady))
                            .as("ready after %d s", second)
                            .containsExactlyElementsOf(
                                    2 * cutOff == size ? List.of() : fleet.data.subList(cutOff, size));
                }
            }

            assertThat(problems(last(fleet)))
                    .anyMatch(problem -> problem.message().contains("has lost contact"))
                    .noneMatch(problem -> problem.message().contains("stale"));

            partition.end();
            fleet.simulation.sleep(ofSeconds(5));

            assertThat(fleet.data).allMatch(MapMajorityTest::isReady);
        });
    }

    @ParameterizedTest(name = "{1} of {0} members")
    @CsvSource({"2, 1", "3, 1", "4, 2"})
    void afterALongPartitionBothSidesWorkAndMergeTheirWritesLater(int size, int cutOff) {
        run(size, fleet -> {
            List<Member> sides = List.of(fleet.data.get(0), last(fleet));
            Fault partition = fleet.simulation
                    .network()
                    .partition(
                            fleet.data.stream().limit(cutOff).map(Member::host).toList());
            fleet.simulation.sleep(ofSeconds(37));

            for (Member member : sides) {
                Future<Integer> own =
                        call(member, map -> map.put(member.toString(), "value").compose(put -> map.size()));
                fleet.simulation.sleep(ofMillis(100));
                assertThat(own.result())
                        .as(fleet.simulation.timeline()::toString)
                        .isOne();
            }
            assertThat(fleet.data).allMatch(MapMajorityTest::isReady);

            partition.end();
            fleet.simulation.sleep(ofSeconds(10));
            assertThat(fleet.data).allMatch(member -> fleet.size(member, Fleet.SESSIONS) == 2);
        });
    }

    @Test
    void theSurvivorOfTwoLostMachinesWaitsForAboutHalfAMinute() {
        run(3, fleet -> {
            put(fleet, last(fleet), "key");
            fleet.data.subList(0, 2).forEach(member -> member.host().powerOff());
            fleet.simulation.sleep(ofSeconds(1));

            Future<String> read = call(last(fleet), map -> map.get("key"));

            assertThat(fleet.simulation.runUntil(read::isComplete, ofSeconds(29)))
                    .isFalse();
            fleet.simulation.sleep(ofSeconds(7));
            assertThat(read.result()).isEqualTo("value");
        });
    }

    /** Gossip goes on, so this never becomes a partition. The members that cannot reach anybody come first or last. */
    @ParameterizedTest(name = "{0} members, of which {1} to {2} are blocked")
    @CsvSource({"3, 0, 0, 2", "3, 2, 2, 2", "2, 0, 1, 1", "3, 0, 2, 1"})
    void exactlyOneSideServesIfThePeerPortIsBlockedLater(int size, int from, int to, int serving) {
        run(size, fleet -> {
            put(fleet, last(fleet), "session");
            List<Member> blocked = fleet.data.subList(from, to + 1);
            List<Fault> firewall = blocked.stream()
                    .flatMap(member -> fleet.data.stream()
                            .filter(other -> !other.equals(member))
                            .flatMap(other -> List.of(
                                    member.host().reject(other.host(), Port.PEER),
                                    other.host().reject(member.host(), Port.PEER))
                                    .stream()))
                    .toList();
            blocked.forEach(member ->
                    fleet.simulation.network().connections(member.host()).forEach(Connection::reset));
            fleet.simulation.sleep(ofMinutes(1));

            assertOneSideServes(fleet, serving, firewall);
        });
    }

    @ParameterizedTest(name = "{0} members")
    @ValueSource(ints = {2, 3})
    void exactlyOneMemberServesIfAllPeerPortsDropTheirPackets(int size) {
        run(size, fleet -> {
            put(fleet, last(fleet), "session");
            List<Fault> firewall = fleet.data.stream()
                    .map(member -> member.host().block(Port.PEER))
                    .toList();
            fleet.simulation.sleep(ofMinutes(1));

            assertOneSideServes(fleet, 1, firewall);
        });
    }

    private static void assertOneSideServes(Fleet fleet, int count, List<Fault> firewall) {
        List<Member> serving =
                fleet.data.stream().filter(MapMajorityTest::isReady).toList();
        assertThat(serving).hasSize(count);
        fleet.simulation.await(call(serving.get(0), map -> map.remove("session")));
        fleet.simulation.sleep(ofMinutes(2));

        for (Member member : fleet.data) {
            Future<String> read = call(member, map -> map.get("session"));
            fleet.simulation.await(read::isComplete);
            assertThat(isReady(member)).isEqualTo(serving.contains(member));
            if (serving.contains(member)) {
                assertThat(fleet.simulation.<String>await(read)).isNull();
            } else {
                assertThat(read.cause()).hasMessageContaining("peer-port");
                assertThat(problems(member))
                        .anyMatch(problem -> problem.message().contains("peer-port"));
            }
        }

        firewall.forEach(Fault::end);
        fleet.simulation.sleep(ofSeconds(15));
        assertThat(fleet.data).allMatch(member -> isReady(member) && fleet.size(member, Fleet.SESSIONS) == 0);
    }

    @Test
    void aBlockedPeerPortSpreadsNoEntryByGossip() {
        run(2, fleet -> {
            Member plain = fleet.newHost("plain").startNode(new GossipNodeOptions(fleet.options));
            fleet.simulation.await(plain.ready());
            put(fleet, last(fleet), "id-4711");

            fleet.data.forEach(member -> member.host().block(Port.PEER));
            fleet.simulation.sleep(ofMinutes(1));

            List<String> keys = fleet.simulation.await(requireNonNull(plain.node())
                    .withState(access -> access.snapshot().members().stream()
                            .flatMap(member -> member.node().entries().stream())
                            .map(entry -> entry.key() + " = " + entry.value())
                            .toList()));
            assertThat(keys)
                    .anyMatch(key -> key.startsWith(ReservedKeys.CAN))
                    .noneMatch(key -> key.contains("id-4711"));
        });
    }

    /** Leases are renewed five times a second, which would double the bytes. */
    @Test
    void membersWhoseMapsAreIdleAskForNoLeases() {
        run(3, fleet -> {
            long unused = peerPortBytes(fleet, () -> {});
            long used = peerPortBytes(fleet, () -> fleet.data.forEach(member -> call(member, map -> map.get("key"))));
            fleet.simulation.sleep(ofSeconds(2));
            long idle = peerPortBytes(fleet, () -> {});

            assertThat(used).isGreaterThan(2 * unused);
            assertThat(idle).isLessThanOrEqualTo(unused * 11 / 10);
        });
    }

    /** {@return the payload on the peer ports in a minute, in which an action runs ten times a second} */
    private static long peerPortBytes(Fleet fleet, Runnable action) {
        List<Connection> connections = fleet.data.stream()
                .flatMap(member -> fleet.simulation.network().connections(member.host()).stream())
                .filter(connection -> connection.leadsTo(Port.PEER))
                .toList();
        long before = connections.stream().mapToLong(Connection::deliveredBytes).sum();
        for (int i = 0; i < 600; i++) {
            action.run();
            fleet.simulation.sleep(ofMillis(100));
        }
        return (connections.stream().mapToLong(Connection::deliveredBytes).sum() - before) / 2;
    }
}
