/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import io.gossip.consistent.internal.message.StoredGroup;
import io.gossip.consistent.internal.message.StoredRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The state that results from replaying the records of a log. Not thread-safe. */
final class LogContent implements Consumer<StoredRecord> {
    @Nullable
    StoredGroup group;

    @Nullable
    StoredReplica replica;

    boolean isRetired;

    private final boolean readsState;

    LogContent() {
        this(true);
    }

    /** Without {@code readsState}, the replica has only its positions. */
    LogContent(boolean readsState) {
        this.readsState = readsState;
    }

    /** {@return the fewest records that are read as this content} */
    List<StoredRecord> records() {
        List<StoredRecord> records = new ArrayList<>(group == null ? List.of() : List.of(group));
        if (replica != null) {
            records.addAll(replica.records());
        }
        if (isRetired) {
            records.add(new StoredRecord.Retired());
        }
        return records;
    }

    @Override
    public void accept(StoredRecord record) {
        if (record instanceof StoredGroup stored) {
            group = stored;
        } else if (replica == null && record instanceof StoredRecord.Replica identity) {
            replica = new StoredReplica(identity, readsState);
        } else if (replica == null) {
            throw new IllegalArgumentException("it has a record that belongs to no replica");
        } else if (record instanceof StoredRecord.Retired) {
            isRetired = true;
        } else {
            replica.add(record);
        }
    }
}
