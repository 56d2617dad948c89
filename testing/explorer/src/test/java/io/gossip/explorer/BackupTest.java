/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.BackupDownload;
import io.gossip.common.internal.status.StorageAdmin;
import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.GossipLock;
import io.gossip.consistent.internal.member.LocalState;
import io.gossip.consistent.internal.member.RaftGroupMember;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.Counter;
import io.gossip.explorer.run.Fields;
import io.gossip.junit.ClusterTest;
import io.gossip.junit.Fault;
import io.gossip.junit.TestCluster;
import io.gossip.junit.TestMember;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class BackupTest {
    /** {@return the members, beginning with the leader} */
    private static List<TestMember> start(TestCluster cluster) {
        cluster.options().setConsistentDataDir("/data");
        List<TestMember> members = cluster.start();
        cluster.runFor(ofSeconds(5));
        String leader = cluster.await(data(members.get(0)).status()).leader();
        return members.stream()
                .sorted(Comparator.comparing(
                        member -> !Objects.requireNonNull(member.manager().node())
                                .self()
                                .nodeId()
                                .equals(leader)))
                .toList();
    }

    private static ConsistentData data(TestMember member) {
        return ConsistentData.of(member.vertx());
    }

    private static long add(TestCluster cluster, TestMember member, long amount) {
        return cluster.await(data(member).counter("c").addAndGet(amount));
    }

    @ClusterTest
    void theBackupOfALaggingVoterHasEveryAcknowledgedWrite(TestCluster cluster) {
        List<TestMember> members = start(cluster);
        for (int i = 0; i < members.size(); i++) {
            TestMember voter = members.get(i);
            TestMember writer = members.get((i + 1) % members.size());
            Fault partition = cluster.partition(voter);
            cluster.await(Future.all(IntStream.range(0, 10)
                    .mapToObj(key -> data(writer).map("m").put(key, "x".repeat(100_000)))
                    .toList()));
            long acknowledged = add(cluster, writer, 1);
            Future<Path> backup = data(voter).backup();
            partition.end();
            Path file = cluster.await(backup);
            add(cluster, writer, 100);

            members.stream().filter(member -> !member.equals(voter)).forEach(TestMember::powerOff);
            cluster.runFor(ofSeconds(5));
            cluster.await(data(voter).restore(file));
            voter.powerOff();
            cluster.await(Future.all(members.stream().map(TestMember::restart).toList()));
            cluster.runFor(ofSeconds(15));

            assertThat(add(cluster, writer, 0)).isEqualTo(acknowledged);
        }
    }

    @ClusterTest
    void aRestoreKeepsLocksExclusiveAndTheRemainingTimeToLive(TestCluster cluster) {
        List<TestMember> members = start(cluster);
        ConsistentData data = data(members.get(0));
        cluster.await(data.map("m").put("key", "value", 30_000));
        Path file = cluster.await(data.backup());
        ConsistentData follower = data(members.get(2));
        assertThat(cluster.awaitFailure(follower.restore(cluster.await(follower.backup()))))
                .hasMessageContaining("has a leader");
        cluster.runFor(ofSeconds(40));
        GossipLock held = cluster.await(data(members.get(1)).lock("lock", Duration.ZERO));
        Future<Void> lost = held.lost();
        cluster.runFor(ofSeconds(1));
        cluster.partition(members.get(1));

        cluster.await(data.restore(file));

        assertThat(cluster.await(data.lock("lock", ofSeconds(20))).token()).isGreaterThan(held.token());
        assertThat(lost.isComplete()).isTrue();
        assertThat(cluster.await(data.map("m").get("key"))).isEqualTo("value");
        cluster.runFor(ofSeconds(30));
        assertThat(cluster.await(data.map("m").size())).isZero();
    }

    private static StorageAdmin storage(TestMember member) {
        return StorageAdmin.of(Objects.requireNonNull(member.manager().node())).orElseThrow();
    }

    private static String download(TestCluster cluster, TestMember member, boolean allowStale) {
        BackupDownload download = cluster.await(storage(member).download(allowStale));
        StringBuilder file = new StringBuilder();
        for (byte[] piece = download.next(); piece != null; piece = download.next()) {
            file.append(new String(piece, StandardCharsets.ISO_8859_1));
        }
        download.end(null);
        return file.toString();
    }

    @ClusterTest
    void aBackupSavesTheDataThatIsOnlyInMemoryAfterAllLogsAreDeleted(TestCluster cluster) {
        cluster.options().setBackupDownload(true);
        List<TestMember> members = start(cluster);
        cluster.await(data(members.get(0)).counter("invoices").addAndGet(7));
        cluster.runFor(ofSeconds(30)); // the end of the writer's session is a write too
        members.forEach(member -> member.disk().wipe());

        for (TestMember voter : members) {
            assertThat(download(cluster, voter, false)).contains("invoices");
        }
        assertThat(cluster.await(data(members.get(1)).counter("invoices").get()))
                .isEqualTo(7);
    }

    @ClusterTest
    void votersThatAWriteHasStoppedStillExportTheirData(TestCluster cluster) {
        cluster.options().setBackupDownload(true);
        List<TestMember> members = start(cluster);
        cluster.await(data(members.get(0)).counter("invoices").addAndGet(7));
        members.forEach(member -> member.disk().wipe());
        cluster.awaitFailure(data(members.get(0)).counter("other").addAndGet(1));
        cluster.runFor(ofSeconds(30));

        assertThat(cluster.awaitFailure(storage(members.get(0)).download(false)))
                .hasMessageContaining("--allow-stale");
        assertThat(download(cluster, members.get(0), true)).contains("invoices");
    }

    @ClusterTest
    void aVoterThatResumesWithoutAQuorumExportsItsWholeLog(TestCluster cluster) {
        cluster.options().setBackupDownload(true);
        List<TestMember> members = start(cluster);
        TestMember voter = members.get(0);
        cluster.await(data(voter).counter("invoices").addAndGet(7));
        cluster.runFor(ofSeconds(1));
        members.forEach(TestMember::powerOff);
        cluster.await(voter.restart());

        assertThat(cluster.awaitFailure(storage(voter).download(false))).hasMessageContaining("--allow-stale");
        assertThat(download(cluster, voter, true)).contains("invoices");
    }

    @ClusterTest
    void anExportIsUnaffectedByWritesBeforeAWorkerReplaysIt(TestCluster cluster) {
        List<TestMember> members = start(cluster);
        TestMember leader = members.get(0);
        add(cluster, leader, 7);
        Fault partition = cluster.partition(leader);
        Future<Long> uncommitted = data(leader).counter("c").addAndGet(10);
        cluster.runFor(Duration.ofMillis(100));
        RaftGroupMember member = (RaftGroupMember) Fields.get(data(leader), "member");
        LocalState local = cluster.await(Future.fromCompletionStage(member.exportLocalState()));

        partition.end();
        cluster.await(uncommitted);
        add(cluster, leader, 100);

        assertThat(local.state().stream().flatMap(List::stream)).contains(new Counter("c", 17));
    }

    @ClusterTest
    void aRestoreLogsTheClusterAndTheAgeOfTheBackup(TestCluster cluster) {
        ConsistentData data = data(start(cluster).get(0));
        Path file = cluster.await(data.backup());
        cluster.runFor(ofSeconds(130));

        cluster.await(data.restore(file));

        assertThat(cluster.timeline())
                .contains("taken from the cluster " + cluster.options().getClusterId(), "(2 min ago)")
                .doesNotContain("another cluster");
    }

    @ClusterTest
    void aBackupFailsWithItsCause(TestCluster cluster) {
        List<TestMember> members = start(cluster);
        TestMember voter = members.get(0);
        TestMember client = cluster.addMember();
        cluster.runFor(ofSeconds(5));
        assertThat(cluster.awaitFailure(data(client).backup())).hasMessageContaining("not a voter");

        Fault full = voter.disk().fill();
        assertThat(cluster.awaitFailure(data(voter).backup())).hasMessageContaining("space");
        full.end();

        TestMember other = members.get(1);
        cluster.partition(other);
        Future<Path> first = data(other).backup();
        assertThat(cluster.awaitFailure(data(other).backup())).hasMessageContaining("is running");
        assertThat(cluster.awaitFailure(first)).hasMessageContaining("no quorum");
    }
}
