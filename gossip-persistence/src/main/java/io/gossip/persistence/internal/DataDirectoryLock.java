/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import io.gossip.transport.internal.environment.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** An exclusive lock on a data directory, which keeps out other members in this process and in others. */
final class DataDirectoryLock {
    private final Disk disk;
    private final Path directory;
    private Closeable held;
    private @Nullable Object lockKey;
    private @Nullable Object directoryKey;

    private DataDirectoryLock(Disk disk, Path directory) throws IOException {
        this.disk = disk;
        this.directory = directory;
        this.held = lock();
        recordFileKeys();
    }

    static DataDirectoryLock acquire(Disk disk, Path directory) throws IOException {
        return new DataDirectoryLock(disk, directory);
    }

    /** Returns whether a member has used the directory before. The lock file is never deleted. */
    static boolean wasUsedBefore(Disk disk, Path directory) {
        try {
            return disk.exists(file(directory));
        } catch (IOException e) {
            return false; // locking fails too, and reports the cause
        }
    }

    private Closeable lock() throws IOException {
        try {
            Closeable lock = disk.tryLock(file(directory));
            if (lock == null) {
                throw inUse(directory, "in another process");
            }
            return lock;
        } catch (OverlappingFileLockException e) {
            throw inUse(directory, "in this process");
        }
    }

    private static Path file(Path directory) {
        return directory.resolve("lock");
    }

    private void recordFileKeys() {
        lockKey = key(file(directory));
        directoryKey = key(directory);
    }

    /**
     * Returns the key that distinguishes a file from others that had its name, or {@code null} if the file is missing
     * or the platform has no file keys (Windows).
     */
    private @Nullable Object key(Path path) {
        try {
            Disk.Attributes found = disk.attributes(path);
            return found == null ? null : found.key();
        } catch (IOException e) {
            return null;
        }
    }

    /**
     * Ensures that other members still see the lock, and acquires it again if the lock file or the whole directory was
     * deleted. Fails if the directory may hold foreign data: if it is a different directory, for example after an
     * unmount, or if another member used it while it was unlocked.
     *
     * @param isLogUnchangedOrMissing whether the log is as this member left it, or does not exist
     */
    void ensureHeld(BooleanSupplier isLogUnchangedOrMissing) throws IOException {
        if (Objects.equals(lockKey, key(file(directory)))) {
            return;
        }
        if (verifyOrRecreateDirectory() && isLogUnchangedOrMissing.getAsBoolean()) {
            Closeable renewed = lock();
            if (isLogUnchangedOrMissing.getAsBoolean()) {
                held.close();
                held = renewed;
                recordFileKeys();
                return;
            }
            renewed.close();
        }
        throw new IOException("data directory " + directory
                + " was replaced, or was used by another member, since this member opened it."
                + " Restore the original directory, or move this one away so that the member recreates it");
    }

    private boolean verifyOrRecreateDirectory() {
        try {
            if (!disk.exists(directory)) {
                DurableFileOperations.createDirectory(disk, directory);
                return true;
            }
        } catch (IOException e) {
            return false; // its parent is missing too, or another process created it first
        }
        return Objects.equals(directoryKey, key(directory));
    }

    private static IOException inUse(Path directory, String holder) {
        return new IOException("data directory " + directory + " is in use by another member " + holder
                + ". Stop that member, or use a separate directory for each member");
    }

    void release() throws IOException {
        held.close();
    }
}
