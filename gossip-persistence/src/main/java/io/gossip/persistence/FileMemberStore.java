/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence;

import io.gossip.persistence.internal.MemberLog;
import io.gossip.transport.internal.environment.SystemDisk;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import io.gossip.transport.store.MemberStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A {@link MemberStore} that persists a member's state in a directory. Each change is appended to the file
 * {@code member.log} and flushed to disk. The log is compacted when it has grown to several times its compacted size. A
 * directory serves one node, and the file {@code lock} keeps others out.
 *
 * <p>Only the owner can read the files, where the file system has POSIX permissions. The same holds for the directory,
 * unless it has other files or belongs to another user.
 *
 * <p>The store uses a text log instead of a database, because it holds little data and is read only at startup. Each
 * line has its own checksum, and an operator can read, search and repair the file. If a line is damaged, {@link #open}
 * fails with its number, and leaves the file unchanged. It tolerates a last write that a crash has torn.
 *
 * <p>The store keeps a copy of the persisted state in memory, which shares its strings with the node.
 *
 * <p><b>Threads:</b> one call at a time, as {@link MemberStore} specifies.
 */
public final class FileMemberStore implements MemberStore {
    private final Path directory;
    private final MemberLog log;

    /**
     * Creates a store. It does not access the file system until it is opened.
     *
     * @param directory the data directory; {@link #open} creates it if it is missing, provided that its parent exists
     */
    public FileMemberStore(Path directory) {
        this.directory = directory;
        this.log = new MemberLog(SystemDisk.OWNER_ONLY, System::currentTimeMillis, directory, true);
    }

    /** {@return the data directory} */
    public Path directory() {
        return directory;
    }

    @Override
    public MemberMemory open() throws IOException {
        return log.open();
    }

    @Override
    public void append(List<MemberRecord> records) throws IOException {
        log.append(records);
    }

    @Override
    public void close() {
        log.close();
    }

    /** {@return a description that names the directory, for messages} */
    @Override
    public String toString() {
        return log.toString();
    }
}
