/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the content of a configuration file has changed and settled. It polls, so that edits in place, renames and swapped symbolic
 * links (as in a mounted ConfigMap) look the same; file system notifications miss a link that changed some directories above.
 * It compares content, because tools such as {@code cp -p} and {@code rsync} can keep a file's time, size and inode.
 *
 * <p><b>Threads:</b> thread-safe; reads the file.
 */
public final class FileContentChangeDetector {
    private final @Nullable Path file;
    private byte @Nullable [] reported;
    private byte @Nullable [] before;
    private boolean isDue;

    /**
     * Starts watching a file.
     *
     * @param file the file, which need not exist; null if there is none, so that only {@link #retry} causes a report
     */
    public FileContentChangeDetector(@Nullable Path file) {
        this.file = file;
        reported = content(file);
        before = reported;
    }

    /**
     * Polls the file.
     *
     * @return whether it differs from the last reported content and is the same as at the previous poll, so that a writer has
     *     time to finish
     */
    public synchronized boolean hasChanged() {
        byte[] now = content(file);
        boolean changed = (isDue || !Arrays.equals(now, reported)) && Arrays.equals(now, before);
        before = now;
        if (changed) {
            reported = now;
            isDue = false;
        }
        return changed;
    }

    /**
     * Records that the caller has just read the file. If it differs from the last reported content, the detector
     * cannot know what the caller saw, so it reports the next settled content as a change.
     */
    public synchronized void wasRead() {
        isDue |= !Arrays.equals(content(file), reported);
    }

    /** Reports the next settled content even if it is the same, because a file that it names has changed or was unusable. */
    public synchronized void retry() {
        isDue = true;
    }

    private static byte @Nullable [] content(@Nullable Path file) {
        try {
            return file == null ? null : SmallFileReader.bytes(file);
        } catch (IOException unreadable) {
            return null;
        }
    }
}
