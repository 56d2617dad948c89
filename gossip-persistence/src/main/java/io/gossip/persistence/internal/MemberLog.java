/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import io.gossip.persistence.FileMemberStore;
import io.gossip.transport.internal.environment.Disk;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.persistence.MemoryImage;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import io.gossip.transport.store.MemberStore;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link FileMemberStore}, on any disk. */
public final class MemberLog implements MemberStore {
    /**
     * The log is compacted when it exceeds this multiple of its last compacted size, plus
     * {@link #COMPACTION_SLACK_BYTES}.
     */
    static final int COMPACTION_FACTOR = 4;

    /** The additional growth that is allowed before a compaction, because compacting a short log is not worthwhile. */
    static final long COMPACTION_SLACK_BYTES = 1 << 20;

    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

    private final Disk disk;
    private final LongSupplier wallMillis;
    private final Path directory;
    private final Path file;
    private final boolean storesKeys;
    private final StateLogWriter log;
    private final Logger logger = VertxAwareLoggerFactory.of(FileMemberStore.class);
    private @Nullable DataDirectoryLock lock;
    private MemoryImage image = new MemoryImage();
    private boolean hasWarnedOfChange;

    /**
     * Creates a store. It does not access the file system until it is opened.
     *
     * @param directory the data directory; {@link #open} creates it if it is missing, provided that its parent exists
     * @param storesKeys whether the log has the member's keys. Only then does a damaged line prevent the start: a member writes its
     *     identity and its peers again
     */
    public MemberLog(Disk disk, LongSupplier wallMillis, Path directory, boolean storesKeys) {
        this.storesKeys = storesKeys;
        this.disk = disk;
        this.wallMillis = wallMillis;
        this.directory = directory;
        this.file = directory.resolve("member.log");
        this.log = new StateLogWriter(disk, file);
    }

    @Override
    public MemberMemory open() throws IOException {
        if (lock != null) {
            throw new IOException("data directory " + directory
                    + " is in use: this store is already open. Create one store per member");
        }
        prepareDirectory();
        boolean wasUsed = DataDirectoryLock.wasUsedBefore(disk, directory);
        DataDirectoryLock acquired = acquireLock();
        try {
            restrictAccess();
            image = read(wasUsed);
            compact();
            MemberMemory memory = image.memory();
            lock = acquired;
            return memory;
        } catch (IOException e) {
            release(acquired);
            throw new IOException("cannot use data directory " + directory + ": " + reason(e), e);
        } catch (RuntimeException | Error e) {
            release(acquired);
            throw e;
        }
    }

    /** The files may come from a backup, or from a process with a wider umask. */
    private void restrictAccess() {
        try {
            disk.restrict(directory, name -> name.startsWith("member.log") || name.equals("lock"));
        } catch (IOException e) { // a mounted volume often belongs to root; the compaction still creates a private log
            logger.log(Level.DEBUG, "cannot restrict the permissions of " + directory, e);
        }
    }

    private DataDirectoryLock acquireLock() throws IOException {
        try {
            return DataDirectoryLock.acquire(disk, directory);
        } catch (IOException e) {
            throw new IOException(messageWithDirectory(e), e);
        }
    }

    @Override
    public void append(List<MemberRecord> records) throws IOException {
        DataDirectoryLock held = lock;
        if (held == null) {
            throw new IOException(this + " is not open. Call open() before append(), and do not use a closed store");
        }
        try {
            byte[] lines = RecordLineCodec.write(applyToImage(records));
            held.ensureHeld(log::isUnchangedOrMissing);
            if (!log.isOpen() || log.isLongerThan(COMPACTION_FACTOR, COMPACTION_SLACK_BYTES)) {
                compact();
            } else if (log.append(lines)) {
                hasWarnedOfChange = false;
            } else {
                warnOfExternalChange();
                compact();
            }
            held.ensureHeld(log::isUnchangedOrMissing); // another member may have opened the directory before the write
        } catch (IOException e) {
            // The content of the file is now unknown. After a failed flush, that includes earlier writes. Closing the
            // log prevents further appends, and makes the next attempt rewrite it.
            closeLog();
            throw new IOException(messageWithDirectory(e), e);
        } catch (RuntimeException | Error e) { // for example out of memory; the file lacks records that the image has
            closeLog();
            throw e;
        }
    }

    // Warns once for consecutive occurrences, because some network file systems update modification times late.
    private void warnOfExternalChange() {
        if (!hasWarnedOfChange) {
            hasWarnedOfChange = true;
            logger.log(
                    Level.WARNING,
                    file + " was changed, moved or deleted externally. Rewriting it from the member's current"
                            + " state. Stop the member before you modify this file");
        }
    }

    // Updates the image, and expands OnlyKeys into single deletions, because the log format has no such record.
    private List<MemberRecord> applyToImage(List<MemberRecord> records) {
        List<MemberRecord> expanded = new ArrayList<>();
        for (MemberRecord record : records) {
            if (record instanceof MemberRecord.OnlyKeys only) {
                expanded.addAll(image.gone(only));
            } else {
                expanded.add(record);
            }
            image.add(record);
        }
        return expanded;
    }

    @Override
    public void close() {
        DataDirectoryLock held = lock;
        lock = null;
        if (held != null) {
            release(held);
        }
    }

    /** {@return a description that names the directory, for messages} */
    @Override
    public String toString() {
        return "data directory " + directory;
    }

    private void release(DataDirectoryLock held) {
        closeLog();
        try {
            held.release();
        } catch (IOException e) {
            logger.log(
                    Level.WARNING,
                    "cannot unlock data directory " + directory + ": " + reason(e)
                            + ". No action is needed, unless another member finds the directory in use; then end this process");
        }
    }

    private void prepareDirectory() throws IOException {
        try {
            DurableFileOperations.createDirectory(disk, directory);
        } catch (FileAlreadyExistsException e) {
            Disk.Attributes found = disk.attributes(directory);
            if (found == null || !found.isDirectory()) {
                throw new IOException("data directory " + directory + " is a file. Specify a directory", e);
            }
            forceName();
        } catch (NoSuchFileException e) {
            throw new IOException(
                    "data directory " + directory
                            + " cannot be created: its parent does not exist. Create the parent directory first",
                    e);
        } catch (AccessDeniedException e) {
            throw new IOException(
                    "data directory " + directory
                            + " cannot be created: permission denied. Create it for the user of this process, or use another directory",
                    e);
        } catch (IOException e) {
            throw new IOException(
                    "data directory " + directory + " cannot be created: " + reason(e)
                            + ". Check the path and its disk, or use another directory",
                    e);
        }
        if (!disk.isWritable(directory)) {
            throw new IOException("data directory " + directory
                    + " is not writable. Change its owner or permissions, or use another directory");
        }
    }

    // Whoever created the directory may not have flushed its name, for example because it was killed.
    private void forceName() {
        try {
            DurableFileOperations.forceParent(disk, directory);
        } catch (IOException e) { // the parent of a mount point may be unreadable, or unable to flush
            logger.log(Level.DEBUG, "cannot flush the parent of " + directory, e);
        }
    }

    private MemoryImage read(boolean wasUsed) throws IOException {
        if (!disk.exists(file)) {
            if (wasUsed) {
                logger.log(
                        Level.WARNING,
                        file + " is missing, although a member has used this directory. Starting without the keys of"
                                + " its last run. If that is not intended, stop the member and restore the file");
            }
            return new MemoryImage();
        }
        ParsedStateLog parsed;
        try (Disk.File in = disk.open(file, Disk.Mode.READ)) {
            parsed = ParsedStateLog.of(DurableFileOperations.input(in, 0));
        }
        if (parsed.format() == ParsedStateLog.Format.LATER) {
            throw new IOException(file.getFileName() + " was written by a later version. Run that version again, "
                    + "or use another directory to start without stored state");
        }
        if (parsed.isDamaged() && storesKeys) {
            throw new IOException(refusal(parsed));
        }
        if (parsed.isDamaged()) {
            backUp("line " + parsed.firstDamagedLine() + " is damaged", "Check the disk");
        } else if (parsed.unwrittenLines() > 0) {
            backUp(
                    "some sectors have only zeros, as after a power cut during a write that was not acknowledged",
                    "No action is needed after a power cut; otherwise, check the disk and this member's keys");
        } else if (parsed.format() == ParsedStateLog.Format.UNREADABLE) {
            logger.log(
                    Level.WARNING,
                    file + " is empty. Starting without the keys of the last run. If that is not intended, stop the"
                            + " member and restore the file");
        } else if (parsed.truncatedBytes() > 0) {
            logger.log(
                    Level.WARNING,
                    file + " ends with an incomplete line. Either the last write was interrupted before it was"
                            + " acknowledged, or the file was truncated. Loading all complete lines and ignoring the last "
                            + parsed.truncatedBytes()
                            + " bytes. No action is needed after a crash; otherwise, check this member's keys");
        }
        return parsed.image();
    }

    private String refusal(ParsedStateLog parsed) {
        String line = "line " + parsed.firstDamagedLine() + " of " + file.getFileName();
        String count = parsed.damagedLines() == 1 ? "" : " (the first of " + parsed.damagedLines() + " damaged lines)";
        return parsed.format() == ParsedStateLog.Format.UNREADABLE
                ? line + " is not the header 'gossip-member 1'" + count + ". The file is unchanged. Check the disk."
                        + " Then restore a backup, or correct that line, or rename the file to start without stored state"
                : line + " is damaged" + count + ", and skipping it could bring back a deleted key or an old value."
                        + " The file is unchanged. Check the disk. Then restore a backup, or delete that line to start"
                        + " without its change, and check this member's keys";
    }

    // Copies the log instead of moving it, because it is the best available data until its replacement is in place. The
    // copy is flushed before the log is replaced.
    private void backUp(String problem, String remedy) throws IOException {
        Path backup = file.resolveSibling(
                "member.log.damaged-" + TIMESTAMP.format(Instant.ofEpochMilli(wallMillis.getAsLong())));
        DurableFileOperations.copy(disk, file, backup);
        logger.log(
                Level.WARNING,
                file + ": " + problem + ". Loading all intact lines. The file was copied to " + backup + ". " + remedy);
    }

    private void compact() throws IOException {
        log.replace(out -> {
            out.write(ParsedStateLog.HEADER);
            RecordLineCodec.write(image.records(), out);
        });
    }

    private void closeLog() {
        try {
            log.close();
        } catch (IOException e) {
            logger.log(Level.DEBUG, "failed to close " + file, e);
        }
    }

    private String messageWithDirectory(IOException e) {
        String reason = reason(e);
        return reason.startsWith(toString()) ? reason : this + ": " + reason;
    }

    // The message of a file system exception is often only the file name, and its class gives the cause.
    private static String reason(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "permission denied for " + e.getMessage() + ". Give the user of this process read and write access";
        }
        if (e.getClass() == IOException.class && e.getMessage() != null) {
            return e.getMessage();
        }
        return e.getMessage() == null
                ? e.getClass().getSimpleName()
                : e.getClass().getSimpleName() + " " + e.getMessage();
    }
}
