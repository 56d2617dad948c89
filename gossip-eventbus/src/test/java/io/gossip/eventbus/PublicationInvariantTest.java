/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.internal.picture.PictureInternals;
import io.gossip.eventbus.internal.snapshot.EntryChunk;
import io.gossip.eventbus.internal.snapshot.ImmutableMemberEntryTable;
import io.gossip.testkit.RandomSeed;
import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the invariant that a snapshot plus the later publications, in order, equals the next snapshot. */
class PublicationInvariantTest {
    private static final int OPERATIONS = 300;

    @Test
    @Timeout(120)
    void viewEqualsSnapshotAtEverySequence() {
        long randomSeed = RandomSeed.get();
        Random random = new Random(randomSeed);
        try (InMemoryCluster cluster = new InMemoryCluster(randomSeed)) {
            cluster.network.loss(0.1).reordering(0.1);
            cluster.deploy(InMemoryCluster.shortTimeoutOptions("a", 7_001));
            cluster.deploy(InMemoryCluster.shortTimeoutOptions("b", 7_002));
            String third = cluster.deploy(InMemoryCluster.shortTimeoutOptions("c", 7_003));
            ClusterView view = cluster.view("a");
            Map<Long, List<String>> followed = new ConcurrentHashMap<>();
            Consumer<ClusterPicture> record = picture -> followed.put(picture.sequence(), Samples.describe(picture));
            record.accept(view.current());
            List<Integer> resets = new CopyOnWriteArrayList<>();
            view.onReset(picture -> resets.add(1));
            view.onChange(record::accept);
            record.accept(view.current());

            List<ClusterPicture> snapshots = new ArrayList<>();
            for (int i = 0; i < OPERATIONS; i++) {
                if (i == OPERATIONS / 3) {
                    cluster.network.cut(InMemoryCluster.address(7_001), InMemoryCluster.address(7_002));
                    Waiting.result(cluster.vertx.undeploy(third));
                }
                if (i == 2 * OPERATIONS / 3) {
                    cluster.network.heal();
                    cluster.deploy(InMemoryCluster.shortTimeoutOptions("c", 7_003));
                }
                attempt(cluster, random);
                snapshots.add(cluster.engineSnapshot("a"));
            }
            long last = snapshots.get(OPERATIONS - 1).sequence();
            Waiting.until(() -> followed.containsKey(last), () -> "the view has not reached " + last);
            for (ClusterPicture snapshot : snapshots) {
                assertThat(followed.get(snapshot.sequence()))
                        .as("random seed %d, sequence %d", randomSeed, snapshot.sequence())
                        .isEqualTo(Samples.describe(snapshot));
            }
            assertThat(resets).as("random seed %d", randomSeed).isEmpty();
        }
    }

    @Test
    void aRequestedSnapshotEqualsThatOfTheEngineWithoutCopyingItsKeys() {
        try (InMemoryCluster cluster = new InMemoryCluster()) {
            cluster.deploy(InMemoryCluster.options("a", 7_001));
            cluster.deploy(InMemoryCluster.options("b", 7_002));
            cluster.awaitAllLive("a", "b");
            Waiting.result(cluster.service("a").set("key", "value"));

            List<ClusterPicture> both = cluster.onEngine(
                    "a",
                    (latest, access) ->
                            List.of(PictureInternals.refreshed(latest, access), latest.refreshed(access.snapshot())));
            ClusterPicture first = Waiting.result(cluster.service("a").snapshot());
            ClusterPicture second = Waiting.result(cluster.service("a").snapshot());

            assertThat(both.get(0).toJson()).isEqualTo(both.get(1).toJson());
            assertThat(both.get(0).members()).hasSize(2).allMatch(member -> member.heartbeat() > 0);
            assertThat(firstChunk(second)).isSameAs(firstChunk(first));
        }
    }

    private static EntryChunk firstChunk(ClusterPicture picture) {
        return ImmutableMemberEntryTable.chunksOf(
                        picture.member("a").orElseThrow().entries())
                .get(0);
    }

    private static void attempt(InMemoryCluster cluster, Random random) {
        GossipService service = cluster.service(random.nextBoolean() ? "a" : "b");
        String key = "k" + random.nextInt(20);
        Future<WriteReply> write = switch (random.nextInt(6)) {
            case 0 -> service.delete(key);
            case 1 -> service.deleteAfterTtl(key);
            case 2 -> service.setWithTtl(key, "t" + random.nextInt(5));
            case 3 -> service.touch(key);
            default -> service.set(key, "v" + random.nextInt(1_000));
        };
        // A 404 for a missing key is expected.
        Waiting.result(write.otherwiseEmpty());
    }
}
