/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.Datagram;
import io.gossip.transport.GossipSocket;
import io.gossip.transport.Transport;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A decorator that lets a node reach members of the other IP version.
 *
 * <p>The first member on a dual-stack network has to choose its address before the seed name has any record, so it can
 * choose another version than the later ones. The address is part of its identity and cannot change. Instead, the first
 * datagram for the other version opens a second socket on a free port, and the node appears to that peer like one behind
 * NAT. That socket accepts datagrams only from addresses to which it has sent, so it opens the node to no other network,
 * as listening on the wildcard would.
 *
 * <p>With a secret, a peer keeps one verified source address for each session. It answers each switch between the two
 * sockets with a challenge, and holds the message for that round trip.
 */
public final class DualStackTransport extends ForwardingTransport {
    /** The number of most recent targets whose datagrams are accepted. */
    private static final int MAX_TARGETS = 4_096;

    private final BooleanSupplier isEnabled;
    private final Logger logger;

    /** Creates a decorator that asks {@code isEnabled} whenever it opens the node's socket. */
    public DualStackTransport(Transport delegate, BooleanSupplier isEnabled, Logger logger) {
        super(delegate);
        this.isEnabled = isEnabled;
        this.logger = logger;
    }

    @Override
    public Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress) {
        Future<GossipSocket> opened = delegate.open(vertx, listenAddress);
        return isEnabled.getAsBoolean() ? opened.map(first -> new Sockets(vertx, first)) : opened;
    }

    private final class Sockets extends GossipSocket.Forwarding {
        private final Vertx vertx;
        private final boolean isIpv6;
        private final SequencedSet<GossipAddress> targets = new LinkedHashSet<>();
        private Handler<Datagram> receiver = datagram -> {};
        private @Nullable Future<GossipSocket> second;
        private boolean isClosed;

        Sockets(Vertx vertx, GossipSocket first) {
            super(first);
            this.vertx = vertx;
            this.isIpv6 = first.localAddress().isIpv6();
        }

        @Override
        public Future<Void> send(byte[] datagram, GossipAddress target) {
            if (target.isIpv6() == isIpv6 || isClosed) {
                return super.send(datagram, target);
            }
            if (targets.isEmpty()) {
                warn(target);
            }
            targets.remove(target);
            targets.add(target);
            if (targets.size() > MAX_TARGETS) {
                targets.removeFirst();
            }
            if (second == null || second.failed()) {
                second = delegate.open(vertx, GossipAddress.parse(isIpv6 ? "0.0.0.0:0" : "[::]:0"))
                        .map(socket -> socket.datagramHandler(this::received).brokenHandler(failure -> closeSecond()));
            }
            return second.compose(socket -> socket.send(datagram, target));
        }

        private void warn(GossipAddress target) {
            logger.log(
                    Level.WARNING,
                    "This member has chosen the address " + localAddress() + ", but the seed or member " + target
                            + " uses the other IP version. It is contacted through a second socket, which works only if"
                            + " both machines have both versions. Restart the members that started before the seed name"
                            + " resolved, and give all members seeds of one IP version");
        }

        private void received(Datagram datagram) {
            if (targets.contains(datagram.source())) {
                receiver.handle(datagram);
            }
        }

        @Override
        public GossipSocket datagramHandler(Handler<Datagram> handler) {
            receiver = handler;
            return super.datagramHandler(handler);
        }

        @Override
        public Future<Void> close() {
            isClosed = true;
            return closeSecond().transform(closed -> super.close());
        }

        private Future<Void> closeSecond() {
            Future<GossipSocket> opened = second;
            second = null;
            return opened == null ? Future.succeededFuture() : opened.compose(GossipSocket::close);
        }
    }
}
