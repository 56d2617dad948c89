/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.sessions.Await;
import io.gossip.testkit.Cluster;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.MemberJvm;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The smoke test for other platforms. Its processes need neither signals nor network namespaces. The property {@code member.java}
 * names another {@code java} for them, such as one in an emulator.
 */
@Tag("long")
final class DurableGroupIT {
    private static final String COUNTER = "orders";

    private final Cluster<MemberHandle> cluster = new Cluster<>("consistent", "durable-group");
    private final List<String> addresses =
            Stream.generate(() -> "127.0.0.1:" + FreePorts.next()).limit(3).toList();
    private long acknowledged;

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void survivesTheKillOfTheLeaderAndThenOfAll() {
        List<MemberHandle> members = startAll();
        MemberHandle leader = awaitLeader(members);
        String group = leader.status().group();
        long token = leader.acquire("before");
        members.forEach(this::assertCounterContinues);

        leader.kill();
        members.stream().filter(member -> !member.isStopped()).forEach(this::assertCounterContinues);

        members.forEach(MemberHandle::kill);
        List<MemberHandle> restarted = startAll();
        MemberHandle next = awaitLeader(restarted);
        assertThat(next.status().group()).isNotNull().isEqualTo(group);
        restarted.forEach(this::assertCounterContinues);
        assertThat(next.acquire("after")).isGreaterThan(token);
    }

    /** Compares the first read that succeeds, because repeated increments could hide a loss. */
    private void assertCounterContinues(MemberHandle member) {
        AtomicLong read = new AtomicLong();
        Await.until(() -> read.set(member.call(Operation.Kind.COUNT, COUNTER, 0)));
        assertThat(read).hasValueGreaterThanOrEqualTo(acknowledged);
        Await.until(() -> acknowledged = member.call(Operation.Kind.ADD, COUNTER, 1));
        assertThat(acknowledged).isGreaterThan(read.get());
    }

    private static MemberHandle awaitLeader(List<MemberHandle> members) {
        List<String> ids = members.stream().map(MemberHandle::nodeId).toList();
        AtomicInteger leader = new AtomicInteger();
        for (MemberHandle member : members) {
            Await.until(() -> {
                MemberHandle.Status status = member.status();
                assertThat(status.voters()).containsExactlyInAnyOrderElementsOf(ids);
                assertThat(status.leader()).isIn(ids);
                leader.set(ids.indexOf(status.leader()));
            });
        }
        return members.get(leader.get());
    }

    private List<MemberHandle> startAll() {
        return IntStream.range(0, addresses.size()).mapToObj(this::start).toList();
    }

    private MemberHandle start(int index) {
        String name = "member-" + index;
        List<String> options = List.of(
                "-Xmx256m",
                "-Dgossip.cluster-id=" + cluster.directory().getFileName(),
                "-Dgossip.gossip-addr=" + addresses.get(index),
                "-Dgossip.seed=" + String.join(",", addresses),
                "-Dgossip.expected-members=" + addresses.size(),
                "-Dgossip.phi-threshold=1000",
                "-Dgossip.consistent-data-dir="
                        + cluster.directory().resolve(name).toAbsolutePath());
        List<String> command = new ArrayList<>(
                MemberJvm.command(options, System.getProperty("java.class.path"), MemberProcess.class, List.of()));
        command.set(0, System.getProperty("member.java", command.get(0)));
        return cluster.add(name, log -> new MemberHandle(name, index, command, log));
    }
}
