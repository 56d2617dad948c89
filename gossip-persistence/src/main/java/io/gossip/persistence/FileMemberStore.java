/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence;

import io.gossip.transport.internal.logging.Loggers;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import io.gossip.transport.store.MemberStore;
import io.gossip.transport.store.MemoryImage;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Remembers in a directory: in the file {@code member.log}, to which each change is appended and flushed, and which is
 * written anew when it has grown to several times what it is worth. The directory holds one node; the file {@code lock}
 * keeps a second one out.
 *
 * <p>It is a log of text and no database, for there is little to store, and it is read only once. Each line stands for
 * itself, so a damaged one costs no other; and people can read, search and mend it.
 *
 * <p>The store holds a copy of what it remembers in memory, which shares its texts with the node.
 *
 * <p><b>Threads:</b> one call at a time, as {@link MemberStore} says.
 */
public final class FileMemberStore implements MemberStore {
    /** The log is written anew when it is this many times as long as it was when that was done last, … */
    static final int GROWTH = 4;

    /** … and this much longer still: for a short one it is not worth the while. */
    static final long SMALL_BYTES = 1 << 20;

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

    private final Path directory;
    private final Path file;
    private final LogFile log;
    private final Logger logger = Loggers.of(FileMemberStore.class);
    private @Nullable DirectoryLock lock;
    private MemoryImage image = new MemoryImage();
    private boolean toldOfChange;

    /**
     * A store that touches nothing before it is opened.
     *
     * @param directory where to remember; created if it is missing and its parent is not
     */
    public FileMemberStore(Path directory) {
        this.directory = directory;
        this.file = directory.resolve("member.log");
        this.log = new LogFile(file);
    }

    /** {@return the directory} */
    public Path directory() {
        return directory;
    }

    @Override
    public MemberMemory open() throws IOException {
        if (lock != null) {
            throw new IOException(
                    "data directory " + directory + " is in use: a store serves one member, make another store");
        }
        prepareDirectory();
        boolean wasUsed = DirectoryLock.isLeftIn(directory);
        DirectoryLock taken = takeLock();
        try {
            image = read(wasUsed);
            compact();
            MemberMemory memory = image.memory();
            lock = taken;
            return memory;
        } catch (IOException e) {
            giveUp(taken);
            throw new IOException("cannot use data directory " + directory + ": " + reason(e), e);
        } catch (RuntimeException | Error e) {
            giveUp(taken);
            throw e;
        }
    }

    private DirectoryLock takeLock() throws IOException {
        try {
            return DirectoryLock.take(directory);
        } catch (IOException e) {
            throw new IOException(named(e), e);
        }
    }

    @Override
    public void append(List<MemberRecord> records) throws IOException {
        DirectoryLock held = lock;
        if (held == null) {
            throw new IOException(this + " is not open");
        }
        try {
            byte[] lines = RecordLineCodec.write(takeIn(records));
            held.keep(log::holdsNoOther);
            if (!log.isOpen() || log.isLongerThan(GROWTH, SMALL_BYTES)) {
                compact();
            } else if (log.append(lines)) {
                toldOfChange = false;
            } else {
                tellOfChange();
                compact();
            }
            held.keep(log::holdsNoOther); // who took the directory before this may not have read what was written
        } catch (IOException e) {
            // What the file holds now is unknown, after a failed flush even in the parts that were written before. It
            // must not be appended to; the next attempt writes it anew.
            closeLog();
            throw new IOException(named(e), e);
        } catch (RuntimeException | Error e) { // out of memory, for one: the file lacks what the image holds
            closeLog();
            throw e;
        }
    }

    // Once, should each write find it so: some network file systems are late with the time of a change.
    private void tellOfChange() {
        if (!toldOfChange) {
            toldOfChange = true;
            logger.log(
                    Level.WARNING,
                    file + " was changed, moved or deleted by somebody else: writing it anew, with all that the member"
                            + " knows. Stop the member before you touch it");
        }
    }

    // The log knows no record that stands for many others.
    private List<MemberRecord> takeIn(List<MemberRecord> records) {
        List<MemberRecord> plain = new ArrayList<>();
        for (MemberRecord record : records) {
            if (record instanceof MemberRecord.OnlyKeys only) {
                plain.addAll(image.gone(only));
            } else {
                plain.add(record);
            }
            image.add(record);
        }
        return plain;
    }

    @Override
    public void close() {
        DirectoryLock held = lock;
        lock = null;
        if (held != null) {
            giveUp(held);
        }
    }

    /** {@return words that name the directory, for messages} */
    @Override
    public String toString() {
        return "data directory " + directory;
    }

    private void giveUp(DirectoryLock held) {
        closeLog();
        try {
            held.release();
        } catch (IOException e) {
            logger.log(Level.WARNING, "cannot unlock data directory " + directory + ": " + reason(e));
        }
    }

    private void prepareDirectory() throws IOException {
        try {
            DurableFiles.createDirectory(directory);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) {
                throw new IOException("data directory " + directory + " is a file: name a directory", e);
            }
        } catch (NoSuchFileException e) {
            throw new IOException(
                    "data directory " + directory + " cannot be created: its parent does not exist, create that", e);
        } catch (IOException e) {
            throw new IOException("data directory " + directory + " cannot be created: " + reason(e), e);
        }
        if (!Files.isWritable(directory)) {
            throw new IOException("data directory " + directory
                    + " is not writable: change its owner or permissions, or name another one");
        }
    }

    private MemoryImage read(boolean wasUsed) throws IOException {
        if (Files.notExists(file)) {
            if (wasUsed) {
                logger.log(
                        Level.WARNING,
                        file + " is gone, though a member has used this directory: beginning anew, without the keys of"
                                + " its last run. If that is not meant, stop the member and put the file back");
            }
            return new MemoryImage();
        }
        ParsedLog reading;
        try (InputStream in = Files.newInputStream(file)) {
            reading = ParsedLog.of(in);
        }
        if (reading.format() == ParsedLog.Format.LATER) {
            throw new IOException(file.getFileName() + " was written by a later version: run that version again, "
                    + "or name another directory to begin anew");
        }
        if (reading.isDamaged()) {
            setAside(reading);
        } else if (reading.cutBytes() > 0) {
            logger.log(
                    Level.WARNING,
                    file + " ends in the middle of a line: its last write was interrupted, and nobody was told that it"
                            + " was done, or somebody cut the file. Starting with all whole lines, without the last "
                            + reading.cutBytes() + " bytes");
        }
        return reading.image();
    }

    // A copy, not the file itself: until the next one is in place, this is the best there is.
    // It is on the disk before the next one takes the place of the file.
    private void setAside(ParsedLog reading) throws IOException {
        Path aside = file.resolveSibling("member.log.damaged-" + STAMP.format(Instant.now()));
        DurableFiles.copy(file, aside);
        String what = reading.format() == ParsedLog.Format.KNOWN
                ? reading.damagedLines() + " lines are damaged; starting with all others"
                : "does not begin like a log of a member; starting with the lines that are whole";
        logger.log(Level.WARNING, file + ": " + what + ". Set aside as " + aside);
    }

    private void compact() throws IOException {
        log.replace(out -> {
            out.write(ParsedLog.HEADER);
            RecordLineCodec.write(image.records(), out);
        });
    }

    private void closeLog() {
        try {
            log.close();
        } catch (IOException e) {
            logger.log(Level.DEBUG, "closing " + file, e);
        }
    }

    private String named(IOException e) {
        String reason = reason(e);
        return reason.startsWith(toString()) ? reason : this + ": " + reason;
    }

    // Exceptions of the file system often say no more than the name of the file; their class says the rest.
    private static String reason(IOException e) {
        if (e.getClass() == IOException.class && e.getMessage() != null) {
            return e.getMessage();
        }
        return e.getMessage() == null
                ? e.getClass().getSimpleName()
                : e.getClass().getSimpleName() + " " + e.getMessage();
    }
}
