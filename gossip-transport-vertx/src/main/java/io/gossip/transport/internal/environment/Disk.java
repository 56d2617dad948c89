/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The files of a machine. Every method blocks, and fails with the exceptions of {@link java.nio.file.Files}.
 *
 * <p>A power cut may undo any write that {@link File#force} has not followed, and any creation, renaming or deletion that
 * {@link #forceDirectory} has not followed.
 *
 * <p>A task that uses the disk must pass its result on by submitting a task to a context or pool, and not through a shared
 * field. In virtual time it runs ahead of the other threads, and only the tasks that it submits wait for its flushes.
 *
 * <p><b>Threads:</b> thread-safe. Never call it on an event loop.
 */
public interface Disk {
    /** How a file is opened. */
    enum Mode {
        /** Reads a file that exists. */
        READ,
        /** Reads and writes a file that exists. */
        WRITE,
        /** Reads and writes an empty file. A file that exists is truncated. */
        CREATE
    }

    /** An open file. It stays usable when it is renamed or deleted. */
    interface File extends Closeable {
        /** Reads until the buffer is full or the file ends, and returns the number of bytes, which is 0 at the end. */
        int read(ByteBuffer target, long position) throws IOException;

        /** Writes all remaining bytes. After a failure, some of them may have been written. */
        void write(ByteBuffer source, long position) throws IOException;

        /** {@return the length in bytes} */
        long size() throws IOException;

        /** Shortens the file, if it is longer. */
        void truncate(long size) throws IOException;

        /**
         * Makes the content and the length durable. After a failure, the unflushed bytes can still be read, but a later
         * flush may skip them unless they are written again.
         */
        void force() throws IOException;
    }

    /**
     * The attributes of a file or directory.
     *
     * @param key distinguishes it from others that had its name; null if the platform has no such keys
     * @param modifiedNanos the time of the last write, only for comparison with another such time
     */
    record Attributes(
            boolean isDirectory, long size, @Nullable Object key, long modifiedNanos) {}

    /** Opens a file. */
    File open(Path file, Mode mode) throws IOException;

    /** {@return the attributes, or null if nothing has this path} */
    @Nullable
    Attributes attributes(Path path) throws IOException;

    /** {@return whether a file or directory has this path} */
    default boolean exists(Path path) throws IOException {
        return attributes(path) != null;
    }

    /** {@return whether the path exists and this process may write to it} */
    boolean isWritable(Path path);

    /** {@return the names in a directory, sorted} */
    List<String> list(Path directory) throws IOException;

    /** Creates a directory that does not exist, in one that does. */
    void createDirectory(Path directory) throws IOException;

    /**
     * Takes the permissions of everyone but the owner from some files of a directory. The directory loses them too, unless it
     * has other files, which may be another user's. A disk without permissions does nothing.
     *
     * @param isOwn selects the files by name
     */
    default void restrict(Path directory, Predicate<String> isOwn) throws IOException {}

    /** Renames a file atomically within its directory, and replaces the target if it exists. */
    void rename(Path file, Path target) throws IOException;

    /** Deletes a file, if it exists. */
    void delete(Path file) throws IOException;

    /** Makes the names in a directory durable. */
    void forceDirectory(Path directory) throws IOException;

    /**
     * Creates a file if it is missing, and locks it until the result is closed or the process ends. Do not also open it.
     *
     * @return null if another process holds the lock
     * @throws java.nio.channels.OverlappingFileLockException if this process holds it
     */
    @Nullable
    Closeable tryLock(Path file) throws IOException;
}
