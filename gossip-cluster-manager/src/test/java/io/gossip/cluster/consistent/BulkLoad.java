/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.sessions.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** A heavy write load on entries of 1 kB. Each entry is read before it is overwritten, so every acknowledged write is checked. */
final class BulkLoad {
    private static final int BLOCK_SIZE = 100;
    private static final int VALUE_BYTES = 1_000;

    private final ProcessCluster cluster;
    private final Duration thinkTime;
    private final ClientThreads clients = new ClientThreads();
    private final Queue<EntryRangeModel> idle = new ConcurrentLinkedQueue<>();
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong failedBlocks = new AtomicLong();

    /** Writes all entries once, and then starts a client at each running member. */
    BulkLoad(ProcessCluster cluster, int entries, Duration thinkTime) {
        this.cluster = cluster;
        this.thinkTime = thinkTime;
        for (int first = 0; first < entries; first += BLOCK_SIZE) {
            EntryRangeModel block = new EntryRangeModel(new MemberHandle.Keys(first, BLOCK_SIZE));
            Await.until(() -> assertThat(overwrite(cluster.running().get(0), block))
                    .as("the first write succeeds")
                    .isTrue());
            idle.add(block);
        }
        cluster.running().forEach(this::add);
    }

    void add(MemberHandle member) {
        clients.start(member, () -> {
            EntryRangeModel block = idle.remove();
            try {
                boolean succeeded = check(member, block) && overwrite(member, block);
                if (!succeeded && !member.isStopped()) {
                    failedBlocks.incrementAndGet();
                }
            } finally {
                idle.add(block);
            }
            Timing.pass(thinkTime);
        });
    }

    /** Waits until more writes have been acknowledged. */
    void awaitWrites() {
        long before = acknowledged.get();
        Await.until(
                () -> assertThat(acknowledged).as("acknowledged writes").hasValueGreaterThan(before + 10 * BLOCK_SIZE));
    }

    /** Stops the load, and checks every entry. The group must be working. */
    void stopAndCheck() {
        clients.stop();
        MemberHandle reader = cluster.running().get(0);
        for (EntryRangeModel block : idle) {
            List<List<Integer>> read = new ArrayList<>();
            Await.until(() -> {
                reader.readVersions(block.keys()).ifPresent(read::add);
                assertThat(read).as("a successful read").isNotEmpty();
            });
            block.check(read.get(0));
        }
        cluster.report(acknowledged + " acknowledged writes to " + idle.size() * BLOCK_SIZE + " entries, none lost; "
                + failedBlocks + " batches failed at running members");
    }

    private static boolean check(MemberHandle member, EntryRangeModel block) {
        Optional<List<Integer>> versions = member.readVersions(block.keys());
        versions.ifPresent(block::check);
        return versions.isPresent();
    }

    private boolean overwrite(MemberHandle member, EntryRangeModel block) {
        int version = block.beginWrite();
        MemberHandle.Response response = Await.result(
                "writes at " + member, member.putBatch(block.keys(), BLOCK_SIZE, BLOCK_SIZE, VALUE_BYTES, version));
        if (response.failure() != null
                || OperationBatch.Result.decode(response.result()).succeeded() < BLOCK_SIZE) {
            return false;
        }
        block.acknowledge(version);
        acknowledged.addAndGet(BLOCK_SIZE);
        return true;
    }
}
