/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.internal.lifecycle.PortClaim;
import io.gossip.messaging.DeliveryException.Reason;
import io.gossip.messaging.frame.Frame;
import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.frame.Role;
import io.gossip.messaging.internal.connection.Backoffs;
import io.gossip.messaging.internal.connection.Connection;
import io.gossip.messaging.internal.connection.ConnectionServer;
import io.gossip.messaging.internal.connection.EventLoop;
import io.gossip.messaging.internal.connection.Limits;
import io.gossip.messaging.internal.connection.Link;
import io.gossip.messaging.internal.connection.PeerCertificate;
import io.gossip.messaging.internal.connection.Sockets;
import io.gossip.messaging.internal.connection.TcpSockets;
import io.gossip.messaging.internal.connection.TransportSockets;
import io.gossip.messaging.internal.metrics.Count;
import io.gossip.messaging.internal.metrics.Counters;
import io.gossip.messaging.internal.metrics.Meters;
import io.gossip.messaging.internal.peers.AddressBook;
import io.gossip.messaging.internal.peers.Advertisement;
import io.gossip.messaging.internal.peers.Contact;
import io.gossip.messaging.internal.peers.PeerDirectory;
import io.gossip.transport.HostPort;
import io.gossip.transport.Reconfiguration;
import io.gossip.transport.StreamTransport;
import io.gossip.transport.internal.logging.Loggers;
import io.gossip.transport.internal.security.TlsKeyPair;
import io.gossip.transport.option.Option;
import io.gossip.transport.tls.ConnectionSecurity;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * What a member that talks and a proxy have in common: they follow the cluster, take connections, make some, and say where
 * they are.
 *
 * <p>Confined to one event loop, but for {@link #directory}, {@link #picture} and {@link #address}.
 */
abstract class Endpoint implements Link.Owner, ConnectionServer.Owner {
    private static final Logger LOG = Loggers.of(Endpoint.class);

    final Vertx vertx;
    final EventLoop loop;
    final PeerId self;
    final MessagingOptions options; // what is in force: may change
    final AddressBook addresses = new AddressBook();
    final Counters counters = new Counters();
    final ConnectionServer server;
    private final boolean isProxy;
    private final Metering metering;
    private final ClusterView view;
    private final String clusterId;
    private final GossipService service;
    private final Sockets sockets;
    private final Backoffs backoffs;
    private volatile PeerDirectory directory = PeerDirectory.EMPTY;
    private volatile HostPort address;
    private volatile boolean closed;
    private Limits limits;
    private int port;
    private boolean advertised;
    private @Nullable PortClaim claim;
    private @Nullable TlsKeyPair certificate;
    private @Nullable Meters meters;

    /** Where an endpoint runs: on the event loop of a verticle, beside a member that gossips. */
    record Place(
            Vertx vertx,
            Context context,
            String addressPrefix,
            ClusterView view,
            ConnectionSecurity security,
            @Nullable StreamTransport streams) {}

    /** Not seen by anybody yet. */
    Endpoint(Place place, MessagingOptions options, Metering metering, boolean isProxy) {
        this.vertx = place.vertx();
        this.loop = new EventLoop(place.context());
        this.view = place.view();
        this.options = options;
        this.metering = metering;
        this.isProxy = isProxy;
        SplittableRandom random = new SplittableRandom();
        // A run is not larger than what every JSON parser keeps.
        self = PeerId.of(view.current().self(), isProxy ? 0 : random.nextLong(1, 1L << 53));
        clusterId = view.current().clusterId();
        service = GossipService.create(vertx, place.addressPrefix());
        address = HostPort.parse("listenAddress", options.getListenAddress());
        limits = options.limits();
        MessagingTls tls = options.getTls();
        Sockets.Keys keys = tls == null ? null : tls.keys();
        StreamTransport streams = place.streams();
        sockets = streams == null
                ? new TcpSockets(vertx, keys, place.security())
                : new TransportSockets(
                        vertx, keys, streams, view.current().self().gossipAddress());
        server = new ConnectionServer(vertx, sockets, this::limits, this::hello, this);
        backoffs = new Backoffs(this::limits, random);
    }

    /** Connections are taken, and the cluster was told where; what it does is heard next. */
    abstract void opened(@Nullable Meters meters);

    /** Other peers are there, or other addresses answer. */
    abstract void route();

    /** Other options are in force. */
    abstract void reconfigured(List<Option<?>> changed, boolean isTrustChanged);

    /** A message came from somebody who may send it. */
    abstract void received(Connection connection, Frame.Data data);

    /** A confirmation came from somebody who may send it. */
    abstract void received(Connection connection, Frame.Ack ack);

    /** Nothing is to be sent any longer. */
    abstract void ended(String reason);

    /** Takes connections, tells the cluster where, and follows it. If that fails, all is closed again. */
    final Future<Void> open() {
        MessagingTls files = options.getTls();
        // What is wrong with the files is said when they are used.
        return (files == null ? Future.<TlsKeyPair>succeededFuture() : certificate(files))
                .transform(read -> {
                    claim = PortClaim.of(vertx, address, "messages of '" + self.nodeId() + "'");
                    return server.listen(address);
                })
                .compose(actualPort -> {
                    port = actualPort;
                    Advertisement advertisement = advertisement(options);
                    address = advertisement.address();
                    return advertise(advertisement);
                })
                .compose(told -> {
                    meters = metering.meters(
                            clusterId, self.nodeId(), counters, isProxy ? Count.OF_PROXY : Count.OF_NODE);
                    opened(meters);
                    view.onChange(this::follow);
                    follow(view.current());
                    return Future.<Void>succeededFuture();
                })
                .recover(failure ->
                        close("the " + role() + " did not start").transform(done -> Future.failedFuture(failure)));
    }

    /** Takes back what was told, and closes everything. What is unconfirmed is given up. */
    final Future<Void> close() {
        return close("the " + role() + " was closed");
    }

    @SuppressWarnings("deprecation") // serveMessages is meant for this module
    private Future<Void> close(String reason) {
        closed = true;
        if (meters != null) {
            meters.close();
        }
        ended(reason);
        server.close(reason);
        Future<Void> takenBack = // or the gossip is gone already
                advertised ? service.serveMessages(null).otherwiseEmpty() : Future.succeededFuture();
        return Future.join(takenBack, sockets.close(), view.close())
                .<Void>mapEmpty()
                .onComplete(done -> {
                    if (claim != null) {
                        claim.release();
                    }
                });
    }

    private String role() {
        return isProxy ? "proxy" : "member";
    }

    private String closedText() {
        return isProxy ? "the proxy is closed" : "the node is closed";
    }

    final void requireOpen() {
        if (closed) {
            throw new DeliveryException(Reason.CLOSED, closedText());
        }
    }

    /** Where others reach it. */
    final HostPort address() {
        return address;
    }

    /** Who is there. */
    final PeerDirectory directory() {
        return directory;
    }

    /** The cluster; from any thread. */
    final ClusterPicture picture() {
        return view.current();
    }

    final Limits limits() {
        return limits;
    }

    /** A link to an address, closed as yet. */
    final Link link(HostPort to) {
        return new Link(vertx, to, () -> sockets.connect(to), this::hello, this::limits, backoffs, this);
    }

    private Frame.Hello hello() {
        boolean subscribes = !options.getProxies().isEmpty() || options.getSubscribe() != null;
        return new Frame.Hello(isProxy ? Role.PROXY : subscribes ? Role.SUBSCRIBER : Role.MEMBER, clusterId, self);
    }

    /** What would be told with those options. Throws if nobody could connect there. */
    private Advertisement advertisement(MessagingOptions wanted) {
        MessagingOptions here = new MessagingOptions(wanted).setListenAddress(options.getListenAddress());
        HostPort told = HostPort.parse("advertiseAddress", here.getAdvertiseAddress());
        return new Advertisement(
                Advertisement.address(told, port),
                self.run(),
                isProxy,
                parsed(here.getProxies()),
                here.getMaxPayloadBytes());
    }

    static List<HostPort> parsed(List<String> proxies) {
        return proxies.stream().map(proxy -> HostPort.parse("a proxy", proxy)).toList();
    }

    @SuppressWarnings("deprecation") // serveMessages is meant for this module
    private Future<Void> advertise(Advertisement advertisement) {
        advertised = true;
        return service.serveMessages(advertisement.toText());
    }

    /**
     * Takes over new options as far as that is possible while it runs: all of them, or none if that fails.
     *
     * @return what changed, by the names in JSON; fails if nobody could connect with them
     */
    Future<Reconfiguration> update(MessagingOptions wanted) {
        requireOpen();
        MessagingTls former = options.getTls();
        MessagingTls files = wanted.getTls();
        boolean switchesTls = (former == null) != (files == null);
        boolean trustsOthers =
                former != null && files != null && !former.trustedKeys().equals(files.trustedKeys());
        List<Option<?>> now = new ArrayList<>();
        List<Option<?>> later = new ArrayList<>();
        for (Option<?> option : options.values().differences(wanted.values())) {
            boolean waits = !option.isLive() || (option.equals(MessagingOptionTable.TLS) && switchesTls);
            (waits ? later : now).add(option);
        }
        Advertisement advertisement = advertisement(wanted);
        return renew(switchesTls ? former : files)
                .compose(renewed -> advertise(advertisement))
                .recover(failure -> renew(former).transform(done -> Future.failedFuture(failure)))
                .map(told -> {
                    now.forEach(option -> options.values().copy(option, wanted.values()));
                    limits = options.limits();
                    requireOpen();
                    if (trustsOthers) {
                        server.reconsider();
                    }
                    reconfigured(now, trustsOthers);
                    return new Reconfiguration(names(now), names(later));
                });
    }

    // Reads keys and certificates again.
    private Future<?> renew(@Nullable MessagingTls files) {
        return files == null
                ? Future.succeededFuture()
                : certificate(files).compose(pair -> sockets.renew(new Sockets.Keys(pair.keyCert(), files.trust())));
    }

    private Future<TlsKeyPair> certificate(MessagingTls files) {
        TlsKeyPair former = certificate;
        return vertx.executeBlocking(() -> TlsKeyPair.read(vertx, files.certificatePath(), files.keyPath(), former))
                .onSuccess(read -> certificate = read);
    }

    private static List<String> names(List<Option<?>> options) {
        return options.stream().<String>map(Option::name).toList();
    }

    private void follow(ClusterPicture picture) {
        if (!closed) {
            PeerDirectory former = directory;
            directory = PeerDirectory.of(picture);
            server.retain(directory::isLive, "not known here any longer as a live member that takes messages");
            follow(!directory.live().equals(former.live()));
        }
    }

    /** The cluster is another one, and perhaps others take messages. */
    abstract void follow(boolean othersAreThere);

    /** Finds other ways, unless nothing is sent any longer. */
    final void reroute() {
        if (!closed) {
            route();
        }
    }

    @Override
    public void opened(Link link, Connection connection) {
        if (addresses.opened(link.address(), connection.peer())) {
            reroute();
        }
    }

    @Override
    public void failed(Link link, String reason) {
        LOG.log(Level.DEBUG, () -> "connection of " + self + " with " + link.address() + ": " + reason);
        if (addresses.failed(link.address())) {
            reroute();
        }
    }

    @Override
    public final @Nullable String objection(Connection connection) {
        Frame.Hello hello = connection.hello();
        PeerId peer = hello.peer();
        if (closed) {
            return closedText();
        }
        if (!hello.clusterId().equals(clusterId)) {
            return "cluster '" + clusterId + "' here, not '" + hello.clusterId() + "'";
        }
        if (peer.nodeId().equals(self.nodeId())) {
            return "that node id is this member's own";
        }
        if (!directory.isLive(peer)) {
            return peer + " is not known here as a live member that takes messages";
        }
        MessagingTls files = options.getTls();
        return files == null
                ? null
                : PeerCertificate.objection(connection.socket(), peer.nodeId(), files.trustedKeys());
    }

    @Override
    public final void received(Connection connection, Frame frame) {
        if (frame instanceof Frame.Data data) {
            if (mayName(connection, data.source())) {
                received(connection, data);
            }
        } else if (frame instanceof Frame.Ack ack) {
            if (mayName(connection, ack.receiver())) {
                received(connection, ack);
            }
        } else {
            throw new AssertionError("unhandled frame: " + frame);
        }
    }

    /** Whether messages of others come over a connection. */
    final boolean isShared(Connection connection) {
        Contact peer = directory.live().get(connection.peer());
        return peer != null && peer.says().isProxy();
    }

    // Only proxies speak for others. Closes the connection of a liar.
    private boolean mayName(Connection connection, PeerId speaker) {
        PeerId peer = connection.peer();
        if (!directory.isLive(peer)) { // what it says now would be lost, and it would not know
            connection.close(peer + " is no longer known here as a live member that takes messages");
            return false;
        }
        if (speaker.equals(peer)) {
            return true;
        }
        if (!isShared(connection)) {
            connection.close(peer + " speaks for " + speaker);
            return false;
        }
        return directory.isLive(speaker);
    }

    /** What the log calls it. */
    @Override
    public String toString() {
        return (isProxy ? "message proxy " : "message node ") + self.nodeId();
    }
}
