/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import io.gossip.transport.internal.environment.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Appends to and rewrites the state log, and detects external changes to its file.
 *
 * <p>An operator may edit, move or delete the file, or restore a backup, while a member uses it. Appended records would
 * then go to a file that is never read, or into the middle of other text. This class therefore checks before and after
 * each write that the path still refers to the file as it was last written.
 */
final class StateLogWriter {
    private final Disk disk;
    private final Path path;
    private Disk.@Nullable File file;
    private @Nullable FileStamp lastWritten;
    private long compactedBytes;

    /**
     * The attributes that identify a version of a file. Windows has no file keys and updates modification times late,
     * so only the size is used there.
     */
    private record FileStamp(@Nullable Object key, long bytes, long modifiedNanos) {}

    StateLogWriter(Disk disk, Path path) {
        this.disk = disk;
        this.path = path;
    }

    /** Rewrites the log, replacing any file at its path. */
    void replace(DurableFileOperations.Content content) throws IOException {
        close();
        file = DurableFileOperations.replace(disk, path, content);
        compactedBytes = file.size();
        lastWritten = stamp();
    }

    boolean isOpen() {
        return file != null;
    }

    /** Appends and flushes lines. Returns {@code false} if the file was changed externally and must be rewritten. */
    boolean append(byte[] lines) throws IOException {
        Disk.File open = file;
        FileStamp before = lastWritten;
        if (open == null || before == null || !isUnchanged()) {
            return false;
        }
        if (lines.length == 0) {
            return true;
        }
        open.write(ByteBuffer.wrap(lines), before.bytes);
        open.force();
        FileStamp after = stamp();
        lastWritten = after;
        return after != null && Objects.equals(after.key, before.key) && after.bytes == before.bytes + lines.length;
    }

    private @Nullable FileStamp stamp() {
        try {
            Disk.Attributes found = disk.attributes(path);
            return found == null
                    ? null
                    : new FileStamp(found.key(), found.size(), found.key() == null ? 0 : found.modifiedNanos());
        } catch (IOException e) {
            return null; // inaccessible
        }
    }

    private boolean isUnchanged() {
        return lastWritten != null && lastWritten.equals(stamp());
    }

    /**
     * Returns whether the file is missing or unchanged since the last write, so that rewriting it loses no foreign
     * data.
     */
    boolean isUnchangedOrMissing() {
        try {
            return !disk.exists(path) || isUnchanged();
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns whether the file exceeds {@code factor} times its last compacted size, plus {@code slackBytes}. */
    boolean isLongerThan(int factor, long slackBytes) {
        return lastWritten != null && lastWritten.bytes > slackBytes + factor * compactedBytes;
    }

    /** Closes the file, so that the next write rewrites it instead of appending to unknown content. */
    void close() throws IOException {
        Disk.File open = file;
        file = null;
        if (open != null) {
            open.close();
        }
    }
}
