/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.KeyedBus;
import io.gossip.cluster.internal.maps.store.LocalMapEntryStore;
import io.gossip.explorer.run.RaftProbe;
import io.gossip.explorer.run.Runner;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.HostDisk;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.shareddata.Lock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Three durable members live through many grace periods, with a rollout, lost machines, new workers and new names in each. They must need
 * no more at the end than in the middle. {@code -Dgossip.aging=long} runs 30 periods.
 */
@Tag("slow")
class AgingTest {
    private static final boolean IS_LONG = "long".equals(System.getProperty("gossip.aging"));
    private static final long SEED = Long.getLong("gossip.randomSeed", 1);
    private static final int PERIODS = IS_LONG ? 30 : 2;
    private static final int WORKERS_PER_PERIOD = 10;
    private static final int STAYING = 4;
    private static final int COUNTER_NAME_REPEATS = 900;
    private static final Duration GRACE = ofSeconds(60);

    /** Objects come and go with timers and roles. Whatever stays of each worker exceeds this, and in the long form of each period. */
    private static final int NOISE = 9;

    /** The member log has a cycle of its own, of 1 MiB and four times its content. */
    private static final int MEMBER_LOG_BYTES = (1 << 20) + 4 * 8_192;

    /** The tables that may still be filling, with the bounds of the sizing page. */
    private static final Map<String, Integer> BOUNDS = Map.ofEntries(
            Map.entry("DeadNodeMemory.heartbeats", 5_000),
            Map.entry("MemberTable.removed", 1_000),
            Map.entry("MemberTable.byName", 1_000 + STAYING),
            Map.entry("MemberTable.byIdentity", 1_000 + STAYING),
            Map.entry("MemberTable.byAddress", 1_000 + STAYING),
            Map.entry("PeerRaftRoleTable.gone", 1_000 + 8 * STAYING),
            Map.entry("Announcements.entries", 64),
            Map.entry("Member.reportedCrashes", 8),
            Map.entry("TcpConnectionCrashDetector.reportedCrashes", 8),
            Map.entry("MemberTable.reporters", 8 * STAYING),
            Map.entry("RejoinPeerTracker.known", 32),
            Map.entry("MemberMemory.peers", 32),
            Map.entry("MemoryImage.peers", 32),
            Map.entry("CatchUpDriver.unanswered", 128),
            Map.entry("ForeignClusterGuard.contacts", 4_096),
            Map.entry("SolicitedResponseFilter.askedAt", 4_096),
            Map.entry("ProtocolVersionNegotiator.askedInV2", 10_000 + STAYING),
            Map.entry("Digest$Builder.identities", 8_192), // a reused buffer, which keeps entries of earlier digests
            Map.entry("VersionVector.sequences", 4_096),
            Map.entry("VersionVector.changedAt", 4_096),
            Map.entry("ReplicationMessage$Hello.seen", 4_096),
            Map.entry("ArrayRingbuffer.ringItems", 15_000));

    private record Usage(List<Map<String, Long>> retained, long directoryBytes, long idleBytesPerSecond) {
        long count(String name) {
            return total(retained, name);
        }

        /** {@return what has grown by more than the noise at some member, unless it has merely moved there from another} */
        Map<String, Long> growthSince(Usage earlier) {
            Map<String, Long> growth = new TreeMap<>();
            for (int member = 0; member < retained.size(); member++) {
                Map<String, Long> before = earlier.retained.get(member);
                retained.get(member)
                        .forEach((name, count) -> growth.merge(name, count - before.getOrDefault(name, 0L), Math::max));
            }
            growth.replaceAll((name, most) -> Math.min(most, count(name) - earlier.count(name)));
            growth.values().removeIf(count -> count <= NOISE);
            return growth;
        }

        @Override
        public String toString() {
            return "%d objects and entries, %d sockets, %d timers, %d bytes on disk beside counters and member logs, %d idle bytes a second"
                    .formatted(
                            retained.stream()
                                    .flatMap(counts -> counts.values().stream())
                                    .mapToLong(count -> count)
                                    .sum(),
                            count(Census.SOCKETS),
                            count(Census.TIMERS),
                            directoryBytes,
                            idleBytesPerSecond);
        }
    }

    private static List<Map<String, Long>> census(List<Member> members) {
        return members.stream().map(member -> Census.of(member, BOUNDS)).toList();
    }

    private static long total(List<Map<String, Long>> census, String name) {
        return census.stream()
                .mapToLong(counts -> counts.getOrDefault(name, 0L))
                .sum();
    }

    /** A restart would hide a leak in the heap. */
    @Test
    @Tag("long")
    void nothingGrowsIfTheRolloutsSpareOneMember() {
        Fleet.run(SEED, fleet -> new Years(fleet, 1).assertNothingGrows());
    }

    @Test
    @EnabledIfSystemProperty(named = "gossip.aging", matches = "long")
    void nothingGrowsIfTheRolloutsReplaceAllMembers() {
        Fleet.run(SEED, fleet -> new Years(fleet, 0).assertNothingGrows());
    }

    @Test
    void theLeaderForgetsItsRouteToAWorkerThatHasLeft() {
        Fleet.run(SEED, fleet -> {
            String routes = "LeaderClientRequestHandler.relayedMembers";
            fleet.start(3, 1);
            Member worker = fleet.workers.get(0);
            String leader = fleet.group(worker).leader();
            fleet.at(worker, vertx -> vertx.sharedData().getLock("lock"));
            fleet.data.stream()
                    .map(Member::host)
                    .filter(host -> host.toString().equals(leader))
                    .forEach(host -> fleet.simulation.network().cut(worker.host(), host));
            fleet.simulation.sleep(ofSeconds(10));
            assertThat(total(census(fleet.data), routes)).isOne();

            fleet.simulation.await(worker.stop());
            fleet.simulation.sleep(ofSeconds(20));

            assertThat(total(census(fleet.data), routes)).isZero();
        });
    }

    @Test
    void theVotersForgetSinceWhenAMemberThatHasLeftWasStopping() {
        Fleet.run(SEED, fleet -> {
            String deadlines = "StopDeadlines.dueNanos";
            fleet.options.setDeadNodeGraceMillis(GRACE.toMillis());
            fleet.start(3, 0);
            String leader = fleet.group(fleet.data.get(0)).leader();
            Member follower = fleet.data.stream()
                    .filter(member -> !member.host().toString().equals(leader))
                    .findFirst()
                    .orElseThrow();
            Member leading = fleet.data.stream()
                    .filter(member -> member.host().toString().equals(leader))
                    .findFirst()
                    .orElseThrow();
            fleet.simulation.network().cut(follower.host(), leading.host()); // prolongs the stop

            fleet.simulation.await(follower.stop());
            fleet.data.remove(follower);
            assertThat(total(census(fleet.data), deadlines)).isPositive();
            fleet.simulation.sleep(GRACE.multipliedBy(2));

            assertThat(total(census(fleet.data), deadlines)).isZero();
        });
    }

    @Test
    void theCensusFindsTimersAndConsumersThatStay() {
        Fleet.run(SEED, fleet -> {
            fleet.options.setExpectedMembers(1);
            fleet.start(1, 0);
            Usage before = new Usage(census(fleet.data), 0, 0);
            IntStream.range(0, 2 * NOISE)
                    .forEach(leak -> fleet.at(fleet.data.get(0), vertx -> {
                        vertx.setPeriodic(1_000, timer -> {});
                        return vertx.eventBus()
                                .consumer("leak-" + leak, message -> {})
                                .completion();
                    }));

            assertThat(new Usage(census(fleet.data), 0, 0).growthSince(before))
                    .containsKeys(Census.TIMERS, "LocalConsumerIdTable.byAddress");
        });
    }

    /** The data members, and one worker that stays. */
    private static final class Years {
        private final Fleet fleet;
        private final Simulation simulation;
        private final int spared;
        private final Host workerHost;
        private int names = 100_000;
        private int workers;

        Years(Fleet fleet, int spared) {
            this.fleet = fleet;
            this.simulation = fleet.simulation;
            this.spared = spared;
            this.workerHost = fleet.newHost("workers");
        }

        void assertNothingGrows() {
            start();
            String group = fleet.group(fleet.data.get(0)).group();
            IntStream.range(0, PERIODS / 2).forEach(this::live);
            Usage middle = measure();
            IntStream.range(PERIODS / 2, PERIODS).forEach(this::live);
            Usage end = measure();
            System.out.printf("In the middle: %s%nAfter %d workers: %s%n", middle, workers, end);

            assertThat(simulation.timeline().entries())
                    .filteredOn(Runner::isBug)
                    .isEmpty();
            assertThat(fleet.group(fleet.data.get(0)).group()).isEqualTo(group);
            assertThat(fleet.increment(fleet.data.get(0))).isEqualTo(workers + 1);
            assertThat(end.growthSince(middle)).isEmpty();
            assertThat(end.count(Census.SOCKETS)).isBetween(1L, middle.count(Census.SOCKETS));
            assertThat(end.directoryBytes()).isBetween(1L, middle.directoryBytes() + 1_000);
            assertThat(end.idleBytesPerSecond()).isBetween(1L, middle.idleBytesPerSecond() * 105 / 100);
        }

        private void start() {
            fleet.options
                    .setDeadNodeGraceMillis(GRACE.toMillis())
                    .setTombstoneGraceMillis(GRACE.toMillis())
                    .setMaxConsistentBytes(1L << 20);
            IntStream.range(0, 3).forEach(place -> fleet.data.add(startDurable(fleet.newHost("data"))));
            fleet.start(0, 0);
            fleet.addWorker().host().setKeepAliveTime(GRACE);
            simulation.await(fleet.workers.get(0).ready());
            // Counters at 0 stay until the state is full. From then on, each new one must displace another.
            IntStream.range(0, 110).forEach(counter -> useCounter(fleet.data.get(0)));
        }

        private Member startDurable(Host host) {
            return host.setKeepAliveTime(GRACE)
                    .start(new GossipNodeOptions(fleet.options).setConsistentDataDir("/data"));
        }

        private void live(int period) {
            long endNanos = simulation.nowNanos() + GRACE.toNanos();
            for (int place = spared; place < 3; place++) {
                Member old = fleet.data.get(place);
                simulation.await(old.stop());
                replace(place, old.host());
            }
            int lost = spared + period % (3 - spared);
            fleet.data.get(lost).host().powerOff();
            replace(lost, fleet.newHost("data"));
            IntStream.range(0, WORKERS_PER_PERIOD).forEach(this::runWorker);
            simulation.sleep(Duration.ofNanos(Math.max(0, endNanos - simulation.nowNanos())));
        }

        private void replace(int place, Host host) {
            Member next = startDurable(host);
            fleet.data.set(place, next);
            simulation.await(next.ready());
            awaitCalm();
            useNames(next);
        }

        private void awaitCalm() {
            for (int polls = 0; !staying().stream().allMatch(this::isCalm); polls++) {
                assertThat(polls).as(simulation.timeline()::toString).isLessThan(1_000);
                simulation.sleep(ofMillis(200));
            }
        }

        private boolean isCalm(Member member) {
            return member.reachable().size() == STAYING
                    && fleet.group(member).trouble() == null
                    && fleet.group(member).voters().size() == 3;
        }

        /** Each worker has a new address, and ends with a lock and a consumer. */
        private void runWorker(int turn) {
            Host host = turn == 0 ? fleet.newHost("lost") : workerHost;
            Member worker = host.start(new GossipNodeOptions(fleet.options)
                    .setLiteMember(true)
                    .setListenAddress(host.address() + ":" + (8_000 + ++workers)));
            simulation.await(worker.ready());
            assertThat(fleet.increment(worker)).isEqualTo(workers);
            useNames(worker);
            useNames(fleet.data.get(0));
            useNames(fleet.workers.get(0));
            fleet.at(worker, vertx -> vertx.sharedData().getLock(newName()));
            consume(worker);
            if (turn == 0) {
                host.powerOff();
            } else if (turn % 2 == 0) {
                worker.kill();
            } else {
                simulation.await(worker.stop());
            }
            awaitCalm();
        }

        private void useNames(Member member) {
            fleet.at(member, vertx -> vertx.sharedData().getLock(newName()).onSuccess(Lock::release));
            useCounter(member);
            useMap(member, newName());
            if (fleet.data.contains(member)) {
                useMap(member, Fleet.SESSIONS);
            }
            MessageConsumer<?> consumer = consume(member);
            fleet.at(member, vertx -> consumer.unregister());
            fleet.at(member, vertx -> {
                KeyedBus bus = KeyedBus.create(member.manager(), newName());
                var keyed = bus.consumer(message -> message.reply(""));
                return keyed.completion()
                        .compose(known -> bus.request("key", ""))
                        .compose(reply -> keyed.unregister());
            });
        }

        private void useCounter(Member member) {
            fleet.at(
                    member,
                    vertx -> vertx.sharedData()
                            .getCounter(newName().repeat(COUNTER_NAME_REPEATS))
                            .compose(counter -> counter.incrementAndGet().compose(one -> counter.decrementAndGet())));
        }

        private void useMap(Member member, String name) {
            String key = newName();
            fleet.at(
                    member,
                    vertx -> vertx.sharedData()
                            .getAsyncMap(name)
                            .compose(map -> Future.all(map.put(key, "removed"), map.put(newName(), "expires", 1_000))
                                    .compose(written -> map.remove(key))));
        }

        /** Registers a consumer at a new address, and has everybody send to it. */
        private MessageConsumer<?> consume(Member member) {
            MessageConsumer<?> consumer = fleet.at(member, vertx -> {
                MessageConsumer<?> created = vertx.eventBus().consumer(newName(), message -> message.reply(""));
                return created.completion().map(created);
            });
            staying()
                    .forEach(sender ->
                            fleet.at(sender, vertx -> vertx.eventBus().request(consumer.address(), "")));
            return consumer;
        }

        /** Measures at the same point of every cycle: when the tombstones have ended, and just after a checkpoint. */
        private Usage measure() {
            staying().forEach(this::useNames);
            simulation.sleep(ofMillis(LocalMapEntryStore.TOMBSTONE_MILLIS).minus(GRACE));
            long sentBytes = simulation.network().sentBytes();
            simulation.sleep(GRACE.multipliedBy(2));
            long idle = (simulation.network().sentBytes() - sentBytes) / (2 * GRACE.toSeconds());
            staying().forEach(member -> assertThat(fleet.problems(member)).isEmpty());
            checkpoint();
            long directoryBytes = 0;
            for (Member member : fleet.data) {
                HostDisk disk = member.host().disk();
                for (String file : disk.files()) {
                    if (file.endsWith("/member.log")) {
                        assertThat(disk.read(file).length).as(file).isLessThan(MEMBER_LOG_BYTES);
                    } else {
                        directoryBytes += disk.read(file).length;
                    }
                }
            }
            List<Map<String, Long>> retained = census(staying());
            // Counters at 0 are dropped a few at a time, so the census judges their number.
            long counterBytes = total(retained, "CounterTable.zeros")
                    * COUNTER_NAME_REPEATS
                    * newName().length();
            return new Usage(retained, directoryBytes - counterBytes, idle);
        }

        /** A snapshot leads to a checkpoint once the log has grown by the size of the state. */
        private void checkpoint() {
            Member writer = fleet.data.get(0);
            for (int entries : List.of(0, 60)) { // the first snapshot keeps another from falling due among the writes
                IntStream.range(0, entries).forEach(counter -> useCounter(writer));
                simulation.sleep(ofSeconds(1));
                fleet.data.forEach(
                        member -> RaftProbe.follow(member).get().orElseThrow().requestSnapshot());
                fleet.at(
                        writer,
                        vertx -> vertx.sharedData().getCounter("invoice").compose(counter -> counter.addAndGet(0)));
                simulation.sleep(ofSeconds(10));
            }
        }

        private List<Member> staying() {
            return Stream.concat(fleet.data.stream(), fleet.workers.stream()).toList();
        }

        private String newName() {
            return "name-" + names++;
        }
    }
}
