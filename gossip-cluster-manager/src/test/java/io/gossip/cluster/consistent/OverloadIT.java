/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.sessions.Await;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class OverloadIT {
    private static final int BURST = Scale.of("burst", 100_000, 100_000);
    private static final int WAITERS = 5_000;
    private static final Duration CPU_WINDOW = Duration.ofSeconds(Scale.of("cpuSeconds", 3, 20));

    @Test
    void appliesOrRejectsEachOperationOfABurst() {
        try (ProcessCluster cluster = new ProcessCluster("overload", 3, ProcessCluster.OPTIMIZING_COMPILER)) {
            ProcessCluster.Roles roles = cluster.bootstrap();
            MemberHandle sender = roles.followers().get(0);
            MemberHandle other = roles.followers().get(1);

            OperationBatch.Result puts = burst(
                    cluster,
                    "puts",
                    other,
                    () -> sender.awaitBatch(sender.putBatch(new MemberHandle.Keys(0, BURST), BURST, BURST, 16, 1)));
            assertThat(other.size())
                    .as("entries, of which rejected puts add none")
                    .isEqualTo(puts.succeeded());

            burst(cluster, "lock attempts", other, () -> sender.awaitBatch(sender.lockBatch("lock", BURST)));
        }
    }

    @Test
    void grantsTheLockToEachOfManyIdleWaiters() {
        try (ProcessCluster cluster = new ProcessCluster("idle-waiters", 3)) {
            ProcessCluster.Roles roles = cluster.bootstrap();
            MemberHandle holder = roles.followers().get(0);
            MemberHandle waiter = roles.followers().get(1);
            long token = holder.acquire("lock");
            reportIdleCpuTime(cluster, roles.leader(), waiter, "without waiters");

            CompletableFuture<MemberHandle.Response> waiters = waiter.lockBatch("lock", WAITERS);
            Await.until(() -> waiter.call(Operation.Kind.ADD, "probe", 1)); // It queues behind the attempts.
            reportIdleCpuTime(cluster, roles.leader(), waiter, "with " + WAITERS + " waiters");
            assertThat(waiters).isNotDone();

            long releaseNanos = System.nanoTime();
            holder.release("lock", token);
            assertThat(waiter.awaitBatch(waiters)).isEqualTo(new OperationBatch.Result(WAITERS, Map.of(), Map.of()));
            cluster.reportTime("all waiters have had the lock", releaseNanos);
        }
    }

    private static OperationBatch.Result burst(
            ProcessCluster cluster, String what, MemberHandle other, Supplier<OperationBatch.Result> operations) {
        long beginNanos = System.nanoTime();
        OperationBatch.Result result = operations.get();
        long endNanos = System.nanoTime();
        cluster.reportTime(BURST + " concurrent " + what + ": " + result, beginNanos);
        assertThat(result.failures().keySet()).as("failures in %s", result).isSubsetOf(RemoteFailure.OVERLOADED);
        assertThat(result.succeeded()).isPositive();

        other.call(Operation.Kind.PUT, "probe", 1);
        other.release("lock", other.acquire("lock"));
        cluster.reportTime("another member has written and locked", endNanos);
        return result;
    }

    private static void reportIdleCpuTime(
            ProcessCluster cluster, MemberHandle leader, MemberHandle waiter, String situation) {
        Timing.pass(CPU_WINDOW.dividedBy(2)); // for the JIT compiler to finish
        Duration leaderBefore = leader.cpuTime();
        Duration waiterBefore = waiter.cpuTime();
        Timing.pass(CPU_WINDOW);
        cluster.report("CPU time in " + CPU_WINDOW.toSeconds() + " s " + situation + ": "
                + leader.cpuTime().minus(leaderBefore).toMillis() + " ms at the leader, "
                + waiter.cpuTime().minus(waiterBefore).toMillis() + " ms at the waiting member");
    }
}
