/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * The entries that wait to be sent on one connection, with flow control.
 *
 * <p>Only a window of unacknowledged bytes is in flight, so a slow receiver costs references to entries rather than
 * buffers. Repairs may fill only half of the window, which leaves the other half to writes during a bulk transfer.
 */
final class EntrySendQueue {
    /** Part of the protocol, because it tells a receiver how much can have waited during its pause. */
    static final long WINDOW_BYTES = 2 << 20;

    private static final long BATCH_BYTES = 128 << 10;

    private record Batch(long bytes, long lastSequence) {}

    private record Response(Queue<VersionedMapEntry> entries, ReplicationMessage.FetchDone end) {}

    private final ReplicationConnection connection;
    private final Queue<VersionedMapEntry> writes = new ArrayDeque<>();
    private final Queue<Response> responses = new ArrayDeque<>();
    private final Queue<Batch> inFlight = new ArrayDeque<>();
    private long backlogBytes;
    private long inFlightBytes;
    private long sentSequence;
    private long ackedSequence;

    /** Creates a queue for the writes after {@code lastSequence}. */
    EntrySendQueue(ReplicationConnection connection, long lastSequence) {
        this.connection = connection;
        this.sentSequence = lastSequence;
        this.ackedSequence = lastSequence;
    }

    void addWrite(VersionedMapEntry entry) {
        writes.add(entry);
        backlogBytes += entry.bytes();
    }

    void addResponse(Queue<VersionedMapEntry> entries, ReplicationMessage.FetchDone end) {
        responses.add(new Response(entries, end));
    }

    /** {@return the size of the writes that have not been sent} */
    long backlogBytes() {
        return backlogBytes;
    }

    int pendingResponses() {
        return responses.size();
    }

    long sentSequence() {
        return sentSequence;
    }

    long ackedSequence() {
        return ackedSequence;
    }

    /** Sends as many writes as the window allows. */
    void flushWrites() {
        while (!writes.isEmpty() && inFlightBytes < WINDOW_BYTES) {
            List<VersionedMapEntry> batch = new ArrayList<>();
            long bytes = fill(batch, writes);
            backlogBytes -= bytes;
            sentSequence = batch.getLast().sequence();
            send(new ReplicationMessage.Writes(batch), bytes);
        }
    }

    /** Sends as much as the window allows. */
    void flush() {
        flushWrites();
        while (!responses.isEmpty() && inFlightBytes < WINDOW_BYTES / 2) {
            Queue<VersionedMapEntry> entries = responses.element().entries();
            if (entries.isEmpty()) {
                connection.send(responses.remove().end());
            } else {
                List<VersionedMapEntry> batch = new ArrayList<>();
                long bytes = fill(batch, entries);
                send(new ReplicationMessage.Repairs(batch), bytes);
            }
        }
    }

    private static long fill(List<VersionedMapEntry> batch, Queue<VersionedMapEntry> source) {
        long bytes = 0;
        while (!source.isEmpty() && bytes < BATCH_BYTES) {
            VersionedMapEntry entry = source.remove();
            batch.add(entry);
            bytes += entry.bytes();
        }
        return bytes;
    }

    private void send(ReplicationMessage batch, long bytes) {
        inFlight.add(new Batch(bytes, sentSequence));
        inFlightBytes += bytes;
        connection.send(batch);
    }

    /** Frees the window of acknowledged batches. */
    void acknowledge(int batches) {
        ReplicationProtocolException.unless(
                batches > 0 && batches <= inFlight.size(), "it acknowledged batches that were not sent");
        for (int i = 0; i < batches; i++) {
            Batch batch = inFlight.remove();
            inFlightBytes -= batch.bytes();
            ackedSequence = batch.lastSequence();
        }
    }
}
