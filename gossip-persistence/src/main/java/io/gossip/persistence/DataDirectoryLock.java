/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** An exclusive lock on a data directory, which keeps out other members in this process and in others. */
final class DataDirectoryLock {
    // On POSIX systems, a file lock belongs to the whole process, and closing any channel of the file releases it.
    // Conflicts within the process must therefore be detected without opening the file.
    private static final Set<Path> LOCKED_IN_THIS_PROCESS = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private final Path realPath;
    private FileChannel channel;
    private @Nullable Object lockKey;
    private @Nullable Object directoryKey;

    private DataDirectoryLock(Path directory, Path realPath) throws IOException {
        this.directory = directory;
        this.realPath = realPath;
        this.channel = lock(directory);
        recordFileKeys();
    }

    static DataDirectoryLock acquire(Path directory) throws IOException {
        Path realPath = directory.toRealPath();
        if (!LOCKED_IN_THIS_PROCESS.add(realPath)) {
            throw inUse(directory, "in this process");
        }
        try {
            return new DataDirectoryLock(directory, realPath);
        } catch (IOException | RuntimeException | Error e) {
            LOCKED_IN_THIS_PROCESS.remove(realPath);
            throw e;
        }
    }

    /** Returns whether a member has used the directory before. The lock file is never deleted. */
    static boolean wasUsedBefore(Path directory) {
        return Files.exists(file(directory));
    }

    private static FileChannel lock(Path directory) throws IOException {
        FileChannel channel = FileChannel.open(file(directory), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (channel.tryLock() != null) {
                return channel;
            }
        } catch (IOException | RuntimeException | Error e) {
            channel.close();
            throw e;
        }
        channel.close();
        throw inUse(directory, "in another process");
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
    private static @Nullable Object key(Path path) {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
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
            FileChannel newChannel = lock(directory);
            if (isLogUnchangedOrMissing.getAsBoolean()) {
                channel.close();
                channel = newChannel;
                recordFileKeys();
                return;
            }
            newChannel.close();
        }
        throw new IOException("data directory " + directory
                + " was replaced, or was used by another member, since this member opened it."
                + " Restore the original directory, or move this one away so that the member recreates it");
    }

    private boolean verifyOrRecreateDirectory() {
        if (Files.notExists(directory)) {
            try {
                DurableFileOperations.createDirectory(directory);
                return true;
            } catch (IOException e) {
                return false; // its parent is missing too, or another process created it first
            }
        }
        return Objects.equals(directoryKey, key(directory));
    }

    private static IOException inUse(Path directory, String holder) {
        return new IOException("data directory " + directory + " is in use by another member " + holder
                + ". Stop that member, or use a separate directory for each member");
    }

    void release() throws IOException {
        try {
            channel.close();
        } finally {
            LOCKED_IN_THIS_PROCESS.remove(realPath);
        }
    }
}
