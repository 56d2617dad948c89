/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The real file system. */
public enum SystemDisk implements Disk {
    /** Creates files and directories that only their owner can use, where the file system has POSIX permissions. */
    OWNER_ONLY;

    /** The JDK copies a heap buffer into a direct one of the same size, which the thread keeps. */
    private static final int MAX_TRANSFER_BYTES = 1 << 20;

    // On POSIX systems, a file lock belongs to the whole process, and closing any channel of the file releases it.
    // Conflicts within the process must therefore be detected without opening the file.
    private static final Map<Object, FileChannel> LOCKED = new HashMap<>();

    @Override
    public File open(Path file, Mode mode) throws IOException {
        return new OpenFile(
                switch (mode) {
                    case READ -> channel(file, READ);
                    case WRITE -> channel(file, READ, WRITE);
                    case CREATE -> channel(file, READ, WRITE, CREATE, TRUNCATE_EXISTING);
                });
    }

    private FileChannel channel(Path file, OpenOption... options) throws IOException {
        return FileChannel.open(file, Set.of(options), permissions(file, "rw-------"));
    }

    private static boolean hasPermissions(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static FileAttribute<?>[] permissions(Path path, String ownerOnly) {
        return hasPermissions(path)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(ownerOnly))
                }
                : new FileAttribute<?>[0];
    }

    @Override
    public @Nullable Attributes attributes(Path path) throws IOException {
        try {
            BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class);
            return new Attributes(
                    found.isDirectory(),
                    found.size(),
                    found.fileKey(),
                    found.lastModifiedTime().to(TimeUnit.NANOSECONDS));
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    @Override
    public boolean isWritable(Path path) {
        return Files.isWritable(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> String.valueOf(entry.getFileName()))
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw new IOException("cannot list " + directory + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void createDirectory(Path directory) throws IOException {
        Files.createDirectory(directory, permissions(directory, "rwx------"));
    }

    @Override
    public void restrict(Path directory, Predicate<String> isOwn) throws IOException {
        if (!hasPermissions(directory)) {
            return;
        }
        List<String> names = list(directory);
        for (String name : names) {
            if (isOwn.test(name)) {
                restrict(directory.resolve(name));
            }
        }
        if (names.stream().allMatch(isOwn)) {
            restrict(directory);
        }
    }

    private static void restrict(Path path) throws IOException {
        Set<PosixFilePermission> permissions = new HashSet<>(Files.getPosixFilePermissions(path));
        if (permissions.retainAll(PosixFilePermissions.fromString("rwx------"))) {
            Files.setPosixFilePermissions(path, permissions);
        }
    }

    @Override
    public void rename(Path file, Path target) throws IOException {
        Files.move(file, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        if (directory.getFileSystem().getSeparator().equals("\\")) {
            return; // Windows cannot flush directories, and does not need to
        }
        try (FileChannel channel = FileChannel.open(directory, READ)) {
            channel.force(true);
        }
    }

    @Override
    public @Nullable Closeable tryLock(Path file) throws IOException {
        synchronized (LOCKED) {
            if (exists(file) && LOCKED.containsKey(identity(file))) {
                throw new OverlappingFileLockException();
            }
            FileChannel channel = channel(file, CREATE, WRITE);
            try {
                if (channel.tryLock() != null) {
                    Object identity = identity(file);
                    LOCKED.put(identity, channel);
                    return () -> unlock(identity, channel);
                }
            } catch (IOException | RuntimeException | Error e) {
                channel.close();
                throw e;
            }
            channel.close();
            return null;
        }
    }

    private static Object identity(Path file) throws IOException {
        Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        return key != null ? key : file.toRealPath();
    }

    private static void unlock(Object identity, FileChannel channel) throws IOException {
        synchronized (LOCKED) {
            LOCKED.remove(identity, channel);
            channel.close();
        }
    }

    private record OpenFile(FileChannel channel) implements File {
        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            int total = 0;
            while (target.hasRemaining()) {
                int count = channel.read(nextPart(target), position + total);
                if (count < 0) {
                    break;
                }
                target.position(target.position() + count);
                total += count;
            }
            return total;
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            for (long next = position; source.hasRemaining(); ) {
                int count = channel.write(nextPart(source), next);
                source.position(source.position() + count);
                next += count;
            }
        }

        private static ByteBuffer nextPart(ByteBuffer buffer) {
            return buffer.slice(buffer.position(), Math.min(buffer.remaining(), MAX_TRANSFER_BYTES));
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public void truncate(long size) throws IOException {
            channel.truncate(size);
        }

        @Override
        public void force() throws IOException {
            channel.force(false);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
