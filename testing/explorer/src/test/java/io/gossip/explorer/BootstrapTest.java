/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.GossipLock;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.StartHold;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members create a group only when every seed address has answered for one lease. */
@Tag("slow")
class BootstrapTest {
    enum Obstacle {
        PARTITION,
        PARTITION_WITH_DIRECTORIES,
        OTHER_SECRET
    }

    /** The hold is off, so that the bootstrap has to wait by itself. */
    @ParameterizedTest
    @EnumSource
    void newMembersThatCannotReachTheGroupCreateNoSecondOne(Obstacle obstacle, @TempDir Path directory)
            throws IOException {
        String secret = secret(directory, "a");
        String otherSecret = secret(directory, "b");
        Fleet.run(1, fleet -> {
            fleet.options.setStartHold(StartHold.OFF);
            if (obstacle == Obstacle.PARTITION_WITH_DIRECTORIES) {
                fleet.options.setConsistentDataDir("/data");
            } else if (obstacle == Obstacle.OTHER_SECRET) {
                fleet.options.setSecretFile(secret);
            }
            fleet.start(3, 0);
            Member old = fleet.data.get(0);
            fleet.increment(old);
            GossipLock held = fleet.simulation.await(lock(old, 10));
            List<Host> added = hosts(fleet, 2);
            if (obstacle == Obstacle.OTHER_SECRET) {
                fleet.options.setSecretFile(otherSecret);
            } else {
                fleet.simulation.network().partition(added);
            }

            Member fresh = launch(fleet, added);
            Future<GossipLock> second = lock(fresh, 600);
            fleet.simulation.sleep(ofMinutes(6));

            assertThat(second.isComplete()).isFalse();
            assertThat(held.lost().isComplete()).isFalse();
            assertThat(fleet.increment(old)).isEqualTo(2);
            assertThat(fleet.group(fresh).trouble()).contains(old.host().gossipAddress());
        });
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "5, 1", "5, 3", "30, 5"})
    void theLockOfAWorkerThatIsCutOffEndsBeforeRestartedMembersGrantIt(int leaseSeconds, int restartSeconds) {
        Fleet.run(1, fleet -> {
            fleet.options.setLockLease(ofSeconds(leaseSeconds));
            fleet.start(3, 1);
            Member worker = fleet.workers.get(0);
            GossipLock first = fleet.simulation.await(lock(worker, 50));
            fleet.simulation.network().partition(List.of(worker.host()));
            fleet.data.forEach(Member::kill);
            fleet.simulation.sleep(ofSeconds(restartSeconds));

            Member restarted =
                    launch(fleet, fleet.data.stream().map(Member::host).toList());
            GossipLock second = fleet.simulation.await(lock(restarted, 50));

            assertThat(first.lost().isComplete()).isTrue();
            assertThat(second.token()).isGreaterThan(first.token());
        });
    }

    @Test
    void theLockOfAWorkerThatIsCutOffEndsBeforeASingleRestartedMemberGrantsIt() {
        Fleet.run(1, fleet -> {
            Host host = fleet.newHost("data");
            GossipNodeOptions single =
                    new GossipNodeOptions().setExpectedMembers(1).setListenAddress(host.gossipAddress());
            fleet.options.setExpectedMembers(1);
            fleet.data.add(host.start(new GossipNodeOptions(single)));
            fleet.start(0, 1);
            Member worker = fleet.workers.get(0);
            GossipLock first = fleet.simulation.await(lock(worker, 10));
            fleet.simulation.network().partition(List.of(worker.host()));
            fleet.data.get(0).kill();

            Member restarted = host.start(single);
            fleet.simulation.await(restarted.ready());
            fleet.simulation.await(lock(restarted, 10));

            assertThat(first.lost().isComplete()).isTrue();
        });
    }

    /** The wait of the data members is too short for this lock, so the workers have to find them. */
    @Test
    void workersWithALongerLeaseFindMembersThatRestartAtNewAddresses() {
        Fleet.run(1, fleet -> {
            fleet.start(3, 0);
            fleet.options.setLockLease(ofSeconds(30));
            fleet.start(0, 2);
            fleet.simulation.await(lock(fleet.workers.get(0), 10));
            fleet.options.setLockLease(new GossipNodeOptions().getLockLease());
            fleet.data.forEach(Member::kill);

            Future<GossipLock> second = lock(launch(fleet, hosts(fleet, 3)), 10);
            fleet.simulation.await(second::isComplete);

            assertThat(second.cause()).isInstanceOf(IllegalStateException.class);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void theWaitOfAFirstStartFailsNoLockRequestAndLogsNoWarning(int timeoutSeconds) {
        Fleet.run(1, fleet -> {
            fleet.options.setLockLease(ofSeconds(30));

            fleet.simulation.await(lock(launch(fleet, hosts(fleet, 3)), timeoutSeconds));

            assertThat(fleet.simulation.timeline().toString()).doesNotContain("are unavailable");
        });
    }

    @Test
    void theLoopbackWaitsForNoLease() {
        Fleet.run(1, fleet -> {
            Host host = fleet.newHost("laptop");
            fleet.options.setLockLease(ofMinutes(10)).setSeedNodes(List.of("127.0.0.1:7001", "127.0.0.1:7009"));
            List<Member> members = Stream.of(7001, 7002, 7003)
                    .map(port -> host.start(new GossipNodeOptions(fleet.options).setListenAddress("127.0.0.1:" + port)))
                    .toList();
            fleet.simulation.await(members.get(0).ready());

            assertThat(fleet.simulation.runUntil(lock(members.get(0), 10)::succeeded, ofSeconds(2)))
                    .isTrue();
        });
    }

    enum WayOut {
        START_THE_HOST,
        REMOVE_THE_ADDRESS,
        RESTART_THE_GROUP
    }

    @ParameterizedTest
    @EnumSource
    void membersNameASeedHostThatIsOffAndWaitForTheOperator(WayOut wayOut) {
        Fleet.run(1, fleet -> {
            List<Host> listed = hosts(fleet, 3);
            Host off = listed.get(2);
            off.powerOff();
            fleet.simulation.nameServer().put(Fleet.SEED_NAME, () -> List.copyOf(listed));
            Member first = launch(fleet, listed.subList(0, 2));

            Future<GossipLock> refused = lock(first, 120);
            fleet.simulation.runUntil(refused::isComplete, ofMinutes(3));

            assertThat(refused.cause()).hasMessageContaining(off.gossipAddress());
            assertThat(fleet.group(first).trouble())
                    .contains(off.gossipAddress(), "remove the seed nodes")
                    .doesNotContain("--allow-empty");
            assertThat(fleet.simulation.timeline().toString().lines())
                    .anyMatch(line -> line.contains(off.gossipAddress()) && line.contains("remove the seed nodes"));

            switch (wayOut) {
                case START_THE_HOST -> fleet.launch(off);
                case REMOVE_THE_ADDRESS -> listed.remove(off);
                case RESTART_THE_GROUP ->
                    fleet.at(first, vertx -> ConsistentData.of(vertx).restart(true));
            }
            fleet.simulation.await(lock(first, 10));
        });
    }

    @Test
    void aNameWithoutAddressesHasNotAnswered() {
        Fleet.run(1, fleet -> {
            fleet.options.addSeedNode("other.test:7280");
            Member first = launch(fleet, hosts(fleet, 3));
            fleet.simulation.sleep(ofMinutes(2));
            assertThat(fleet.group(first).trouble()).contains("other.test:7280");

            fleet.simulation.nameServer().publish("other.test", first.host());

            fleet.simulation.await(lock(first, 10));
        });
    }

    @Test
    void aSeedSourceThatFailsHasNotAnswered() {
        Fleet.run(1, fleet -> {
            List<String> seeds = new ArrayList<>();
            fleet.options.setSeedSource(vertx ->
                    seeds.isEmpty() ? Future.failedFuture("no registry") : Future.succeededFuture(List.copyOf(seeds)));
            fleet.options.setStartHold(StartHold.OFF);
            Member first = launch(fleet, hosts(fleet, 3));
            fleet.simulation.sleep(ofMinutes(2));
            assertThat(fleet.group(first).trouble()).contains("seed source");

            seeds.add(first.host().gossipAddress());

            fleet.simulation.await(lock(first, 20));
        });
    }

    /** The first member is behind the forwarded address, and so hears its own replies. */
    @Test
    void aForwardedSeedAddressAnswers() {
        Fleet.run(1, fleet -> {
            List<Host> hosts = hosts(fleet, 3);
            forwardSeedTo(fleet, hosts.get(0));
            hosts.forEach(host -> fleet.data.add(fleet.launch(host)));

            Future<GossipLock> granted = fleet.data.get(0).ready().compose(ready -> lock(fleet.data.get(0), 10));

            assertThat(fleet.simulation.runUntil(granted::succeeded, ofSeconds(15)))
                    .isTrue();
        });
    }

    @Test
    void aForwardedSeedAddressMustKeepAnswering() {
        Fleet.run(1, fleet -> {
            List<Host> hosts = hosts(fleet, 3);
            Host balancer = forwardSeedTo(fleet, hosts.get(0));
            fleet.options.setLockLease(ofSeconds(20));
            Member second = launch(fleet, List.of(hosts.get(1), hosts.get(0), hosts.get(2)));

            Fault outage = fleet.simulation.network().partition(List.of(balancer));
            fleet.simulation.sleep(ofMinutes(2));
            assertThat(requireNonNull(fleet.group(second).trouble())).contains(balancer.gossipAddress());

            outage.end();
            fleet.simulation.await(lock(second, 10));
        });
    }

    @Test
    void aMemberThatJoinsThroughAForwardedAddressStartsWithTheData() {
        Fleet.run(1, fleet -> {
            fleet.start(3, 0);
            fleet.put(fleet.data.get(0), Fleet.SESSIONS, "user");
            forwardSeedTo(fleet, fleet.data.get(0).host());

            Member added = launch(fleet, hosts(fleet, 1));

            assertThat(fleet.size(added, Fleet.SESSIONS)).isOne();
        });
    }

    private static Host forwardSeedTo(Fleet fleet, Host target) {
        Host balancer = fleet.newHost("balancer");
        fleet.simulation.network().forwardGossip(balancer, target);
        fleet.options.setSeedNodes(List.of(balancer.gossipAddress()));
        return balancer;
    }

    private static List<Host> hosts(Fleet fleet, int count) {
        return new ArrayList<>(
                Stream.generate(() -> fleet.newHost("data")).limit(count).toList());
    }

    /** {@return the first of the new members, as soon as it has started} */
    private static Member launch(Fleet fleet, List<Host> hosts) {
        List<Member> members = hosts.stream().map(fleet::launch).toList();
        fleet.data.addAll(members);
        fleet.simulation.await(members.get(0).ready());
        return members.get(0);
    }

    private static Future<GossipLock> lock(Member member, int seconds) {
        return member.call(vertx -> ConsistentData.of(vertx).lock("job", ofSeconds(seconds)));
    }

    private static String secret(Path directory, String digit) throws IOException {
        return Files.writeString(directory.resolve(digit), (digit + "123456789abcdef").repeat(4))
                .toString();
    }
}
