/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import io.gossip.common.internal.status.BackupOrigin;
import io.gossip.consistent.internal.message.StoredGroup;
import io.gossip.consistent.internal.message.StoredRecord;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry;
import io.gossip.transport.internal.environment.Disk;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * The state of a group without any voter's identity, from which a successor group can start.
 *
 * @param clusterId the cluster that it was taken from, or empty if it was read from a log
 * @param group the group that it was taken from
 * @param createdMillis the wall-clock time when it was taken, or 0 if it was read from a log
 * @param state the exported state
 */
public record Backup(
        String clusterId, StoredGroup group, long createdMillis, List<List<StateMachineSnapshotEntry>> state) {
    /** {@return the name for the file of a backup, which sorts by its time} */
    public static String fileName(long createdMillis) {
        return "backup-"
                + DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSSX", Locale.ROOT)
                        .format(Instant.ofEpochMilli(createdMillis).atOffset(ZoneOffset.UTC));
    }

    /** Writes a file that does not exist yet, durably and completely or not at all, and returns its length. Blocks. */
    public long write(Disk disk, Path path, long randomSeed) throws IOException {
        if (disk.exists(path)) {
            throw new FileAlreadyExistsException(path.toString(), null, "the file exists");
        }
        try (Draft draft = new Draft(disk, path.resolveSibling(path.getFileName() + ".new"))) {
            draft.file.begin(BatchFile.Kind.BACKUP, randomSeed, records());
            draft.file.seal();
            draft.renameTo(path).close();
            return draft.file.length();
        }
    }

    List<StoredRecord> records() {
        List<StoredRecord> records = new ArrayList<>(List.of(group, new StoredRecord.Origin(clusterId, createdMillis)));
        state.forEach(chunk -> records.add(new StoredRecord.State(chunk)));
        return records;
    }

    public BackupOrigin origin() {
        return new BackupOrigin(clusterId, group.name(), createdMillis, group.isStale());
    }

    /** Reads a backup, or the state after all entries of a Raft log. Blocks, and does not change the file. */
    public static Backup read(Disk disk, Path path) throws IOException {
        try (BatchFile file = new BatchFile(disk, path, Disk.Mode.READ)) {
            if (isLog(file, path)) {
                return readLog(file, path);
            }
            List<List<StateMachineSnapshotEntry>> state = new ArrayList<>();
            Backup head = readBackup(file, path, state::add);
            return new Backup(head.clusterId, head.group, head.createdMillis, state);
        }
    }

    /** {@return whether a file is a Raft log, and false if it is a backup} Any other file is rejected. */
    static boolean isLog(BatchFile file, Path path) throws IOException {
        if (file.is(BatchFile.Kind.LOG)) {
            return true;
        } else if (file.is(BatchFile.Kind.BACKUP)) {
            return false;
        }
        throw new IOException(path + " does not begin like a backup or a Raft log");
    }

    /** {@return the backup without its state} That goes to a reader, chunk by chunk. */
    static Backup readBackup(BatchFile file, Path path, Consumer<List<StateMachineSnapshotEntry>> reader)
            throws IOException {
        List<StoredRecord> head = new ArrayList<>();
        file.read(BatchFile.Kind.BACKUP, record -> {
            if (record instanceof StoredRecord.State chunk) {
                reader.accept(chunk.items());
            } else {
                head.add(record);
            }
        });
        if (head.size() == 2
                && head.get(0) instanceof StoredGroup group
                && head.get(1) instanceof StoredRecord.Origin origin) {
            return new Backup(origin.clusterId(), group, origin.millis(), List.of());
        }
        throw new IOException(path + " has other records than a backup. Use the release that wrote the file");
    }

    private static Backup readLog(BatchFile file, Path path) throws IOException {
        LogContent content = new LogContent();
        file.read(BatchFile.Kind.LOG, content);
        StoredReplica replica = content.replica;
        if (replica == null || replica.lastIndex() == 0) {
            throw new IOException(path + " is a Raft log without data. Use a backup, or the log of a voter");
        }
        String name = replica.initial().group();
        StoredGroup group = content.group != null && content.group.name().equals(name)
                ? content.group
                : new StoredGroup(name, List.of(), List.of());
        return new Backup("", group, 0, replica.export());
    }
}
