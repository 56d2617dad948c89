/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import io.gossip.transport.internal.environment.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One directory in memory, which can show what a power cut would leave before any of its operations. */
final class CrashingDisk implements Disk {
    private static final int SECTOR_BYTES = 512;

    interface Hook {
        void before(String operation) throws IOException;
    }

    Hook hook = operation -> {};
    int openFiles;

    private final Map<String, Content> names = new TreeMap<>();
    private Map<String, Content> flushedNames = new TreeMap<>();
    private final List<Consumer<Map<String, Content>>> unflushedNames = new ArrayList<>();

    private static final class Content {
        byte[] cached = {};
        byte[] flushed = {};
        final BitSet dirty = new BitSet();

        byte[] with(BitSet sectors, int length) {
            byte[] bytes = Arrays.copyOf(flushed, length);
            int end = Math.min(length, cached.length);
            sectors.stream()
                    .map(sector -> sector * SECTOR_BYTES)
                    .filter(at -> at < end)
                    .forEach(at -> System.arraycopy(cached, at, bytes, at, Math.min(SECTOR_BYTES, end - at)));
            return bytes;
        }
    }

    /** {@return a disk with a random part of the unflushed sectors, lengths and names} */
    CrashingDisk afterPowerCut(Random random) {
        Map<String, Content> surviving = new TreeMap<>(flushedNames);
        unflushedNames.stream().filter(change -> random.nextBoolean()).forEach(change -> change.accept(surviving));
        CrashingDisk next = new CrashingDisk();
        surviving.forEach((name, content) -> {
            BitSet sectors = new BitSet();
            int quarters = random.nextInt(5);
            content.dirty.stream()
                    .filter(sector -> random.nextInt(4) < quarters)
                    .forEach(sectors::set);
            next.put(
                    name, content.with(sectors, random.nextBoolean() ? content.cached.length : content.flushed.length));
        });
        return next;
    }

    CrashingDisk put(String name, byte[] bytes) {
        Content content = new Content();
        content.cached = bytes.clone();
        content.flushed = bytes;
        names.put(name, content);
        flushedNames.put(name, content);
        return this;
    }

    byte[] bytes(String name) {
        return Objects.requireNonNull(names.get(name), name).cached.clone();
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    private void change(String operation, Consumer<Map<String, Content>> change) throws IOException {
        hook.before(operation);
        change.accept(names);
        unflushedNames.add(change);
    }

    private Content content(Path path) throws IOException {
        Content content = names.get(name(path));
        if (content == null) {
            throw new NoSuchFileException(path.toString());
        }
        return content;
    }

    @Override
    public File open(Path file, Mode mode) throws IOException {
        if (mode == Mode.CREATE) {
            Content created = new Content();
            change("create", all -> all.put(name(file), created));
        }
        return new Handle(content(file));
    }

    @Override
    public @Nullable Attributes attributes(Path path) {
        Content content = names.get(name(path));
        return content == null ? null : new Attributes(false, content.cached.length, content, 0);
    }

    @Override
    public List<String> list(Path directory) {
        return List.copyOf(names.keySet());
    }

    @Override
    public void rename(Path file, Path target) throws IOException {
        Content moved = content(file);
        change("rename", all -> {
            all.remove(name(file));
            all.put(name(target), moved);
        });
    }

    @Override
    public void delete(Path file) throws IOException {
        if (exists(file)) {
            change("delete", all -> all.remove(name(file)));
        }
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        hook.before("forceDirectory");
        flushedNames = new TreeMap<>(names);
        unflushedNames.clear();
    }

    @Override
    public boolean isWritable(Path path) {
        return true;
    }

    @Override
    public void createDirectory(Path directory) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Closeable tryLock(Path file) {
        throw new UnsupportedOperationException();
    }

    private final class Handle implements File {
        private final Content content;
        private boolean isClosed;

        Handle(Content content) {
            this.content = content;
            openFiles++;
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            hook.before("read");
            int from = (int) Math.min(position, size());
            int count = Math.min(target.remaining(), content.cached.length - from);
            target.put(content.cached, from, count);
            return count;
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            hook.before("write");
            int end = (int) position + source.remaining();
            if (end > size()) {
                content.cached = Arrays.copyOf(content.cached, end);
            }
            source.get(content.cached, (int) position, source.remaining());
            content.dirty.set((int) position / SECTOR_BYTES, (end - 1) / SECTOR_BYTES + 1);
        }

        @Override
        public long size() throws IOException {
            if (isClosed) {
                throw new IOException("closed");
            }
            return content.cached.length;
        }

        @Override
        public void truncate(long size) throws IOException {
            hook.before("truncate");
            content.cached = Arrays.copyOf(content.cached, (int) Math.min(size, size()));
        }

        @Override
        public void force() throws IOException {
            try {
                hook.before("force");
                content.flushed = content.with(content.dirty, (int) size());
            } finally {
                content.dirty.clear(); // also after a failure, as on Linux
            }
        }

        @Override
        public void close() {
            openFiles -= isClosed ? 0 : 1;
            isClosed = true;
        }
    }
}
