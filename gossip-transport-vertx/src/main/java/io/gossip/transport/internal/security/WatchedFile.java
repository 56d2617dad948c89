/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows a credential file, and decides when a new content is complete. The first half of a secret is a valid secret, so the content
 * cannot tell. It counts as complete if it was renamed into place, or has not changed for 10 s.
 *
 * <p>The file is polled, because file system notifications miss a symbolic link that is switched some directories above, as in a
 * mounted Secret. Contents are compared, because tools such as {@code cp -p} keep a file's time, size and inode.
 *
 * <p><b>Threads:</b> thread-safe. All methods but {@link #content} block.
 */
public final class WatchedFile {
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Path path;
    private final CredentialFile.Kind kind;
    private final LongSupplier nanoTime;
    private volatile CredentialFile complete;

    // What the latest poll has found.
    private CredentialFile seen;
    private @Nullable Object seenInode;
    private @Nullable Path seenTarget;
    private long seenSinceNanos;
    private boolean needsQuiet;

    /** Reads a file, whose first content counts as complete. */
    public WatchedFile(Path path, CredentialFile.Kind kind, LongSupplier nanoTime) {
        this.path = path;
        this.kind = kind;
        this.nanoTime = nanoTime;
        seenInode = inode(path);
        seenTarget = target(path);
        seen = CredentialFile.read(path, kind);
        complete = seen;
    }

    /** {@return the latest content that was complete} */
    public CredentialFile content() {
        return complete;
    }

    /** Reads the file and takes it as complete, because an operator or the application has said so. */
    public synchronized CredentialFile readNow() {
        look();
        needsQuiet = false;
        complete = seen;
        return seen;
    }

    /** Reads the file, and returns whether it is complete. {@link #content} then is what it has found. */
    public synchronized boolean poll() {
        long nowNanos = nanoTime.getAsLong();
        // Even a renamed file must be the same at two polls, so that a certificate and its key are taken together.
        boolean isComplete = !look() && (!needsQuiet || nowNanos - seenSinceNanos >= QUIET_NANOS);
        if (isComplete) {
            complete = seen;
        }
        return isComplete;
    }

    /** Reads the file, and returns whether it has changed since the previous read. */
    private boolean look() {
        Object inode = inode(path);
        CredentialFile found = CredentialFile.read(path, kind);
        boolean isOtherFile = !Objects.equals(inode, seenInode);
        boolean hasChanged = isOtherFile || !found.hasTextOf(seen);
        if (hasChanged) {
            Path target = target(path);
            needsQuiet = !(isOtherFile && target != null && wasRenamed(found, target));
            seenInode = inode;
            seenTarget = target;
            seenSinceNanos = nanoTime.getAsLong();
        }
        seen = found;
        return hasChanged;
    }

    /**
     * Tells a renamed file from one that was deleted and is being written again, which has another inode too. A rename switches a link,
     * or changes the directory and the file's status after the last write. The file system's clock can be too coarse to show an order, and
     * then a final newline decides, because with it no credential is cut off.
     */
    private boolean wasRenamed(CredentialFile found, Path target) {
        if (seenTarget != null && !target.equals(seenTarget)) {
            return true;
        }
        try {
            FileTime written = Files.getLastModifiedTime(target);
            if (written.compareTo(Files.getLastModifiedTime(target.resolveSibling("."))) > 0) {
                return false;
            }
            return found.endsWithNewline()
                    || (Files.getAttribute(target, "unix:ctime") instanceof FileTime statusChange
                            && statusChange.compareTo(written) > 0);
        } catch (IOException | UnsupportedOperationException unknown) {
            return false;
        }
    }

    /** Returns null if the file is missing, or if the file system has no inodes. */
    private static @Nullable Object inode(Path path) {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        } catch (IOException missing) {
            return null;
        }
    }

    private static @Nullable Path target(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            return null;
        }
    }
}
