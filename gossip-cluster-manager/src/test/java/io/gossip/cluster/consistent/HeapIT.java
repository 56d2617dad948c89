/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Values of 100 kB in members with {@code -Xmx256m}. {@link ProcessCluster} fails the test if a member runs out of memory. */
class HeapIT {
    private static final int OVERWRITES = Scale.of("overwrites", 4_000, 100_000);
    private static final int VALUE_BYTES = 100_000;
    private static final int CONCURRENCY = 4;
    private static final int SAMPLES = 40;

    /** The log grows between snapshots, so samples vary. The second half of the short form alone writes 200 MB. */
    private static final long TOLERANCE_MIB = 32;

    /** More than fit into the heap. */
    private static final int MAX_ENTRIES = 3_000;

    @Test
    void keepsTheHeapFlatWhileOneKeyIsOverwritten() {
        try (ProcessCluster cluster = new ProcessCluster("heap-overwrites", 3, ProcessCluster.OPTIMIZING_COMPILER)) {
            MemberHandle writer = cluster.bootstrap().followers().get(0);
            List<Long> heaps = new ArrayList<>();
            for (int sample = 0; sample < SAMPLES; sample++) {
                OperationBatch.Result result = put(writer, new MemberHandle.Keys(0, 1), OVERWRITES / SAMPLES);
                assertThat(result.failures()).as("failures in %s", result).isEmpty();
                heaps.add(largestHeap(cluster));
            }

            cluster.report("largest heap after GC during " + OVERWRITES + " overwrites, in MiB: " + heaps);
            assertThat(Collections.max(heaps.subList(SAMPLES / 2, SAMPLES)))
                    .isLessThanOrEqualTo(Collections.max(heaps.subList(0, SAMPLES / 2)) + TOLERANCE_MIB);
        }
    }

    @Test
    void rejectsGrowthAtTheLimit() {
        try (ProcessCluster cluster = new ProcessCluster("heap-limit", 3, ProcessCluster.OPTIMIZING_COMPILER)) {
            ProcessCluster.Roles roles = cluster.bootstrap();
            MemberHandle writer = roles.followers().get(0);

            OperationBatch.Result growth = put(writer, new MemberHandle.Keys(0, MAX_ENTRIES), MAX_ENTRIES);

            cluster.report(growth + "; largest heap after GC: " + largestHeap(cluster) + " MiB");
            assertThat(growth.failures()).as("failures in %s", growth).containsOnlyKeys(RemoteFailure.STATE_LIMIT);
            assertThat(writer.size()).isPositive().isEqualTo(growth.succeeded());

            // A full state must still fit through overwrites, snapshots and a transfer to a new voter.
            MemberHandle.Keys existing = new MemberHandle.Keys(0, 10);
            assertThat(put(writer, existing, MAX_ENTRIES).failures())
                    .as("failures of overwrites at the limit")
                    .isEmpty();
            roles.leader().kill();
            cluster.start(roles.leader().host());
            cluster.awaitGroup();
            cluster.report("largest heap after GC with a new voter: " + largestHeap(cluster) + " MiB");

            assertThat(writer.awaitBatch(writer.removeBatch(existing)).failures())
                    .isEmpty();
            assertThat(put(writer, new MemberHandle.Keys(MAX_ENTRIES, 5), 5).failures())
                    .as("failures after removals")
                    .isEmpty();
            assertThat(writer.size()).isEqualTo(growth.succeeded() - 5);
        }
    }

    /** The state is nearly full, and values of 450 bytes bring the queue close to both of its limits. */
    @Test
    void rejectsTheExcessDuringAnOutage() {
        try (ProcessCluster cluster = new ProcessCluster("heap-outage", 3)) {
            ProcessCluster.Roles roles = cluster.bootstrap();
            MemberHandle writer = roles.followers().get(0);
            assertThat(put(writer, new MemberHandle.Keys(0, 480), 480).failures())
                    .isEmpty();
            List<Integer> others =
                    List.of(roles.leader().host(), roles.followers().get(1).host());
            cluster.network().setPartitions(List.of(new Partition(List.of(writer.host()), others, false, false)));

            List<CompletableFuture<MemberHandle.Response>> batches = new ArrayList<>();
            for (int second = 0; second < 30; second++) {
                batches.add(writer.putBatch(new MemberHandle.Keys(MAX_ENTRIES, 100), 10_000, 10_000, 450, 1));
                Timing.pass(Duration.ofSeconds(1));
            }
            cluster.report("heap after GC at the end of the outage: " + writer.heapMibAfterGc() + " MiB");
            cluster.network().setPartitions(List.of());

            List<OperationBatch.Result> results =
                    batches.stream().map(writer::awaitBatch).toList();
            int applied =
                    results.stream().mapToInt(OperationBatch.Result::succeeded).sum();
            cluster.report(applied + " writes were applied; the last batch: " + results.get(results.size() - 1));
            assertThat(results.stream().flatMap(result -> result.failures().keySet().stream()))
                    .as("failures in %s", results)
                    .containsOnly(RemoteFailure.OVERLOADED);
            assertThat(applied).isGreaterThanOrEqualTo(50_000);
            cluster.awaitGroup();
        }
    }

    private static OperationBatch.Result put(MemberHandle writer, MemberHandle.Keys keys, int count) {
        return writer.awaitBatch(writer.putBatch(keys, count, CONCURRENCY, VALUE_BYTES, 1));
    }

    private static long largestHeap(ProcessCluster cluster) {
        return cluster.running().stream()
                .mapToLong(MemberHandle::heapMibAfterGc)
                .max()
                .orElseThrow();
    }
}
