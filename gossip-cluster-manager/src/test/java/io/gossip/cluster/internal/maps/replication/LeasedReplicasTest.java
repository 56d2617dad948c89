/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.internal.maps.replication.SimulatedCluster.Member;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Leases and majorities between replicas, in virtual time. */
class LeasedReplicasTest {
    private final SimulatedCluster cluster = new SimulatedCluster(1);

    private List<Member> start(int size) {
        List<Member> members = Stream.generate(cluster::join).limit(size).toList();
        cluster.run(1_000);
        return members;
    }

    private void blockAll(List<Member> members) {
        for (Member one : members) {
            members.stream().filter(other -> !other.equals(one)).forEach(other -> cluster.block(one, other));
        }
    }

    private List<Member> serving(List<Member> members) {
        List<BooleanSupplier> reads =
                members.stream().map(Member::beginOperation).toList();
        cluster.run(1_000);
        List<Member> serving = members.stream()
                .filter(member -> reads.get(members.indexOf(member)).getAsBoolean())
                .toList();
        assertThat(members)
                .filteredOn(member -> member.replica.reachesMajority())
                .isEqualTo(serving);
        return serving;
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 10})
    void aFrozenMemberDelaysTheReadsOfTheOthersByARoundTrip(int size) {
        List<Member> members = start(size);
        members.get(2).freeze(20_000);
        members.get(0).write("key", "value");
        cluster.run(10_000);

        long before = cluster.now();
        assertThat(members.get(1).read("key")).isEqualTo("value");
        assertThat(cluster.now() - before).isLessThan(10);
    }

    @Test
    void aLeaseEndsWithTheWriterThatCouldNotReachItsHolder() {
        List<Member> members = start(3);
        cluster.partition(members.get(0), members.get(2));
        members.get(0).write("key", "value");
        members.get(0).kill();

        for (int i = 0; i < 150; i++) {
            assertThat(members.get(2).read("key")).isEqualTo("value");
            cluster.run(100);
        }
    }

    @Test
    void bothSidesWorkOnlyAfterALongPartition() {
        List<Member> members = start(3);
        cluster.isolate(members.get(0));

        cluster.run(30_000);
        assertThat(serving(members)).isEqualTo(members.subList(1, 3));
        cluster.run(5_000);
        assertThat(serving(members)).isEqualTo(members);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void oneMemberServesWhileAllPortsAreBlocked(int size) {
        List<Member> members = start(size);
        blockAll(members);

        cluster.run(100_000);
        assertThat(serving(members)).containsExactly(members.get(0));
        assertThat(members.get(0).write("key", "value")).isEqualTo(WriteReplicationOutcome.REPLICATED);

        cluster.heal();
        assertThat(members.get(1).read("key")).isEqualTo("value");
        cluster.run(5_000);
        assertThat(members).allMatch(member -> member.replica.standing() == Standing.LEVEL);
    }

    @Test
    void aSilentMemberIsNotTakenForOneWithABlockedPort() {
        List<Member> members = start(2);
        Member younger = members.get(1);
        cluster.isolate(younger);
        younger.resetConnections();

        cluster.run(7_000);

        assertThat(younger.replica.status().unreachablePeers()).hasSize(1);
        assertThat(younger.replica.status().blockedPeers()).isEmpty();
        assertThat(younger.replica.standing()).isEqualTo(Standing.LEVEL);
    }

    @Test
    void oneHalfOfAnEvenSplitServes() {
        List<Member> members = start(4);
        members.subList(0, 2).forEach(one -> members.subList(2, 4).forEach(other -> cluster.block(one, other)));

        cluster.run(100_000);

        assertThat(serving(members)).isEqualTo(members.subList(0, 2));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 4_000, 60_000})
    void aMemberWithTheLastWriteServesWhenPortsCloseOneAfterTheOther(long delayMillis) {
        List<Member> members = start(3);
        cluster.block(members.get(0), members.get(1));
        cluster.block(members.get(0), members.get(2));
        assertThat(members.get(2).write("key", "value")).isEqualTo(WriteReplicationOutcome.REPLICATED);
        cluster.run(delayMillis);

        blockAll(members);
        cluster.run(60_000);

        assertThat(serving(members)).map(member -> member.get("key")).containsExactly("value");
    }

    /** {@return a third member, which has the entry "key" and has then dropped a write} */
    private Member addFullMember(Member writer) {
        Member full = cluster.start(1 << 20);
        cluster.runUntil(full::isReady);
        cluster.run(1_000);
        writer.write("key", "value");
        writer.write("first", "x".repeat(900_000));
        assertThat(writer.write("second", "x".repeat(900_000))).isEqualTo(WriteReplicationOutcome.REJECTED_BY_PEER);
        return full;
    }

    @Test
    void aFullMemberReportsAWriteForWhichItHasMadeTheMajority() {
        List<Member> members = start(2);
        Member writer = members.get(0);
        Member full = addFullMember(writer);
        cluster.block(writer, members.get(1));

        assertThat(writer.write("key", null)).isEqualTo(WriteReplicationOutcome.REPLICATED);
        assertThat(members.get(1).read("key")).isNull();

        writer.write("first", null);
        cluster.run(60_000);
        assertThat(full.get("second")).isNotNull();
        assertThat(writer.write("other", "value")).isEqualTo(WriteReplicationOutcome.REPLICATED);
        assertThat(members.get(1).read("other")).isEqualTo("value");
    }

    @Test
    void aFullMemberCatchesUpWithAMajorityBeforeItReads() {
        Member writer = start(2).get(0);
        Member full = addFullMember(writer);
        cluster.run(2_000);
        assertThat(full.read("key")).isEqualTo("value");
        cluster.partition(writer, full);

        assertThat(writer.write("key", null)).isEqualTo(WriteReplicationOutcome.REPLICATED);

        assertThat(full.read("key")).isNull();
    }

    /** Partitions, resets and freezes overlap, but all heal often enough that no member is dropped. */
    @ParameterizedTest
    @CsvSource({"3, 1", "3, 2", "4, 3", "5, 4"})
    void noReadMissesACompletedWrite(int size, long randomSeed) {
        List<Member> members = start(size);
        members.forEach(member -> member.replica.setOperationTimeoutMillis(60_000));
        SplittableRandom random = new SplittableRandom(randomSeed);
        List<String> completed = new ArrayList<>();
        List<BooleanSupplier> reads = new ArrayList<>();
        for (int step = 0; step < 3_000; step++) {
            Member member = members.get(random.nextInt(size));
            Member other = members.get(random.nextInt(size));
            if (step % 600 >= 450) {
                cluster.heal();
            } else if (random.nextInt(60) == 0) {
                injectFault(member, other, random);
            }
            String key = "key " + step;
            if (!member.isFrozen()) {
                member.replica.renewLeases();
                member.replica.write(member.prepare(key, "value", VersionedMapEntry.NEVER), outcome -> {
                    assertThat(outcome).isEqualTo(WriteReplicationOutcome.REPLICATED);
                    completed.add(key);
                });
            }
            if (!other.isFrozen()) {
                reads.add(beginRead(
                        other, List.copyOf(completed.subList(Math.max(0, completed.size() - 20), completed.size()))));
            }
            reads.removeIf(BooleanSupplier::getAsBoolean);
            cluster.run(random.nextInt(60));
        }
        cluster.run(15_000);

        reads.removeIf(BooleanSupplier::getAsBoolean);
        assertThat(reads).isEmpty();
        assertThat(completed).hasSizeGreaterThan(1_500);
    }

    private void injectFault(Member member, Member other, SplittableRandom random) {
        switch (random.nextInt(5)) {
            case 0 -> cluster.isolate(member);
            case 1 -> member.resetConnections();
            case 2 -> member.freeze(random.nextInt(3_000));
            case 3 -> cluster.heal();
            default -> {
                if (!member.equals(other)) {
                    cluster.partition(member, other);
                }
            }
        }
    }

    /** {@return whether the read has ended} It then checks that it has found the keys. */
    private static BooleanSupplier beginRead(Member reader, List<String> keys) {
        BooleanSupplier mayRun = reader.beginOperation();
        return () -> {
            if (mayRun.getAsBoolean()) {
                assertThat(keys).as("at " + reader.identity).allMatch(key -> Objects.nonNull(reader.get(key)));
            }
            return mayRun.getAsBoolean();
        };
    }
}
