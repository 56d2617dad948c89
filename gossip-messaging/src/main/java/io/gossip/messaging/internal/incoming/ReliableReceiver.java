/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.incoming;

import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.connection.EventLoopExecutor;
import io.gossip.messaging.internal.connection.FrameConnection;
import io.gossip.messaging.internal.connection.MessagingLimitsSnapshot;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.frame.FrameCodec;
import io.gossip.messaging.internal.metrics.MessagingCounter;
import io.gossip.messaging.internal.metrics.MessagingCounterRegistry;
import io.vertx.core.Context;
import io.vertx.core.streams.ReadStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The receiving side of a node. It accepts the messages of each sender once and in order, delivers them to the
 * application, and then acknowledges them.
 *
 * <p>A message that arrives before its predecessor is dropped and later retransmitted, as in Go-Back-N. The highest
 * accepted sequence number of each sender is therefore enough to prevent loss, duplication and reordering on any route.
 *
 * <p>Confined to one event loop.
 */
public final class ReliableReceiver<T> {
    private final Supplier<PeerId> self;
    private final Context context;
    private final MessagingCounterRegistry counters;
    private final Consumer<Frame.Data> replies;
    private final ReceivedMessageStream<T> stream;
    private final Map<PeerId, Source> sources = new HashMap<>();
    private final Set<FrameConnection> pausedConnections = new HashSet<>();
    private final List<Source> pendingAcks = new ArrayList<>(); // the senders with acknowledgements to flush

    /**
     * The state of one sender: its highest accepted sequence number, its undelivered messages and its latest
     * connection.
     */
    private static final class Source {
        private final PeerId peer;
        private final Set<Long> undelivered = new HashSet<>();
        private FrameConnection last;
        private long highest;
        private boolean hasGap;
        private long[] pendingAcks = new long[16];
        private int pendingAckCount;

        Source(PeerId peer, FrameConnection first) {
            this.peer = peer;
            this.last = first;
        }

        void acknowledge(long sequence) {
            if (pendingAckCount == pendingAcks.length) {
                pendingAcks = Arrays.copyOf(pendingAcks, 2 * pendingAcks.length);
            }
            pendingAcks[pendingAckCount++] = sequence;
        }

        long[] takePendingAcks() {
            long[] sequences = Arrays.copyOf(pendingAcks, pendingAckCount);
            pendingAckCount = 0;
            return sequences;
        }
    }

    /**
     * Creates a receiver.
     *
     * @param converter converts a frame to the type that the application receives
     * @param depthListener receives each change in the number of messages that wait for the application
     * @param replies receives the replies to requests
     */
    public ReliableReceiver(
            Supplier<PeerId> self,
            EventLoopExecutor loop,
            Supplier<MessagingLimitsSnapshot> limits,
            MessagingCounterRegistry counters,
            Function<Frame.Data, T> converter,
            IntConsumer depthListener,
            Consumer<Frame.Data> replies) {
        this.self = self;
        this.context = loop.context();
        this.counters = counters;
        this.replies = replies;
        stream = new ReceivedMessageStream<>(
                loop, limits, converter, depthListener, this::onDelivered, this::resumeSenders);
    }

    public ReadStream<T> stream() {
        return stream;
    }

    /** Returns the number of messages that wait for the application. May be called from any thread. */
    public int depth() {
        return stream.depth();
    }

    /**
     * Handles a received message.
     *
     * @param isShared whether the connection leads to a proxy. Such a connection is never paused, because it also
     *     carries acknowledgements, and members that relay messages could deadlock
     */
    public void received(FrameConnection from, Frame.Data data, boolean isShared) {
        Source source = sources.computeIfAbsent(data.source(), peer -> new Source(peer, from));
        source.last = from;
        boolean acksBackedUp = from.isWriteQueueFull();
        if (acksBackedUp && !isShared) { // bounds the acknowledgements queued for a peer that does not read
            from.pauseUntilDrained();
        }
        if (data.sequence() <= source.highest) {
            onDuplicate(source, data, acksBackedUp);
        } else if (data.previous() > source.highest) {
            onGap(source);
        } else if (data.kind() == Frame.Kind.REPLY) {
            accept(source, data);
            counters.increment(MessagingCounter.ACKS_SENT);
            acknowledge(source, data.sequence());
            replies.accept(data);
        } else if (isShared && stream.isFull()) {
            source.hasGap = true; // requested again when the buffer has drained
        } else {
            accept(source, data);
            source.undelivered.add(data.sequence());
            stream.add(data);
            pauseIfFull(from, isShared);
        }
    }

    private void accept(Source source, Frame.Data data) {
        source.highest = data.sequence();
        source.hasGap = false;
        counters.increment(MessagingCounter.DATA_RECEIVED);
    }

    private void onDuplicate(Source source, Frame.Data data, boolean acksBackedUp) {
        counters.increment(MessagingCounter.REPEATED);
        if (!acksBackedUp && !source.undelivered.contains(data.sequence())) {
            acknowledge(source, data.sequence());
        }
    }

    // Retransmission is requested once per gap. If the request is lost, the sender's resend timer recovers.
    private void onGap(Source source) {
        if (!source.hasGap && !stream.isFull()) {
            requestRetransmission(source);
        }
        source.hasGap = true;
    }

    private void requestRetransmission(Source source) {
        source.last.send(new Frame.Ack(self.get(), source.peer, 0, new long[0]));
    }

    /** Handles a new connection, and pauses it if the buffer is full. */
    public void accepted(FrameConnection connection, boolean isShared) {
        pauseIfFull(connection, isShared);
    }

    private void pauseIfFull(FrameConnection connection, boolean isShared) {
        if (stream.isFull() && !isShared) {
            pausedConnections.add(connection);
            connection.pause();
        }
    }

    /** Forgets a closed connection. */
    public void closed(FrameConnection connection) {
        pausedConnections.remove(connection);
    }

    /** Discards the state of all senders that do not match the predicate. */
    public void retain(Predicate<PeerId> mayStillSend) {
        sources.keySet().removeIf(peer -> !mayStillSend.test(peer));
    }

    /** Ends the incoming stream. */
    public void close() {
        stream.end();
    }

    private void onDelivered(Frame.Data message) {
        Source source = sources.get(message.source());
        if (source != null) {
            source.undelivered.remove(message.sequence());
            counters.increment(MessagingCounter.ACKS_SENT);
            acknowledge(source, message.sequence());
        }
    }

    private void resumeSenders() {
        List<FrameConnection> all = new ArrayList<>(pausedConnections);
        pausedConnections.clear();
        all.forEach(FrameConnection::resume);
        for (Source source : sources.values()) {
            if (source.hasGap) {
                requestRetransmission(source);
            }
        }
    }

    // The acknowledgements of one event loop turn are batched into one frame per sender.
    private void acknowledge(Source source, long sequence) {
        if (pendingAcks.isEmpty()) {
            context.runOnContext(nothing -> flushAcks());
        }
        if (source.pendingAckCount == 0) {
            pendingAcks.add(source);
        }
        source.acknowledge(sequence);
        if (source.pendingAckCount == FrameCodec.MAX_ACKED) {
            source.last.send(new Frame.Ack(self.get(), source.peer, 0, source.takePendingAcks()));
        }
    }

    private void flushAcks() {
        for (Source source : pendingAcks) {
            if (source.pendingAckCount > 0) {
                source.last.send(new Frame.Ack(self.get(), source.peer, 0, source.takePendingAcks()));
            }
        }
        pendingAcks.clear();
    }
}
