/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.sessions.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Two of three voters are killed at once in a cluster of five members. */
class QuorumRecoveryIT {
    /** Longer than the default {@code quorum-recovery-timeout}, after which an unsafe recovery would begin. */
    private static final int OBSERVED_SECONDS = 25;

    private static final String LOCK = "lock";

    @Test
    void recoversByItselfIfAvailabilityIsPreferred() {
        try (ProcessCluster cluster = new ProcessCluster("available", 5, "-Dgossip.quorum-recovery=available")) {
            long token = killQuorum(cluster, writeData(cluster));
            long killedNanos = System.nanoTime();

            cluster.awaitGroup();

            cluster.reportTime("recovered", killedNanos);
            assertRecovered(cluster, token);
        }
    }

    @Test
    void failsSafelyAndNamesTheRemedyByDefault() {
        try (ProcessCluster cluster = new ProcessCluster("safe", 5)) {
            ProcessCluster.Roles roles = writeData(cluster);
            long token = killQuorum(cluster, roles);
            long killedNanos = System.nanoTime();
            List<MemberHandle> survivors = cluster.running();
            cluster.start(List.of(
                            roles.leader().host(), roles.followers().get(0).host()))
                    .forEach(MemberHandle::nodeId);

            do {
                assertThat(failures(cluster.running()))
                        .as("failures without a quorum")
                        .doesNotContainNull();
            } while (Timing.secondsSince(killedNanos) < OBSERVED_SECONDS);
            List<@Nullable RemoteFailure> failures = failures(survivors);
            cluster.report("operations fail with " + failures.get(0));
            assertThat(failures)
                    .extracting(String::valueOf)
                    .allSatisfy(failure -> assertThat(failure).contains("quorum-recovery", "gossip group restart"));

            assertThat(roles.followers().get(1).restartGroup()).isTrue();
            cluster.awaitGroup();
            assertRecovered(cluster, token);
        }
    }

    private static ProcessCluster.Roles writeData(ProcessCluster cluster) {
        cluster.bootstrap().leader().call(Operation.Kind.PUT, "entry", 42);
        return cluster.awaitGroup();
    }

    /** Kills the leader, which holds the lock, and a follower. Returns the last token. */
    private static long killQuorum(ProcessCluster cluster, ProcessCluster.Roles roles) {
        long token = roles.leader().acquire(LOCK);
        // Frozen first, so that the group cannot replace one voter before the other is killed.
        List<MemberHandle> victims = List.of(roles.leader(), roles.followers().get(0));
        victims.forEach(MemberHandle::freeze);
        victims.forEach(MemberHandle::kill);
        cluster.report("killed " + victims);
        return token;
    }

    private static List<@Nullable RemoteFailure> failures(List<MemberHandle> members) {
        List<CompletableFuture<MemberHandle.Response>> writes = members.stream()
                .map(member -> member.submit(Operation.Kind.ADD, "counter", 1, 0))
                .toList();
        Timing.pass(Duration.ofMillis(200));
        return writes.stream()
                .map(write -> Await.result("a write", write).failure())
                .toList();
    }

    private static void assertRecovered(ProcessCluster cluster, long formerToken) {
        long lastToken = formerToken;
        for (MemberHandle member : cluster.running()) {
            assertThat(member.call(Operation.Kind.GET, "entry", 0))
                    .as("the entry at %s", member)
                    .isEqualTo(42);
            long token = member.acquire(LOCK);
            assertThat(token).as("the token at %s", member).isGreaterThan(lastToken);
            member.release(LOCK, token);
            lastToken = token;
        }
    }
}
