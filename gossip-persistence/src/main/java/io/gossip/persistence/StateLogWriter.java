/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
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
    private final Path path;
    private @Nullable FileChannel channel;
    private @Nullable FileStamp lastWritten;
    private long compactedBytes;

    /**
     * The attributes that identify a version of a file. Windows has no file keys and updates modification times late,
     * so only the size is used there.
     */
    private record FileStamp(
            @Nullable Object key, long bytes, @Nullable FileTime changed) {
        static @Nullable FileStamp of(Path file) {
            try {
                BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
                Object key = found.fileKey();
                return new FileStamp(key, found.size(), key == null ? null : found.lastModifiedTime());
            } catch (IOException e) {
                return null; // missing or inaccessible
            }
        }
    }

    StateLogWriter(Path path) {
        this.path = path;
    }

    /** Rewrites the log, replacing any file at its path. */
    void replace(DurableFileOperations.Content content) throws IOException {
        close();
        channel = DurableFileOperations.replace(path, content);
        compactedBytes = channel.size();
        lastWritten = FileStamp.of(path);
    }

    boolean isOpen() {
        return channel != null;
    }

    /** Appends and flushes lines. Returns {@code false} if the file was changed externally and must be rewritten. */
    boolean append(byte[] lines) throws IOException {
        FileChannel open = channel;
        FileStamp before = lastWritten;
        if (open == null || before == null || !isUnchanged()) {
            return false;
        }
        if (lines.length == 0) {
            return true;
        }
        DurableFileOperations.append(open, lines);
        FileStamp after = FileStamp.of(path);
        lastWritten = after;
        return after != null && Objects.equals(after.key, before.key) && after.bytes == before.bytes + lines.length;
    }

    private boolean isUnchanged() {
        return lastWritten != null && lastWritten.equals(FileStamp.of(path));
    }

    /**
     * Returns whether the file is missing or unchanged since the last write, so that rewriting it loses no foreign
     * data.
     */
    boolean isUnchangedOrMissing() {
        return Files.notExists(path) || isUnchanged();
    }

    /** Returns whether the file exceeds {@code factor} times its last compacted size, plus {@code slackBytes}. */
    boolean isLongerThan(int factor, long slackBytes) {
        return lastWritten != null && lastWritten.bytes > slackBytes + factor * compactedBytes;
    }

    /** Closes the file, so that the next write rewrites it instead of appending to unknown content. */
    void close() throws IOException {
        FileChannel open = channel;
        channel = null;
        if (open != null) {
            open.close();
        }
    }
}
