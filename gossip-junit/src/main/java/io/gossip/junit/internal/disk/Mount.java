/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.disk;

import io.gossip.transport.internal.environment.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The use of a {@link Volume} by one process. The parents of a new directory always exist, so that any configured path works. */
public final class Mount implements Disk {
    /** The clocks of the process. */
    public interface Time {
        /** {@return the monotonic time of the machine} */
        long nowNanos();

        /** {@return the time up to which the calling thread has run ahead} Throws if that thread must not block. */
        long threadNanos();

        /** Lets the calling thread run ahead. */
        void blockUntil(long nanos);
    }

    private final Volume volume;
    private final Time time;
    private boolean hasEnded;

    public Mount(Volume volume, Time time) {
        this.volume = volume;
        this.time = time;
    }

    /** Ends the process. Its locks are released, and its completed writes stay in the page cache. */
    public void end() {
        hasEnded = true;
        volume.unmount(this, time.nowNanos());
    }

    @Override
    public File open(Path file, Mode mode) throws IOException {
        Inode inode = mode == Mode.CREATE ? findOrCreate(file) : require(file);
        if (inode.isDirectory()) {
            throw new FileSystemException(file.toString(), null, "Is a directory");
        }
        File open = new OpenFile(inode, mode);
        if (mode == Mode.CREATE) {
            open.truncate(0);
        }
        return open;
    }

    @Override
    public @Nullable Attributes attributes(Path path) {
        Inode inode = find(path);
        if (inode == null) {
            return null;
        }
        Content content = inode.ahead().content();
        return new Attributes(inode.isDirectory(), content.size(), inode, content.version());
    }

    @Override
    public boolean isWritable(Path path) {
        return find(path) != null;
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return List.copyOf(require(directory).ahead().entries().current().keySet());
    }

    @Override
    public void createDirectory(Path directory) throws IOException {
        if (exists(directory)) {
            throw new FileAlreadyExistsException(directory.toString());
        }
        volume.createParents(directory);
        create(directory, true);
    }

    @Override
    public void rename(Path file, Path target) throws IOException {
        if (!Volume.parent(file).equals(Volume.parent(target))) {
            throw new IllegalArgumentException(file + " and " + target + " are in different directories");
        }
        Inode inode = require(file);
        changeParent(file, names -> {
            names.remove(Volume.name(file));
            names.put(Volume.name(target), inode);
        });
    }

    @Override
    public void delete(Path file) throws IOException {
        if (exists(file)) {
            changeParent(file, names -> names.remove(Volume.name(file)));
        }
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        flush(require(directory), state -> state.entries().force());
    }

    @Override
    public @Nullable Closeable tryLock(Path file) throws IOException {
        Inode inode = findOrCreate(file);
        Mount holder = volume.locks().putIfAbsent(inode, this);
        if (equals(holder)) {
            throw new OverlappingFileLockException();
        }
        return holder != null ? null : () -> volume.locks().remove(inode, this);
    }

    private @Nullable Inode find(Path path) {
        time.threadNanos(); // rejects event loops
        return volume.find(path);
    }

    private Inode require(Path path) throws NoSuchFileException {
        Inode inode = find(path);
        if (inode == null) {
            throw new NoSuchFileException(path.toString());
        }
        return inode;
    }

    private Inode findOrCreate(Path file) throws IOException {
        Inode inode = find(file);
        return inode != null ? inode : create(file, false);
    }

    private Inode create(Path path, boolean isDirectory) throws IOException {
        Inode inode = new Inode(isDirectory);
        changeParent(path, names -> names.put(Volume.name(path), inode));
        return inode;
    }

    private void changeParent(Path path, Consumer<Map<String, Inode>> change) throws IOException {
        Inode parent = require(Volume.parent(path));
        if (!parent.isDirectory()) {
            throw new FileSystemException(path.toString(), null, "Not a directory");
        }
        issue(volume.writeNanos(), parent, state -> state.entries().change(change));
    }

    private void flush(Inode inode, Consumer<Inode.State> effect) throws IOException {
        if (volume.isFailing()) {
            issue(volume.flushNanos(), inode, state -> state.content().failToForce());
            throw new IOException("Input/output error");
        }
        issue(volume.flushNanos(), inode, effect);
    }

    private void issue(long nanos, Inode inode, Consumer<Inode.State> effect) throws IOException {
        if (hasEnded) {
            throw new ClosedChannelException();
        }
        volume.complete(time.nowNanos());
        time.blockUntil(volume.issue(this, time.threadNanos(), nanos, inode, effect));
    }

    private final class OpenFile implements File {
        private final Inode inode;
        private final Mode mode;
        private boolean isClosed;

        OpenFile(Inode inode, Mode mode) {
            this.inode = inode;
            this.mode = mode;
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            return inode().ahead().content().read(target, position);
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            boolean fits = !volume.isFull() || position + source.remaining() <= size();
            byte[] bytes = new byte[fits ? source.remaining() : source.remaining() / 2];
            source.get(bytes);
            change(state -> state.content().write(bytes, position));
            if (!fits) {
                throw new IOException("No space left on device");
            }
        }

        @Override
        public long size() throws IOException {
            return inode().ahead().content().size();
        }

        @Override
        public void truncate(long size) throws IOException {
            change(state -> state.content().truncate(size));
        }

        @Override
        public void force() throws IOException {
            flush(inode(), state -> state.content().force());
        }

        @Override
        public void close() {
            isClosed = true;
        }

        private void change(Consumer<Inode.State> effect) throws IOException {
            if (mode == Mode.READ) {
                throw new NonWritableChannelException();
            }
            issue(volume.writeNanos(), inode(), effect);
        }

        private Inode inode() throws ClosedChannelException {
            time.threadNanos(); // rejects event loops
            if (isClosed) {
                throw new ClosedChannelException();
            }
            return inode;
        }
    }
}
