/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import io.gossip.consistent.internal.message.StorageCodec;
import io.gossip.consistent.internal.message.StoredRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.zip.CRC32C;

/** The layout and the chained checksums of one {@link BatchFile}, without its I/O. Not thread-safe. */
final class BatchChain {
    static final int FORMAT = 1;
    static final int PAGE_BYTES = 4_096;
    static final int FIRST_BATCH = 3 * PAGE_BYTES;
    static final int BATCH_HEADER_BYTES = 8;
    static final int BATCH_BYTES = 256 << 10;
    static final int MAX_BATCH_BYTES = 64 << 20;

    private static final int HEADER_BYTES = 20;

    private int headerChecksum;
    private int lastChecksum;

    int headerChecksum() {
        return headerChecksum;
    }

    /** {@return all that precedes the first batch, without valid marks} This begins a new chain. */
    ByteBuffer header(long magic, long salt) {
        ByteBuffer header =
                ByteBuffer.allocate(FIRST_BATCH).putLong(magic).putInt(FORMAT).putLong(salt);
        begin(header);
        return header.putInt(headerChecksum).clear();
    }

    /** {@return whether a header that was read is valid} This begins a new chain. */
    boolean acceptHeader(ByteBuffer header) {
        begin(header);
        return headerChecksum == header.getInt(HEADER_BYTES);
    }

    private void begin(ByteBuffer header) {
        headerChecksum = checksum(header.slice(0, HEADER_BYTES));
        lastChecksum = headerChecksum;
    }

    /** {@return the next batch with its header} It takes as many records as fill it. */
    ByteBuffer batch(Iterator<StoredRecord> rest) throws IOException {
        byte[] batch = StorageCodec.encode(rest, BATCH_BYTES);
        if (batch.length > MAX_BATCH_BYTES) {
            throw new IOException("a batch has " + batch.length + " bytes, but the limit is " + MAX_BATCH_BYTES);
        }
        lastChecksum = batchChecksum(batch);
        return ByteBuffer.allocate(BATCH_HEADER_BYTES + batch.length)
                .putInt(batch.length)
                .putInt(lastChecksum)
                .put(batch)
                .flip();
    }

    /** {@return whether a batch that was read is the next one of the chain} */
    boolean acceptBatch(byte[] batch, int checksum) {
        if (checksum != batchChecksum(batch)) {
            return false;
        }
        lastChecksum = checksum;
        return true;
    }

    /** {@return a mark with a flushed length} */
    ByteBuffer mark(long length) {
        return ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(length)
                .putInt(markChecksum(length))
                .flip();
    }

    /** {@return the length in mark 0 or 1 of a header that was read, or 0 if that mark is invalid} */
    long markedLength(ByteBuffer header, int mark) {
        long marked = header.getLong(markOffset(mark));
        return header.getInt(markOffset(mark) + Long.BYTES) == markChecksum(marked) ? marked : 0;
    }

    static int markOffset(int mark) {
        return (1 + mark) * PAGE_BYTES;
    }

    private int markChecksum(long marked) {
        return checksum(ByteBuffer.allocate(Integer.BYTES + Long.BYTES)
                .putInt(headerChecksum)
                .putLong(marked)
                .flip());
    }

    private int batchChecksum(byte[] batch) {
        return checksum(
                ByteBuffer.allocate(2 * Integer.BYTES)
                        .putInt(lastChecksum)
                        .putInt(batch.length)
                        .flip(),
                ByteBuffer.wrap(batch));
    }

    private static int checksum(ByteBuffer... parts) {
        CRC32C checksum = new CRC32C();
        for (ByteBuffer part : parts) {
            checksum.update(part);
        }
        return (int) checksum.getValue();
    }
}
