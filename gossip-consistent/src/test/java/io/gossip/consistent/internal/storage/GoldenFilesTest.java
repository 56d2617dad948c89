/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import static io.gossip.consistent.internal.storage.JournalRig.SELF;
import static io.gossip.consistent.internal.storage.JournalRig.change;
import static io.gossip.consistent.internal.storage.JournalRig.entry;
import static io.gossip.consistent.internal.storage.JournalRig.set;
import static io.gossip.consistent.internal.storage.JournalRig.snapshot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.consistent.internal.message.InitialRaftGroupConfiguration;
import io.gossip.consistent.internal.message.StoredGroup;
import io.gossip.consistent.internal.message.StoredRecord;
import io.gossip.consistent.internal.message.VoterId;
import io.gossip.consistent.internal.state.ClientRequest;
import io.gossip.consistent.internal.state.EncodedResponse;
import io.gossip.consistent.internal.state.RaftLogRequest;
import io.gossip.consistent.internal.state.StateMachineOperation;
import io.gossip.consistent.internal.state.StateMachineOperation.Acquire;
import io.gossip.consistent.internal.state.StateMachineOperation.Add;
import io.gossip.consistent.internal.state.StateMachineOperation.Clear;
import io.gossip.consistent.internal.state.StateMachineOperation.Condition;
import io.gossip.consistent.internal.state.StateMachineOperation.EndSession;
import io.gossip.consistent.internal.state.StateMachineOperation.OpenSession;
import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import io.gossip.consistent.internal.state.StateMachineOperation.Release;
import io.gossip.consistent.internal.state.StateMachineOperation.SetIfEqual;
import io.gossip.consistent.internal.state.StateMachineOperation.Tick;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.CachedResponse;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.Counter;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.LockEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.MapEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.SessionEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.Time;
import io.gossip.transport.internal.environment.Disk;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** Pins format 1, with every record, verb and item, and the state that they lead to. Never change the files. */
class GoldenFilesTest {
    private static final VoterId OTHER = new VoterId("b", 300);
    private static final StoredGroup GROUP = new StoredGroup("1-x-y", List.of("0-z"), List.of("a", "b"), "0-rival");
    private static final StoredRecord.Replica REPLICA =
            new StoredRecord.Replica(new InitialRaftGroupConfiguration("1-x-y", List.of("a")), SELF);
    private static final List<StateMachineSnapshotEntry> ITEMS = List.of(
            new Time(100, 1_000),
            new MapEntry("m", "expires", "soon", 105),
            new MapEntry("m", "removed", "later", 0),
            new MapEntry("cleared", "k", "v", 0),
            new Counter("c", -5),
            new SessionEntry(1_001, "a", 5_000, 1),
            new CachedResponse(1, new EncodedResponse(true, 2, "three", Map.of())),
            new SessionEntry(1_002, "b", 6_000, 0),
            new LockEntry("door", 1_002, 1, 1_003),
            new LockEntry("gate", 1_001, 2, 1_004));
    private static final Backup BACKUP = new Backup("shop", GROUP, 1_800_000_000_000L, List.of(ITEMS, set(7)));

    private static List<StoredRecord> entries() {
        List<StateMachineOperation<?>> operations = List.of(
                new OpenSession("c", 7_000),
                new Acquire("door", 3, false),
                new EndSession(1_002),
                new Release("gate", 2),
                new Acquire("hatch", 4, true),
                new Tick(),
                new Put(Condition.ALWAYS, "m", "removed", null, null, 0),
                new Put(Condition.IF_ABSENT, "m", "k", null, "one", 0),
                new Put(Condition.IF_PRESENT, "m", "k", null, "two", 0),
                new Put(Condition.IF_EQUAL, "m", "k", "two", "drei ü€", 500),
                new Clear("cleared"),
                new SetIfEqual("c", -5, 50),
                new Add("c", -8));
        List<StoredRecord> records = new ArrayList<>();
        records.add(new StoredRecord.Appended(entry(1, 11, List.of(new Counter("overwritten", 1)))));
        records.add(new StoredRecord.Term(2, OTHER));
        long index = 11;
        for (StateMachineOperation<?> operation : operations) {
            RaftLogRequest request = new RaftLogRequest(100 + index, new ClientRequest(1_001, index, index, operation));
            records.add(new StoredRecord.Appended(entry(2, index++, request)));
        }
        List<RaftEndpoint> both = List.of(SELF, OTHER);
        records.add(new StoredRecord.Appended(
                entry(2, 24, change(both, List.of(SELF), OTHER, MembershipChangeMode.ADD_LEARNER))));
        records.add(new StoredRecord.Appended(
                entry(2, 25, change(both, both, OTHER, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER))));
        records.add(new StoredRecord.Appended(entry(2, 26, set(9))));
        records.add(new StoredRecord.Appended(
                entry(2, 27, change(List.of(OTHER), List.of(OTHER), SELF, MembershipChangeMode.REMOVE_MEMBER))));
        records.add(new StoredRecord.Committed(18));
        records.add(new StoredRecord.Retired());
        return records;
    }

    private static byte[] log(List<StoredRecord> appended) throws IOException {
        CrashingDisk disk = new CrashingDisk();
        try (BatchFile file = new BatchFile(disk, Path.of("raft.log"), Disk.Mode.CREATE)) {
            StoredRecord position =
                    new StoredRecord.Snapshot(1, 10, snapshot(1, 10, ITEMS).getGroupMembersView());
            file.begin(
                    BatchFile.Kind.LOG,
                    42,
                    List.of(GROUP, REPLICA, new StoredRecord.Term(1, null), position, new StoredRecord.State(ITEMS)));
            file.seal();
            file.append(appended);
            file.commit();
            return Arrays.copyOf(disk.bytes("raft.log"), (int) file.length());
        }
    }

    private static byte[] golden(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(GoldenFilesTest.class.getResourceAsStream("/" + name))) {
            return in.readAllBytes();
        }
    }

    @Test
    void writesTheFirstFormat() throws IOException {
        CrashingDisk disk = new CrashingDisk();
        BACKUP.write(disk, Path.of("backup"), 42);

        assertThat(log(entries())).isEqualTo(golden("golden-log-1.bin"));
        assertThat(disk.bytes("backup")).isEqualTo(golden("golden-backup-1.bin"));
    }

    @Test
    void readsALogOfTheFirstFormat() throws IOException {
        JournalRig rig = new JournalRig(new CrashingDisk().put("raft.log", golden("golden-log-1.bin")));

        assertThat(rig.journal.group()).isEqualTo(GROUP);
        assertThat(rig.opened.replica()).isNull();
        StoredReplica replica = Objects.requireNonNull(rig.opened.retired());
        assertThat(new StoredRecord.Replica(replica.initial(), replica.self())).isEqualTo(REPLICA);
        assertThat(replica.term()).isEqualTo(new StoredRecord.Term(2, OTHER));
        assertThat(replica.voters()).containsExactly(OTHER);
        assertThat(replica.restored().getLogEntries()).hasSize(27 - 18);
        assertThat(replica.export().stream().flatMap(List::stream))
                .containsExactlyInAnyOrder(
                        new Time(123, 1_001_026),
                        new MapEntry("m", "k", "drei ü€", 620),
                        new Counter("c", 42),
                        new Counter("counter", 9),
                        new SessionEntry(1_001, "a", 5_000, 23),
                        new CachedResponse(23, new EncodedResponse(true, 42, null, Map.of())),
                        new SessionEntry(1_011, "c", 7_000, 0),
                        new LockEntry("door", 1_001, 3, 1_013),
                        new LockEntry("hatch", 1_001, 4, 1_015));
    }

    @Test
    void readsABackupOfTheFirstFormat() throws IOException {
        assertThat(Backup.read(new CrashingDisk().put("backup", golden("golden-backup-1.bin")), Path.of("backup")))
                .isEqualTo(BACKUP);
    }

    @Test
    void aDownloadHasTheBytesOfAFile() throws IOException {
        List<StateMachineSnapshotEntry> large = List.of(new MapEntry("m", "k", "ü".repeat(200_000), 0));
        Backup batches = new Backup(
                "shop", new StoredGroup("g", List.of(), List.of(), null, true), 1, List.of(large, ITEMS, large, large));
        CrashingDisk disk = new CrashingDisk();
        batches.write(disk, Path.of("backup"), 42);

        assertThat(downloaded(BACKUP)).isEqualTo(golden("golden-backup-1.bin"));
        assertThat(downloaded(batches)).isEqualTo(disk.bytes("backup"));
        assertThat(Backup.read(disk, Path.of("backup"))).isEqualTo(batches);
    }

    private static byte[] downloaded(Backup backup) {
        BackupEncoder encoder = new BackupEncoder(backup, 42);
        ByteBuffer file = ByteBuffer.allocate((int) encoder.length());
        for (byte[] piece = encoder.next(); piece != null; piece = encoder.next()) {
            file.put(piece);
        }
        return file.array();
    }

    @Test
    void refusesALaterFormatAndABackupInPlaceOfTheLog() throws IOException {
        ByteBuffer later = ByteBuffer.wrap(golden("golden-log-1.bin")).putInt(8, 2);
        CRC32C checksum = new CRC32C();
        checksum.update(later.array(), 0, 20);

        assertRefused(later.putInt(20, (int) checksum.getValue()).array(), "has format 2");
        assertRefused(golden("golden-backup-1.bin"), "is not a Raft log");
    }

    @Test
    void refusesRecordsThatBreakTheRules() throws IOException {
        for (StoredRecord record : List.of(
                REPLICA,
                new StoredRecord.Term(0, null),
                new StoredRecord.Committed(11),
                new StoredRecord.Appended(entry(1, 10, set(1))),
                new StoredRecord.Appended(entry(1, 12, set(1))),
                new StoredRecord.Appended(entry(0, 11, set(1))))) {
            assertRefused(log(List.of(record)), "although its checksum is valid");
        }
    }

    private static void assertRefused(byte[] log, String cause) {
        CrashingDisk disk = new CrashingDisk().put("raft.log", log);
        assertThatThrownBy(() -> new JournalRig(disk))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(cause);
        assertThat(disk.bytes("raft.log")).isEqualTo(log);
    }
}
