/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.eventbus.MemberPicture;
import io.gossip.messaging.DeliveryException.Reason;
import io.gossip.messaging.frame.Frame;
import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.connection.Connection;
import io.gossip.messaging.internal.connection.Link;
import io.gossip.messaging.internal.incoming.Receiver;
import io.gossip.messaging.internal.metrics.Count;
import io.gossip.messaging.internal.metrics.Meters;
import io.gossip.messaging.internal.outgoing.PendingReplies;
import io.gossip.messaging.internal.peers.Contact;
import io.gossip.messaging.internal.peers.PeerDirectory;
import io.gossip.messaging.internal.peers.Routes;
import io.gossip.transport.HostPort;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.VertxTimers;
import io.gossip.transport.option.Option;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.streams.ReadStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One member's talk: ties the cluster to what is sent and received. {@link MessageNode} is what users see of it. */
final class NodeEndpoint extends Endpoint implements PeerWatch {
    private final PendingReplies replies;
    private final Sender sender;
    private final Messenger messenger;
    private final Receiver<IncomingMessage> receiver;
    private final Map<PeerId, TimerHandle> deadTimers = new HashMap<>();
    private volatile Map<PeerId, Peer> peers = Map.of();
    private volatile @Nullable Handler<Map<PeerId, Peer>> peersHandler;
    private TimerHandle resendTimer = TimerHandle.NONE;

    NodeEndpoint(Place place, MessagingOptions options, Metering metering) {
        super(place, options, metering, false);
        ChannelMetrics channels = metering.channels();
        replies = new PendingReplies(vertx);
        sender = new Sender(this, channels);
        messenger = new Messenger(this, sender, replies);
        receiver = new Receiver<>(
                self,
                place.context(),
                this::limits,
                counters,
                data -> new IncomingMessage(data, messenger::reply),
                more -> channels.report(ChannelMetrics.INCOMING, more),
                reply -> replies.received(reply.source(), reply.replyTo(), reply.payload()));
    }

    @Override
    void opened(@Nullable Meters meters) {
        if (meters != null) {
            meters.queue("outgoing", "Messages not acknowledged yet", counters::unconfirmed);
            meters.queue("incoming", "Messages that wait for their reader", receiver::depth);
        }
        watchStalled();
    }

    private void watchStalled() {
        resendTimer.cancel();
        long ticks = Math.max(1, options.getResendDelay().toMillis() / Sender.RESEND_TICKS);
        resendTimer = VertxTimers.setPeriodic(vertx, ticks, timer -> sender.resendStalled());
    }

    @Override
    void ended(String reason) {
        resendTimer.cancel();
        deadTimers.values().forEach(TimerHandle::cancel);
        deadTimers.clear();
        messenger.close();
        replies.close();
        sender.close(reason);
        receiver.close();
    }

    Messenger messenger() {
        return messenger;
    }

    ReadStream<IncomingMessage> incoming() {
        return receiver.stream();
    }

    /** Whether a live peer offers a service. */
    boolean offers(PeerId peer, String serviceType) {
        Contact known = directory().live().get(peer);
        return known != null
                && picture()
                        .member(known.identity())
                        .flatMap(MemberPicture::service)
                        .filter(service -> service.type().equals(serviceType))
                        .isPresent();
    }

    /** What was counted so far; from any thread. */
    Future<MessageStatistics> statistics() {
        return loop.call(() -> {
            requireOpen();
            return Future.succeededFuture(new MessageStatistics(
                    picture().liveMembers().size(),
                    directory().talking().size() + 1,
                    counters.sum(Count.DATA_SENT),
                    counters.sum(Count.DATA_RECEIVED),
                    counters.sum(Count.ACKS_SENT),
                    counters.sum(Count.ACKS_RECEIVED),
                    counters.sum(Count.REPEATED),
                    counters.sum(Count.RESENT),
                    counters.sum(Count.REFUSED),
                    counters.sum(Count.GIVEN_UP),
                    sender.unconfirmed(),
                    receiver.depth()));
        });
    }

    @Override
    public Map<PeerId, Peer> current() {
        return peers;
    }

    @Override
    public PeerWatch onChange(@Nullable Handler<Map<PeerId, Peer>> handler) {
        peersHandler = handler;
        return this;
    }

    @Override
    void reconfigured(List<Option<?>> changed, boolean isTrustChanged) {
        watchStalled();
        if (changed.contains(MessagingOptionTable.PROXIES) || changed.contains(MessagingOptionTable.SUBSCRIBE)) {
            route();
            sender.reconnect("configured anew");
        }
        if (isTrustChanged) {
            sender.reconsider();
        }
    }

    @Override
    void follow(boolean othersAreThere) {
        PeerDirectory directory = directory();
        if (othersAreThere) {
            peers = directory.live().values().stream().collect(Collectors.toUnmodifiableMap(Contact::id, Peer::of));
            route();
        }
        sender.receivers().forEach(this::judge);
        receiver.retain(peer -> directory.isLive(peer) || directory.mayReturn(peer));
        Handler<Map<PeerId, Peer>> handler = peersHandler;
        if (handler != null && othersAreThere) {
            handler.handle(peers); // last: it may throw
        }
    }

    private void judge(PeerId peer) {
        if (directory().mayReturn(peer)) {
            deadTimers.computeIfAbsent(
                    peer,
                    dead -> VertxTimers.setTimer(
                            vertx, options.getDeadPeerPatience().toMillis(), () -> {
                                deadTimers.remove(dead);
                                sender.giveUp(dead, Reason.PEER_GONE, dead + " died before it confirmed");
                            }));
            return;
        }
        TimerHandle timer = deadTimers.remove(peer);
        if (timer != null) {
            timer.cancel();
        }
        if (!directory().isLive(peer)) {
            sender.giveUp(peer, Reason.PEER_GONE, peer + " left the cluster before it confirmed");
        }
    }

    @Override
    void route() {
        // Those it was told to subscribe to, else those it names.
        List<HostPort> own = parsed(Objects.requireNonNullElseGet(options.getSubscribe(), options::getProxies));
        addresses.retain(address -> own.contains(address) || directory().isNamed(address));
        sender.follow(Routes.ofMember(own, directory().live().values(), addresses));
    }

    @Override
    public @Nullable String objection(Link link, Connection connection) {
        String objection = objection(connection);
        Contact peer = directory().live().get(connection.peer());
        return objection == null
                        && peer != null
                        && !peer.says().isProxy()
                        && !peer.says().address().equals(link.address())
                ? connection.peer() + " answers at an address where it does not say it does"
                : objection;
    }

    @Override
    public void opened(Link link, Connection connection) {
        sender.opened(link); // first: finding the ways anew sends what waits, and starting over would send it again
        super.opened(link, connection);
    }

    @Override
    public void writable(Link link) {
        sender.writable(link);
    }

    @Override
    public void failed(Link link, String reason) {
        super.failed(link, reason);
        sender.failed(link);
    }

    @Override
    public void entered(Connection connection) {
        receiver.entered(connection, isShared(connection));
    }

    @Override
    public void left(Connection connection) {
        receiver.closed(connection);
    }

    @Override
    void received(Connection connection, Frame.Data data) {
        if (data.target() == null || self.equals(data.target())) {
            receiver.received(connection, data, isShared(connection));
        }
    }

    @Override
    void received(Connection connection, Frame.Ack ack) {
        if (ack.sender().equals(self)) {
            sender.confirmed(ack.receiver(), ack.sequences());
        }
    }
}
