/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import io.gossip.consistent.internal.message.LogPosition;
import io.gossip.consistent.internal.message.StoredGroup;
import io.gossip.consistent.internal.message.StoredRecord;
import io.gossip.transport.internal.environment.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The Raft log and the former logs in a directory. A crash between any two file operations leaves the old log or the new one.
 *
 * <p>It remembers what it has flushed. After a failure, it therefore {@linkplain #reload reloads} only a log that has all of that.
 *
 * <p><b>Threads:</b> blocking, and used by one thread at a time. Another one may call {@link #prepareCheckpoint}.
 */
final class LogDirectory implements Closeable {
    private static final String LOCK = "lock";
    private static final String LOG = "raft.log";
    private static final String CHECKPOINT = LOG + ".new";
    private static final String NEXT = LOG + ".next";
    private static final String DAMAGED = LOG + ".damaged-";
    private static final String RETIRED = LOG + ".retired-";

    /** The prefix of a group's name that keeps its retired logs from ever being deleted. */
    static final String DISPLACED = "displaced-";

    private static final int MAX_RETIRED = 2;
    private static final int MAX_GROUP_LENGTH = 64;
    private static final Comparator<StoredReplica> PROGRESS =
            Comparator.comparingInt(StoredReplica::lastTerm).thenComparingLong(StoredReplica::lastIndex);

    /** The content of a directory at the start. {@code flushNanos} is a first measurement of the disk. */
    record Found(
            LogContent content,
            @Nullable StoredReplica retired,
            @Nullable String damage,
            long flushNanos) {}

    private final Disk disk;
    private final Path directory;
    private final Path path;
    private @Nullable BatchFile log;
    private @Nullable Object key;

    /** The file that the caller keeps locked and open, so that no other can get its key. */
    private Disk.@Nullable Attributes lock;

    /** The log as it was last flushed, or null if there has been none. */
    private BatchFile.@Nullable Version flushed;

    /** The complete file that was last about to replace the log. */
    private BatchFile.@Nullable Version successor;

    LogDirectory(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
        this.path = directory.resolve(LOG);
    }

    Path path() {
        return path;
    }

    /** Reads the log, and makes what it has read durable: a killed process leaves unflushed pages and names. */
    Found load(LongSupplier nanoTime) throws IOException {
        lock = disk.attributes(directory.resolve(LOCK));
        return load(nanoTime, false);
    }

    /**
     * Like {@link #load}, after a failure and {@link #close}. The log is then written to a new file, which shows that the disk works
     * and has room, and leaves the pages behind whose flush has failed.
     *
     * @throws LostLogException if the directory was unmounted or emptied, or its log was replaced or damaged
     */
    Found reload(LongSupplier nanoTime, long salt) throws IOException {
        Disk.Attributes found = disk.attributes(directory.resolve(LOCK));
        if (lock != null && (found == null || !Objects.equals(found.key(), lock.key()))) {
            throw new LostLogException(directory + " was unmounted, emptied or replaced");
        }
        prepareCheckpoint(List.of(), salt).close(); // fails before the whole log is read in vain
        Found loaded = load(nanoTime, true);
        if (log != null) {
            List<Closeable> former = new ArrayList<>();
            try (Draft draft = prepareCheckpoint(loaded.content.records(), salt)) {
                switchTo(draft, List.of(), former::add);
            } finally {
                for (Closeable file : former) {
                    file.close();
                }
            }
        }
        return loaded;
    }

    private Found load(LongSupplier nanoTime, boolean isReload) throws IOException {
        finishReplacement();
        LogContent content = new LogContent();
        if (disk.exists(path)) {
            try {
                BatchFile file = new BatchFile(disk, path, Disk.Mode.WRITE);
                use(file);
                file.read(BatchFile.Kind.LOG, content);
                if (isReload && !isOwn(file.version())) {
                    throw new LostLogException(path + " was replaced by another file or an older copy");
                }
                file.recover();
                noteFlushed(file);
            } catch (DamagedFileException e) {
                if (isReload) {
                    throw new LostLogException(String.valueOf(e.getMessage()));
                }
                close();
                content = new LogContent();
                disk.forceDirectory(directory); // or a deleted draft could return, and take the place of the log
                setAside(path, DAMAGED);
            } catch (BatchFile.ReadException e) {
                // The error may pass, and the log may be the only copy, so the operator decides.
                throw new IOException(
                        e.getMessage() + ". Check the disk. If the other voters work, rename the file to " + DAMAGED
                                + (lastNumber(DAMAGED) + 1) + ", and this member gets a new replica from them",
                        e);
            }
        } else if (flushed != null) {
            throw new LostLogException(path + " was deleted");
        }
        long begin = nanoTime.getAsLong();
        disk.forceDirectory(directory);
        long flushNanos = nanoTime.getAsLong() - begin;
        String damage = log == null ? examineDamaged(content) : null;
        return new Found(
                content, content.group == null ? null : bestRetired(content.group.name(), content), damage, flushNanos);
    }

    private boolean isOwn(BatchFile.Version found) {
        return (flushed != null && found.continues(flushed)) || (successor != null && found.continues(successor));
    }

    private void noteFlushed(BatchFile file) {
        flushed = file.version();
        successor = null;
    }

    private void finishReplacement() throws IOException {
        Path next = directory.resolve(NEXT);
        // It was complete before the log was retired. If it is not now, it is set aside like any damaged log.
        if (disk.exists(next) && !disk.exists(path) && (hasRetired() || damageOf(next, record -> {}) == null)) {
            try (Disk.File file = disk.open(next, Disk.Mode.WRITE)) {
                file.force();
            }
            disk.forceDirectory(directory); // or a power cut could undo the retirement, but keep this renaming
            disk.rename(next, path);
        }
        disk.delete(next);
        disk.delete(directory.resolve(CHECKPOINT));
    }

    /** Salvages the group from the log that was set aside last, and returns what is wrong with it; null if there is none. */
    private @Nullable String examineDamaged(LogContent content) throws IOException {
        int last = lastNumber(DAMAGED);
        if (last == 0) {
            return hasRetired() ? path + " is missing, although retired logs show that it existed" : null;
        }
        Path damaged = directory.resolve(DAMAGED + last);
        try {
            String damage = damageOf(damaged, record -> {
                if (record instanceof StoredGroup) {
                    content.accept(record);
                }
            });
            return damage == null ? damaged + " was damaged when it was set aside" : damage;
        } catch (IOException e) {
            return damaged + " was set aside, and cannot be read";
        }
    }

    /** {@return the most advanced retired replica of a group} {@code current} is the content of the log. */
    private @Nullable StoredReplica bestRetired(String group, @Nullable LogContent current) throws IOException {
        StoredReplica best = current != null && current.isRetired ? withDataOf(group, current) : null;
        for (int number : numbers(retired(group))) {
            StoredReplica other = withDataOf(group, contentOf(retired(group) + number, true));
            if (other != null && (best == null || PROGRESS.compare(other, best) > 0)) {
                best = other;
            }
        }
        return best;
    }

    @Nullable
    StoredReplica readRetired(String group) throws IOException {
        return bestRetired(group, log == null ? null : contentOf(LOG, true));
    }

    /** Deletes the retired logs whose committed entries the most advanced one has. */
    private void pruneRetired(String group) throws IOException {
        Map<String, StoredReplica> logs = new TreeMap<>();
        for (int number : numbers(retired(group))) {
            StoredReplica replica = withDataOf(group, contentOf(retired(group) + number, false));
            if (replica != null) {
                logs.put(retired(group) + number, replica);
            }
        }
        StoredReplica best = logs.values().stream().max(PROGRESS).orElse(null);
        for (Map.Entry<String, StoredReplica> other : logs.entrySet()) {
            if (best != null
                    && best != other.getValue()
                    && best.end().covers(other.getValue().committed())) {
                disk.delete(directory.resolve(other.getKey()));
            }
        }
    }

    private static @Nullable StoredReplica withDataOf(String group, @Nullable LogContent content) {
        StoredReplica replica = content == null ? null : content.replica;
        return replica != null
                        && replica.lastIndex() > 0
                        && replica.initial().group().equals(group)
                ? replica
                : null;
    }

    /** {@return the content of a file, or null if it is unusable} A retired log must not stop the current one. */
    private @Nullable LogContent contentOf(String name, boolean readsState) {
        LogContent content = new LogContent(readsState);
        try {
            return damageOf(directory.resolve(name), content) == null ? content : null;
        } catch (IOException unreadable) {
            return null;
        }
    }

    private boolean hasRetired() throws IOException {
        return disk.list(directory).stream().anyMatch(name -> name.startsWith(RETIRED));
    }

    private @Nullable String damageOf(Path other, Consumer<StoredRecord> reader) throws IOException {
        try (BatchFile file = new BatchFile(disk, other, Disk.Mode.READ)) {
            file.read(BatchFile.Kind.LOG, reader);
            return null;
        } catch (DamagedFileException e) {
            return e.getMessage();
        }
    }

    /** Adds records durably. {@code salt} is for the case that there is no log yet. */
    void append(List<StoredRecord> records, long salt) throws IOException {
        if (log == null) {
            replace(records, salt, null);
            return;
        }
        log.append(records);
        log.commit();
        // Writes to a deleted file succeed, but nobody will read them.
        Disk.Attributes found = disk.attributes(path);
        if (found == null || !Objects.equals(found.key(), key)) {
            throw new IOException("the file was deleted or replaced while the member was running");
        }
        noteFlushed(log);
    }

    /** Replaces the log. The former one is kept as a retired log of {@code formerGroup}, unless that is null. */
    void replace(List<StoredRecord> records, long salt, @Nullable String formerGroup) throws IOException {
        try (Draft draft = new Draft(disk, directory.resolve(NEXT))) {
            draft.file.begin(BatchFile.Kind.LOG, salt, records);
            draft.file.seal();
            successor = draft.file.version();
            close();
            if (formerGroup != null) {
                draft.keep();
                setAside(path, retired(formerGroup));
                disk.forceDirectory(directory);
            }
            use(draft.renameTo(path));
            noteFlushed(draft.file);
        }
        if (formerGroup != null && numbers(retired(formerGroup)).size() > MAX_RETIRED) {
            pruneRetired(formerGroup);
        }
    }

    /** Writes the bulk of a checkpoint, while the log is still in use. */
    Draft prepareCheckpoint(List<StoredRecord> records, long salt) throws IOException {
        Draft draft = new Draft(disk, directory.resolve(CHECKPOINT));
        try {
            draft.file.begin(BatchFile.Kind.LOG, salt, records);
            draft.file.force();
            return draft;
        } catch (IOException | RuntimeException | Error e) {
            try (draft) {
                throw e;
            }
        }
    }

    /** Completes a checkpoint, and makes it the log. The former file goes to {@code closer}, because freeing it takes long. */
    void switchTo(Draft checkpoint, List<StoredRecord> tail, Consumer<Closeable> closer) throws IOException {
        checkpoint.file.append(tail);
        checkpoint.file.seal();
        successor = checkpoint.file.version();
        if (path.getFileSystem().getSeparator().equals("\\")) {
            close(); // Windows cannot replace an open file
        }
        BatchFile next = checkpoint.renameTo(path);
        closer.accept(log != null ? log : () -> {});
        use(next);
        noteFlushed(next);
    }

    /** Deletes the retired logs that have committed nothing beyond a position; {@return the new names of the others} */
    List<Path> deleteRetired(String group, LogPosition inGroup) throws IOException {
        List<Path> kept = new ArrayList<>();
        for (int number : numbers(retired(group))) {
            Path file = directory.resolve(retired(group) + number);
            LogContent content = contentOf(retired(group) + number, false);
            if (content != null && (content.replica == null || inGroup.covers(content.replica.committed()))) {
                disk.delete(file);
            } else {
                kept.add(setAside(file, retired(DISPLACED + group)));
            }
        }
        return kept;
    }

    /** Flushes the last mark, so that any later damage is detected. */
    void flushMark() throws IOException {
        if (log != null) {
            log.force();
        }
    }

    long length() {
        return log == null ? 0 : log.length();
    }

    long appendedBytes() {
        return log == null ? 0 : log.appendedBytes();
    }

    @Override
    public void close() throws IOException {
        BatchFile open = log;
        log = null;
        if (open != null) {
            open.close();
        }
    }

    private void use(BatchFile file) throws IOException {
        log = file;
        Disk.Attributes found = disk.attributes(path);
        key = found == null ? null : found.key();
    }

    /** The name of a group comes from the network. */
    private static String retired(String group) {
        return RETIRED
                + group.substring(0, Math.min(group.length(), MAX_GROUP_LENGTH)).replaceAll("[^0-9a-z-]", "_") + "-";
    }

    private Path setAside(Path file, String prefix) throws IOException {
        Path target = directory.resolve(prefix + (lastNumber(prefix) + 1));
        disk.rename(file, target);
        return target;
    }

    private int lastNumber(String prefix) throws IOException {
        return numbers(prefix).stream().reduce(0, Math::max);
    }

    private List<Integer> numbers(String prefix) throws IOException {
        return disk.list(directory).stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .filter(number -> number.matches("[1-9][0-9]{0,8}"))
                .map(Integer::valueOf)
                .toList();
    }
}
