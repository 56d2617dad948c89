/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.messaging.DeliveryException.Reason;
import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.connection.ReconnectingDialer;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.frame.FrameCodec;
import io.gossip.messaging.internal.metrics.MessagingCounter;
import io.gossip.messaging.internal.metrics.MessagingCounterRegistry;
import io.gossip.messaging.internal.outgoing.LinkTransmitter;
import io.gossip.messaging.internal.outgoing.PeerRetransmissionQueue;
import io.gossip.messaging.internal.outgoing.SingleMessageDeliveryState;
import io.gossip.messaging.internal.peers.NextHopTable;
import io.gossip.messaging.internal.peers.PeerDirectory;
import io.gossip.transport.HostPort;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of a node. It assigns sequence numbers, keeps each message until it is acknowledged, and transmits
 * it on the path to each receiver.
 *
 * <p>Confined to one event loop.
 */
final class RetransmittingMessageSender implements LinkTransmitter.MessageSource {
    /** The number of resend timer ticks without progress after which messages through a proxy are retransmitted. */
    static final int RESEND_TICKS = 2;

    private final AbstractMessagingEndpoint endpoint;
    private final MessagingCounterRegistry counters;
    private final ChannelMetrics channels;
    private final Map<PeerId, PeerRetransmissionQueue> queues = new HashMap<>();
    private final Map<HostPort, LinkTransmitter> paths = new LinkedHashMap<>();
    private final Map<PeerId, LinkTransmitter> pathOf = new HashMap<>();
    private Set<HostPort> persistentAddresses = Set.of();
    private long lastSequence;
    private @Nullable BroadcastFrame lastBroadcast;

    /** The last encoded broadcast frame. It is cached because most receivers get the same frame in succession. */
    private record BroadcastFrame(long sequence, long previous, Buffer bytes) {}

    RetransmittingMessageSender(AbstractMessagingEndpoint endpoint, ChannelMetrics channels) {
        this.endpoint = endpoint;
        this.counters = endpoint.counters;
        this.channels = channels;
    }

    /**
     * Sends a message.
     *
     * @param target the receiver, or null for a broadcast
     * @param receivers the immutable set of peers that must acknowledge it
     * @return the message, whose outcome completes when it is acknowledged or has failed for every receiver
     */
    SingleMessageDeliveryState send(
            @Nullable PeerId target, Set<PeerId> receivers, Frame.Kind kind, long replyTo, Buffer payload) {
        MessagingOptions options = endpoint.options;
        boolean subscribersOnly = target == null && options.getProxies().isEmpty() && options.getSubscribe() == null;
        Frame.Data data = new Frame.Data(
                endpoint.self, target, target == null, ++lastSequence, 0, kind, replyTo, 0, subscribersOnly, payload);
        SingleMessageDeliveryState message = new SingleMessageDeliveryState(data, receivers);
        for (PeerId receiver : receivers) {
            LinkTransmitter path = enqueue(message, receiver) ? pathOf.get(receiver) : null;
            if (path != null) {
                path.add(receiver);
            }
        }
        report(message);
        message.settle();
        transmit(receivers);
        return message;
    }

    private void transmit(Set<PeerId> receivers) {
        if (receivers.size() > 1) {
            List.copyOf(paths.values()).forEach(LinkTransmitter::transmit);
            return;
        }
        for (PeerId receiver : receivers) {
            LinkTransmitter path = pathOf.get(receiver);
            if (path != null) {
                path.transmit();
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // NONE is a marker
    private void report(SingleMessageDeliveryState message) {
        if (channels != ChannelMetrics.NONE && message.missing() > 0) {
            String channel = message.isBroadcast() ? ChannelMetrics.BROADCAST : ChannelMetrics.DIRECT;
            channels.report(channel, 1);
            message.outcome().onComplete(done -> channels.report(channel, -1));
        }
    }

    private boolean enqueue(SingleMessageDeliveryState message, PeerId receiver) {
        PeerRetransmissionQueue queue = queues.computeIfAbsent(receiver, this::newQueue);
        int bytes = message.bytes();
        if (!queue.accepts(message)) {
            counters.increment(MessagingCounter.REFUSED);
            message.giveUp(receiver, tooLarge(message, queue));
            return false;
        }
        if (endpoint.limits().dropsOldest()) {
            giveUp(
                    receiver,
                    queue.evictFor(bytes),
                    dropped -> new DeliveryException(
                            Reason.DROPPED,
                            "The message was dropped from the full queue for " + receiver
                                    + " (policy DROP_OLDEST). Send more slowly, or raise"
                                    + " maxUnconfirmedMessages or maxUnconfirmedBytes. If it stays full, check that"
                                    + " the peer is reachable and reads incoming()."));
        } else if (!queue.hasCapacityFor(bytes)) {
            counters.increment(MessagingCounter.REFUSED);
            message.giveUp(
                    receiver,
                    new DeliveryException(
                            Reason.QUEUE_FULL,
                            "The queue for " + receiver + " is full with " + queue.size()
                                    + " unacknowledged messages, so nothing was sent. Retry later, or raise"
                                    + " maxUnconfirmedMessages or maxUnconfirmedBytes. If it stays full, check that"
                                    + " the peer is reachable and reads incoming()."));
            return false;
        }
        queue.add(message);
        counters.increment(MessagingCounter.DATA_SENT);
        return true;
    }

    private static DeliveryException tooLarge(SingleMessageDeliveryState message, PeerRetransmissionQueue queue) {
        return new DeliveryException(
                Reason.TOO_LARGE,
                "The payload has " + message.payloadBytes() + " bytes, at most " + queue.maxPayloadBytes()
                        + " can reach " + queue.peer()
                        + ". Split it, or raise maxPayloadBytes on the receiver and on all proxies.");
    }

    private PeerRetransmissionQueue newQueue(PeerId peer) {
        PeerRetransmissionQueue queue = new PeerRetransmissionQueue(peer, endpoint::limits);
        queue.setMaxPayloadBytes(maxPayloadBytes(peer));
        return queue;
    }

    private int maxPayloadBytes(PeerId peer) {
        PeerDirectory now = endpoint.directory();
        int limit = now.maxPayloadBytes(peer);
        return isDirect(peer) ? limit : Math.min(limit, now.maxPayloadBytesOfProxies());
    }

    private boolean isDirect(PeerId peer) {
        LinkTransmitter path = pathOf.get(peer);
        return path != null && !persistentAddresses.contains(path.link().address());
    }

    /** Handles an acknowledgement. An empty one requests retransmission. */
    void acknowledged(PeerId receiver, long[] sequences) {
        PeerRetransmissionQueue queue = queues.get(receiver);
        if (queue == null) {
            return;
        }
        int acknowledged = 0;
        for (long sequence : sequences) {
            if (queue.acknowledge(sequence)) {
                acknowledged++;
            }
        }
        counters.add(MessagingCounter.ACKS_RECEIVED, acknowledged);
        LinkTransmitter path = pathOf.get(receiver);
        if (path != null && sequences.length == 0) {
            retransmit(path, queue);
        } else if (path != null && queue.next() != null) {
            path.add(receiver);
            path.transmit();
        }
    }

    private void retransmit(LinkTransmitter path, PeerRetransmissionQueue queue) {
        counters.add(MessagingCounter.RESENT, queue.shrinkWindow());
        path.retransmitAll(queue.peer());
    }

    // A frame without a target reaches every member behind every proxy, so its predecessor must be right for all of
    // them. Otherwise a receiver could overlook a gap.
    @Override
    public boolean canShareFrame(SingleMessageDeliveryState message, long previous) {
        if (!message.isBroadcast()) {
            return false;
        }
        for (PeerRetransmissionQueue queue : queues.values()) {
            boolean same = queue.holds(message)
                    ? queue.predecessorOf(message.sequence()) == previous
                    : queue.size() == 0 && queue.accepts(message);
            if (!same && !isDirect(queue.peer())) {
                return false;
            }
        }
        return true;
    }

    @Override
    public Buffer broadcastFrame(SingleMessageDeliveryState message, long previous) {
        BroadcastFrame last = lastBroadcast;
        if (last == null || last.sequence != message.sequence() || last.previous != previous) {
            last = new BroadcastFrame(message.sequence(), previous, FrameCodec.encode(message.frame(null, previous)));
            lastBroadcast = last;
        }
        return last.bytes;
    }

    @Override
    public @Nullable PeerRetransmissionQueue queue(PeerId peer) {
        return queues.get(peer);
    }

    /** Applies new routes after a change in membership or in the reachability of a proxy. */
    void follow(NextHopTable routes) {
        persistentAddresses = routes.persistentAddresses();
        pathOf.clear();
        routes.peersByNextHop().forEach((address, peers) -> {
            LinkTransmitter path = path(address);
            peers.forEach(peer -> pathOf.put(peer, path));
        });
        queues.forEach((peer, queue) ->
                giveUp(peer, queue.setMaxPayloadBytes(maxPayloadBytes(peer)), message -> tooLarge(message, queue)));
        routes.peersByNextHop().forEach((address, peers) -> path(address).setPeers(peers));
        persistentAddresses.forEach(address -> path(address).link().enable());
        for (LinkTransmitter path : List.copyOf(paths.values())) {
            HostPort address = path.link().address();
            if (!routes.peersByNextHop().containsKey(address)) {
                path.setPeers(Set.of());
                if (!persistentAddresses.contains(address)) {
                    paths.remove(address);
                    path.link().close(ReconnectingDialer.UNUSED);
                }
            }
        }
    }

    private LinkTransmitter path(HostPort address) {
        return paths.computeIfAbsent(address, to -> new LinkTransmitter(endpoint.self, endpoint.link(to), this));
    }

    /** Retransmits all unacknowledged messages on a link that has just connected. */
    void opened(ReconnectingDialer link) {
        LinkTransmitter path = paths.get(link.address());
        if (path != null) {
            path.opened();
        }
    }

    void writable(ReconnectingDialer link) {
        LinkTransmitter path = paths.get(link.address());
        if (path != null) {
            path.drain();
        }
    }

    /** Handles a failed link. A direct link reconnects only if it has something to send. */
    void failed(ReconnectingDialer link) {
        LinkTransmitter path = paths.get(link.address());
        if (path != null && !persistentAddresses.contains(link.address()) && !path.hasUnacknowledged()) {
            link.stopReconnecting();
        }
    }

    /** Retransmits messages that may have been lost behind a proxy. Must be called twice per resend delay. */
    void resendStalled() {
        for (PeerId peer : List.copyOf(queues.keySet())) {
            PeerRetransmissionQueue queue = queues.get(peer);
            LinkTransmitter path = pathOf.get(peer);
            if (queue != null
                    && path != null
                    && persistentAddresses.contains(path.link().address())
                    && path.link().open() != null
                    && queue.isStalled(RESEND_TICKS)) {
                retransmit(path, queue);
            }
        }
    }

    /** Fails all unacknowledged messages for a peer and discards its queue. */
    void giveUp(PeerId peer, Reason reason, String cause) {
        PeerRetransmissionQueue queue = queues.remove(peer);
        if (queue != null) {
            DeliveryException failure = new DeliveryException(reason, cause);
            giveUp(peer, queue.removeAll(), message -> failure);
        }
    }

    private void giveUp(
            PeerId peer,
            List<SingleMessageDeliveryState> messages,
            Function<SingleMessageDeliveryState, DeliveryException> cause) {
        counters.add(MessagingCounter.GIVEN_UP, messages.size());
        messages.forEach(message -> message.giveUp(peer, cause.apply(message)));
    }

    /** Returns the peers that have a queue, which may be empty. */
    List<PeerId> receivers() {
        return new ArrayList<>(queues.keySet());
    }

    /** Returns the number of unacknowledged messages for each peer that has any. */
    Map<PeerId, Integer> unconfirmed() {
        Map<PeerId, Integer> depths = new HashMap<>();
        queues.forEach((peer, queue) -> {
            if (queue.size() > 0) {
                depths.put(peer, queue.size());
            }
        });
        return depths;
    }

    /** Returns a future that completes when all messages now in the queues are acknowledged or have failed. */
    Future<Void> flushed() {
        List<Future<SingleMessageDeliveryState>> open = new ArrayList<>();
        queues.values().forEach(queue -> queue.messages().forEach(message -> open.add(message.outcome())));
        return open.isEmpty() ? Future.succeededFuture() : Future.join(open).mapEmpty();
    }

    /** Reopens all connections, so that the peers receive a new hello. */
    void reconnect(String reason) {
        paths.values().forEach(path -> path.link().drop(reason));
    }

    /** Closes the connections to peers that would now be rejected. */
    void revalidate() {
        paths.values().forEach(path -> path.link().revalidate());
    }

    void close(String reason) {
        receivers()
                .forEach(peer -> giveUp(
                        peer,
                        Reason.CLOSED,
                        "The node was closed before " + peer
                                + " acknowledged the message, which may have been delivered."
                                + " Wait for sends to complete before close(), or raise closeTimeout."));
        closePaths(reason);
    }

    /** Discards the connections and messages of the previous run. The messages fail last, because their handlers may send again. */
    void restart(String reason, Runnable route) {
        List<PeerRetransmissionQueue> previous = List.copyOf(queues.values());
        queues.clear();
        closePaths(reason);
        route.run();
        DeliveryException failure = new DeliveryException(
                Reason.CLOSED,
                "A later join replaced this node before the message was acknowledged. It may have been delivered."
                        + " The node works again, so resend it if a duplicate is harmless.");
        previous.forEach(queue -> giveUp(queue.peer(), queue.removeAll(), message -> failure));
    }

    private void closePaths(String reason) {
        paths.values().forEach(path -> path.link().close(reason));
        paths.clear();
        pathOf.clear();
    }
}
