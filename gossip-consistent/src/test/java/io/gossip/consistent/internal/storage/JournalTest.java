/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import static io.gossip.consistent.internal.storage.JournalRig.DIRECTORY;
import static io.gossip.consistent.internal.storage.JournalRig.counter;
import static io.gossip.consistent.internal.storage.JournalRig.entry;
import static io.gossip.consistent.internal.storage.JournalRig.set;
import static io.gossip.consistent.internal.storage.JournalRig.snapshot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.consistent.internal.message.LogPosition;
import io.gossip.consistent.internal.message.StoredGroup;
import io.gossip.consistent.internal.message.StoredRecord;
import io.gossip.consistent.internal.microraft.ReplicaStore;
import io.gossip.transport.internal.environment.Disk;
import io.gossip.transport.internal.environment.SystemDisk;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.model.log.LogEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JournalTest {
    private final CrashingDisk disk = new CrashingDisk();
    private final List<String> output = new ArrayList<>();
    private final JournalRig rig = new JournalRig(disk);
    private final Journal journal = rig.journal;
    private final ReplicaStore store = rig.begin("g");

    JournalTest() throws IOException {
        rig.settle();
        store.appended(entry(1, 1, set(1)), 0);
        rig.settle();
    }

    @Test
    void outputWaitsOnlyForWhatItRevealsAndKeepsItsOrder() {
        store.appended(entry(1, 2, set(2)), 0);
        journal.afterCommit(1, () -> output.add("request"));
        journal.afterCommit(2, () -> journal.afterCommit(2, () -> output.add("nested")));
        rig.loop.remove().run();
        journal.afterAll(() -> output.add("acknowledgement"));
        store.appended(entry(1, 3, set(3)), 0);
        journal.afterAll(() -> output.add("later"));
        assertThat(output).containsExactly("request");

        rig.writer.remove().run();
        rig.loop.remove().run();
        assertThat(output).containsExactly("request", "acknowledgement", "nested");
        rig.flush();
        store.termChanged(2, null);
        journal.afterCommit(0, () -> output.add("new term"));
        assertThat(output).endsWith("later");
        rig.flush();
        assertThat(output).endsWith("new term");
    }

    @Test
    void appendsContinueDuringACheckpointUntilItsBacklogIsFull() throws IOException {
        store.compacted(0, snapshot(1, 1, set(1)), List.of(), 0);
        store.appended(entry(1, 2, set(2)), FlushQueue.THROTTLE_BYTES);
        journal.afterAll(() -> output.add("first"));
        rig.flush();
        assertThat(store.hasRoom()).isFalse();
        store.appended(entry(1, 3, set(3)), FlushQueue.MAX_TAIL_BYTES);
        journal.afterAll(() -> output.add("second"));
        rig.flush();
        assertThat(output).containsExactly("first");

        rig.settle();
        assertThat(output).containsExactly("first", "second");
        assertThat(store.hasRoom()).isTrue();
        assertThat(new JournalRig(disk).replica().restored().getLogEntries())
                .extracting(LogEntry::getIndex)
                .containsExactly(2L, 3L);
    }

    @Test
    void aWrittenCheckpointGetsTheEntriesThatAreAppendedWhileItWaitsForAFlush() throws IOException {
        store.compacted(0, snapshot(1, 1, set(1)), List.of(), 0);
        rig.loop.remove().run(); // begins a flush
        rig.checkpointer.remove().run();
        rig.loop.remove().run(); // learns that the checkpoint is written
        store.appended(entry(1, 2, set(2)), 0);
        rig.settle();

        assertThat(journal.stats().checkpoints()).isOne();
        assertThat(new JournalRig(disk).replica().restored().getLogEntries())
                .extracting(LogEntry::getIndex)
                .containsExactly(2L);
    }

    @Test
    void aDiskThatHangsShowsInTheFiguresAndFailsBeforeTheHeapIsFull() {
        store.appended(entry(1, 2, set(2)), FlushQueue.THROTTLE_BYTES);
        rig.loop.remove().run();
        rig.nanos += TimeUnit.SECONDS.toNanos(9);
        assertThat(journal.stats().flushMillis()).isEqualTo(9_000);
        assertThat(store.hasRoom()).isFalse();

        for (int i = 0; i <= FlushQueue.MAX_WAITING; i++) {
            journal.afterAll(() -> output.add("reply"));
        }
        rig.close();
        assertThat(journal.failure()).hasMessageContaining("waiting for a flush");
        assertThat(output).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingIsAcknowledgedAfterTheLogWasDeleted(boolean isReplaced) throws IOException {
        byte[] copy = disk.bytes("raft.log");
        disk.delete(Path.of("raft.log"));
        if (isReplaced) {
            disk.put("raft.log", copy);
        }
        store.appended(entry(1, 2, set(2)), 0);
        journal.afterAll(() -> output.add("reply"));
        rig.settle();

        assertThat(journal.failure()).hasMessageContaining("deleted");
        assertThat(output).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"raft.log, deleted", "raft.log, older", "raft.log, damaged", "lock, deleted", "lock, older"})
    void aJournalIsReopenedOnlyWithTheFilesThatItHad(String name, String change) throws IOException {
        rig.close();
        disk.put("lock", new byte[0]);
        byte[] older = disk.bytes(name);
        JournalRig second = new JournalRig(disk);
        ReplicaStore resumed = second.journal.resume(second.replica());
        resumed.termChanged(2, JournalRig.SELF);
        second.settle();
        disk.hook = operation -> {
            throw new IOException("Input/output error");
        };
        resumed.termChanged(3, null);
        second.settle();
        disk.hook = operation -> {};

        disk.rename(Path.of(name), Path.of("moved"));
        if (!change.equals("deleted")) {
            disk.put(name, change.equals("older") ? older : new byte[100]);
        }
        List<String> files = disk.list(DIRECTORY);
        assertThatThrownBy(second.reopen()::join).hasCauseInstanceOf(LostLogException.class);
        assertThat(disk.list(DIRECTORY)).isEqualTo(files);

        disk.rename(Path.of("moved"), Path.of(name));
        assertThat(Objects.requireNonNull(second.reopen().join().replica()).term())
                .isEqualTo(new StoredRecord.Term(2, JournalRig.SELF));
    }

    @Test
    void aLearnerThatKeepsFailingKeepsFewRetiredLogsIncludingTheBest() throws IOException {
        for (long index : List.of(3L, 9L, 2L, 4L, 5L, 6L)) {
            rig.begin("g").installed(snapshot(1, index, set(index)));
            rig.settle();
            assertThat(disk.list(DIRECTORY)).hasSizeLessThanOrEqualTo(3);
        }
        assertThat(Objects.requireNonNull(new JournalRig(disk).opened.retired()).lastIndex())
                .isEqualTo(9);
    }

    @Test
    void pruningKeepsALogThatHasCommittedMoreThanTheBestOneHas() {
        rig.begin("g").installed(snapshot(1, 9, set(9)));
        rig.begin("g").installed(snapshot(2, 5, set(5)));
        rig.begin("g");
        rig.settle();

        assertThat(disk.list(DIRECTORY)).containsExactly("raft.log", "raft.log.retired-g-2", "raft.log.retired-g-3");
    }

    @Test
    void aLogResumesOnceAndStoresNothingAfterItsRetirement() throws IOException {
        rig.close();
        JournalRig second = new JournalRig(disk);
        ReplicaStore resumed = second.journal.resume(second.replica());
        assertThat(resumed.takeRestored()).isNotNull();
        assertThatIllegalStateException().isThrownBy(() -> second.journal.resume(second.replica()));

        second.journal.retire();
        assertThatIllegalStateException().isThrownBy(() -> resumed.termChanged(2, JournalRig.SELF));
    }

    @Test
    void aRetiredLogStaysRetiredWhenItsJournalIsReopened() throws IOException {
        journal.retire();
        rig.settle();
        disk.hook = operation -> {
            throw new IOException("Input/output error");
        };
        journal.remember(new StoredGroup("g", List.of(), List.of("b")));
        rig.settle();
        disk.hook = operation -> {};
        rig.reopen().join();
        rig.close();

        Journal.Opened restarted = new JournalRig(disk).opened;
        assertThat(restarted.replica()).isNull();
        assertThat(counter(Objects.requireNonNull(restarted.retired()).export()))
                .isOne();
    }

    @Test
    void aVoterDropsOnlyTheRetiredLogsOfItsOwnGroup() {
        rig.begin("../h").appended(entry(1, 1, set(2)), 0);
        rig.begin("g");
        journal.dropRetired(LogPosition.START, file -> {});
        rig.settle();

        assertThat(disk.list(DIRECTORY)).containsExactly("raft.log", "raft.log.retired-___h-1");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # Entries 2 and 4 are configurations, and entry 5 is the last. The group has:
            # committed, term, index, configuration, whether the log is kept
            3, 2, 3, 2, false
            3, 1, 9, 9, true
            3, 9, 2, 9, true
            3, 9, 9, 1, true
            4, 9, 9, 3, true
            # Without a record of the commit index, the configuration before the last is known to be committed.
            0, 0, 2, 2, false
            0, 9, 9, 1, true
            """)
    void aRetiredLogIsDeletedOnlyIfTheGroupHasWhatItHadCommitted(
            long committed, long term, long index, long membersIndex, boolean isKept) {
        List<RaftEndpoint> self = List.of(JournalRig.SELF);
        Object change = JournalRig.change(self, self, JournalRig.SELF, MembershipChangeMode.ADD_LEARNER);
        for (int next = 2; next <= 5; next++) {
            store.appended(entry(2, next, next % 2 == 0 ? change : set(next)), 0);
        }
        journal.committed(committed);
        rig.begin("g");
        journal.dropRetired(new LogPosition(term, index, membersIndex), file -> output.add(file.getFileName() + ""));
        rig.settle();

        assertThat(output).isEqualTo(isKept ? List.of("raft.log.retired-displaced-g-1") : List.of());
        assertThat(disk.list(DIRECTORY).stream().skip(1)).containsExactlyElementsOf(output);
    }

    @Test
    void aRetiredLogThatCannotBeReadIsKept() {
        disk.put("raft.log.retired-g-1", new byte[100]);
        journal.dropRetired(new LogPosition(9, 9, 9), file -> {});
        rig.settle();

        assertThat(disk.list(DIRECTORY)).containsExactly("raft.log", "raft.log.retired-displaced-g-1");
    }

    @Test
    void theLogOfADisplacedReplicaOutlivesTheNextPromotion() throws IOException {
        journal.retireDisplaced();
        rig.close();
        JournalRig restarted = new JournalRig(disk);
        assertThat(restarted.opened.replica()).isNull();
        assertThat(restarted.journal.group()).isEqualTo(JournalRig.group("g"));
        restarted.begin("g");
        restarted.journal.dropRetired(new LogPosition(9, 9, 9), file -> {});
        restarted.close();

        assertThat(counter(Backup.read(disk, Path.of("raft.log.retired-displaced-g-1"))
                        .state()))
                .isOne();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void realFilesAreForTheOwnerOnly(@TempDir Path directory) throws IOException {
        Disk real = SystemDisk.OWNER_ONLY;
        JournalRig first = new JournalRig(real, directory);
        first.begin("former").appended(entry(1, 1, set(1)), 0);
        ReplicaStore current = first.begin("g");
        first.settle();
        current.appended(entry(1, 1, set(2)), 0);
        first.settle();
        current.compacted(0, snapshot(1, 1, set(2)), List.of(), 0);
        first.settle();
        first.close();
        Backup.read(real, directory.resolve("raft.log")).write(real, directory.resolve("backup"), 1);

        assertThat(first.journal.stats().checkpoints()).isOne();
        assertThat(counter(Backup.read(real, directory.resolve("backup")).state()))
                .isEqualTo(2);
        assertThat(real.list(directory))
                .hasSize(3)
                .allSatisfy(name -> assertThat(Files.getPosixFilePermissions(directory.resolve(name)))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------")));
    }
}
