/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import io.gossip.consistent.internal.message.StoredRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Produces the bytes of a backup file in order, one batch at a time, and without a disk.
 *
 * <p>The file begins with its length. The state is therefore encoded twice, first only to count the bytes, which is cheaper than
 * a second copy in memory.
 *
 * <p><b>Threads:</b> used by one thread at a time, and never on an event loop.
 */
public final class BackupEncoder {
    private final BatchChain chain = new BatchChain();
    private final Iterator<StoredRecord> rest;
    private final long length;
    private byte @Nullable [] header;

    public BackupEncoder(Backup backup, long randomSeed) {
        List<StoredRecord> records = backup.records();
        long total = BatchChain.FIRST_BATCH;
        for (Iterator<StoredRecord> counted = records.iterator(); counted.hasNext(); ) {
            total += batch(counted).length;
        }
        length = total;
        rest = records.iterator();
        ByteBuffer start = chain.header(BatchFile.Kind.BACKUP.magic, randomSeed);
        for (int mark = 0; mark < 2; mark++) {
            start.put(BatchChain.markOffset(mark), chain.mark(length).array());
        }
        header = new byte[start.remaining()];
        start.get(header);
    }

    /** {@return the length of the file} */
    public long length() {
        return length;
    }

    /** {@return the next bytes, or null after the last} */
    public byte @Nullable [] next() {
        byte[] start = header;
        if (start != null) {
            header = null;
            return start;
        }
        return rest.hasNext() ? batch(rest) : null;
    }

    private byte[] batch(Iterator<StoredRecord> records) {
        try {
            return chain.batch(records).array();
        } catch (IOException tooLarge) {
            throw new UncheckedIOException(tooLarge);
        }
    }
}
