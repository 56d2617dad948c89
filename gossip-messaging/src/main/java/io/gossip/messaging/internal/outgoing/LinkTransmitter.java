/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.outgoing;

import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.connection.FrameConnection;
import io.gossip.messaging.internal.connection.ReconnectingDialer;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.frame.Role;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Transmits messages on one link to the peers that are routed through it. The messages and the transmission progress
 * are stored in the queues of those peers.
 *
 * <p>A proxy drops the frames for a member that is not connected to it, and the member's peers do not see that connection
 * change. So whenever a route through a proxy starts, this member retransmits its own messages and asks the peer to do the
 * same, which also repairs lost acknowledgements. That costs one small frame per peer. The resend timer remains for losses
 * that neither member can see, such as those between two proxies.
 *
 * <p>Confined to one event loop.
 */
public final class LinkTransmitter {
    private final PeerId self;
    private final ReconnectingDialer link;
    private final MessageSource source;
    private final Set<PeerId> busy = new LinkedHashSet<>(); // the peers that may have messages to transmit
    private final List<PeerRetransmissionQueue> candidates = new ArrayList<>(); // reused by next() to avoid allocation
    private Set<PeerId> peers = Set.of();

    /** Supplies the messages to transmit. */
    public interface MessageSource {
        /** Returns the queue of a peer, or null if it has none. */
        @Nullable
        PeerRetransmissionQueue queue(PeerId peer);

        /** Returns whether one frame with this predecessor is valid for all receivers of a broadcast. */
        boolean canShareFrame(SingleMessageDeliveryState message, long previous);

        /** Returns the encoded broadcast frame without a target. */
        Buffer broadcastFrame(SingleMessageDeliveryState message, long previous);
    }

    /** Creates a path without peers. */
    public LinkTransmitter(PeerId self, ReconnectingDialer link, MessageSource source) {
        this.self = self;
        this.link = link;
        this.source = source;
    }

    public ReconnectingDialer link() {
        return link;
    }

    /** Sets the peers that are routed through this path, and retransmits all unacknowledged messages to new ones. */
    public void setPeers(Set<PeerId> newPeers) {
        Set<PeerId> added = new LinkedHashSet<>(newPeers);
        added.removeAll(peers);
        peers = Set.copyOf(newPeers);
        busy.retainAll(peers);
        added.forEach(this::startRoute);
        drain();
    }

    /** Notes that a peer has messages to transmit at the next {@link #transmit}. */
    public void add(PeerId peer) {
        busy.add(peer);
    }

    /** Transmits the pending messages, and connects if necessary. */
    public void transmit() {
        if (!busy.isEmpty()) {
            link.enable();
            drain();
        }
    }

    /** Starts the routes of all peers on this path again, after its link has connected. */
    public void opened() {
        peers.forEach(this::startRoute);
        drain();
    }

    /** Retransmits the unacknowledged messages of one peer. */
    public void retransmitAll(PeerId peer) {
        rewind(peer);
        drain();
    }

    private void startRoute(PeerId peer) {
        FrameConnection open = link.open();
        if (open != null && open.hello().role() == Role.PROXY) {
            open.send(new Frame.Ack(self, peer, 0, new long[0]));
        }
        rewind(peer);
    }

    private void rewind(PeerId peer) {
        PeerRetransmissionQueue queue = source.queue(peer);
        if (queue != null) {
            queue.rewind();
            if (queue.size() > 0) {
                busy.add(peer);
                link.enable();
            }
        }
    }

    /** Transmits messages, oldest first, until the write queue of the connection is full. */
    public void drain() {
        FrameConnection open = link.open();
        while (open != null && !open.isWriteQueueFull() && !busy.isEmpty()) {
            List<PeerRetransmissionQueue> next = next();
            if (!next.isEmpty()) {
                send(next, open);
            }
        }
    }

    /** Returns the queues whose next message is the oldest, and removes idle peers from the busy set. */
    private List<PeerRetransmissionQueue> next() {
        List<PeerRetransmissionQueue> next = candidates;
        next.clear();
        long oldest = Long.MAX_VALUE;
        for (Iterator<PeerId> some = busy.iterator(); some.hasNext(); ) {
            PeerRetransmissionQueue queue = source.queue(some.next());
            SingleMessageDeliveryState message = queue == null ? null : queue.next();
            if (queue == null || message == null) {
                some.remove();
            } else if (message.sequence() <= oldest) {
                if (message.sequence() < oldest) {
                    oldest = message.sequence();
                    next.clear();
                }
                next.add(queue);
            }
        }
        return next;
    }

    private void send(List<PeerRetransmissionQueue> to, FrameConnection open) {
        SingleMessageDeliveryState message = to.get(0).next();
        if (message == null) {
            return;
        }
        long previous = to.get(0).predecessorOf(message.sequence());
        if (to.size() > 1 && source.canShareFrame(message, previous)) {
            open.send(source.broadcastFrame(message, previous));
        } else {
            to.forEach(queue -> send(message, queue, open));
        }
        to.forEach(queue -> queue.sent(message.sequence()));
    }

    // A broadcast needs no target on a direct connection, so all direct receivers can share one encoded frame.
    private void send(SingleMessageDeliveryState message, PeerRetransmissionQueue queue, FrameConnection open) {
        long previous = queue.predecessorOf(message.sequence());
        if (message.isBroadcast() && open.peer().equals(queue.peer())) {
            open.send(source.broadcastFrame(message, previous));
        } else {
            open.send(message.frame(queue.peer(), previous));
        }
    }

    /** Returns whether any peer on this path has unacknowledged messages. */
    public boolean hasUnacknowledged() {
        return peers.stream().anyMatch(peer -> {
            PeerRetransmissionQueue queue = source.queue(peer);
            return queue != null && queue.size() > 0;
        });
    }
}
