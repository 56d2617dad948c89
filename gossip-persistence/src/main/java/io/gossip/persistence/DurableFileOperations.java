/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** File operations that are flushed to disk before they return. */
final class DurableFileOperations {
    private static final int BUFFER_BYTES = 1 << 16;

    private DurableFileOperations() {}

    /** Writes at the channel's position, which is the end of the file, and flushes. */
    static void append(FileChannel channel, byte[] bytes) throws IOException {
        for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) {
            channel.write(rest);
        }
        channel.force(false);
    }

    /** The content of a file, which is streamed because it may be large. */
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Replaces a file atomically, and returns an open channel that is positioned at the end of the new file. */
    static FileChannel replace(Path file, Content content) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".new");
        FileChannel channel = FileChannel.open(
                next, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        try {
            OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES);
            content.writeTo(out);
            out.flush(); // closing the stream would close the channel
            channel.force(false);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            syncParentDirectory(file);
            return channel;
        } catch (IOException | RuntimeException | Error e) {
            channel.close();
            delete(next, e);
            throw e;
        }
    }

    /** Copies a file to a name that does not exist yet. */
    static void copy(Path file, Path copy) throws IOException {
        try {
            Files.copy(file, copy);
            try (FileChannel channel = FileChannel.open(copy, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            syncParentDirectory(copy);
        } catch (IOException e) {
            delete(copy, e);
            throw e;
        }
    }

    // A partial file is useless, and failed attempts would keep filling a disk that is already full.
    private static void delete(Path partialFile, Throwable reason) {
        try {
            Files.deleteIfExists(partialFile);
        } catch (IOException e) {
            reason.addSuppressed(e);
        }
    }

    /** Creates a directory whose parent exists. */
    static void createDirectory(Path directory) throws IOException {
        Files.createDirectory(directory);
        try {
            syncParentDirectory(directory);
        } catch (AccessDeniedException e) {
            // The parent may be writable but not readable, and then cannot be flushed. The operating system does so
            // later.
        }
    }

    /**
     * Makes the name of a new file or directory durable by flushing its parent directory. Windows cannot flush
     * directories, and does not need to.
     */
    private static void syncParentDirectory(Path file) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null || directory.getFileSystem().getSeparator().equals("\\")) {
            return;
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
