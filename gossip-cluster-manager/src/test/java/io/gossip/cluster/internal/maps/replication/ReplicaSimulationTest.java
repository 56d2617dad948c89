/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.internal.maps.replication.SimulatedCluster.Member;
import io.gossip.cluster.internal.maps.store.LocalMapEntryStore;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares replicas with a model under overlapping partitions, connection resets, freezes, restarts and wrong clocks.
 * The model is the list of all writes, of which the greatest version per key wins.
 *
 * <p>A last partition then outlasts the tombstones, or displaces them by other removals, and the run ends when they are
 * all gone.
 */
@Tag("slow")
class ReplicaSimulationTest {
    private static final int KEYS = 300;

    /** Holds about 1,200 tombstones, and records of 5,000 more. */
    private static final long LIMIT_BYTES = 1 << 20;

    private static final int DISPLACING_REMOVALS = 3_000;
    private static final long SHORT_TTL_MILLIS = 3_000;
    private static final long LONG_TTL_MILLIS = 1_800_000;

    /** One write. It is uncertain if a killed member had the only copy, which may or may not have been in flight. */
    private static final class Write {
        final Member writer;
        final VersionedMapEntry entry;
        final @Nullable String finalValue;
        boolean isCompleted;
        boolean isUncertain;

        Write(Member writer, VersionedMapEntry entry, @Nullable String finalValue) {
            this.writer = writer;
            this.entry = entry;
            this.finalValue = finalValue;
        }
    }

    private final List<Write> writes = new ArrayList<>();
    private final Set<Member> checkedAtJoin = new HashSet<>();

    static LongStream randomSeeds() {
        Long chosen = Long.getLong("gossip.randomSeed");
        long first = chosen == null ? 0 : chosen;
        return LongStream.range(first, first + Long.getLong("gossip.replica.runs", chosen == null ? 26 : 1));
    }

    @ParameterizedTest(name = "random seed {0}")
    @MethodSource("randomSeeds")
    void replicasAgreeWithTheModel(long randomSeed) {
        SimulatedCluster cluster = new SimulatedCluster(randomSeed);
        SplittableRandom random = new SplittableRandom(~randomSeed);
        for (int i = 2 + random.nextInt(4); i > 0; i--) {
            cluster.start(LIMIT_BYTES); // together, so that none of them is ready at first
        }
        for (int step = 0; step < 3_000; step++) {
            List<Member> members = cluster.running();
            Member member = members.get(random.nextInt(members.size()));
            if (random.nextInt(60) == 0) {
                injectFault(cluster, member, members.get(random.nextInt(members.size())), random);
            } else if (member.isReady() && !member.isFrozen()) {
                write(cluster, member, random);
            }
            cluster.run(random.nextInt(80));
            cluster.running().forEach(this::checkJoin);
        }
        cluster.heal();
        // The runtime counts a member that fell silent as absent, because its last writes may reach only some peers.
        boolean hasLostWriter =
                writes.stream().anyMatch(write -> !cluster.running().contains(write.writer));
        cluster.running().forEach(member -> member.store.setMemberAbsent(hasLostWriter, member.nowMillis()));
        cluster.run(40_000);

        assertThat(writes).hasSizeGreaterThan(500);
        assertThat(writes)
                .allMatch(write -> write.isCompleted || !cluster.running().contains(write.writer));
        writes.removeIf(write -> write.isUncertain && !has(cluster.running().get(0), write));
        checkFinalState(cluster.running());

        partitionBeyondTheTombstones(cluster, random);
        checkFinalState(cluster.running());

        run(cluster, LocalMapEntryStore.TOMBSTONE_MILLIS + 5_000);
        checkFinalState(cluster.running());
        for (Member member : cluster.running()) {
            assertThat(IntStream.range(0, LocalMapEntryStore.BUCKETS)
                            .mapToLong(bucket -> member.store.bucket(bucket).size())
                            .sum())
                    .as("no tombstone is left")
                    .isEqualTo(member.size());
        }
    }

    private void partitionBeyondTheTombstones(SimulatedCluster cluster, SplittableRandom random) {
        List<Member> members = cluster.running();
        cluster.isolate(members.get(random.nextInt(members.size())));
        for (int step = 0; step < KEYS; step++) {
            write(cluster, members.get(random.nextInt(members.size())), random);
            cluster.run(random.nextInt(80));
        }
        run(cluster, 20_000);
        if (random.nextInt(4) > 0) {
            Member remover = members.get(random.nextInt(members.size()));
            for (int i = 0; i < DISPLACING_REMOVALS; i++) {
                remover.replica.write(remover.prepare("other " + i, null, 0), outcome -> {});
            }
        }
        run(cluster, random.nextBoolean() ? LocalMapEntryStore.TOMBSTONE_MILLIS + 30_000 : 1_000);
        cluster.heal();
        run(cluster, 40_000);
    }

    /** Lets time pass, and tells the stores about absent members as the runtime does. */
    private static void run(SimulatedCluster cluster, long millis) {
        for (long left = millis; left > 0; left -= 1_000) {
            for (Member member : cluster.running()) {
                int inSync = member.replica.status().synchronizedPeers().size();
                member.store.setMemberAbsent(inSync < cluster.running().size() - 1, member.nowMillis());
            }
            cluster.run(1_000);
        }
    }

    private void injectFault(SimulatedCluster cluster, Member member, Member other, SplittableRandom random) {
        switch (random.nextInt(9)) {
            case 0 -> cluster.isolate(member);
            case 1 -> {
                if (!member.equals(other)) {
                    cluster.partition(member, other);
                }
            }
            case 2 -> member.resetConnections();
            case 3 -> member.freeze(random.nextInt(12_000));
            case 4 -> member.clockErrorMillis = random.nextLong(-3_600_000, 3_600_000);
            case 5 -> restart(cluster, member);
            default -> cluster.heal();
        }
    }

    private void restart(SimulatedCluster cluster, Member member) {
        member.kill();
        for (Write write : writes) {
            write.isUncertain |= cluster.running().stream().noneMatch(survivor -> has(survivor, write));
        }
        cluster.start(LIMIT_BYTES);
    }

    private void write(SimulatedCluster cluster, Member writer, SplittableRandom random) {
        String value = random.nextInt(5) == 0 ? null : "value " + writes.size();
        long ttlMillis = List.of(SHORT_TTL_MILLIS, LONG_TTL_MILLIS, VersionedMapEntry.NEVER)
                .get(random.nextInt(3));
        VersionedMapEntry entry = writer.prepare("key " + random.nextInt(KEYS), value, ttlMillis);
        Write write = new Write(writer, entry, ttlMillis == SHORT_TTL_MILLIS ? null : value);
        writes.add(write);
        writer.replica.write(entry, outcome -> {
            write.isCompleted = true;
            for (Member reader : cluster.running()) {
                if (reader.isReady()
                        && writer.replica.status().synchronizedPeers().contains(reader.identity)
                        && !writer.replica.status().laggingPeers().contains(reader.identity)) {
                    assertThat(has(reader, write))
                            .as("a member that is not reported as lagging has the completed write")
                            .isTrue();
                }
            }
        });
    }

    private void checkJoin(Member member) {
        if (member.isReady() && checkedAtJoin.add(member)) {
            assertThat(writes)
                    .as("a member that becomes ready has the completed writes of its peers")
                    .filteredOn(write -> write.isCompleted
                            && member.replica.status().synchronizedPeers().contains(write.writer.identity)
                            && !write.writer.replica.status().laggingPeers().contains(member.identity))
                    .allMatch(write -> has(member, write));
        }
    }

    private void checkFinalState(List<Member> members) {
        Member first = members.get(0);
        Map<String, Write> winners = new HashMap<>();
        for (Write write : writes) {
            winners.merge(write.entry.key().key(), write, (a, b) -> b.entry.supersedes(a.entry) ? b : a);
        }
        for (Write write : writes) {
            // The record of a displaced expired value has no checksum, so it may lose a tie that the value would win.
            String key = write.entry.key().key();
            Write winner = winners.getOrDefault(key, write);
            boolean hasExpired = winner.finalValue == null && !winner.entry.isRemoval();
            boolean isTie = write.entry.timestamp() == winner.entry.timestamp();
            if (hasExpired && isTie && Objects.equals(write.finalValue, first.get(key))) {
                winners.put(key, write);
            }
        }
        long values = winners.values().stream()
                .filter(write -> write.finalValue != null)
                .count();
        for (Member member : members) {
            winners.forEach((key, write) -> assertThat(member.get(key))
                    .as(key + " at " + member.identity)
                    .isEqualTo(write.finalValue));
            assertThat(member.size()).isEqualTo(values);
            assertThat(member.isReady()).isTrue();
            assertThat(member.replica.status().laggingPeers()).isEmpty();
            assertThat(member.replica.status().peersAhead()).isEmpty();
        }
    }

    private static boolean has(Member member, Write write) {
        VersionedMapEntry stored = member.store.get(write.entry.key());
        return stored != null && !write.entry.supersedes(stored);
    }
}
