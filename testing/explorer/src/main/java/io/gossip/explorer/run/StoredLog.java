/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.consistent.internal.message.StorageCodec;
import io.gossip.consistent.internal.message.StoredGroup;
import io.gossip.consistent.internal.message.StoredRecord;
import io.gossip.explorer.invariant.Log;
import io.gossip.junit.internal.disk.FlushedFile;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The flushed part of one {@code raft.log}, read as {@code docs/internals/storage-format.md} specifies. It reads each batch once, and
 * trusts no bookkeeping of the product.
 */
final class StoredLog implements Log {
    private static final int HEADER_CHECKSUM = 20;
    private static final int FIRST_BATCH = 12_288;
    private static final int BATCH_HEADER = 2 * Integer.BYTES;

    private final @Nullable FlushedFile file;

    /** The terms of the snapshot and of the entries after it. */
    private final List<Integer> terms = new ArrayList<>(List.of(0));

    private StoredRecord.@Nullable Replica identity;
    private StoredRecord.Term term = new StoredRecord.Term(0, null);
    private long snapshotIndex;
    private long position = FIRST_BATCH;
    private int checksum;

    /** @param file null for an empty log */
    StoredLog(@Nullable FlushedFile file) {
        this.file = file;
        checksum = file == null ? 0 : file.read(HEADER_CHECKSUM, Integer.BYTES).getInt();
    }

    @Nullable
    FlushedFile file() {
        return file;
    }

    /** Reads the batches that have been flushed since the last call. */
    void update() {
        while (file != null && position + BATCH_HEADER < file.size()) {
            ByteBuffer header = file.read(position, BATCH_HEADER);
            int length = header.getInt();
            if (length <= 0 || length > file.size() - position - BATCH_HEADER) {
                return;
            }
            byte[] batch = file.read(position + BATCH_HEADER, length).array();
            CRC32C chained = new CRC32C();
            chained.update(ByteBuffer.allocate(BATCH_HEADER)
                    .putInt(checksum)
                    .putInt(length)
                    .array());
            chained.update(batch);
            if ((int) chained.getValue() != header.getInt()) {
                return;
            }
            StorageCodec.decode(batch, this::add);
            checksum = (int) chained.getValue();
            position += BATCH_HEADER + length;
        }
    }

    private void add(StoredRecord record) {
        switch (record) {
            case StoredRecord.Appended appended -> {
                if (appended.entry().getIndex() > lastIndex() + 1) {
                    identity = null; // no start could use a file with a gap
                    return;
                }
                terms.subList((int) (appended.entry().getIndex() - snapshotIndex), terms.size())
                        .clear();
                terms.add(appended.entry().getTerm());
            }
            case StoredRecord.Term stored -> term = stored;
            case StoredRecord.Snapshot snapshot -> {
                snapshotIndex = snapshot.index();
                terms.set(0, snapshot.term());
            }
            case StoredRecord.Replica replica -> identity = replica;
            case StoredGroup _,
                    StoredRecord.State _,
                    StoredRecord.Committed _,
                    StoredRecord.Retired _,
                    StoredRecord.Origin _ -> {}
        }
    }

    /** {@return whether this is the log of a replica} */
    boolean belongsTo(String group, Object voter) {
        return identity != null
                && identity.self().equals(voter)
                && identity.initial().group().equals(group);
    }

    @Override
    public long snapshotIndex() {
        return snapshotIndex;
    }

    @Override
    public long lastIndex() {
        return snapshotIndex + terms.size() - 1;
    }

    @Override
    public int termAt(long index) {
        return terms.get((int) (index - snapshotIndex));
    }

    @Override
    public int term() {
        return term.term();
    }

    @Override
    public boolean hasVoted() {
        return term.vote() != null;
    }
}
