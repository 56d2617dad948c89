/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.outgoing;

import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.connection.Limits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The messages that one peer has not confirmed yet, in order, within its own bounds: a slow peer takes room from nobody. */
public final class PeerLedger {
    private static final int FIRST_WINDOW = 1_024;
    private static final int LEAST_WINDOW = 16;
    private static final int LARGEST_WINDOW = 1 << 16;

    private final PeerId peer;
    private final Supplier<Limits> limits;
    private final TreeMap<Long, OutgoingMessage> unconfirmed = new TreeMap<>();
    private long bytes;
    private long lastConfirmed;
    private long lastSent;
    private int onTheirWay;
    private int window = FIRST_WINDOW;
    private int ticksWithoutProgress;
    private int maxPayloadBytes = Integer.MAX_VALUE;

    /** Of somebody who was sent nothing yet. */
    public PeerLedger(PeerId peer, Supplier<Limits> limits) {
        this.peer = peer;
        this.limits = limits;
    }

    /** From now on no larger payload gets there. Returns what is larger, and no longer waited for. */
    public List<OutgoingMessage> setMaxPayloadBytes(int value) {
        boolean isLess = value < maxPayloadBytes;
        maxPayloadBytes = value;
        if (!isLess) {
            return List.of();
        }
        List<OutgoingMessage> tooLarge =
                unconfirmed.values().stream().filter(message -> !takes(message)).toList();
        tooLarge.forEach(message -> remove(message.sequence()));
        return tooLarge;
    }

    public int maxPayloadBytes() {
        return maxPayloadBytes;
    }

    /** Whether a message is small enough to get there. */
    public boolean takes(OutgoingMessage message) {
        return message.payloadBytes() <= maxPayloadBytes;
    }

    /** Whether a message of that many bytes fits; one message always fits an empty ledger. */
    public boolean hasRoomFor(int messageBytes) {
        Limits now = limits.get();
        return unconfirmed.isEmpty()
                || (unconfirmed.size() < now.maxUnconfirmedMessages()
                        && bytes + messageBytes <= now.maxUnconfirmedBytes());
    }

    public void add(OutgoingMessage message) {
        if (unconfirmed.isEmpty()) {
            ticksWithoutProgress = 0;
        }
        unconfirmed.put(message.sequence(), message);
        bytes += message.bytes();
    }

    /** Removes the oldest messages until one of that many bytes fits. Returns them. */
    public List<OutgoingMessage> makeRoomFor(int messageBytes) {
        List<OutgoingMessage> dropped = List.of();
        while (!hasRoomFor(messageBytes)) {
            OutgoingMessage oldest = unconfirmed.firstEntry().getValue();
            remove(oldest.sequence());
            dropped = dropped.isEmpty() ? new ArrayList<>() : dropped;
            dropped.add(oldest);
        }
        return dropped;
    }

    /** The peer confirmed a message. Returns whether it was waited for. */
    public boolean confirm(long sequence) {
        boolean oldest = !unconfirmed.isEmpty() && unconfirmed.firstKey() == sequence;
        OutgoingMessage message = remove(sequence);
        if (message == null) {
            return false;
        }
        if (oldest) {
            ticksWithoutProgress = 0;
        }
        window = Math.min(LARGEST_WINDOW, window + 1);
        lastConfirmed = Math.max(lastConfirmed, sequence);
        message.confirm();
        return true;
    }

    /**
     * Counts time: whether the oldest message has waited for that many ticks since it was sent. Starts over when it says so.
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

    /** What is to be sent next; null if there is nothing, or enough is on its way. */
    public @Nullable OutgoingMessage next() {
        if (onTheirWay >= window) {
            return null;
        }
        Map.Entry<Long, OutgoingMessage> next = unconfirmed.higherEntry(lastSent);
        return next == null ? null : next.getValue();
    }

    /** A message is on its way. */
    public void sent(long sequence) {
        lastSent = sequence;
        onTheirWay++;
    }

    /** All is to be sent again from the oldest on. */
    public void rewind() {
        lastSent = 0;
        onTheirWay = 0;
    }

    /** All is to be sent again, and less at a time: the peer, or the way there, did not take it all. */
    public int slowDown() {
        int again = onTheirWay;
        window = Math.max(LEAST_WINDOW, window / 2);
        rewind();
        return again;
    }

    /** What the peer must have got before it takes a message; 0 if there is nothing to wait for. */
    public long before(long sequence) {
        Long lower = unconfirmed.lowerKey(sequence);
        return lower != null ? lower : lastConfirmed < sequence ? lastConfirmed : 0;
    }

    public boolean holds(OutgoingMessage message) {
        return unconfirmed.containsKey(message.sequence());
    }

    /** Removes everything. Returns it. */
    public List<OutgoingMessage> removeAll() {
        List<OutgoingMessage> all = new ArrayList<>(unconfirmed.values());
        unconfirmed.clear();
        rewind();
        bytes = 0;
        return all;
    }

    /** In order of their sequences; a live view. */
    public Collection<OutgoingMessage> messages() {
        return Collections.unmodifiableCollection(unconfirmed.values());
    }

    public int size() {
        return unconfirmed.size();
    }

    public long bytes() {
        return bytes;
    }

    private @Nullable OutgoingMessage remove(long sequence) {
        OutgoingMessage message = unconfirmed.remove(sequence);
        if (message != null) {
            bytes -= message.bytes();
            if (sequence <= lastSent) {
                onTheirWay--;
            }
        }
        return message;
    }
}
