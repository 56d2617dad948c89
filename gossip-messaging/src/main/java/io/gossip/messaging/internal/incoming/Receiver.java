/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.incoming;

import io.gossip.messaging.frame.Frame;
import io.gossip.messaging.frame.FrameCodec;
import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.connection.Connection;
import io.gossip.messaging.internal.connection.Limits;
import io.gossip.messaging.internal.metrics.Count;
import io.gossip.messaging.internal.metrics.Counters;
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
 * The incoming half of a member: takes the messages of each sender in order and once, hands them to the application,
 * and confirms each once that is done. What comes before its predecessor is dropped: it will come again. So one number
 * is all that has to be known of a sender, and nothing is lost, doubled or overtaken on whatever way.
 *
 * <p>Confined to one event loop.
 */
public final class Receiver<T> {
    private final PeerId self;
    private final Context context;
    private final Counters counters;
    private final Consumer<Frame.Data> replies;
    private final IncomingStream<T> stream;
    private final Map<PeerId, Source> sources = new HashMap<>();
    private final Set<Connection> held = new HashSet<>();
    private final List<Source> toConfirm = new ArrayList<>(); // those with something to confirm

    /** What is known of one sender: how far it was heard, what still waits for the reader, and where it was heard last. */
    private static final class Source {
        private final PeerId peer;
        private final Set<Long> waiting = new HashSet<>();
        private Connection last;
        private long highest;
        private boolean missedSome;
        private long[] toConfirm = new long[16];
        private int countToConfirm;

        Source(PeerId peer, Connection first) {
            this.peer = peer;
            this.last = first;
        }

        void confirm(long sequence) {
            if (countToConfirm == toConfirm.length) {
                toConfirm = Arrays.copyOf(toConfirm, 2 * toConfirm.length);
            }
            toConfirm[countToConfirm++] = sequence;
        }

        long[] takeToConfirm() {
            long[] sequences = Arrays.copyOf(toConfirm, countToConfirm);
            countToConfirm = 0;
            return sequences;
        }
    }

    /**
     * Heard nobody yet; made on its event loop.
     *
     * @param form what the application sees of a message
     * @param counter told how many more messages wait for the application, or fewer
     * @param replies gets the replies to requests
     */
    public Receiver(
            PeerId self,
            Context context,
            Supplier<Limits> limits,
            Counters counters,
            Function<Frame.Data, T> form,
            IntConsumer counter,
            Consumer<Frame.Data> replies) {
        this.self = self;
        this.context = context;
        this.counters = counters;
        this.replies = replies;
        stream = new IncomingStream<>(context, limits, form, counter, this::handedOver, this::readOn);
    }

    public ReadStream<T> stream() {
        return stream;
    }

    /** How many messages wait for the application; from any thread. */
    public int depth() {
        return stream.depth();
    }

    /**
     * A message came.
     *
     * @param isShared whether the connection carries messages of others as well, so that it must not be held back:
     *     acknowledgements share it, and relays that pause each other stand still
     */
    public void received(Connection from, Frame.Data data, boolean isShared) {
        Source source = sources.computeIfAbsent(data.source(), peer -> new Source(peer, from));
        source.last = from;
        boolean isUnread = from.isWriteQueueFull();
        if (isUnread && !isShared) { // who does not read confirmations must not make this member keep more of them
            from.pauseUntilDrained();
        }
        if (data.sequence() <= source.highest) {
            repeated(source, data, isUnread);
        } else if (data.previous() > source.highest) {
            missed(source);
        } else if (data.kind() == Frame.Kind.REPLY) {
            take(source, data);
            counters.increment(Count.ACKS_SENT);
            confirm(source, data.sequence());
            replies.accept(data);
        } else if (isShared && stream.isFull()) {
            source.missedSome = true; // asked for when there is room
        } else {
            take(source, data);
            source.waiting.add(data.sequence());
            stream.add(data);
            hold(from, isShared);
        }
    }

    private void take(Source source, Frame.Data data) {
        source.highest = data.sequence();
        source.missedSome = false;
        counters.increment(Count.DATA_RECEIVED);
    }

    private void repeated(Source source, Frame.Data data, boolean isUnread) {
        counters.increment(Count.REPEATED);
        if (!isUnread && !source.waiting.contains(data.sequence())) {
            confirm(source, data.sequence());
        }
    }

    // Asked once for each gap; should that be lost as well, the sender notices after a while.
    private void missed(Source source) {
        if (!source.missedSome && !stream.isFull()) {
            askAgain(source);
        }
        source.missedSome = true;
    }

    private void askAgain(Source source) {
        source.last.send(new Frame.Ack(self, source.peer, 0, new long[0]));
    }

    /** Somebody who sends came. */
    public void entered(Connection connection, boolean isShared) {
        hold(connection, isShared);
    }

    private void hold(Connection connection, boolean isShared) {
        if (stream.isFull() && !isShared) {
            held.add(connection);
            connection.pause();
        }
    }

    /** Somebody who sends is gone. */
    public void closed(Connection connection) {
        held.remove(connection);
    }

    /** Forgets all senders but those. */
    public void retain(Predicate<PeerId> mayStillSend) {
        sources.keySet().removeIf(peer -> !mayStillSend.test(peer));
    }

    /** Nothing more will come. */
    public void close() {
        stream.end();
    }

    private void handedOver(Frame.Data message) {
        Source source = sources.get(message.source());
        if (source != null) {
            source.waiting.remove(message.sequence());
            counters.increment(Count.ACKS_SENT);
            confirm(source, message.sequence());
        }
    }

    private void readOn() {
        List<Connection> all = new ArrayList<>(held);
        held.clear();
        all.forEach(Connection::resume);
        for (Source source : sources.values()) {
            if (source.missedSome) {
                askAgain(source);
            }
        }
    }

    // All that is confirmed in one turn of the event loop goes into one frame.
    private void confirm(Source source, long sequence) {
        if (toConfirm.isEmpty()) {
            context.runOnContext(nothing -> sendConfirmations());
        }
        if (source.countToConfirm == 0) {
            toConfirm.add(source);
        }
        source.confirm(sequence);
        if (source.countToConfirm == FrameCodec.MAX_ACKED) {
            source.last.send(new Frame.Ack(self, source.peer, 0, source.takeToConfirm()));
        }
    }

    private void sendConfirmations() {
        for (Source source : toConfirm) {
            if (source.countToConfirm > 0) {
                source.last.send(new Frame.Ack(self, source.peer, 0, source.takeToConfirm()));
            }
        }
        toConfirm.clear();
    }
}
