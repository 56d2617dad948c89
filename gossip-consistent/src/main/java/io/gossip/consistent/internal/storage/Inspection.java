/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import io.gossip.common.internal.status.BackupOrigin;
import io.gossip.consistent.internal.state.StateTotals;
import io.gossip.transport.internal.environment.Disk;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking every byte of a backup or a Raft log.
 *
 * @param origin its origin; the group is empty for the log of a member that has none yet
 * @param position the last entry of a log, or null for a backup
 * @param totals the size of the state that a restore would lead to
 */
public record Inspection(BackupOrigin origin, @Nullable Position position, StateTotals totals) {
    /** The term and the index of an entry, committed or not. Both are 0 in a log without entries. */
    public record Position(int term, long index) {}

    /**
     * Reads a file without changing it. Blocks. A backup takes little memory, but a log is replayed.
     *
     * @throws IOException if a restore could not read the file, other than a log without data
     */
    public static Inspection of(Disk disk, Path path) throws IOException {
        StateTotals totals = new StateTotals();
        try (BatchFile file = new BatchFile(disk, path, Disk.Mode.READ)) {
            if (!Backup.isLog(file, path)) {
                return new Inspection(Backup.readBackup(file, path, totals::add).origin(), null, totals);
            }
            LogContent content = new LogContent();
            file.read(BatchFile.Kind.LOG, content);
            StoredReplica replica = content.replica;
            if (replica == null) {
                return ofLog(content.group == null ? "" : content.group.name(), new Position(0, 0), totals);
            }
            replica.export().forEach(totals::add);
            return ofLog(replica.initial().group(), new Position(replica.lastTerm(), replica.lastIndex()), totals);
        }
    }

    private static Inspection ofLog(String group, Position position, StateTotals totals) {
        return new Inspection(new BackupOrigin("", group, 0, false), position, totals);
    }
}
