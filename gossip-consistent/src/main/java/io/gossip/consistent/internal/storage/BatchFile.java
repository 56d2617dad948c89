/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import static io.gossip.consistent.internal.storage.BatchChain.BATCH_BYTES;
import static io.gossip.consistent.internal.storage.BatchChain.BATCH_HEADER_BYTES;
import static io.gossip.consistent.internal.storage.BatchChain.FIRST_BATCH;
import static io.gossip.consistent.internal.storage.BatchChain.FORMAT;
import static io.gossip.consistent.internal.storage.BatchChain.MAX_BATCH_BYTES;

import io.gossip.consistent.internal.message.StorageCodec;
import io.gossip.consistent.internal.message.StoredRecord;
import io.gossip.transport.internal.environment.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A file of checksummed batches of records, which tells a torn write from damage.
 *
 * <p>Two marks near the start hold a length that is known to be flushed. A mark is written only after that flush, so it may
 * understate but never overstate, and needs no flush of its own.
 *
 * <p><b>Threads:</b> blocking, and used by one thread at a time.
 */
final class BatchFile implements Closeable {
    enum Kind {
        LOG("GOSSIPRL"),
        BACKUP("GOSSIPBK");

        final long magic;

        Kind(String magic) {
            this.magic =
                    ByteBuffer.wrap(magic.getBytes(StandardCharsets.US_ASCII)).getLong();
        }
    }

    /** The disk has failed to read, which says nothing about the content. */
    static final class ReadException extends IOException {
        private static final long serialVersionUID = 1;

        ReadException(Path path, long position, IOException cause) {
            super("Cannot read " + path + " at byte " + position + ": " + cause.getMessage(), cause);
        }
    }

    /** The flush of a small append may have to wait for all that another file has left unflushed. */
    private static final int MAX_UNFLUSHED_BYTES = 8 << 20;

    private final Path path;
    private final Disk.File file;
    private final BatchChain chain = new BatchChain();
    private long length = FIRST_BATCH;
    private long stateEnd = FIRST_BATCH;
    private long flushedLength;
    private int olderMark;

    /** Opens a file. {@link #begin} or {@link #read} must follow. */
    BatchFile(Disk disk, Path path, Disk.Mode mode) throws IOException {
        this.path = path;
        this.file = disk.open(path, mode);
    }

    /** Writes the start of a new file, which counts as damaged until it is {@linkplain #seal sealed}. */
    void begin(Kind kind, long salt, List<StoredRecord> records) throws IOException {
        file.write(chain.header(kind.magic, salt), 0);
        append(records);
        stateEnd = length;
    }

    void append(List<StoredRecord> records) throws IOException {
        for (Iterator<StoredRecord> rest = records.iterator(); rest.hasNext(); ) {
            if (length - flushedLength > MAX_UNFLUSHED_BYTES) {
                force();
            }
            ByteBuffer bytes = chain.batch(rest);
            file.write(bytes, length);
            length += bytes.capacity();
        }
    }

    /** Flushes, and leaves the marks as they are. */
    void force() throws IOException {
        file.force();
        flushedLength = length;
    }

    /** Makes the appended records durable. */
    void commit() throws IOException {
        force();
        writeMark();
    }

    /** Makes a new file complete and durable, before it gets its name. */
    void seal() throws IOException {
        writeMark();
        writeMark();
        force();
    }

    private void writeMark() throws IOException {
        file.write(chain.mark(length), BatchChain.markOffset(olderMark));
        olderMark = 1 - olderMark;
    }

    /** {@return whether the file begins like one of this kind} */
    boolean is(Kind kind) throws IOException {
        return bytesAt(0, Long.BYTES).getLong() == kind.magic;
    }

    /**
     * Passes all records before a torn write to a reader, which rejects one with {@link IllegalArgumentException}.
     *
     * @throws DamagedFileException after the reader has received the records before the damage
     */
    void read(Kind kind, Consumer<StoredRecord> reader) throws IOException {
        ByteBuffer header = bytesAt(0, FIRST_BATCH);
        long size = file.size(); // after the marks, because the file of a running member grows
        readHeader(kind, header, size);
        for (byte[] batch = nextBatch(size); batch != null; batch = nextBatch(size)) {
            long end = length + BATCH_HEADER_BYTES + batch.length;
            try {
                StorageCodec.decode(batch, record -> {
                    if (record instanceof StoredRecord.Snapshot || record instanceof StoredRecord.State) {
                        if (flushedLength > 0 && end > flushedLength) {
                            throw new IllegalArgumentException("it has a part of a snapshot above the flushed length");
                        }
                        stateEnd = end;
                    }
                    reader.accept(record);
                });
            } catch (IllegalArgumentException e) {
                throw new IOException(
                        "Cannot read the batch at byte " + length + " of " + path + ", although its checksum is valid: "
                                + e.getMessage() + ". Use the release that wrote the file",
                        e);
            }
            length = end;
        }
        if (flushedLength == 0) {
            throw new DamagedFileException(path, "both copies of its flushed length are invalid");
        }
        if (length < flushedLength || (kind == Kind.BACKUP && size != flushedLength)) {
            String finding = size < flushedLength || length >= flushedLength
                    ? "it has " + size + " bytes"
                    : "the batch at byte " + length + " is invalid";
            throw new DamagedFileException(path, finding + ", but " + flushedLength + " bytes were flushed");
        }
    }

    private void readHeader(Kind kind, ByteBuffer header, long size) throws IOException {
        if (!chain.acceptHeader(header)) {
            throw new DamagedFileException(path, size == 0 ? "it is empty" : "its header is invalid");
        }
        if (header.getLong() != kind.magic) {
            throw new IOException(
                    path
                            + " is not a Raft log. If it is a backup, give it another name, and restore it with: gossip group restart --from FILE");
        }
        int format = header.getInt();
        if (format != FORMAT) {
            throw new IOException(path + " has format " + Integer.toUnsignedString(format)
                    + ", but this release reads only format " + FORMAT + ". Use the release that wrote the file");
        }
        if (size < FIRST_BATCH) {
            throw new DamagedFileException(path, "it has only " + size + " bytes");
        }
        for (int mark = 0; mark < 2; mark++) {
            long marked = chain.markedLength(header, mark);
            if (marked > flushedLength) {
                flushedLength = marked;
                olderMark = 1 - mark;
            }
        }
    }

    private byte @Nullable [] nextBatch(long size) throws IOException {
        ByteBuffer header = bytesAt(length, BATCH_HEADER_BYTES);
        int count = header.getInt();
        if (count <= 0 || count > Math.min(MAX_BATCH_BYTES, size - length - BATCH_HEADER_BYTES)) {
            return null;
        }
        byte[] batch = bytesAt(length + BATCH_HEADER_BYTES, count).array();
        return chain.acceptBatch(batch, header.getInt()) ? batch : null;
    }

    /** Makes all that was read durable, and cuts off the rest. A flush alone would skip the pages whose flush has failed before. */
    void recover() throws IOException {
        for (long position = flushedLength; position < length; position += BATCH_BYTES) {
            file.write(bytesAt(position, (int) Math.min(BATCH_BYTES, length - position)), position);
        }
        file.truncate(length);
        commit();
    }

    /** Identifies a file by its random header, and says how long it was. */
    record Version(int header, long length) {
        boolean continues(Version earlier) {
            return header == earlier.header && length >= earlier.length;
        }
    }

    Version version() {
        return new Version(chain.headerChecksum(), length);
    }

    long length() {
        return length;
    }

    /** {@return the bytes that were added after the snapshot, roughly} */
    long appendedBytes() {
        return length - stateEnd;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /** {@return a part of the file, with zeros beyond its end} */
    private ByteBuffer bytesAt(long position, int count) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(count);
        try {
            file.read(bytes, position);
        } catch (IOException e) {
            throw new ReadException(path, position, e);
        }
        return bytes.clear();
    }
}
