/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.outgoing;

import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.connection.MessagingLimitsSnapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The messages for one peer, in sequence order, which are kept for retransmission until it acknowledges them. Each peer
 * has its own limits, so a slow peer does not affect the others.
 *
 * <p>A send window limits the messages in flight. It grows by one with each acknowledgement, and is halved when
 * messages must be retransmitted.
 */
public final class PeerRetransmissionQueue {
    private static final int INITIAL_WINDOW = 1_024;
    private static final int MIN_WINDOW = 16;
    private static final int MAX_WINDOW = 1 << 16;

    private final PeerId peer;
    private final Supplier<MessagingLimitsSnapshot> limits;
    private final TreeMap<Long, SingleMessageDeliveryState> unconfirmed = new TreeMap<>();
    private long bytes;
    private long lastAcknowledged;
    private long lastSent;
    private int inFlight;
    private int window = INITIAL_WINDOW;
    private int ticksWithoutProgress;
    private int maxPayloadBytes = Integer.MAX_VALUE;

    /** Creates an empty queue for a peer. */
    public PeerRetransmissionQueue(PeerId peer, Supplier<MessagingLimitsSnapshot> limits) {
        this.peer = peer;
        this.limits = limits;
    }

    /** Sets the largest payload that can reach the peer. Removes and returns the messages that exceed it. */
    public List<SingleMessageDeliveryState> setMaxPayloadBytes(int value) {
        boolean isLowered = value < maxPayloadBytes;
        maxPayloadBytes = value;
        if (!isLowered) {
            return List.of();
        }
        List<SingleMessageDeliveryState> tooLarge = unconfirmed.values().stream()
                .filter(message -> !accepts(message))
                .toList();
        tooLarge.forEach(message -> remove(message.sequence()));
        return tooLarge;
    }

    public int maxPayloadBytes() {
        return maxPayloadBytes;
    }

    /** Returns whether a message is small enough to reach the peer. */
    public boolean accepts(SingleMessageDeliveryState message) {
        return message.payloadBytes() <= maxPayloadBytes;
    }

    /** Returns whether a message of this size fits. An empty queue accepts a message of any size. */
    public boolean hasCapacityFor(int messageBytes) {
        MessagingLimitsSnapshot now = limits.get();
        return unconfirmed.isEmpty()
                || (unconfirmed.size() < now.maxUnconfirmedMessages()
                        && bytes + messageBytes <= now.maxUnconfirmedBytes());
    }

    public void add(SingleMessageDeliveryState message) {
        if (unconfirmed.isEmpty()) {
            ticksWithoutProgress = 0;
        }
        unconfirmed.put(message.sequence(), message);
        bytes += message.bytes();
    }

    /** Removes and returns the oldest messages until a message of this size fits. */
    public List<SingleMessageDeliveryState> evictFor(int messageBytes) {
        List<SingleMessageDeliveryState> dropped = List.of();
        while (!hasCapacityFor(messageBytes)) {
            SingleMessageDeliveryState oldest = unconfirmed.firstEntry().getValue();
            remove(oldest.sequence());
            dropped = dropped.isEmpty() ? new ArrayList<>() : dropped;
            dropped.add(oldest);
        }
        return dropped;
    }

    /** Removes a message that the peer acknowledged. Returns whether it was in the queue. */
    public boolean acknowledge(long sequence) {
        boolean oldest = !unconfirmed.isEmpty() && unconfirmed.firstKey() == sequence;
        SingleMessageDeliveryState message = remove(sequence);
        if (message == null) {
            return false;
        }
        if (oldest) {
            ticksWithoutProgress = 0;
        }
        window = Math.min(MAX_WINDOW, window + 1);
        lastAcknowledged = Math.max(lastAcknowledged, sequence);
        message.acknowledge();
        return true;
    }

    /**
     * Counts one timer tick, and returns whether the oldest message has been in flight for the given number of ticks.
     * If so, the count restarts.
     */
    public boolean isStalled(int ticks) {
        if (unconfirmed.isEmpty() || lastSent < unconfirmed.firstKey() || ++ticksWithoutProgress < ticks) {
            return false;
        }
        ticksWithoutProgress = 0;
        return true;
    }

    public PeerId peer() {
        return peer;
    }

    /** Returns the next message to transmit, or null if there is none or the send window is full. */
    public @Nullable SingleMessageDeliveryState next() {
        if (inFlight >= window) {
            return null;
        }
        Map.Entry<Long, SingleMessageDeliveryState> next = unconfirmed.higherEntry(lastSent);
        return next == null ? null : next.getValue();
    }

    /** Records that a message was transmitted. */
    public void sent(long sequence) {
        lastSent = sequence;
        inFlight++;
    }

    /** Restarts transmission at the oldest message. */
    public void rewind() {
        lastSent = 0;
        inFlight = 0;
    }

    /** Halves the send window after a loss and restarts transmission. Returns how many messages were in flight. */
    public int shrinkWindow() {
        int again = inFlight;
        if (again > 0) { // a peer that connects to a proxy asks without knowing whether anything was lost
            window = Math.max(MIN_WINDOW, window / 2);
        }
        rewind();
        return again;
    }

    /** Returns the sequence number that the peer must have accepted before this one, or 0 if there is none. */
    public long predecessorOf(long sequence) {
        Long lower = unconfirmed.lowerKey(sequence);
        return lower != null ? lower : lastAcknowledged < sequence ? lastAcknowledged : 0;
    }

    public boolean holds(SingleMessageDeliveryState message) {
        return unconfirmed.containsKey(message.sequence());
    }

    /** Removes and returns all messages. */
    public List<SingleMessageDeliveryState> removeAll() {
        List<SingleMessageDeliveryState> all = new ArrayList<>(unconfirmed.values());
        unconfirmed.clear();
        rewind();
        bytes = 0;
        return all;
    }

    /** Returns a live view of the messages, in sequence order. */
    public Collection<SingleMessageDeliveryState> messages() {
        return Collections.unmodifiableCollection(unconfirmed.values());
    }

    public int size() {
        return unconfirmed.size();
    }

    public long bytes() {
        return bytes;
    }

    private @Nullable SingleMessageDeliveryState remove(long sequence) {
        SingleMessageDeliveryState message = unconfirmed.remove(sequence);
        if (message != null) {
            bytes -= message.bytes();
            if (sequence <= lastSent) {
                inFlight--;
            }
        }
        return message;
    }
}
