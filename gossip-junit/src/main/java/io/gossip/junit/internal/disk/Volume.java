/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.disk;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A disk with its page cache. It outlives processes and can move between machines.
 *
 * <p>A task of a simulation cannot block, so it runs ahead: each operation takes effect at once for the tasks, and is also queued
 * with the time at which the disk completes it. The end of a process discards the operations whose time has not come. A crash can
 * therefore fall between any two operations of one task. The disk performs one operation at a time.
 */
public final class Volume {
    private record Operation(long dueNanos, Mount issuer, Inode inode, Consumer<Inode.State> effect) {}

    private final Inode root = new Inode(true);
    private final Deque<Operation> queue = new ArrayDeque<>();
    private final Map<Inode, Mount> locks = new HashMap<>();
    private final SplittableRandom random;
    private long slowNanos;
    private int fillings;
    private int failures;

    public Volume(SplittableRandom random) {
        this.random = random;
    }

    /** Makes each flush take longer, and returns the action that ends this fault. */
    public Runnable slow(long nanos) {
        slowNanos += nanos;
        return () -> slowNanos -= nanos;
    }

    /** Keeps files from growing, and returns the action that ends this fault. */
    public Runnable fill() {
        fillings++;
        return () -> fillings--;
    }

    /** Makes flushes fail, and returns the action that ends this fault. */
    public Runnable fail() {
        failures++;
        return () -> failures--;
    }

    /** Changes one byte in each file whose name matches. */
    public void corrupt(Predicate<String> name) {
        settle();
        visit(root, "", (path, inode) -> {
            long size = inode.present().content().size();
            if (size > 0 && name.test(path.substring(path.lastIndexOf('/') + 1))) {
                inode.present().content().corrupt(random.nextLong(size));
                inode.rewind();
            }
        });
    }

    /** Deletes everything. */
    public void wipe() {
        settle();
        root.set(state -> state.entries().change(Map::clear));
    }

    /** Loses unflushed data. All processes must have ended. */
    public void losePower() {
        visit(root, "", (path, inode) -> {
            inode.present().content().losePower(random);
            inode.present().entries().losePower(random);
            inode.rewind();
        });
    }

    /** {@return the absolute paths of all files at this time} */
    public List<String> files(long nowNanos) {
        complete(nowNanos);
        List<String> paths = new ArrayList<>();
        visit(root, "", (path, inode) -> {
            if (!inode.isDirectory()) {
                paths.add(path);
            }
        });
        return paths;
    }

    /** {@return the content of a file, with all writes that have been issued} */
    public byte[] read(Path file) {
        settle();
        Inode inode = find(file);
        if (inode == null) {
            throw new IllegalArgumentException("The simulated disk has no file " + file);
        }
        ByteBuffer bytes =
                ByteBuffer.allocate(Math.toIntExact(inode.ahead().content().size()));
        inode.ahead().content().read(bytes, 0);
        return bytes.array();
    }

    /** {@return the file whose flushed name is a path at this time; null if there is none} Looking changes nothing. */
    public @Nullable FlushedFile flushed(Path file, long nowNanos) {
        complete(nowNanos);
        Inode inode = root;
        for (Path name : absolute(file)) {
            inode = inode.present().entries().flushed().get(name.toString());
            if (inode == null) {
                return null;
            }
        }
        return new FlushedFile(inode);
    }

    /** Creates or replaces a file durably, with its directories. Null deletes it. */
    public void write(Path file, byte @Nullable [] bytes) {
        settle();
        Inode inode = new Inode(false);
        if (bytes != null) {
            inode.set(state -> state.content().write(bytes, 0));
        }
        createParents(file)
                .set(state -> state.entries()
                        .change(names -> names.compute(name(file), (name, old) -> bytes == null ? null : inode)));
    }

    private static void visit(Inode inode, String path, BiConsumer<String, Inode> visitor) {
        visitor.accept(path, inode);
        inode.present().entries().current().forEach((name, child) -> visit(child, path + "/" + name, visitor));
    }

    @Nullable
    Inode find(Path path) {
        Inode inode = root;
        for (Path name : absolute(path)) {
            inode = inode.ahead().entries().current().get(name.toString());
            if (inode == null) {
                return null;
            }
        }
        return inode;
    }

    /** {@return the directory of a path} */
    Inode createParents(Path path) {
        Path parent = parent(path);
        Inode found = find(parent);
        if (found != null) {
            return found;
        }
        Inode created = new Inode(true);
        createParents(parent).set(state -> state.entries().change(names -> names.put(name(parent), created)));
        return created;
    }

    static Path parent(Path path) {
        return Objects.requireNonNullElse(absolute(path).getParent(), path);
    }

    static String name(Path path) {
        return String.valueOf(absolute(path).getFileName());
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    boolean isFull() {
        return fillings > 0;
    }

    boolean isFailing() {
        return failures > 0;
    }

    Map<Inode, Mount> locks() {
        return locks;
    }

    long writeNanos() {
        return random.nextLong(5_000, 50_000);
    }

    long flushNanos() {
        return slowNanos + random.nextLong(200_000, 2_000_000);
    }

    /** {@return the time at which the operation completes} */
    long issue(Mount issuer, long startNanos, long nanos, Inode inode, Consumer<Inode.State> effect) {
        long dueNanos = nanos
                + (queue.isEmpty()
                        ? startNanos
                        : Math.max(startNanos, queue.getLast().dueNanos()));
        effect.accept(inode.ahead());
        queue.add(new Operation(dueNanos, issuer, inode, effect));
        return dueNanos;
    }

    void complete(long nowNanos) {
        while (!queue.isEmpty() && queue.getFirst().dueNanos() <= nowNanos) {
            Operation operation = queue.remove();
            operation.effect().accept(operation.inode().present());
        }
    }

    /** Completes all operations early, so that both states of each inode agree. */
    private void settle() {
        complete(Long.MAX_VALUE);
    }

    void unmount(Mount mount, long nowNanos) {
        complete(nowNanos);
        locks.values().removeIf(mount::equals);
        Set<Inode> changed = new LinkedHashSet<>();
        // An operation of another process may depend on those before it.
        while (!queue.isEmpty() && queue.getLast().issuer().equals(mount)) {
            changed.add(queue.removeLast().inode());
        }
        if (!changed.isEmpty()) {
            settle();
            changed.forEach(Inode::rewind);
        }
    }
}
