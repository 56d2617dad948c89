/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import io.gossip.consistent.internal.message.StoredRecord;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The changes that one task of the writer makes durable, and the output that waits for them. */
final class Flush {
    /** Stores records on the writer's thread. */
    interface Action {
        void store(List<StoredRecord> records) throws IOException;
    }

    /** Runs on the writer's thread. */
    interface Cleanup {
        void run(LogDirectory files) throws IOException;
    }

    private record Step(Action action, List<StoredRecord> records) {}

    final List<Runnable> waiting = new ArrayList<>();
    final long queuedNanos;

    /** The lowest log index that it changes, or 0 if it changes what all output depends on. */
    long lowestIndex = Long.MAX_VALUE;

    long bytes;

    /** The action on the retired logs at the end. */
    @Nullable
    Cleanup cleanup;

    private final Deque<Step> steps = new ArrayDeque<>();
    private final Action append;

    Flush(Action append, long queuedNanos) {
        this.append = append;
        this.queuedNanos = queuedNanos;
    }

    void add(StoredRecord record) {
        if (steps.isEmpty()) {
            continueWith(append, List.of());
        }
        steps.getLast().records.add(record);
    }

    /** Passes these and all later records to another action. The earlier ones are still stored, because output may wait for them. */
    void continueWith(Action action, List<StoredRecord> records) {
        steps.add(new Step(action, new ArrayList<>(records)));
    }

    /** Stores these records instead of the earlier ones, which they must include. */
    void replaceWith(Action action, List<StoredRecord> records) {
        steps.clear();
        continueWith(action, records);
    }

    /** {@return whether it takes one flush of the disk, and so can measure it} */
    boolean onlyAppends() {
        return cleanup == null && steps.size() == 1 && steps.getFirst().action.equals(append);
    }

    void run(LogDirectory files) throws IOException {
        for (Step step : steps) {
            step.action.store(step.records);
        }
        if (cleanup != null) {
            cleanup.run(files);
        }
    }
}
