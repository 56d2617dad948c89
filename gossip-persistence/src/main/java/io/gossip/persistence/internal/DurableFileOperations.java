/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import io.gossip.transport.internal.environment.Disk;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;

/** File operations that are flushed to disk before they return, and streams over the files of a {@link Disk}. */
public final class DurableFileOperations {
    private static final int BUFFER_BYTES = 1 << 16;

    private DurableFileOperations() {}

    /** The content of a file, which is streamed because it may be large. */
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Creates or replaces a file atomically, and returns it open. */
    public static Disk.File replace(Disk disk, Path path, Content content) throws IOException {
        Path next = path.resolveSibling(path.getFileName() + ".new");
        Disk.File file = disk.open(next, Disk.Mode.CREATE);
        try {
            OutputStream out = new BufferedOutputStream(output(file, 0), BUFFER_BYTES);
            content.writeTo(out);
            out.flush();
            file.force();
            disk.rename(next, path);
            forceParent(disk, path);
            return file;
        } catch (IOException | RuntimeException | Error e) {
            // A partial file is useless, and failed attempts would keep filling a disk that is already full.
            try {
                file.close();
                disk.delete(next);
            } catch (IOException alsoFailed) {
                e.addSuppressed(alsoFailed);
            }
            throw e;
        }
    }

    /** Copies a file atomically. */
    public static void copy(Disk disk, Path path, Path copy) throws IOException {
        try (Disk.File file = disk.open(path, Disk.Mode.READ)) {
            replace(disk, copy, input(file, 0)::transferTo).close();
        }
    }

    /** Creates a directory whose parent exists. */
    public static void createDirectory(Disk disk, Path directory) throws IOException {
        disk.createDirectory(directory);
        try {
            forceParent(disk, directory);
        } catch (AccessDeniedException e) {
            // The parent may be writable but not readable, and then cannot be flushed. The operating system does so
            // later.
        }
    }

    /** Makes the name of a new file or directory durable. */
    public static void forceParent(Disk disk, Path path) throws IOException {
        Path directory = path.toAbsolutePath().getParent();
        if (directory != null) {
            disk.forceDirectory(directory);
        }
    }

    /** {@return an unbuffered stream that reads from a position} Closing it has no effect. */
    public static InputStream input(Disk.File file, long start) {
        return new InputStream() {
            private long position = start;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                int count = file.read(ByteBuffer.wrap(target, offset, length), position);
                position += count;
                return count == 0 && length > 0 ? -1 : count;
            }
        };
    }

    /** {@return an unbuffered stream that writes from a position} Flushing or closing it has no effect. */
    public static OutputStream output(Disk.File file, long start) {
        return new OutputStream() {
            private long position = start;

            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                file.write(ByteBuffer.wrap(source, offset, length), position);
                position += length;
            }
        };
    }
}
