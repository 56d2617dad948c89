/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import static io.gossip.consistent.internal.storage.JournalRig.DIRECTORY;
import static io.gossip.consistent.internal.storage.JournalRig.SELF;
import static io.gossip.consistent.internal.storage.JournalRig.counter;
import static io.gossip.consistent.internal.storage.JournalRig.entry;
import static io.gossip.consistent.internal.storage.JournalRig.group;
import static io.gossip.consistent.internal.storage.JournalRig.set;
import static io.gossip.consistent.internal.storage.JournalRig.snapshot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.consistent.internal.message.StoredRecord;
import io.gossip.consistent.internal.microraft.ReplicaStore;
import io.gossip.testkit.RandomSeed;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Truncates and damages files at every offset. */
class DamageTest {
    private static final int LAST = 8;

    private final Random random = new Random(RandomSeed.get());
    private final CrashingDisk original = new CrashingDisk();

    /** The log as a power cut leaves it right after the last flush, without the last mark. */
    private byte[] unmarked = {};

    private int lastBatch;
    private int end;

    private byte[] writeLog() throws IOException {
        JournalRig rig = new JournalRig(original);
        ReplicaStore store = rig.begin("g");
        store.installed(snapshot(1, 3, set(3)));
        for (int index = 4; index <= LAST; index++) {
            rig.settle();
            lastBatch = (int) rig.journal.stats().fileBytes();
            store.termChanged(index, SELF);
            store.appended(entry(index, index, set(index)), 0);
        }
        original.hook = operation -> unmarked = operation.equals("force") ? original.bytes("raft.log") : unmarked;
        rig.settle();
        original.hook = operation -> {};
        end = (int) rig.journal.stats().fileBytes();
        rig.close();
        return original.afterPowerCut(random).bytes("raft.log");
    }

    private byte[] damaged(byte[] bytes, int offset) {
        byte[] copy = bytes.clone();
        copy[offset] = (byte) (copy[offset] ^ random.nextInt(1, 256));
        return copy;
    }

    /** {@return the counter, or -1 if the log was set aside unchanged with a cause} */
    private static long open(byte[] log) throws IOException {
        CrashingDisk disk = new CrashingDisk().put("raft.log", log);
        JournalRig rig = new JournalRig(disk);
        if (rig.opened.replica() == null) {
            assertThat(rig.opened.damage()).contains("raft.log.damaged-1 is damaged: ");
            assertThat(Arrays.mismatch(disk.bytes("raft.log.damaged-1"), log)).isNegative();
            return -1;
        }
        long value = counter(rig.replica().export());
        assertThat(rig.replica().term()).isEqualTo(new StoredRecord.Term((int) value, SELF));
        return value;
    }

    private static boolean isEssential(int offset) {
        return offset < 24 || offset >= 12_288;
    }

    @Test
    void aLogOpensWithAllFlushedDataOrIsSetAside() throws IOException {
        byte[] log = Arrays.copyOf(writeLog(), end);
        for (int offset = 0; offset < end; offset++) {
            assertThat(open(Arrays.copyOf(log, offset))).as("cut at %d", offset).isEqualTo(-1);
            assertThat(open(damaged(log, offset)))
                    .as("damaged at %d", offset)
                    .isEqualTo(isEssential(offset) ? -1 : LAST);
        }
        assertThat(open(damaged(damaged(log, 4_100), 8_200))).isEqualTo(-1);
    }

    @Test
    void onlyTheLastFlushBeforeAPowerCutCanPassForATornWrite() throws IOException {
        writeLog();
        assertThat(open(unmarked)).isEqualTo(LAST);
        for (int offset = 12_288; offset < end; offset++) {
            long expected = offset < lastBatch ? -1 : LAST - 1;
            assertThat(open(Arrays.copyOf(unmarked, offset))).isEqualTo(expected);
            assertThat(open(damaged(unmarked, offset))).isEqualTo(expected);
        }
    }

    @Test
    void aReadErrorIsNeitherATornWriteNorDamage() throws IOException {
        writeLog();
        CrashingDisk disk = new CrashingDisk().put("raft.log", unmarked);
        int readsOfHeaderAndSixBatches = 13;
        for (int read = 0; read < readsOfHeaderAndSixBatches; read++) {
            int[] left = {read};
            disk.hook = operation -> {
                if (operation.equals("read") && left[0]-- == 0) {
                    throw new IOException("Input/output error");
                }
            };
            assertThatThrownBy(() -> new JournalRig(disk))
                    .hasMessageContainingAll("Input/output error", "raft.log.damaged-1");
            assertThat(disk.bytes("raft.log")).isEqualTo(unmarked);
        }
        assertThat(disk.openFiles).isZero();
    }

    @Test
    void aFormerLogThatCannotBeReadDoesNotPreventTheStart() throws IOException {
        writeLog();
        new Backup("", group("g"), 0, List.of()).write(original, Path.of("raft.log.retired-g-1"), 1);
        assertThat(new JournalRig(original).replica().lastIndex()).isEqualTo(LAST);

        original.rename(Path.of("raft.log"), Path.of("raft.log.damaged-1"));
        original.hook = operation -> {
            if (operation.equals("read")) {
                throw new IOException("Input/output error");
            }
        };
        assertThat(new JournalRig(original).opened.damage()).contains("cannot be read");
    }

    @Test
    void damageIsReportedAtEachStartUntilAGroupIsStored() throws IOException {
        CrashingDisk disk = new CrashingDisk().put("raft.log", damaged(writeLog(), lastBatch));
        new JournalRig(disk).close();

        JournalRig second = new JournalRig(disk);
        assertThat(second.opened.damage()).contains("byte " + lastBatch);
        assertThat(second.journal.group()).isEqualTo(group("g"));
        second.journal.remember(group("g"));
        second.close();

        assertThat(new JournalRig(disk).opened.damage()).isNull();
        assertThat(disk.list(DIRECTORY)).containsExactly("raft.log", "raft.log.damaged-1");
    }

    @Test
    void aDirectoryWithARetiredLogIsNeverNew() throws IOException {
        byte[] log = writeLog();
        CrashingDisk disk = new CrashingDisk().put("raft.log.retired-g-1", log);
        assertThat(new JournalRig(disk).opened.damage()).contains("raft.log is missing");

        disk.put("raft.log.next", damaged(log, lastBatch));
        assertThat(new JournalRig(disk).opened.damage()).contains("raft.log.damaged-1");
    }

    @Test
    void aBackupIsReadCompletelyOrRejected() throws IOException {
        Backup backup = new Backup("cluster", group("g"), 7, List.of(set(1), set(2)));
        backup.write(original, Path.of("backup"), random.nextLong());
        byte[] bytes = original.afterPowerCut(random).bytes("backup");

        for (int offset = 0; offset < bytes.length; offset++) {
            assertThat(readBackup(Arrays.copyOf(bytes, offset))).isNull();
            assertThat(readBackup(damaged(bytes, offset))).isEqualTo(isEssential(offset) ? null : backup);
        }
        assertThat(readBackup(Arrays.copyOf(bytes, bytes.length + 1))).isNull();
        assertThatThrownBy(() -> backup.write(original, Path.of("backup"), 1))
                .isInstanceOf(FileAlreadyExistsException.class);
    }

    private static @Nullable Backup readBackup(byte[] bytes) {
        try {
            return Backup.read(new CrashingDisk().put("backup", bytes), Path.of("backup"));
        } catch (IOException e) {
            assertThat(e.getMessage()).containsAnyOf("backup is damaged: ", "backup does not begin like");
            return null;
        }
    }
}
