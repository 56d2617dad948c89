/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.sse;

import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MembersPublication;
import io.gossip.web.internal.rendering.ChunkedBodyBuilder;
import io.gossip.web.internal.rendering.SharedResponseChunks;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A ring buffer with the latest events of one generation. All streams share it, and each holds only a position. The
 * oldest events are evicted when a limit is exceeded, even if a stream still needs them.
 *
 * <p><b>Threads:</b> confined to one context.
 */
final class SharedEventRingBuffer {
    static final int MAX_EVENTS = 8_192;
    private static final int ENTRY_BYTES = 256; // the estimated overhead of an event or change, without its strings

    /** More than one stream writes in a turn, so that the next stream still finds the first of them. */
    private static final int MAX_BATCHES = 32;

    /** Consecutive encoded events. Several are always in one buffer, so that a stream can end after any write. */
    record Batch(int events, List<Buffer> buffers) {}

    private final long maxBytes;
    private final Map<Entry, Batch> batches = new HashMap<>();
    private final @Nullable Entry[] ring = new @Nullable Entry[MAX_EVENTS];
    private long generation;
    private long firstSequence = 1;
    private long lastSequence;
    private long bytes;

    SharedEventRingBuffer(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Clears the log, which continues after the given sequence number. */
    void restart(long newGeneration, long sequence) {
        Arrays.fill(ring, null);
        batches.clear();
        bytes = 0;
        generation = newGeneration;
        firstSequence = sequence + 1;
        lastSequence = sequence;
    }

    /** Appends the next publication. */
    void add(ClusterPublication publication) {
        if (lastSequence - firstSequence + 1 == MAX_EVENTS) {
            removeFirst();
        }
        batches.clear();
        Entry entry = new Entry(publication);
        lastSequence = publication.sequence();
        ring[index(lastSequence)] = entry;
        bytes += entry.bytes;
        trim();
    }

    /** Replaces the publication of an entry with its encoded frame, unless the entry was evicted. */
    void setFrame(Entry entry, SharedResponseChunks frame) {
        long sequence = entry.sequence;
        if (at(sequence) == entry) {
            bytes += frame.length() + ENTRY_BYTES - entry.bytes;
            entry.bytes = frame.length() + ENTRY_BYTES;
            entry.frame = frame;
            entry.publication = null;
            trim();
        }
    }

    /** Returns the event with a sequence number, or null if it was evicted or has not happened yet. */
    @Nullable
    Entry at(long sequence) {
        return sequence < firstSequence || sequence > lastSequence ? null : ring[index(sequence)];
    }

    /**
     * Joins an event with the encoded events after it that fit into one chunk, because each write is a system call.
     * Streams at the same position share the result.
     *
     * @return null if the event is not encoded yet
     */
    @Nullable
    Batch batchFrom(Entry first) {
        SharedResponseChunks own = first.frame;
        Batch known = batches.get(first);
        if (own == null || known != null) {
            return known;
        }
        List<SharedResponseChunks> following = new ArrayList<>();
        long length = own.length();
        for (Entry entry = at(first.sequence + 1); entry != null; entry = at(entry.sequence + 1)) {
            SharedResponseChunks frame = entry.frame;
            if (frame == null || length + frame.length() > ChunkedBodyBuilder.CHUNK_BYTES) {
                break;
            }
            following.add(frame);
            length += frame.length();
        }
        if (following.isEmpty()) {
            return new Batch(1, own.buffers());
        }
        Buffer joined = Buffer.buffer((int) length);
        own.buffers().forEach(joined::appendBuffer);
        following.forEach(frame -> frame.buffers().forEach(joined::appendBuffer));
        if (batches.size() == MAX_BATCHES) {
            batches.clear();
        }
        Batch batch = new Batch(1 + following.size(), List.of(joined));
        batches.put(first, batch);
        return batch;
    }

    /** Returns the unsigned generation of the node that published these events. */
    long generation() {
        return generation;
    }

    /** Returns the sequence number of the latest event, even if the log does not contain it. */
    long lastSequence() {
        return lastSequence;
    }

    /**
     * Returns the sequence number that precedes the latest {@code events} events, or all of them if there are fewer.
     */
    long sequenceBefore(int events) {
        return Math.max(firstSequence - 1, lastSequence - events);
    }

    /** Returns whether the log contains all events after a sequence number. */
    boolean holdsAllAfter(long sequence) {
        return sequence >= firstSequence - 1 && sequence <= lastSequence;
    }

    /** Returns the estimated memory use of the events, in bytes. */
    long bytes() {
        return bytes;
    }

    private void trim() {
        while (bytes > maxBytes && firstSequence < lastSequence) {
            removeFirst();
        }
    }

    private void removeFirst() {
        Entry first = ring[index(firstSequence)];
        bytes -= first == null ? 0 : first.bytes;
        ring[index(firstSequence)] = null;
        firstSequence++;
    }

    private static int index(long sequence) {
        return (int) Long.remainderUnsigned(sequence, MAX_EVENTS);
    }

    /** An event. It holds the publication until a stream needs it, and then the encoded frame. */
    static final class Entry {
        private final long sequence;
        private final long timeMillis = System.currentTimeMillis();
        private @Nullable ClusterPublication publication;
        private @Nullable SharedResponseChunks frame;
        private long bytes;

        Entry(ClusterPublication publication) {
            this.sequence = publication.sequence();
            this.publication = publication;
            this.bytes = estimate(publication);
        }

        long sequence() {
            return sequence;
        }

        @Nullable
        ClusterPublication publication() {
            return publication;
        }

        /** Returns when the event was added, in milliseconds since the epoch. */
        long timeMillis() {
            return timeMillis;
        }

        private static long estimate(ClusterPublication publication) {
            if (publication instanceof KeysPublication keys) {
                long sum = ENTRY_BYTES;
                for (KeyChange change : keys.changes()) {
                    sum += ENTRY_BYTES + change.key().length() + change.value().length();
                }
                return sum;
            }
            if (publication instanceof MembersPublication members) {
                int identities = members.joined().size()
                        + members.alive().size()
                        + members.dead().size()
                        + members.left().size()
                        + members.removed().size()
                        + members.liveNodes().size();
                return ENTRY_BYTES * (1L + identities);
            }
            throw new AssertionError("unhandled publication: " + publication + "; please report this bug");
        }
    }
}
